/** Warns of passes that depend on the size or the start time of a job, which is a fault that ends when its work is done. */

import { finiteCountOf, meanOf } from '../../analysis/metrics/histogram.js';
import { measureWindows } from '../../analysis/metrics/measure-windows.js';
import { windowsOf } from '../../analysis/metrics/metrics.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import { mean } from '../../analysis/stats/interval.js';
import type { Warning } from '../../analysis/warnings.js';
import { sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import { durationNotation } from '../../language/quantity-format.js';
import { boundedBy, isLowerBetter } from '../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Period } from '../run/constant-load.js';
import type { Evaluator } from './evaluator.js';

type Window = { readonly count: number; readonly sum: number };

/** The time windows of a job are divided into this many parts, whose means are compared. */
const PARTS = 4;
/**
 * Chosen thresholds of steady growth. Each part rises by `part` of the mean rise, which excludes a step or a plateau.
 * The whole rise is at least `ofStart` of the first part and `ofBound` of the bound, which excludes noise.
 */
const RISE_MIN = { part: 0.4, ofStart: 0.2, ofBound: 0.02 };
const STARTS = { count: 5, rounding: 10 * MILLISECOND };

export function jobWarnings(scenario: Scenario, evaluator: Evaluator): Warning[] {
  const { runs } = evaluator;
  if (!runs[0]?.faults.some(({ job }) => job !== undefined)) return [];
  const results = evaluator.expectations();
  const passed = scenario.expect.filter((_, i) => results[i]?.verdict === 'pass');
  const hasFailed = results.some(({ verdict }) => verdict === 'fail');
  const perRun = runs.map(({ faults }) => groupRepeated(faults));
  return perRun[0]!.flatMap((_, index) => {
    const jobs = perRun.flatMap((faults) => faults[index]?.occurrences[0] ?? []);
    if (jobs.some(({ job }) => job === undefined)) return [];
    return [
      ...passed.flatMap((each) => growthWarning(each, jobs, scenario, evaluator) ?? []),
      ...(hasFailed ? [] : luckWarnings(jobs, index, scenario)),
    ];
  });
}

/** The period in which the first job is at work in every run, or `undefined` without a job. */
export function jobPeriodOf(runs: Evaluator['runs']): Period | undefined {
  const jobs = runs.flatMap(({ faults }) => faults.find(({ job }) => job !== undefined) ?? []);
  return jobs.length === 0 ? undefined : commonPeriod(jobs);
}

const commonPeriod = (jobs: readonly FaultRecord[]): Period => ({
  from: Math.max(...jobs.map(({ from }) => from)),
  to: Math.min(...jobs.map(({ to }) => to)),
});

/** @param jobs the same job in each run */
function growthWarning(
  expectation: Expectation,
  jobs: readonly FaultRecord[],
  { warmUp, duration }: Scenario,
  evaluator: Evaluator,
): Warning | undefined {
  const metric = boundedBy(expectation);
  const { from, to } = commonPeriod(jobs);
  if (metric === undefined || !isLowerBetter(metric) || metric.unit === 'ratio') return undefined;
  const { step } = evaluator.merged;
  const during = seriesOf(withoutWindow(expectation), evaluator).slice(
    Math.ceil(Math.max(from, warmUp) / step),
    Math.floor(Math.min(to, duration) / step),
  );
  const rise = steadyRise(during, metric.bound);
  if (rise === undefined) return undefined;
  const isDuration = metric.unit === 'duration';
  return {
    kind: 'growth during job',
    expectation: expectation.text,
    fault: jobs[0]!.text,
    rise_per_s: (isDuration ? rise : rise * SECOND) / step,
    isDuration,
    isUnfinished: jobs.some((each) => each.to >= duration || each.job!.isUnfinished),
  };
}

/** The values behind a bound in each time window, over all runs. It is empty if they are not recorded over time. */
function seriesOf(bound: Expectation, { runs, merged }: Evaluator): readonly Window[] {
  if (bound.kind === 'bound') {
    const isLatency = bound.station === undefined && boundedBy(bound)?.unit === 'duration';
    if (!isLatency || bound.during === 'outside faults') return [];
    return windowsOf(merged, bound.of, bound.operation).map(({ latency }) => {
      const count = finiteCountOf(latency);
      return { count, sum: count * (meanOf(latency) ?? 0) };
    });
  }
  return bound.kind === 'measured' ? measureWindows(runs, bound.group, bound.measure) : [];
}

const totalOf = (windows: readonly Window[]): Window => ({
  count: sumOf(windows, ({ count }) => count),
  sum: sumOf(windows, ({ sum }) => sum),
});

/** The rise of the mean from one window to the next, or `undefined` unless it continues to the last window. */
function steadyRise(windows: readonly Window[], bound: number): number | undefined {
  const size = Math.floor(windows.length / PARTS);
  const means = Array.from({ length: PARTS }, (_, i) => {
    const from = windows.length - (PARTS - i) * size;
    const { count, sum } = totalOf(windows.slice(from, from + size));
    return sum / count;
  });
  const rise = means.at(-1)! - means[0]!;
  const perPart = rise / (PARTS - 1);
  const isSteady =
    rise > Math.max(RISE_MIN.ofStart * means[0]!, RISE_MIN.ofBound * bound) &&
    means.slice(1).every((each, i) => each - means[i]! >= RISE_MIN.part * perPart);
  return isSteady ? perPart / size : undefined;
}

/** More seeds do not help if both the job and what it could wait for run on a schedule. */
function luckWarnings(
  jobs: readonly FaultRecord[],
  index: number,
  { warmUp, duration }: Scenario,
): Warning[] {
  const missed = jobs.flatMap(({ job }) => job?.missed ?? []);
  if (missed.length < jobs.length) return [];
  const { what, from, to } = missed[0]!;
  const first = Math.max(from, warmUp);
  const step = (Math.min(Math.max(to, first), duration) - first) / STARTS.count;
  const [low, high] = [first + STARTS.rounding, first + (STARTS.count - 1) * step].map((at) =>
    durationNotation(Math.ceil(at / STARTS.rounding) * STARTS.rounding),
  );
  return [
    {
      kind: 'lucky job',
      fault: jobs[0]!.text,
      missed: what,
      share: mean(missed.map(({ share }) => share)),
      longest_s: (to - from) / SECOND,
      sweep: `faults.${index}.at=${low}..${high}:${STARTS.count}`,
    },
  ];
}
