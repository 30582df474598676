/**
 * Predicted latencies of clients: the times at their stations, plus the network delay both ways.
 *
 * As in the measured metrics, percentiles count refused and timed-out operations as the slowest operations. Means
 * include only successful operations.
 */
import type { Scenario } from '../../../scenario/scenario.js';
import type { TheoryResults } from './results.js';
import { rowKey } from './row-key.js';

const NS_PER_MS = 1e6;
/** If at least this share of operations is faster than the timeout, its effect on the mean is negligible. */
const RARE = 0.9999;
/** If only the mean is known, the timeout is negligible when it is at least this multiple of the mean. */
const MEANS = 20;

export function clientRows(
  { clients, network }: Scenario,
  results: ReadonlyMap<string, TheoryResults>,
  quantiles: readonly number[],
): ReadonlyMap<string, number> {
  const rows = new Map<string, number>();
  if (network.latency.kind !== 'constant') return rows;
  const latency = network.latency.value / NS_PER_MS;
  for (const { name, target, timeout, operations } of clients) {
    const seen = results.get(target);
    if (seen === undefined) continue;
    const set = (metric: string, value: number, quantile?: number) => {
      const of = quantile === undefined ? {} : { quantile };
      rows.set(rowKey({ metric, of: name, operation: 'all', ...of }), value);
    };
    const networkDelay = seen.messages * latency;
    const timeoutMs = timeout / NS_PER_MS;
    const successRatio = 1 - seen.refused;
    if (latency === 0 || seen.sameWay) {
      const reached = quantiles.filter((q) => q < successRatio);
      const times = seen.quantiles(reached.map((q) => q / successRatio));
      times.forEach((time, i) => {
        if (time !== undefined && time + networkDelay <= timeoutMs)
          set('latency', time + networkDelay, reached[i]);
      });
    }
    if (seen.mean === undefined) continue;
    const [slow = MEANS * seen.mean] = seen.quantiles([RARE]);
    if (slow + networkDelay > timeoutMs || operations.length === 0) continue;
    set('latency mean', seen.mean + networkDelay);
    set('availability', successRatio);
    set('errors', seen.refused);
  }
  return rows;
}
