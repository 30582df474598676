/**
 * Bounds on metrics of which each run has one value: a worst window, a maximum, a recovery time, a cost.
 *
 * The worst value of all runs would get worse with every further run. The bound therefore applies to the mean of the
 * runs' values, which more runs only make more precise. Good runs cannot make up for bad ones without limit, so a bound
 * on a maximum also limits the share of the runs that violate it.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatBeside, formatCount, seedList, withLowerBound } from '../../../analysis/format.js';
import { isOftenViolated, VIOLATING_SHARE_MAX } from '../../../analysis/results/subject.js';
import type { WorstWindow } from '../../../analysis/results/worst-window.js';
import { CONFIDENCE, type Interval, mean } from '../../../analysis/stats/interval.js';
import { countNeeded, type ShareSample } from '../../../analysis/stats/share-interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import { toleranceLimits } from '../../../analysis/stats/tolerance-interval.js';
import { worst } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { evaluateCost } from '../../../scenario/expectations/cost.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import type { BoundedMetric } from '../../../scenario/expectations/keyword.js';
import { NOT_NEGATIVE, SHARES, spreadText } from '../../../scenario/expectations/spread.js';
import { UNITS } from '../../../scenario/expectations/units.js';
import { roundUp } from '../steadiness.js';
import { reasonInRuns } from './checks.js';
import {
  type Finding,
  findingOf,
  finiteValuesOf,
  intervalTest,
  reportedInterval,
  type SeedEvaluation,
  type Standard,
  scaleOf,
  shareTest,
  type Test,
} from './finding.js';

/**
 * A run has no finite value if, for example, the system never recovers. The mean covers the other runs, and is
 * representative only if this bound on the share of such runs holds. It also applies to the runs that violate a maximum.
 */
const FEW_OF_THE_RUNS = { comparison: '<=', bound: VIOLATING_SHARE_MAX } as const;

/** Returns `undefined` if some run could not be checked. The worst run then decides. */
export function findPerRun(
  expectation: Expectation,
  all: readonly SeedEvaluation[],
  early?: Standard,
): Finding | undefined {
  const metric = boundedBy(expectation)!;
  // A rare event, such as a failover, need not be measured in every run.
  const bySeed = all.filter(({ evaluation }) => !isMetric(expectation) || evaluation.checked > 0);
  if (bySeed.length === 0 || bySeed.some(({ evaluation }) => evaluation.value === undefined))
    return undefined;
  const typical = typicalRun(metric, bySeed)!;
  const evaluations = bySeed.map(({ evaluation }) => evaluation);
  const value = meanOverRuns(metric, evaluations)!;
  // A run that meets the bound without being able to check it prevents a pass, but not a failure.
  const isUnchecked = (each: Evaluation) =>
    each.verdict === 'inconclusive' && each.value! < Infinity && holds(metric, each.value!);
  if (holds(metric, value) && evaluations.some(isUnchecked)) return undefined;
  const values = evaluations.map((each) => valueIn(metric, each)).filter(Number.isFinite);
  const violating = evaluations.filter((each) => each.verdict !== 'pass' && !isUnchecked(each)).length;
  const hasFailed = evaluations.some(({ verdict }) => verdict === 'fail');
  // No other run can make up for a violation of a bound such as 0 pages or 100 %.
  const isFinal = hasFailed && scaleOf(metric) === 0 && holds(metric, metric.bound);
  if (bySeed.length === 1) return findInOneRun(typical, isFinal);

  const isMet =
    !isFinal && (value === Infinity ? typical.evaluation.verdict === 'pass' : holds(metric, value));
  const counted =
    metric.isMaximum && violating > 0 ? { violating: { runs: violating, of: bySeed.length } } : {};
  // The worst of many keys is biased in every run alike, so only a significant violation within a run counts.
  if ((!isMet || isOftenViolated(counted)) && !hasFailed && expectation.kind === 'worst-key')
    return undefined;
  const lacking = shareOfRuns(bySeed.length - values.length, bySeed.length);
  const test: Test = (standard) => {
    const hasMean = lacking.part === 0 ? 'pass' : shareTest(FEW_OF_THE_RUNS, lacking)(standard)!;
    if (value === Infinity && isMet) return hasMean === 'fail' ? 'pass' : 'inconclusive';
    const finite = value === Infinity ? mean(values) : value;
    const ofValues = intervalTest(metric, finite, (confidence) => intervalAround(finite, values, confidence))(
      standard,
    );
    const verdict = worst([hasMean, ofValues ?? 'inconclusive']);
    const mayStop = verdict !== 'pass' || !standard.isEarly || !metric.isMaximum;
    return mayStop || isRarelyViolated(metric, values, shareOfRuns(violating, bySeed.length), standard)
      ? verdict
      : 'inconclusive';
  };
  const { interval, isSequential } = reportedInterval(
    metric,
    value,
    (confidence) => (value === Infinity ? undefined : intervalAround(value, values, confidence)),
    early,
  );
  const observed = describe(expectation, bySeed, typical, { value, interval, violating });
  const ofMean: Finding = {
    verdict: isMet ? 'pass' : 'fail',
    observed,
    checked: sumOf(evaluations, ({ checked }) => checked),
    reason: isMet
      ? undefined
      : reasonInRuns(
          bySeed.filter(({ evaluation }) => evaluation.verdict !== 'pass'),
          bySeed.length,
          typical,
        ),
    value,
    interval,
    isSequential,
    ...counted,
    test: isFinal ? undefined : test,
  };
  return isFinal ? ofMean : withLowerBounds(withViolatingRuns(ofMean, metric, bySeed), bySeed);
}

