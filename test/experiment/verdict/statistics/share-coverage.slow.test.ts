/** Intervals of availability contain the true value often enough, and are not much wider than Clopper-Pearson's. */

import { describe, expect, test } from 'vitest';
import type { MetricSubject } from '../../../../src/analysis/metrics/measure.js';
import { emptyMetrics, entryOf, windowAt } from '../../../../src/analysis/metrics/metrics.js';
import { windowCount } from '../../../../src/analysis/metrics/windows.js';
import { shareInterval } from '../../../../src/analysis/stats/share-interval.js';
import { createShares } from '../../../../src/experiment/verdict/statistics/shares.js';
import { intervalOf } from '../../../../src/experiment/verdict/statistics/statistics.js';
import { createTails } from '../../../../src/experiment/verdict/statistics/tails.js';
import { ANY_LENGTH } from '../../../../src/experiment/verdict/steadiness.js';
import { createStreams } from '../../../../src/kernel/random.js';
import { SECOND } from '../../../../src/kernel/time.js';
import { effort } from '../../../support/effort.js';

const EXPERIMENTS = 1000;
const TIMING = { duration: 20 * SECOND, warmUp: 0 };
const AVAILABILITY: MetricSubject = {
  metric: { kind: 'availability' },
  of: 'users',
  operation: undefined,
  during: 'always',
  station: undefined,
};

interface Design {
  readonly availability: number;
  readonly runs: number;
  /** The total over all runs. */
  readonly operations: number;
  /** The mean number of consecutive failures. If it is omitted, failures are independent. */
  readonly burst?: number;
}

/** Generates a run in which sequences of successes and of failures alternate. Their lengths are geometric. */
function runOf({ availability, runs, operations, burst = 1 / availability }: Design, random: () => number) {
  const metrics = emptyMetrics(TIMING);
  const entry = entryOf(metrics, 'users', 'get');
  const lengthOf = (failing: boolean) => {
    const mean = failing ? burst : (burst * availability) / (1 - availability);
    return 1 + Math.floor(Math.log(1 - random()) / Math.log(1 - 1 / mean));
  };
  let failing = random() >= availability;
  let left = lengthOf(failing);
  for (let window = 0; window < windowCount(metrics); window++)
    for (let room = operations / runs / windowCount(metrics); room > 0;) {
      const taken = Math.min(room, left);
      for (const stats of [entry.outside, windowAt(entry, window)]) stats[failing ? 'fail' : 'ok'] += taken;
      room -= taken;
      left -= taken;
      if (left > 0) continue;
      failing = !failing;
      left = lengthOf(failing);
    }
  return metrics;
}

/** The coverage of our intervals, the coverage of Clopper-Pearson's, and the ratio of their mean widths. */
function experiments(design: Design) {
  const random = createStreams(JSON.stringify(design)).named('failures');
  const { availability, runs, operations: count } = design;
  const covers = ({ low, high }: { low: number; high: number }) =>
    Number(low <= availability && availability <= high);
  let covered = 0;
  let coveredPlain = 0;
  let width = 0;
  let widthPlain = 0;
  for (let i = 0; i < EXPERIMENTS; i++) {
    const shares = createShares([AVAILABILITY]);
    for (let run = 0; run < runs; run++) shares.add(runOf(design, random));
    const { part } = shares.sample(AVAILABILITY, true)!;
    const all = { merged: emptyMetrics(TIMING), tails: createTails([]), shares, steadiness: ANY_LENGTH };
    const interval = intervalOf(AVAILABILITY, part / count, { runs, values: [] }, all)!;
    const plain = shareInterval({ part, count, effect: 0, batches: 1 });
    covered += covers(interval);
    coveredPlain += covers(plain);
    width += interval.high - interval.low;
    widthPlain += plain.high - plain.low;
  }
  return { coverage: covered / EXPERIMENTS, plain: coveredPlain / EXPERIMENTS, width: width / widthPlain };
}

describe.each(effort([0.9999], [0.9, 0.99, 0.9999]))('an availability of %d', (availability) => {
  const withFailures = (failures: number) => Math.round(failures / (1 - availability));

  test.each([
    { runs: 1, operations: 100 },
    { runs: 5, operations: 1000 },
    { runs: 2, operations: withFailures(4) },
    { runs: 1, operations: withFailures(500) },
    { runs: 5, operations: withFailures(500) },
  ])('with independent failures: %j', (size) => {
    const { coverage, width } = experiments({ availability, ...size });
    expect(coverage).toBeGreaterThanOrEqual(0.93);
    expect(width).toBeLessThanOrEqual(1.5);
  });

  // The short runs have five bursts on average. With fewer bursts, many samples would contain none.
  test.each([
    { runs: 1, operations: withFailures(50) },
    { runs: 5, operations: withFailures(50) },
    { runs: 1, operations: withFailures(1000) },
    { runs: 5, operations: withFailures(1000) },
  ])('with bursts of ten failures, where Clopper-Pearson is too narrow: %j', (size) => {
    const { coverage, plain } = experiments({ availability, burst: 10, ...size });
    expect(coverage).toBeGreaterThanOrEqual(0.93);
    expect(plain).toBeLessThan(0.6);
  });
});
