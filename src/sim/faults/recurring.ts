/** Faults that recur at random. They have rates instead of times, and are never part of a run's own plan. */

import {
  type Distribution,
  mean,
  parseDistribution,
  printDistribution,
} from '../../language/distributions/index.js';
import { fail, ok } from '../../language/expression.js';
import { andThen } from '../../language/problem.js';
import type { Setting } from '../../language/setting.js';
import type { FaultAction } from './index.js';

export interface RecurringFault {
  readonly action: FaultAction;
  /** The time from a repair to the next failure of the same node or zone, in ns. */
  readonly mtbf: Distribution;
  /** The time from a failure to its repair, in ns. It is 0 for an instantaneous fault. */
  readonly mttr: Distribution;
}

const meanTime = (about: string, examples: readonly string[]): Setting => ({
  kind: (text, outside) =>
    andThen<Distribution, Distribution>(parseDistribution(text, { ...outside, of: 'time' }), (read) =>
      mean(read) > 0 && mean(read) < Infinity
        ? ok(
            read.kind !== 'constant' || text.includes('(') ? read : { kind: 'exponential', mean: mean(read) },
          )
        : fail({ offset: 0 }, 'a time with a finite mean above 0', text),
    ),
  expected: 'a mean time or a distribution',
  examples,
  optional: true,
  doc: `${about} A plain time is the mean of an exponential distribution.`,
});

export const RATES = {
  mtbf: meanTime(
    'Makes the fault recur at random: the operating time between failures. Each node of a group and each item of a list fails on its own; a zone fails as a whole. `duration` is then the period of the SLO.',
    ['30d', '1y'],
  ),
  mttr: meanTime('With `mtbf`, the time until the failure is repaired.', [
    '10min',
    'constant(10min)',
    'lognormal(p50=10min, p99=2h)',
  ]),
};

/** The value of `mtbf` or `mttr` as in a scenario file. */
export const printRate = (time: Distribution): string | undefined =>
  time.kind !== 'constant'
    ? printDistribution(time)
    : time.value > 0
      ? `constant(${printDistribution(time)})`
      : undefined;

/** The share of the time for which one node or zone has the fault. */
export const downShareOf = ({ mtbf, mttr }: RecurringFault): number => mean(mttr) / (mean(mtbf) + mean(mttr));