const findInOneRun = (run: SeedEvaluation, isFinal: boolean): Finding => ({
  ...findingOf(run.evaluation),
  observed: run.evaluation.observed + lengthenedNote(run),
  test: isFinal ? undefined : () => undefined,
});

const shareOfRuns = (part: number, count: number): ShareSample => ({
  part,
  count,
  effect: 0,
  batches: count,
});

/**
 * Whether the runs show that few others would violate the bound. A mean is decided long before that. The count of the
 * violations needs about 30 runs to show it, and the spread of the values only a few if they are far from the bound.
 */
function isRarelyViolated(
  metric: BoundedMetric,
  values: readonly number[],
  violating: ShareSample,
  { sequential, tolerance }: Standard,
): boolean {
  const oneSided = { confidence: 2 * sequential - 1, sequential, tolerance };
  if (shareTest(FEW_OF_THE_RUNS, violating)(oneSided) === 'pass') return true;
  if (values.every((each) => each === values[0])) return true;
  const limits = toleranceLimits(values, VIOLATING_SHARE_MAX, sequential);
  if (limits === undefined) return false;
  const slack = tolerance * scaleOf(metric);
  return holds(metric, isLowerBetter(metric) ? limits.high - slack : limits.low + slack);
}

/** A maximum that too many runs violate does not pass, whatever its mean. It fails if chance cannot explain their share. */
function withViolatingRuns(
  ofMean: Finding,
  metric: BoundedMetric,
  bySeed: readonly SeedEvaluation[],
): Finding {
  if (!isOftenViolated(ofMean)) return ofMean;
  const runs = bySeed.length;
  const violating = bySeed.filter(({ evaluation }) => evaluation.verdict !== 'pass');
  const test: Test = (standard) => {
    const slack = standard.tolerance * scaleOf(metric);
    const bound = metric.bound + (isLowerBetter(metric) ? -slack : slack);
    const near = bySeed.filter(
      ({ evaluation }) => evaluation.verdict !== 'pass' || !holds({ ...metric, bound }, evaluation.value!),
    );
    const ofShare = shareTest(FEW_OF_THE_RUNS, shareOfRuns(near.length, runs))(standard);
    return ofShare === 'fail' || ofMean.test!(standard) === 'fail' ? 'fail' : 'inconclusive';
  };
  if (ofMean.verdict === 'fail') return { ...ofMean, test };
  const needed = countNeeded(shareOfRuns(violating.length, runs), VIOLATING_SHARE_MAX, (1 + CONFIDENCE) / 2);
  return {
    ...ofMean,
    verdict: 'fail',
    reason: reasonInRuns(violating, runs, violating[0]!),
    doubt: {
      kind: 'close',
      runs,
      ...(needed < Infinity && { runsNeeded: roundUp(2 * Math.max(runs, needed)) }),
    },
    test,
  };
}

/** A value that was still growing when its run ended can prove a violation, but cannot support a pass. */
function withLowerBounds(found: Finding, bySeed: readonly SeedEvaluation[]): Finding {
  const seeds = bySeed.flatMap(({ seed, evaluation }) => (evaluation.isLowerBound ? seed : []));
  if (seeds.length === 0) return found;
  if (found.verdict !== 'pass') return { ...found, isLowerBound: true };
  const explanation = `${formatCount(seeds.length)} of ${formatCount(bySeed.length, 'run')} (${seedList(seeds)}) ended while the value was above the bound and still growing, so the mean is only a lower bound. Increase the duration`;
  return {
    ...found,
    verdict: 'inconclusive',
    isLowerBound: true,
    reason: { kind: 'check', explanation },
    test: undefined,
  };
}

