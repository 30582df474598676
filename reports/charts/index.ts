/** Lists all charts for each kind of result, in the order in which reports show them. */

import { currencyOf } from '../../src/analysis/cost.js';
import type { Chart } from '../../src/analysis/results/chart.js';
import type { CheapestResult } from '../../src/analysis/results/cheapest.js';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { ComparisonResult, SizingResult, SweepResult } from '../../src/analysis/results/sweep.js';
import { causeClause } from '../advice-text.js';
import { comparedAutoscaling } from './autoscaling.js';
import { expectation } from './bounds.js';
import { cheapest } from './cheapest.js';
import { comparison } from './comparison.js';
import { dashboard } from './dashboard.js';
import { errorBudgetChart } from './error-budget.js';
import { isViolation, leadBound, sweptBound } from './expectation.js';
import { withSubtitle } from './frame.js';
import { guarantees } from './guarantees.js';
import { heatMap } from './heat-map.js';
import { huntCoverage } from './hunt-coverage.js';
import { latencyDistribution } from './latency-distribution.js';
import { latencyPercentiles } from './latency-percentiles.js';
import { leadership } from './leadership.js';
import { limit } from './limit.js';
import { margin } from './margin.js';
import { measures } from './measures.js';
import { operations } from './operations.js';
import { rareEpisode } from './rare-episode.js';
import { scalability } from './scalability.js';
import { sensitivity } from './sensitivity.js';
import { sizing } from './sizing.js';
import { spaceTime } from './space-time.js';
import {
  aborts,
  expectationByValue,
  latencyAgainstLoad,
  latencyByVariant,
  measuresByValue,
} from './sweep-charts.js';
import { comparedExpectations, hasVariantsOnly } from './sweep-outcomes.js';
import { subjectsOf } from './sweep-times.js';
import { throughputByVariant } from './throughput-by-variant.js';

export type { Chart, Spec } from '../../src/analysis/results/chart.js';

/** The charts that model families provide. */
export type FamilyCharts = readonly {
  readonly charts: readonly Chart[];
  readonly sweepCharts: readonly Chart<SweepResult>[];
}[];

export const runCharts = (families: FamilyCharts): readonly Chart[] => [
  sensitivity,
  errorBudgetChart,
  rareEpisode,
  operations,
  spaceTime,
  dashboard,
  ...families.flatMap((family) => family.charts),
  latencyPercentiles,
  latencyDistribution,
  leadership,
  measures,
];

export const sweepCharts = (families: FamilyCharts): readonly Chart<SweepResult>[] => [
  guarantees,
  ...families.flatMap((family) => family.sweepCharts),
  aborts,
  throughputByVariant,
  latencyAgainstLoad,
  latencyByVariant,
  measuresByValue,
  heatMap,
  scalability,
];

/**
 * Lists the charts of a sweep in display order. The chart of the most relevant bound is moved to the front, but it
 * follows the grid of `observe` expectations unless an expectation has failed.
 */
export function sweepChartsFor(result: SweepResult, families: FamilyCharts): readonly Chart<SweepResult>[] {
  const all = sweepCharts(families);
  const compared = result.verdict === 'fail' && hasVariantsOnly(result) ? comparedExpectations(result) : [];
  // A recovery expectation has no metric, so only a chart over time can show it.
  if (compared.length > 0 && compared[0]!.metric === undefined && throughputByVariant.applies(result))
    return [...new Set([throughputByVariant, expectationByValue, ...all])];
  // Only `expectationByValue` can show several expectations side by side, or an expectation without a metric.
  if (compared.length > 1 || compared.some(({ metric }) => metric === undefined))
    return [expectationByValue, ...all];
  const { row } = sweptBound(result)?.metric ?? {};
  if (row === undefined) return all;
  // An availability bound that holds at every point is only a sanity check, and not the subject of the sweep.
  if (row.metric === 'availability' && result.verdict === 'pass') return [...all, expectationByValue];
  const [times] = subjectsOf(result);
  const isOfTimes =
    row.metric === times?.metric && row.of === times.of && row.operation === 'all' && row.quantile === 0.99;
  const own = [latencyAgainstLoad, latencyByVariant].find((chart) => isOfTimes && chart.applies(result));
  const lead = own ?? (expectationByValue.applies(result) ? expectationByValue : undefined);
  return [...new Set([...(result.verdict === 'fail' ? [] : [guarantees]), ...(lead ? [lead] : []), ...all])];
}

/** Chooses the charts of a sweep. The chart of the bound is drawn even if `selected` does not name it. */
export function chooseSweepCharts(
  result: SweepResult,
  selected: readonly string[] | undefined,
  families: FamilyCharts,
): Choice<SweepResult> {
  return choose(sweepChartsFor(result, families), result, selected, families, [expectationByValue.name]);
}

export const comparisonCharts: readonly Chart<ComparisonResult>[] = [comparison, comparedAutoscaling];

export const sizingCharts: readonly Chart<SizingResult>[] = [sizing];

export const cheapestCharts: readonly Chart<CheapestResult>[] = [cheapest];

export const limitCharts: readonly Chart<LimitResult>[] = [limit, margin];

export const huntCharts: readonly Chart<HuntResult>[] = [huntCoverage];

/**
 * The chart names that a scenario's `report:` may contain. Each command draws only the charts for its kind of result.
 */
export const chartNames = (families: FamilyCharts): readonly string[] => [
  ...new Set(
    [
      ...runCharts(families),
      expectation,
      ...sweepCharts(families),
      ...comparisonCharts,
      ...sizingCharts,
      ...cheapestCharts,
      ...limitCharts,
      ...huntCharts,
    ].map(({ name }) => name),
  ),
];

/** These charts are always shown when there is a failure, even if they are not selected. */
const OF_A_FAILURE: readonly string[] = [operations.name, spaceTime.name];

