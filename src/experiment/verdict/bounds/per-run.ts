/**
 * Bounds on metrics of which each run has one value: a worst window, a maximum, a recovery time, a cost.
 *
 * The worst value of all runs would get worse with every further run. A bound on a maximum therefore applies to the value
 * that nine runs of ten meet, and any other bound to the mean of the runs. More runs only make these more precise.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatBeside, formatCount, seedList, withLowerBound } from '../../../analysis/format.js';
import { IN_MOST_RUNS, VIOLATING_SHARE_MAX } from '../../../analysis/results/subject.js';
import type { WorstWindow } from '../../../analysis/results/worst-window.js';
import { CONFIDENCE, type Interval, mean } from '../../../analysis/stats/interval.js';
import { type ShareSample, shareInterval } from '../../../analysis/stats/share-interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import { quantileLimits } from '../../../analysis/stats/tolerance-interval.js';
import { worst } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { boundedBy, isLowerBetter } from '../../../scenario/expectations/bounded.js';
import { evaluateCost } from '../../../scenario/expectations/cost.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import type { BoundedMetric } from '../../../scenario/expectations/keyword.js';
import { NOT_NEGATIVE, SHARES, spreadText } from '../../../scenario/expectations/spread.js';
import { UNITS } from '../../../scenario/expectations/units.js';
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
  unanimous,
} from './finding.js';

/**
 * A run has no finite value if, for example, the system never recovers. The mean covers the other runs, and is
 * representative only if this bound on the share of such runs holds.
 */
const FEW_OF_THE_RUNS = { comparison: '<=', bound: VIOLATING_SHARE_MAX } as const;

/** A miss in too small a sample is put down to chance if fewer than half of the runs have one. A flaw of the design recurs. */
const BY_CHANCE = { comparison: '<', bound: 0.5 } as const;

const recurs = (runs: ShareSample): boolean =>
  runs.part > 0 && shareInterval(runs, CONFIDENCE).low >= BY_CHANCE.bound;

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
  const value = valueOverRuns(metric, evaluations)!;
  // A run that meets the bound without being able to check it prevents a pass, but not a failure.
  const isUnchecked = (each: Evaluation) =>
    each.verdict === 'inconclusive' && each.value! < Infinity && holds(metric, each.value!);
  const unchecked = holds(metric, value) ? evaluations.filter(isUnchecked) : [];
  const doubtful = shareOfRuns(unchecked.length, evaluations.length);
  if (unchecked.some((each) => !each.mayBeChance) || recurs(doubtful)) return undefined;
  const violating = evaluations.filter((each) => each.verdict !== 'pass' && !isUnchecked(each)).length;
  const hasFailed = evaluations.some(({ verdict }) => verdict === 'fail');
  const isFinal = hasFailed && isExact(metric);
  if (bySeed.length === 1) return findInOneRun(typical, isFinal);

  const isMet =
    !isFinal && (value === Infinity ? typical.evaluation.verdict === 'pass' : holds(metric, value));
  const counted =
    metric.isMaximum && violating > 0 ? { violating: { runs: violating, of: bySeed.length } } : {};
  // The worst of many keys is biased in every run alike, so only a significant violation within a run counts.
  if (!isMet && !hasFailed && expectation.kind === 'worst-key') return undefined;
  const { intervalAt, test } = (metric.isMaximum ? byQuantile : byMean)(metric, evaluations, value, isMet);
  const { interval, isSequential } = reportedInterval(
    metric,
    value,
    intervalAt,
    metric.isMaximum ? undefined : early,
  );
  const observed = describe(expectation, bySeed, typical, { value, interval, violating });
  const found: Finding = {
    verdict: isMet ? 'pass' : 'fail',
    observed,
    checked: sumOf(evaluations, ({ checked }) => checked),
    reason: isMet
      ? undefined
      : reasonInRuns(
          bySeed.filter(({ evaluation }) => evaluation.verdict !== 'pass'),
          bySeed.length,
          typical,
          explainMiss,
        ),
    value,
    interval,
    isSequential,
    ...counted,
    test: isFinal ? undefined : unanimous(test, unchecked.length > 0 && shareTest(BY_CHANCE, doubtful)),
    ...(unchecked.length > 0 &&
      isMet &&
      shareInterval(doubtful, CONFIDENCE).high >= BY_CHANCE.bound && {
        doubt: { kind: 'check', explanation: unchecked[0]!.reason! },
      }),
  };
  return isFinal ? found : withLowerBounds(found, bySeed);
}

/** A run whose miss could be chance asks for more runs. Those have been made, so only its value is of interest. */
const explainMiss = ({ verdict, value = Infinity, observed, reason = observed }: Evaluation): string =>
  verdict === 'inconclusive' && value < Infinity ? `observed ${observed}` : reason;

interface Estimator {
  intervalAt(confidence: number): Interval | undefined;
  readonly test: Test;
}

function byMean(
  metric: BoundedMetric,
  evaluations: readonly Evaluation[],
  value: number,
  isMet: boolean,
): Estimator {
  const values = evaluations.map((each) => valueIn(metric, each)).filter(Number.isFinite);
  const lacking = shareOfRuns(evaluations.length - values.length, evaluations.length);
  return {
    intervalAt: (confidence) => (value === Infinity ? undefined : intervalAround(value, values, confidence)),
    test(standard) {
      const hasMean = lacking.part === 0 ? 'pass' : shareTest(FEW_OF_THE_RUNS, lacking)(standard)!;
      if (value === Infinity && isMet) return hasMean === 'fail' ? 'pass' : 'inconclusive';
      const finite = value === Infinity ? mean(values) : value;
      const ofValues = intervalTest(metric, finite, (confidence) =>
        intervalAround(finite, values, confidence),
      );
      return worst([hasMean, ofValues(standard) ?? 'inconclusive']);
    },
  };
}

