/** How long clients waited before their failed operations returned an error. */
import { countOf, quantileOf } from '../../../analysis/metrics/histogram.js';
import { FAILURE_LATENCY, failuresOf, type Metrics } from '../../../analysis/metrics/metrics.js';
import type { Row } from '../../../analysis/results/result.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { partsOf } from './statistics.js';

const QUANTILES = [0.5, 0.99];
const NS_PER_MS = 1e6;

/** The median and p99 for each client group and operation with failures, over all runs, in ms and without intervals. */
export function failureRows({ clients }: Pick<Scenario, 'clients'>, merged: Metrics): readonly Row[] {
  return clients.flatMap(({ name, operations }) =>
    partsOf({ operations }).flatMap((operation): readonly Row[] => {
      const failures = failuresOf(merged, name, operation);
      if (countOf(failures) === 0) return [];
      return QUANTILES.map((quantile) => {
        const latency = quantileOf(failures, quantile);
        return {
          metric: FAILURE_LATENCY,
          of: name,
          operation: operation ?? 'all',
          quantile,
          value: latency === undefined ? null : latency / NS_PER_MS,
          unit: 'ms',
          ciLow: null,
          ciHigh: null,
          runs: merged.runs,
          ...(latency === undefined && { missing: 'too few' }),
        };
      });
    }),
  );
}