export interface Choice<Data = ReportData> {
  readonly drawn: readonly Chart<Data>[];
  /** Charts that were selected but have no data to draw. */
  readonly empty: readonly Chart<Data>[];
  /** Names that were selected but match no chart. */
  readonly unknown: readonly string[];
}

/**
 * Chooses the charts of a run: the `selected` ones, or all. The chart that proves the answer comes first, and is drawn
 * even if it is not selected. The operation and message diagrams come next if they explain a failure, and last otherwise.
 */
export function chooseCharts(
  data: ReportData,
  selected: readonly string[] | undefined,
  families: FamilyCharts,
): Choice {
  const { failure } = data.detail;
  const isExplained =
    failure !== undefined && (failure.operations.length > 0 || (failure.context !== '' && isViolation(data)));
  const areDiagramsLast = !isExplained || ownProofs(data, runCharts(families)).length > 0;
  const rank = ({ name }: Chart) => Number(areDiagramsLast && OF_A_FAILURE.includes(name));
  const ordered = runCharts(families).toSorted((a, b) => rank(a) - rank(b));
  const lead = proofsOf(data, ordered, selected)
    .filter((chart) => chart.applies(data))
    .slice(0, 1);
  const isProof = leadBound(data) !== undefined || ownProofs(data, lead).length > 0;
  const always = [...(isProof ? lead.map(({ name }) => name) : []), ...(failure ? OF_A_FAILURE : [])];
  const all = [...new Set([sensitivity, ...lead, ...ordered])];
  const choice = choose(
    all,
    data,
    selected,
    families,
    data.result.sensitivity ? [sensitivity.name, ...always] : always,
  );
  return {
    ...choice,
    drawn: choice.drawn.map((chart) => (chart === lead[0] ? withCause(chart, data) : chart)),
  };
}

function withCause(chart: Chart, { result }: ReportData): Chart {
  const [cause] = result.diagnosis?.causes ?? [];
  if (cause === undefined) return chart;
  return {
    ...chart,
    spec: (data) => withSubtitle(chart.spec(data), `Reruns show that ${causeClause(cause, result)}.`),
  };
}

/** Whether something happened in the run, or the system did not stay in a steady state. */
const timeMatters = ({ result: { phases, steadiness, traffic } }: ReportData): boolean =>
  steadiness.kind !== 'steady' ||
  traffic !== undefined ||
  (phases !== undefined && (phases.events.length > 0 || phases.columns[0]?.kind !== 'whole run'));

/** The charts that are specific to the failed expectation, if that expectation has no metric. */
function ownProofs(data: ReportData, all: readonly Chart[]): readonly Chart[] {
  const failed = data.detail.failure?.expectation;
  if (data.result.verdict !== 'fail' || failed === undefined || leadBound(data) !== undefined) return [];
  return all.filter(
    ({ applies, proves }) => proves !== undefined && applies(data) && proves(data) === failed,
  );
}

/** The charts that can prove the answer of a run, best first. */
function proofsOf(
  data: ReportData,
  all: readonly Chart[],
  selected: readonly string[] = [],
): readonly Chart[] {
  const { result, detail } = data;
  if (result.verdict === 'fail' && detail.failure?.operations.length) return [operations];
  if (errorBudgetChart.applies(data)) return [errorBudgetChart];
  if (result.reasons[0]?.kind === 'leak' || result.phases?.trial !== undefined) return [dashboard];
  const proofs = ownProofs(data, all);
  if (proofs.length > 0) return proofs;
  const { metric, text } = leadBound(data) ?? {};
  if (metric === undefined) {
    // If there is no bound, the charts that the scenario selects are the best guide to its subject.
    const chosen = selected.flatMap((name) => all.filter((chart) => chart.name === name));
    if (result.verdict === 'fail' && detail.failure?.context) return [...chosen, spaceTime];
    return timeMatters(data) ? [...chosen, dashboard] : chosen;
  }
  const own = all.filter(({ name }) => name === metric.chart);
  const isDrawn = data.dashboard?.panels.some(({ bounds }) => bounds.some((each) => each.text === text));
  const isOverTime = timeMatters(data) && currencyOf(metric.unit) === undefined;
  const others = [...(isOverTime ? [] : [latencyPercentiles]), ...(isOverTime || isDrawn ? [dashboard] : [])];
  return [...own, ...others, expectation].filter(
    ({ proves }) => proves === undefined || proves(data) === text,
  );
}

/**
 * Chooses the charts named in `selected` and in `always`. Several commands share one scenario file, so `selected` may
 * name only charts of other commands. In that case, or if `selected` is undefined, all charts are chosen.
 */
export function choose<Data>(
  all: readonly Chart<Data>[],
  data: Data,
  selected: readonly string[] | undefined,
  families: FamilyCharts = [],
  always: readonly string[] = [],
): Choice<Data> {
  const known = chartNames(families);
  const own = (selected ?? []).filter((name) => all.some((chart) => chart.name === name));
  const othersAlone = own.length === 0 && (selected ?? []).some((name) => known.includes(name));
  const everything = selected === undefined || othersAlone;
  const wanted = all.filter(({ name }) => everything || own.includes(name) || always.includes(name));
  return {
    drawn: wanted.filter((chart) => chart.applies(data)),
    empty: wanted.filter((chart) => !chart.applies(data)),
    unknown: (selected ?? []).filter((name) => !known.includes(name)),
  };
}

/** The main findings of all charts that have one. */
export function findings<Data>(all: readonly Chart<Data>[], data: Data): readonly string[] {
  // Several charts can have the same finding.
  return [
    ...new Set(all.flatMap((chart) => (chart.finding && chart.applies(data) ? [chart.finding(data)] : []))),
  ];
}