function byQuantile(metric: BoundedMetric, evaluations: readonly Evaluation[], value: number): Estimator {
  const sign = signOf(metric);
  const values = evaluations.map((each) => severityOf(metric, each));
  const rangeAt = (confidence: number): Interval => {
    const { low, high } = quantileLimits(values, 1 - VIOLATING_SHARE_MAX, confidence);
    return sign > 0 ? { low, high } : { low: -high, high: -low };
  };
  const test = intervalTest(metric, sign * severityOf(metric, decidingOf(metric, evaluations)), rangeAt);
  return {
    intervalAt: (confidence) => (value === Infinity ? undefined : rangeAt(confidence)),
    // These limits need no further allowance for skewed durations.
    test: (standard) => test({ ...standard, isEarly: false }),
  };
}

const signOf = (metric: BoundedMetric): number => (isLowerBetter(metric) ? 1 : -1);

/** The value of a run, with the sign that makes a worse run larger. */
function severityOf(metric: BoundedMetric, evaluation: Evaluation): number {
  const value = valueIn(metric, evaluation);
  if (value < Infinity) return signOf(metric) * value;
  return evaluation.verdict === 'pass' ? -Infinity : Infinity;
}

/** The worst run after those that may violate a bound on a maximum. None may violate a bound such as 0 pages or 100 %. */
function decidingOf(metric: BoundedMetric, evaluations: readonly Evaluation[]): Evaluation {
  const worstFirst = evaluations.toSorted((a, b) => severityOf(metric, b) - severityOf(metric, a) || 0);
  return worstFirst[isExact(metric) ? 0 : Math.floor(VIOLATING_SHARE_MAX * evaluations.length)]!;
}

/** A count below 1 is a count of 0. */
const isExact = (metric: BoundedMetric): boolean =>
  (scaleOf(metric) === 0 && holds(metric, metric.bound)) ||
  (metric.unit === 'count' && metric.isMaximum === true && metric.comparison === '<' && metric.bound === 1);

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

/** A value that was still growing when its run ended can prove a violation, but cannot support a pass. */
function withLowerBounds(found: Finding, bySeed: readonly SeedEvaluation[]): Finding {
  const seeds = bySeed.flatMap(({ seed, evaluation }) => (evaluation.isLowerBound ? seed : []));
  if (seeds.length === 0) return found;
  if (found.verdict !== 'pass') return { ...found, isLowerBound: true };
  const explanation = `${formatCount(seeds.length)} of ${formatCount(bySeed.length, 'run')} (${seedList(seeds)}) ended while the value was above the bound and still growing, so the result is only a lower bound. Increase the duration`;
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

/** The value to which the bound applies, or `undefined` if no run has one. */
export function valueOverRuns(metric: BoundedMetric, evaluations: readonly Evaluation[]): number | undefined {
  const known = evaluations.filter(({ value }) => value !== undefined);
  if (known.length === 0) return undefined;
  if (metric.isMaximum) return valueIn(metric, decidingOf(metric, known));
  const finite = known.filter((each) => valueIn(metric, each) < Infinity);
  if (!holds(FEW_OF_THE_RUNS, (known.length - finite.length) / known.length)) return Infinity;
  const weightOf = ({ checked }: Evaluation) => Math.max(1, checked);
  // Summing differences keeps the mean of equal values exact, so that it can equal a bound.
  const first = finite[0]!.value!;
  return first + sumOf(finite, (each) => weightOf(each) * (each.value! - first)) / sumOf(finite, weightOf);
}

/** The run whose value is nearest to that of all runs, among those on the same side of the bound. */
export function typicalRun(
  metric: BoundedMetric,
  bySeed: readonly SeedEvaluation[],
): SeedEvaluation | undefined {
  const known = bySeed.filter(({ evaluation }) => evaluation.value !== undefined);
  const centre = valueOverRuns(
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

/** Formats the value, how many runs violate the bound, and what a typical run observed. */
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
  const { unit, bound, namesKey, isMaximum } = boundedBy(expectation)!;
  const { format } = UNITS[unit];
  const isLowerBound = bySeed.some(({ evaluation }) => evaluation.isLowerBound);
  const average = withLowerBound(formatBeside(value, bound, format), { isLowerBound });
  const spread = spreadText(value, interval, unit === 'ratio' ? SHARES : NOT_NEGATIVE, format);
  const example =
    namesKey || expectation.kind === 'worst-key'
      ? `; seed ${typical.seed}: ${observed}`
      : window && violating > 0
        ? `, typically ${window.when}`
        : '';
  return `${average}${isMaximum ? ` ${IN_MOST_RUNS}${spread}` : `${spread} (mean of ${runs})`}${example}${often}${lengthenedNote(typical)}`;
}

const lengthenedNote = ({ evaluation: { verdict, worst: window } }: SeedEvaluation): string =>
  verdict !== 'fail' && window?.lengthened ? `; ${window.lengthened}` : '';
