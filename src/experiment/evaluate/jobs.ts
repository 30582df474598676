/** Warns of passes that depend on the size or the start time of a job, which is a fault that ends when its work is done. */

import { formatDuration, formatNumber, formatRatio } from '../../analysis/format.js';
import { finiteCountOf, meanOf } from '../../analysis/metrics/histogram.js';
import { windowsOf } from '../../analysis/metrics/metrics.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import { mean } from '../../analysis/stats/interval.js';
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

export function jobWarnings(scenario: Scenario, evaluator: Evaluator): string[] {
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
): string | undefined {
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
  const rate = (metric.unit === 'duration' ? formatDuration : formatNumber)((rise * SECOND) / step);
  const end = jobs.some((each) => each.to >= duration || each.job!.isUnfinished) ? 'run' : 'job';
  return `${expectation.text} passes only because the ${end} ends. The metric grows steadily during "${jobs[0]!.text}", by ${rate} each second, so a longer ${end} can fail`;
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
  if (bound.kind !== 'measured') return [];
  const all = runs
    .flatMap(({ measures }) => measures)
    .filter(({ group, key }) => group === bound.group && key === bound.measure);
  return all[0]?.windows?.map((_, i) => totalOf(all.flatMap(({ windows }) => windows?.[i] ?? []))) ?? [];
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
function luckWarnings(jobs: readonly FaultRecord[], index: number, { warmUp, duration }: Scenario): string[] {
  const missed = jobs.flatMap(({ job }) => job?.missed ?? []);
  if (missed.length < jobs.length) return [];
  const { what, from, to } = missed[0]!;
  const first = Math.max(from, warmUp);
  const step = (Math.min(Math.max(to, first), duration) - first) / STARTS.count;
  const [low, high] = [first + STARTS.rounding, first + (STARTS.count - 1) * step].map((at) =>
    durationNotation(Math.ceil(at / STARTS.rounding) * STARTS.rounding),
  );
  return [
    `The job "${jobs[0]!.text}" may pass by luck. It met no ${what}, although one was active ${formatRatio(mean(missed.map(({ share }) => share)))} of the time, for up to ${formatDuration(to - from)}. To vary its start, run foretell sweep with --set faults.${index}.at=${low}..${high}:${STARTS.count}`,
  ];
}
