/**
 * Aggregates the runs of a scenario into one result and the data of its charts.
 *
 * Runs are added in the order of their seeds. Only summary values of each run are kept, so that thousands of runs fit
 * in memory.
 */

import type { Metrics } from '../../analysis/metrics/metrics.js';
import { type ResourceMetrics, resourcesIn, utilisationOf } from '../../analysis/metrics/resource.js';
import { stationKey } from '../../analysis/metrics/station.js';
import { factorOf } from '../../analysis/record/scale.js';
import type { RunPeriod } from '../../analysis/results/follow-up.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import type {
  FaultResult,
  ReportData,
  ResourceResult,
  Result,
  Row,
  RunDetail,
} from '../../analysis/results/result.js';
import type { SizeCourse } from '../../analysis/results/sizes.js';
import { isOvershadowed } from '../../analysis/results/subject.js';
import { isIdle } from '../../analysis/run-record.js';
import { pushTo } from '../../kernel/collect.js';
import { combineDigests } from '../../kernel/digest.js';
import { invariant } from '../../kernel/invariant.js';
import { SECOND } from '../../kernel/time.js';
import { boundedBy, isCorrectness } from '../../scenario/expectations/bounded.js';
import { type Expectation, isMetric, withoutWindow } from '../../scenario/expectations/index.js';
import type { Dataset, Scenario } from '../../scenario/scenario.js';
import { isSampled } from '../../sim/world/part-measures.js';
import { NO_THEORY, type ScenarioTheory } from '../predict/theory.js';
import { scaleOf } from '../run/cell.js';
import type { LostRun } from '../run/job.js';
import { evaluationsOf } from '../run/outage.js';
import type { CellError, PlannedScenario } from '../run/run-plan.js';
import type { RunSummary } from '../run/summary.js';
import { errorBudgetsOf } from '../verdict/bounds/error-budget.js';
import { typicalRun } from '../verdict/bounds/per-run.js';
import { createEvaluator, type EvaluatorOptions, type KeptRun } from '../verdict/evaluator.js';
import { outcomeOfPeriod, type RunFacts } from '../verdict/reasons.js';
import { costRows } from '../verdict/statistics/costs.js';
import { extensionOf } from '../verdict/statistics/extension.js';
import { failureRows } from '../verdict/statistics/failures.js';
import { maximumRows, measureRows, tableRows } from '../verdict/statistics/measures.js';
import { outageRows } from '../verdict/statistics/outages.js';
import { peakRows } from '../verdict/statistics/peaks.js';
import {
  boundedRows,
  countsOf,
  type RunMetrics,
  rowsOf,
  withSequentialInterval,
} from '../verdict/statistics/rows.js';
import { createShares, isSteady } from '../verdict/statistics/shares.js';
import { estimate, type Metric, metricsOf, readMetrics } from '../verdict/statistics/statistics.js';
import { createTails } from '../verdict/statistics/tails.js';
import { steadinessResultOf } from '../verdict/steadiness/result.js';
import { assumedIn } from './assumed-values.js';
import { chartsOf, throughputOverTime } from './charts.js';
import { trackSizes } from './group-sizes.js';
import { unknownWarnings } from './input-notes.js';
import { meterRows } from './meter-rows.js';
import { podFieldsOf, podRows } from './pods.js';
import { describeTraffic } from './traffic.js';
import { busiestOf } from './utilisation.js';
import { warningsOf } from './warnings.js';

/** The run that a report shows in detail. */
export interface Shown {
  readonly seed: string;
  /** Why the run was chosen, as a phrase that completes "this run is …". */
  readonly why: string;
}

export interface Aggregate {
  readonly evaluator: Evaluator;
  /** The number of runs that the stopping rule asks for. */
  readonly wanted: number;
  /** Adds the next run, in the order of seeds. Does not keep its metrics. */
  add(run: RunSummary): void;
  /** Adds a run that crashed, in the order of seeds. */
  lose(run: LostRun): void;
  /** Returns the result of all runs so far, of which there must be one. */
  result(): Result;
  /** Combines the result, its chart data and the details of one run into the data of a report. */
  report(result: Result, detail: RunDetail): ReportData;
  /** Returns the latency by percentile, over the runs so far. */
  latencyPercentiles(): ReportData['latencyPercentiles'];
  /** Returns the rate of each outcome per time window, averaged over the runs so far. */
  throughput(): ReturnType<typeof throughputOverTime>;
  /** Returns load, group sizes and service level over time. */
  sizeCourse(result: Pick<Result, 'expectations'>): SizeCourse;
  /** The merged data of the given datasets, by name. Datasets without data are omitted. */
  datasets(wanted: readonly Dataset[]): Readonly<Record<string, unknown>>;
  /** The run to show in detail. */
  runToShow(): Shown;
}

