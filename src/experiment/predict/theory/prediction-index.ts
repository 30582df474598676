/** Indexes the predictions for a scenario by the result rows that they belong to. */
import type { Theory } from '../../../analysis/stats/theory/prediction.js';
import { rowKey, rowOf } from './row-key.js';

/** A theory and the station that it describes. For a network of queues, each prediction names its own station. */
export interface StationTheory {
  /** The node group. */
  readonly of: string | undefined;
  readonly theory: Theory;
}

export interface Known {
  /** Predictions by row key. */
  readonly rows: ReadonlyMap<string, number>;
  /** Whether customers arrive from outside and leave. */
  readonly open: boolean;
  /** The prediction for all customers of a node group. */
  get(metric: string, of: string, quantile?: number): number | undefined;
}

/** Metrics whose rows hold the sum over all nodes of a group. All nodes of a group are identical. */
const ADDED_UP: readonly string[] = ['throughput', 'queue length', 'in system'];

/** Indexes predictions by row, omitting infinite values. `nodes` gives the number of nodes in each group. */
export function knownOf(
  found: readonly StationTheory[],
  nodes: ReadonlyMap<string, number>,
  open: boolean,
): Known {
  const rows = new Map<string, number>();
  for (const { of, theory } of found)
    for (const prediction of theory.predictions) {
      const row = rowOf(of, prediction);
      if (row === undefined || !Number.isFinite(prediction.value)) continue;
      const key = rowKey(row);
      const times = ADDED_UP.includes(row.metric) ? (nodes.get(row.of) ?? 1) : 1;
      const value = prediction.value * times;
      // Results combine blocked and impatient customers in one row.
      const before = row.metric === 'dropped' ? (rows.get(key) ?? 0) : 0;
      rows.set(key, before === 0 ? value : 1 - (1 - before) * (1 - value));
    }
  return {
    rows,
    open,
    get: (metric, of, quantile) =>
      rows.get(rowKey({ metric, of, operation: 'all', ...(quantile === undefined ? {} : { quantile }) })),
  };
}
