/** What a result says about the memory and the restarts of pods. */
import { MEBIBYTE } from '../../analysis/format.js';
import { type ResourceMetrics, utilisationOf } from '../../analysis/metrics/resource.js';
import type { Result, Row } from '../../analysis/results/result.js';
import { mean, meanInterval } from '../../analysis/stats/interval.js';
import { greatest } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';
import { byGroup, type Runs } from '../verdict/hazards/pods/memory.js';

/** The mean of the runs' peak memory and restarts. */
export function podRows(runs: Runs): readonly Row[] {
  return byGroup(runs).flatMap((uses) => {
    const row = (metric: string, unit: string, values: readonly number[]): Row => {
      const interval = meanInterval(values);
      const ends = { ciLow: interval ? Math.max(0, interval.low) : null, ciHigh: interval?.high ?? null };
      return {
        metric,
        of: uses[0]!.group,
        operation: 'all',
        value: mean(values),
        unit,
        ...ends,
        runs: values.length,
      };
    };
    const peaks = uses.flatMap(({ memory }) => (memory ? memory.peak_bytes / MEBIBYTE : []));
    const restarts = uses.map((use) => use.restarts);
    return [
      ...(peaks.length > 0 ? [row('peak memory', 'MiB', peaks)] : []),
      row('restarts', 'count', restarts),
    ];
  });
}

/** Prefers the run with the seed `shown`, but not if it would hide that other runs have kills. */
export function podFieldsOf(runs: Runs, shown: string): Pick<Result, 'pods'> {
  const pods = byGroup(runs).map(
    (uses) => greatest(uses, ({ seed, killCount }) => 2 * Math.sign(killCount) + Number(seed === shown))!,
  );
  return pods.length === 0 ? {} : { pods };
}

/**
 * Whether the resource is memory whose use says little about the load: the work adds less than the base, and less than
 * is still free. A garbage collector keeps its heap resident at any load.
 */
export function isMostlyBase({ nodes }: Scenario, resource: ResourceMetrics): boolean {
  if (!resource.isMemory) return false;
  const { memory, gc } = nodes.find(({ name }) => name === resource.group)!.runtime!;
  const used = utilisationOf(resource) ?? 0;
  const base = memory!.base / resource.capacity;
  return gc !== undefined || used - base < Math.min(base, 1 - used);
}