/** `theory` supplies the predictions that are added to the rows. `steadiness` decides which metrics are reliable. */
export function createAggregate(
  scenario: Scenario,
  version: string,
  theory: ScenarioTheory = NO_THEORY,
  options?: Pick<EvaluatorOptions, 'steadiness' | 'workLeft'>,
): Aggregate {
  const evaluator = createEvaluator(scenario, { loads: theory.loads, ...options });
  const { runs, merged } = evaluator;
  const statistics = trackStatistics(scenario, evaluator);
  const collected = new Map<string, unknown[]>();
  const evaluations: RunSummary['evaluations'][] = [];
  const sizes = trackSizes(scenario);
  const traffic = describeTraffic(scenario);
  const tracked = { scenario, version, theory, evaluator, statistics, sizes, traffic };
  return {
    evaluator,
    get wanted() {
      return evaluator.wanted;
    },
    add(run) {
      statistics.add(run);
      sizes.add(run);
      evaluations.push(evaluationsOf(scenario, run));
      for (const [name, data] of run.collected) pushTo(collected, name, data);
    },
    latencyPercentiles: () => chartsOf(scenario, statistics.estimates(), merged, theory).latencyPercentiles,
    throughput: () => throughputOverTime(scenario, merged),
    sizeCourse: (of) => sizes.course(merged, of),
    datasets: (wanted) =>
      Object.fromEntries(
        wanted.flatMap((dataset) => {
          const own = collected.get(dataset.name);
          const data = own && dataset.merge?.(own, scenario, merged);
          return data === undefined ? [] : [[dataset.name, data]];
        }),
      ),
    lose: evaluator.add,
    result: () => resultOf(tracked),
    report(of, detail) {
      return {
        result: of,
        detail,
        ...chartsOf(scenario, statistics.estimates(), merged, theory),
        tables: [],
        measures: statistics.measured(),
        theories: theory.theories,
      };
    },
    runToShow() {
      invariant(runs.length > 0, 'there is a run to show');
      const checked = runs.map((run, i) => ({ ...run, evaluations: evaluations[i]! }));
      return mostInformative(scenario.expect, evaluator.expectations(), checked);
    },
  };
}

type Evaluator = ReturnType<typeof createEvaluator>;

/** Reads the metrics of each run, passes the run to the evaluator, and estimates the metrics over all runs. */
function trackStatistics(scenario: Scenario, evaluator: Evaluator) {
  const { runs, merged, steadiness } = evaluator;
  /** The list of metrics. It is filled in after the first run, which shows which stations exist. */
  let statistics: readonly Metric[] = [];
  let tails = createTails([]);
  let shares = createShares([]);
  const readings: RunMetrics[] = [];
  let measures: ReportData['measures'] | undefined;
  let estimates: ReturnType<typeof estimate> | undefined;
  return {
    add(run: RunSummary): void {
      if (runs.length === 0) {
        statistics = metricsOf(scenario, [...run.metrics.stations.values()]);
        const all = statistics.map(({ what }) => what);
        tails = createTails(all.filter(({ metric }) => metric.kind === 'quantile'));
        shares = createShares(all);
      }
      tails.add(run.metrics);
      shares.add(run.metrics);
      evaluator.add({ kind: 'finished', summary: run });
      measures = estimates = undefined;
      readings.push({ statistics: readMetrics(statistics, run.metrics), counts: countsOf(scenario, run) });
    },
    readings,
    estimates: () => (estimates ??= estimate(statistics, readings, { merged, tails, shares, steadiness })),
    measured: () =>
      (measures ??= measureRows(
        runs.map((run) =>
          run.measures.filter(({ key, unit }) => !isSampled(key) && !(merged.scale && unit === 'count')),
        ),
        isSteady(steadiness),
      )),
  };
}

interface Tracked {
  readonly scenario: Scenario;
  readonly version: string;
  readonly theory: ScenarioTheory;
  readonly evaluator: Evaluator;
  readonly statistics: ReturnType<typeof trackStatistics>;
  readonly sizes: ReturnType<typeof trackSizes>;
  readonly traffic: ReturnType<typeof describeTraffic>;
}

