/**
 * Summarises a run as the metrics and evaluations that aggregation needs.
 *
 * The summary is computed in the worker thread, so that runs are evaluated in parallel and histories need not be
 * transferred. It must therefore survive a structured clone.
 */

import type { Evaluation, LinearizabilityCheck } from '../../analysis/check/evaluation.js';
import type { Disturbance } from '../../analysis/check/recovery.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { operationsIn } from '../../analysis/metrics/of-record.js';
import { ALL_MOMENTS, stationKey } from '../../analysis/metrics/station.js';
import { measuredPeriod } from '../../analysis/record/grid.js';
import { missRatiosOf, type Stock, stocksOf, stocksUntil } from '../../analysis/record/stocks.js';
import type { FailedCalls, RunRecord } from '../../analysis/run-record.js';
import { UsageError } from '../../kernel/thrown.js';
import type { Instant } from '../../kernel/time.js';
import { isFact } from '../../scenario/defaults/facts.js';
import { type Expectation, evaluate } from '../../scenario/expectations/index.js';
import { unreached } from '../../scenario/expectations/unreached.js';
import { datasetsIn } from '../../scenario/family.js';
import type { Episodes } from './episodes.js';
import { type FactUse, useOfFact } from './fact-use.js';
import type { FaultShare } from './fault-shares.js';
import type { Impact } from './impact.js';
import { endOfPlans } from './model-plans.js';
import { recoveryOf } from './outage.js';
import type { PlannedScenario } from './run-plan.js';
import type { Splitting } from './splitting.js';
import { type Effects, effectsOf } from './unstated-effects.js';

export interface RunSummary
  extends Pick<
    RunRecord,
    | 'seed'
    | 'engine'
    | 'digest'
    | 'events'
    | 'endedAt'
    | 'stopped'
    | 'isAtGuard'
    | 'faults'
    | 'outages'
    | 'counters'
    | 'measures'
    | 'violations'
    | 'prepared'
    | 'starts'
    | 'deployments'
    | 'deferred'
    | 'misfits'
    | 'pods'
    | 'implied'
    | 'aborted'
    | 'uncontrolled'
    | 'sqlErrors'
    | 'costs'
    | 'schedules'
    | 'unpushed'
  > {
  readonly metrics: Metrics;
  readonly stocks: readonly Stock[];
  /** Set if a call of a client or a node has timed out. */
  readonly hasTimeouts?: true;
  /** The calls whose own timeout has expired, if there are any. */
  readonly timedOut?: readonly FailedCalls[];
  /** If the duration was chosen, when the system had recovered from its faults and changes of load; see `outage.ts`. */
  readonly recoveredAt?: Instant;
  /** When the bounds that the faults have violated hold again; see `restoredAt`. */
  readonly restoredAt?: Instant | undefined;
  /** The same run, measured only in each outage. */
  readonly duringOutages?: readonly RunSummary[];
  readonly impact?: Impact;
  readonly faultShares?: readonly FaultShare[];
  readonly episodes?: Episodes;
  readonly splitting?: Splitting;
  /** What each entry of the scenario's `unstated` did. */
  readonly effects?: readonly Effects[] | undefined;
  /** For each of those entries that is a fact, how much it was used. */
  readonly facts?: readonly FactUse[] | undefined;
  /** The data that the datasets of model families collected from the run, by dataset name. */
  readonly collected: ReadonlyMap<string, unknown>;
  /** The evaluations of the scenario's expectations, in the scenario's order. */
  readonly evaluations: readonly Evaluation[];
  /** Evaluations of the `observe` expectations, in the scenario's order. */
  readonly informational: readonly Evaluation[];
}

/** A text that is equal for two runs if they have the same digest, number of events, costs and results. */
export const fingerprintOf = ({
  digest,
  events,
  costs,
  evaluations,
}: Pick<RunSummary, 'digest' | 'events' | 'costs' | 'evaluations'>): string =>
  JSON.stringify([digest, events, costs, evaluations.map(({ observed }) => observed)]);

/** `failedCalls` omits the calls that reach a deadline, which the metrics of their clients count. */
const hasTimeouts = ({ failedCalls = [] }: RunRecord, { clients }: Metrics): boolean =>
  failedCalls.some(({ cause, count }) => cause !== 'refused' && count > 0) ||
  clients
    .values()
    .some((operations) =>
      operations.values().some(({ outside, during }) => outside.timedOut + during.timedOut > 0),
    );

