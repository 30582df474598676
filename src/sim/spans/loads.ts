/** The load on edges and on single nodes over time, in the time windows of the report's charts. */
import { type Windowed, windowCount } from '../../analysis/metrics/windows.js';
import type { DiagramEdge, DiagramMember } from '../../analysis/results/diagram.js';
import { groupedBy } from '../../kernel/collect.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Gauge } from './gauge.js';
import type { EdgeRecord } from './ledger.js';
import { ratio, type Series } from './series.js';

export type Load = Pick<DiagramEdge, 'rates_per_s' | 'retryRates_per_s' | 'failures'>;

/** One resource of one node. */
export type NodeLoad = DiagramMember & { readonly group: string; readonly resource: string };

/** For each resource, the load of this many nodes is kept, in addition to the nodes that the timeline names. */
const NODES_MAX = 8;
/** Windows overlap by less than this share only because their widths are rounded to nanoseconds. */
const OVERLAP_MIN = 1e-5;

/** The amount per ns in each chart window. A series window that overlaps two chart windows is split proportionally. */
function resampled(amountAt: (index: number) => number | undefined, width: Duration, windowed: Windowed) {
  const { duration, step } = windowed;
  return Array.from({ length: windowCount(windowed) }, (_, i) => {
    const from = i * step;
    const to = Math.min(duration, (i + 1) * step);
    let total = 0;
    for (let n = Math.floor(from / width); n * width < to; n++) {
      const overlap = (Math.min(to, (n + 1) * width) - Math.max(from, n * width)) / width;
      if (overlap > OVERLAP_MIN) total += (amountAt(n) ?? 0) * overlap;
    }
    return total / (to - from);
  });
}

/** The load of the `named` nodes, of the busiest nodes and of the least busy node, for each resource of a group. */
export function nodeLoadsOf(
  group: string,
  gauges: readonly Gauge[],
  named: ReadonlySet<string>,
  windowed: Windowed,
): readonly NodeLoad[] {
  return [...groupedBy(gauges, ({ resource }) => resource).values()].flatMap((all) =>
    (all.length > 1 ? all : [])
      .toSorted((a, b) => b.busyTime - a.busyTime)
      .filter(({ node }, i) => i < NODES_MAX - 1 || i === all.length - 1 || named.has(node))
      .map(({ node, resource, used, queued, full: { width } }) => ({
        group,
        resource,
        node,
        utilisations: resampled((n) => used[n], width, windowed),
        queues: resampled((n) => queued[n], width, windowed),
      })),
  );
}

export function loadOf({ retrying, failing, passing }: EdgeRecord, windowed: Windowed): Load {
  const rates = ({ width, windows }: Series, of: 'weight' | 'sum') =>
    resampled((n) => SECOND * (windows[n]?.[of] ?? 0), width, windowed);
  const retries = rates(retrying, 'sum');
  const passed = rates(passing, 'weight');
  const ended = rates(failing, 'weight');
  return {
    rates_per_s: rates(retrying, 'weight').map((attempts, i) => attempts - retries[i]! + passed[i]!),
    retryRates_per_s: retries,
    failures: rates(failing, 'sum').map((failed, i) => ratio(failed, ended[i]!)),
  };
}