/** A run that a guard has stopped has no complete population. Its counts remain. */
const withoutStatistic = (row: Result['rows'][number]): Result['rows'][number] =>
  row.unit === 'count' ? row : { ...row, value: null, ciLow: null, ciHigh: null };

function resultOf(tracked: Tracked): Result {
  const { scenario, version, theory, evaluator, statistics, sizes, traffic } = tracked;
  const { runs, merged, steadiness } = evaluator;
  invariant(runs.length > 0, 'a result has at least one run');

  const rows = rowsOf(statistics.estimates(), statistics.readings);
  const expectations = evaluator.expectations();
  const metrics = expectations.flatMap(({ metric }) => metric ?? []);
  const ofMeasures = tableRows(statistics.measured(), runs.length);
  const costs = costRows(scenario, runs);
  const warnings = [...warningsOf(scenario, evaluator), ...unknownWarnings(scenario)];
  const all = [
    ...rows,
    ...meterRows(scenario, merged),
    ...peakRows(scenario, merged),
    ...sizes.rows(),
    ...podRows(runs),
    ...failureRows(scenario, merged),
    // The gaps between the operations of a cell would look like outages.
    ...(merged.scale ? [] : outageRows(scenario, runs)),
    ...ofMeasures,
    ...maximumRows(ofMeasures, metrics),
    ...costs,
    ...boundedRows(metrics, [...rows, ...costs], runs.length),
    ...warmUpRow(scenario, runs.length),
  ].map((row) => withTheory(withSequentialInterval(row, metrics), theory));
  const { verdict, reasons } = outcomeOfPeriod(scenario, evaluator, expectations);
  return {
    scenario: scenario.name,
    question: scenario.question,
    version,
    seeds: runs.map(({ seed }) => seed),
    verdict,
    reasons,
    engine: (runs.find(({ engine }) => engine.name === 'general') ?? runs[0])?.engine,
    digest: combineDigests(runs.map(({ digest }) => digest)),
    expectations,
    informational: evaluator.informational(),
    rows: runs.some(({ isAtGuard }) => isAtGuard) ? all.map(withoutStatistic) : all,
    resources: resourceResults(scenario, merged),
    period: periodOf(scenario),
    steadiness: steadinessResultOf(steadiness, scenario, runs.length),
    ...(warnings.length > 0 && { warnings }),
    ...assumedIn(scenario, runs),
    ...(traffic !== undefined && !runs[0]!.episodes && { traffic }),
    ...(runs[0]!.episodes && { errorBudgets: errorBudgetsOf(scenario, runs) }),
    ...sizes.fields(),
    ...podFieldsOf(runs, mostInformative(scenario.expect, expectations, runs).seed),
    ...extensionOf(scenario, runs),
    faults: faultsOf(runs),
    files: {},
  };
}

export function periodOf(scenario: PlannedScenario): RunPeriod {
  const { warmUp, duration, timing, plan } = scenario;
  const scale = scaleOf(scenario);
  const error = plan?.cell?.error;
  return {
    warmUp_s: warmUp / SECOND,
    duration_s: duration / SECOND,
    ...(plan?.isChosen && !timing?.recurring && { isChosen: true }),
    ...(scale && { cell: cellResultOf(scale.factor, error) }),
  };
}

export const cellResultOf = (
  factor: number,
  error: CellError | undefined,
): NonNullable<RunPeriod['cell']> => ({
  factor,
  ...(error && { latencyError: error.latency, failureError: error.failures }),
});

/** Builds a row with the length of the warm-up, unless the scenario sets that length as a fixed time. */
function warmUpRow({ warmUp, warmUpBy }: Scenario, runs: number): readonly Row[] {
  if (warmUpBy.kind === 'time') return [];
  const name = { metric: 'warm-up', of: 'run', operation: 'all' };
  return [{ ...name, value: warmUp / 1e6, unit: 'ms', ciLow: null, ciHigh: null, runs }];
}

/** Adds the theoretical value to a row. */
function withTheory(row: Row, { predict, holds }: ScenarioTheory): Row {
  const theory = predict(row);
  if (theory === undefined) return row;
  const how = holds(row.of);
  return how === undefined ? { ...row, theory } : { ...row, theory, theory_is: how };
}

/**
 * Chooses the run to show. If a maximum such as a lag fails, it is the run with that value. Otherwise, in order of priority,
 * it is the first run with: a violated invariant or history, a fault without effect, a violated bound, an early stop, or a violated `observe` expectation. Otherwise it is the first run.
 */
