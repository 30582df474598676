/**
 * Bounds on metrics of which each run has one value: a worst window, a maximum, a recovery time, a cost.
 *
 * The worst value of all runs would get worse with every further run. The bound therefore applies to the mean of the
 * runs' values, which more runs only make more precise.
 */

import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { formatBeside, formatCount } from '../../../analysis/format.js';
import type { WorstWindow } from '../../../analysis/results/worst-window.js';
import { CONFIDENCE, type Interval, mean } from '../../../analysis/stats/interval.js';
import { intervalAround } from '../../../analysis/stats/skewness.js';
import { worst } from '../../../analysis/verdict.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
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
  type SeedEvaluation,
  scaleOf,
  shareTest,
  type Test,
} from './finding.js';

/**
 * A run has no finite value if, for example, the system never recovers. The mean covers the other runs, and is
 * representative only if this bound on the share of such runs holds.
 */
const WITHOUT_VALUE = { comparison: '<=', bound: 0.1 } as const;

/** Returns `undefined` if some run could not be checked. The worst run then decides. */
export function findPerRun(expectation: Expectation, all: readonly SeedEvaluation[]): Finding | undefined {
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
  const intervalAt = (confidence: number) =>
    value === Infinity ? undefined : intervalAround(value, values, confidence);
  const violating = evaluations.filter((each) => each.verdict !== 'pass' && !isUnchecked(each)).length;
  const hasFailed = evaluations.some(({ verdict }) => verdict === 'fail');
  // No other run can make up for a violation of a bound such as 0 pages or 100 %.
  const isFinal = hasFailed && scaleOf(metric) === 0 && holds(metric, metric.bound);
  if (bySeed.length === 1) {
    const found = findingOf(typical.evaluation);
    return {
      ...found,
      observed: found.observed + lengthenedNote(typical),
      test: isFinal ? undefined : () => undefined,
    };
  }

  const isMet =
    !isFinal && (value === Infinity ? typical.evaluation.verdict === 'pass' : holds(metric, value));
  // The worst of many keys is biased in every run alike, so only a significant violation within a run counts.
  if (!isMet && !hasFailed && expectation.kind === 'worst-key') return undefined;
  const lacking = {
    part: bySeed.length - values.length,
    count: bySeed.length,
    effect: 0,
    batches: bySeed.length,
  };
  const test: Test = (standard) => {
    const hasMean = lacking.part === 0 ? 'pass' : shareTest(WITHOUT_VALUE, lacking)(standard)!;
    if (value === Infinity && isMet) return hasMean === 'fail' ? 'pass' : 'inconclusive';
    const finite = value === Infinity ? mean(values) : value;
    const ofMean = intervalTest(metric, finite, (confidence) => intervalAround(finite, values, confidence))(
      standard,
    );
    return worst([hasMean, ofMean ?? 'inconclusive']);
  };
  const interval = intervalAt(CONFIDENCE);
  const observed = describe(expectation, bySeed, typical, { value, interval, violating });
  return {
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
    ...(metric.isMaximum && violating > 0 && { violating: { runs: violating, of: bySeed.length } }),
    test: isFinal ? undefined : test,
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
  if (!holds(WITHOUT_VALUE, (known.length - finite.length) / known.length)) return Infinity;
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
  const average =
    formatBeside(value, bound, format) +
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