/** A run can fail although its value meets the bound, if too few operations succeeded. It then has no finite value. */
const valueIn = (metric: BoundedMetric, { value = Infinity, verdict }: Evaluation): number =>
  verdict === 'fail' && holds(metric, value) ? Infinity : value;

/** The mean of the runs' values, or `undefined` if no run has one. */
export function meanOverRuns(metric: BoundedMetric, evaluations: readonly Evaluation[]): number | undefined {
  const known = evaluations.filter(({ value }) => value !== undefined);
  if (known.length === 0) return undefined;
  const finite = known.filter((each) => valueIn(metric, each) < Infinity);
  if (!holds(FEW_OF_THE_RUNS, (known.length - finite.length) / known.length)) return Infinity;
  const weightOf = ({ checked }: Evaluation) => (metric.isMaximum ? 1 : Math.max(1, checked));
  // Summing differences keeps the mean of equal values exact, so that it can equal a bound.
  const first = finite[0]!.value!;
  return first + sumOf(finite, (each) => weightOf(each) * (each.value! - first)) / sumOf(finite, weightOf);
}

/** The run whose value is nearest to the mean, among those on the same side of the bound. */
export function typicalRun(
  metric: BoundedMetric,
  bySeed: readonly SeedEvaluation[],
): SeedEvaluation | undefined {
  const known = bySeed.filter(({ evaluation }) => evaluation.value !== undefined);
  const centre = meanOverRuns(
    metric,
    known.map(({ evaluation }) => evaluation),
  );
  if (centre === undefined) return undefined;
  const alike = known.filter(
    ({ evaluation }) => holds(metric, valueIn(metric, evaluation)) === holds(metric, centre),
  );
  if (centre === Infinity) return alike.find(({ evaluation }) => valueIn(metric, evaluation) === Infinity);
  return greatest(alike, ({ evaluation }) => -Math.abs(evaluation.value! - centre));
}

/** The worst window of the typical run, if it overlaps that of most runs. In a steady system its time is random. */
export function commonWindow(
  metric: BoundedMetric,
  bySeed: readonly SeedEvaluation[],
): WorstWindow | undefined {
  const window = typicalRun(metric, bySeed)?.evaluation.worst;
  const alike = bySeed.filter(
    ({ evaluation: { worst: own } }) => own && window && own.from < window.to && window.from < own.to,
  );
  return 2 * alike.length > bySeed.length ? window : undefined;
}

/** Formats the mean, how many runs violate the bound, and what a typical run observed. */
function describe(
  expectation: Expectation,
  bySeed: readonly SeedEvaluation[],
  typical: SeedEvaluation,
  { value, interval, violating }: { value: number; interval: Interval | undefined; violating: number },
): string {
  if (expectation.kind === 'cost')
    return evaluateCost(expectation, finiteValuesOf(bySeed), interval).observed;
  const { observed } = typical.evaluation;
  const window = commonWindow(boundedBy(expectation)!, bySeed);
  const runs = formatCount(bySeed.length, 'run');
  if (bySeed.every(({ evaluation }) => evaluation.observed === observed))
    return `${observed} (${runs})${lengthenedNote(typical)}`;
  const often = violating > 0 ? `; violated in ${violating} of ${runs}` : '';
  if (value === Infinity) return `${observed} (seed ${typical.seed})${often}`;
  const { unit, bound, namesKey } = boundedBy(expectation)!;
  const { format } = UNITS[unit];
  const isLowerBound = bySeed.some(({ evaluation }) => evaluation.isLowerBound);
  const average =
    withLowerBound(formatBeside(value, bound, format), { isLowerBound }) +
    spreadText(value, interval, unit === 'ratio' ? SHARES : NOT_NEGATIVE, format);
  const example =
    namesKey || expectation.kind === 'worst-key'
      ? `; seed ${typical.seed}: ${observed}`
      : window && violating > 0
        ? `, typically ${window.when}`
        : '';
  return `${average} (mean of ${runs})${example}${often}${lengthenedNote(typical)}`;
}

const lengthenedNote = ({ evaluation: { verdict, worst: window } }: SeedEvaluation): string =>
  verdict !== 'fail' && window?.lengthened ? `; ${window.lengthened}` : '';
