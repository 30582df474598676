/**
 * Predicted latencies of clients: the times at their stations, plus the network delay both ways.
 *
 * The definitions match the measured metrics: percentiles include all operations, with refused and timed-out ones as the slowest; means
 * include only successful ones.
 */
import type { Scenario } from '../../scenario/scenario.js';
import type { TheoryResults } from './results.js';
import { rowKey } from './row-key.js';

const NS_PER_MS = 1e6;
/** If at least this share of operations is faster than the timeout, its effect on the mean is negligible. */
const RARE = 0.9999;
/** The corresponding condition if only the mean is known: the timeout must be at least this multiple of the mean. */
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
    const way = seen.messages * latency;
    const patience = timeout / NS_PER_MS;
    const successRatio = 1 - seen.refused;
    if (latency === 0 || seen.sameWay) {
      const reached = quantiles.filter((q) => q < successRatio);
      const times = seen.quantiles(reached.map((q) => q / successRatio));
      times.forEach((time, i) => {
        if (time !== undefined && time + way <= patience) set('latency', time + way, reached[i]);
      });
    }
    if (seen.mean === undefined) continue;
    const [slow = MEANS * seen.mean] = seen.quantiles([RARE]);
    if (slow + way > patience || operations.length === 0) continue;
    set('latency mean', seen.mean + way);
    set('availability', successRatio);
    set('errors', seen.refused);
  }
  return rows;
}
