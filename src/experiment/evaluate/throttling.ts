/** States how often a CPU limit stops its nodes, because a low mean utilisation hides that. */
import { formatRatio } from '../../analysis/format.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { isUneven, resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import type { FamilyNote } from '../../analysis/results/notes.js';
import type { Row } from '../../analysis/results/result.js';
import { greatest } from '../../kernel/collect.js';
import { firstFew } from '../../kernel/text.js';
import { printCpu } from '../../language/pod-quantity.js';
import { CPU_LIMIT, THROTTLED } from '../../sim/pods/resources.js';

/** A smaller share of throttled periods is not worth a mention. */
export const THROTTLED_MIN = 0.01;
const GROUPS_NAMED_MAX = 3;

/** Describes the group that is throttled most often, and names the others. */
export function throttlingNotes(rows: readonly Row[], metrics: Metrics): readonly FamilyNote[] {
  const all = resourcesIn(metrics).flatMap((limit) => {
    if (limit.name !== CPU_LIMIT) return [];
    const share = rows.find(({ measured, of }) => measured === THROTTLED && of === limit.group)?.value ?? 0;
    return share < THROTTLED_MIN ? [] : { limit, share };
  });
  const most = greatest(all, ({ share }) => share);
  if (most === undefined) return [];
  const { limit, share } = most;
  const others = all.flatMap((each) => (each === most ? [] : each.limit.group));
  const also = others.length === 0 ? '' : ` Also throttled: ${firstFew(others, GROUPS_NAMED_MAX)}.`;
  const where = isUneven(limit) ? 'on its busiest node' : 'on average';
  const text = `${limit.group} uses ${formatRatio(utilisationOf(limit) ?? 0, 2)} of its CPU limit of ${printCpu(limit.capacity)} ${where}, and is stopped in ${formatRatio(share, 2)} of the 100 ms periods in which it has work.${also}`;
  return [{ label: 'Throttled', text }];
}

/** The utilisation of each CPU limit. Under a limit, that of the cores says little. */
export const cpuLimitRows = (metrics: Metrics): readonly Row[] =>
  [...metrics.meters.values()]
    .filter(({ name }) => name === CPU_LIMIT)
    .map((limit) => ({
      metric: 'utilisation',
      of: `${limit.group} ${CPU_LIMIT}`,
      operation: 'all',
      value: utilisationOf(limit) ?? 0,
      unit: 'ratio',
      ciLow: null,
      ciHigh: null,
      runs: metrics.runs,
    }));