/** Measures and evaluates one run. */
export function summarise(
  scenario: PlannedScenario,
  record: RunRecord,
  linearizable: LinearizabilityCheck,
  disturbance?: Disturbance,
  trials?: (metrics: Metrics) => { readonly evaluation: Evaluation; readonly events: number },
): RunSummary {
  const { seed, engine, digest, endedAt, stopped, faults, counters, measures, violations } = record;
  const metrics = metricsOfRun(scenario, record);
  let { events } = record;
  // Budgets count simulated events, so those of trials belong to the run.
  const stability =
    trials &&
    (() => {
      const tested = trials(metrics);
      events += tested.events;
      return tested.evaluation;
    });
  const all = (expectations: readonly Expectation[]) =>
    expectations.map((expectation) => {
      const found = evaluate(expectation, {
        scenario,
        record,
        metrics,
        linearizable,
        disturbance,
        stability,
      });
      return (record.aborted === undefined && unreached(expectation, scenario, found.value)) || found;
    });
  const evaluations = all(scenario.expect);
  const informational = all(scenario.observe);
  for (const { mistake } of [...evaluations, ...informational]) if (mistake) throw new UsageError(mistake);
  const facts = { seed, engine, digest, events, endedAt, stopped, faults, counters, measures, violations };
  const collected = new Map<string, unknown>();
  for (const dataset of datasetsIn(scenario.families, record)) {
    const data = dataset.collect?.({ scenario, record, metrics });
    if (data !== undefined) collected.set(dataset.name, data);
  }
  const timedOut = record.failedCalls?.filter(({ cause, count }) => cause !== 'refused' && count > 0);
  return {
    ...facts,
    ...(record.isAtGuard && { isAtGuard: true }),
    ...(record.aborted && { aborted: record.aborted }),
    ...(record.uncontrolled && { uncontrolled: record.uncontrolled }),
    ...(record.sqlErrors && { sqlErrors: record.sqlErrors }),
    ...(record.prepared && { prepared: record.prepared }),
    ...(record.starts && { starts: record.starts }),
    ...(record.deployments && { deployments: record.deployments }),
    ...(record.deferred && { deferred: record.deferred }),
    ...(record.misfits && { misfits: record.misfits }),
    ...(record.pods && { pods: record.pods }),
    ...(record.implied && { implied: record.implied }),
    ...(record.costs && { costs: record.costs }),
    ...(record.schedules && { schedules: record.schedules }),
    ...(record.unpushed && { unpushed: record.unpushed }),
    ...(hasTimeouts(record, metrics) && { hasTimeouts: true }),
    ...(timedOut?.length && { timedOut }),
    metrics,
    outages: record.outages,
    stocks: record.isAtGuard
      ? stocksUntil(record.timeSeries, endedAt)
      : [...stocksOf(record.timeSeries), ...missRatiosOf(record.timeSeries)],
    ...(scenario.plan?.isChosen &&
      stopped === undefined && {
        recoveredAt: recoveryOf(scenario, record, endOfPlans(scenario, record)),
      }),
    effects: scenario.unstated?.map((each) => effectsOf(each, record, metrics)),
    facts: scenario.unstated
      ?.filter(isFact)
      .map(({ group, watch }) => useOfFact(group, watch, record, scenario.plan?.isBrief)),
    collected,
    evaluations,
    informational,
  };
}

export function metricsOfRun(scenario: PlannedScenario, record: RunRecord): Metrics {
  const query = [
    record.timeSeries,
    measuredPeriod(scenario),
    { faults: record.faults, clients: scenario.clients },
  ] as const;
  const metrics = operationsIn(...query);
  if (record.timeSeries.scale) metrics.scale = record.timeSeries.scale;
  if (scenario.keyClasses !== undefined) metrics.byClass = operationsIn(...query, 'keyClass');
  for (const station of record.stations)
    metrics.stations.set(stationKey(station.group, station.resource), station);
  for (const meter of record.meters) metrics.meters.set(stationKey(meter.group, meter.name), meter);
  for (const { name, target } of scenario.clients) {
    const { sojourn } = record.stations.find(({ group }) => group === target)?.moments ?? ALL_MOMENTS;
    if (sojourn < Infinity) metrics.moments.set(name, sojourn);
  }
  return metrics;
}