function mostInformative(
  expectations: readonly Expectation[],
  results: Result['expectations'],
  runs: readonly KeptRun[],
): Shown {
  // A failure is explained by a run that shows it, and not by one that only exceeds a budget or an undecided bound.
  const hasFailed = results.some(({ verdict }) => verdict === 'fail');
  const isExplained = (i: number) =>
    !hasFailed || (results[i]!.verdict === 'fail' && !isOvershadowed(results, i));
  const broke = (run: KeptRun, bounds: boolean) =>
    run.evaluations.some(
      ({ verdict }, i) =>
        verdict === 'fail' && isExplained(i) && isMetric(withoutWindow(expectations[i]!)) === bounds,
    );
  // A percentile that falls on failed work is shown by a run in which it does so too.
  const hasSameFailures = ({ evaluations }: KeptRun) =>
    results.every(
      ({ verdict, metric }, i) =>
        verdict !== 'fail' || metric?.value !== null || evaluations[i]!.value === Infinity,
    );
  const lead = expectations.findIndex(
    (each, i) => hasFailed && isExplained(i) && !isMetric(withoutWindow(each)),
  );
  const deciding =
    lead < 0 || runs.some(({ violations }) => violations.length > 0)
      ? undefined
      : decidingRun(expectations[lead]!, lead, runs);
  if (deciding !== undefined) return { seed: deciding, why: 'the one with the reported value' };
  const failed =
    runs.find((run) => run.violations.length > 0 || broke(run, false)) ??
    runs.find(({ faults }) => faults.some(isIdle)) ??
    runs.find((run) => broke(run, true) && hasSameFailures(run)) ??
    runs.find((run) => broke(run, true)) ??
    runs.find(({ stopped }) => stopped !== undefined);
  if (failed !== undefined) return { seed: failed.seed, why: 'the first that did not pass' };
  const violating = runs.find(({ informational }) =>
    informational.some(({ verdict, window }) => verdict === 'fail' && window.length > 0),
  );
  if (violating !== undefined)
    return { seed: violating.seed, why: 'the first that violates an observed expectation' };
  return { seed: runs[0]!.seed, why: runs.length === 1 ? 'the only one' : 'the first' };
}

/** The value of a maximum, such as a lag, is that of one run. The evidence from any other run would quote a second value. */
function decidingRun(expectation: Expectation, index: number, runs: readonly KeptRun[]): string | undefined {
  const metric = boundedBy(expectation);
  if (!metric?.isMaximum || isCorrectness(expectation) || runs.length === 1) return undefined;
  const bySeed = runs.map(({ seed, evaluations }) => ({ seed, evaluation: evaluations[index]! }));
  return typicalRun(metric, bySeed)?.seed;
}

/** Combines the fault results of all runs. Every run has the same faults in the same order. */
function faultsOf(runs: readonly RunFacts[]): readonly FaultResult[] {
  const perRun = runs.map(({ faults }) => groupRepeated(faults));
  return (perRun[0] ?? []).map(({ text }, i) => {
    const records = perRun.map((groups) => groups[i]!.occurrences);
    const effective = records.flat().find(({ affected }) => affected > 0);
    return {
      text,
      affected: records.flat().reduce((sum, { affected }) => sum + affected, 0),
      unit: (effective ?? records[0]![0]!).unit,
      idleSeeds: runs.filter((_, run) => records[run]!.some(isIdle)).map(({ seed }) => seed),
    };
  });
}

/** Lists the busiest resource (see `busiestOf`), the others in order of decreasing utilisation, and the plain queues. */
function resourceResults(scenario: Scenario, metrics: Metrics): readonly ResourceResult[] {
  const used = resourcesIn(metrics).filter(
    ({ time, offered, waiting, busy }) => time > 0 && offered + waiting + busy > 0,
  );
  const busiest = busiestOf(scenario, used);
  const rank = (each: ResourceMetrics) => (each === busiest ? 2 : (utilisationOf(each) ?? -1));
  return used
    .toSorted((a, b) => rank(b) - rank(a))
    .map((resource) => {
      const { group, name, offered, completed, rejected, waiting } = resource;
      const time = resource.time / factorOf(metrics.scale);
      return {
        group,
        resource: name,
        isStation: metrics.stations.has(stationKey(group, name)),
        offered_per_s: (offered * SECOND) / time,
        completed_per_s: (completed * SECOND) / time,
        rejected_per_s: (rejected * SECOND) / time,
        queue: waiting / time,
        utilisation: utilisationOf(resource) ?? null,
        ...(resource.busiestNode && { node: resource.busiestNode }),
      };
    });
}
