/**
 * Decides whether the means of a scenario are known precisely enough.
 *
 * Precision is the half-width of the 95 % interval over the runs, relative to the mean. It is computed for each client
 * group's mean latency or, if there are no clients, for each station's mean response time.
 *
 * Checking after every run would stop too early, whenever the interval happens to be narrow. The first check therefore
 * takes place after {@link LONGER_RUNS} runs, and predicts how many runs are needed before the next check. If more runs of
 * this length would not help, the check recommends a longer duration. It stops if a backlog grows.
 *
 * Source: Law, Simulation Modeling and Analysis, 5th ed., §9.4.1 (relative precision).
 */

import { emptyMetrics, mergeMetrics } from '../../analysis/metrics/metrics.js';
import { sectionedInterval } from '../../analysis/stats/interval.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import type { Duration } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { StatedQueue } from '../predict/stated-queue.js';
import type { RunSummary } from '../run/summary.js';
import { LONGER_RUNS, MARGIN } from './constants.js';
import { metricsOf, type Reading, readMetrics } from './statistics/statistics.js';
import type { Steadiness } from './steadiness/types.js';
import { trackSteadiness } from './steadiness.js';

/** A metric and its precision. */
export interface Precision {
  /** The name of the metric, such as `mean latency of app`. */
  readonly what: string;
  /** Half-width of the interval relative to the mean, or `null` if unknown. */
  readonly relative: number | null;
}

export interface PrecisionTracker {
  /** Adds the next run, in the order of seeds. */
  add(run: RunSummary): void;
  /** Whether to stop: the precision is reached, or more runs would not help. */
  readonly over: boolean;
  /** The number of runs at the next check, or at the last check if no more runs are needed. */
  readonly wanted: number;
  /** True if every metric has the relative precision `ratio` and, with constant load, describes the steady state. */
  readonly met: boolean;
  readonly statistics: readonly Precision[];
  readonly steadiness: Steadiness;
  /** Recommended duration of each run, if more runs of this length would not help. */
  readonly longer: Duration | undefined;
}

/** `loads` holds the load of each station as stated in the scenario; see `steadiness.ts`. */
export function trackPrecision(
  scenario: Scenario,
  ratio: number,
  loads: ReadonlyMap<string, StatedQueue> = new Map(),
): PrecisionTracker {
  const tracker = trackMeans(scenario);
  const steadiness = trackSteadiness(scenario, loads);
  const { duration, warmUp } = scenario;
  const span = duration - warmUp;
  let runs = 0;
  let nextCheckpoint = LONGER_RUNS;
  let over = false;
  let longer: Duration | undefined;

  const metrics = () => (runs === 0 ? [] : tracker.statistics());
  const isMet = () => {
    const { kind } = steadiness.steadiness;
    const list = metrics();
    const close = list.every(({ relative }) => relative !== null && relative <= ratio);
    return runs >= LONGER_RUNS && list.length > 0 && close && (kind === 'steady' || kind === 'changing');
  };
  const check = () => {
    over = isMet() || steadiness.steadiness.kind === 'growing';
    if (over) return;
    // The width is proportional to 1 / sqrt(runs).
    const off = metrics().reduce((most, { relative }) => Math.max(most, (relative ?? ratio) / ratio), 1);
    const runsForSteadyState = steadiness.spans(1).steady / span;
    const wanted = Math.ceil(MARGIN.precision * Math.max(runs * off * off, runsForSteadyState));
    if (steadiness.spans(wanted).start <= span) {
      nextCheckpoint = Math.max(runs + 1, wanted);
      return;
    }
    const each = Math.max((wanted * span) / LONGER_RUNS, steadiness.spans(LONGER_RUNS).start);
    [over, longer] = [true, roundUp(warmUp + each)];
  };
  return {
    add(run) {
      runs += 1;
      tracker.add(run);
      steadiness.add(run);
      if (runs === nextCheckpoint) check();
    },
    get over() {
      return over;
    },
    get wanted() {
      return nextCheckpoint;
    },
    get met() {
      return isMet();
    },
    get statistics() {
      return metrics();
    },
    get steadiness() {
      return steadiness.steadiness;
    },
    get longer() {
      return longer;
    },
  };
}

/** Tracks the mean latency of each client group or, without clients, the mean response time of each station. */
function trackMeans(scenario: Scenario) {
  const merged = emptyMetrics(scenario);
  const perRun: (readonly Reading[])[] = [];
  const hasClients = scenario.clients.length > 0;
  const means = () =>
    metricsOf(scenario, hasClients ? [] : [...merged.stations.values()]).filter(
      ({ what }) =>
        what.metric.kind === 'mean' && what.operation === undefined && what.station?.statistic !== 'wait',
    );
  const precisionOf = (mean: Reading, i: number): Precision => {
    const what = `${hasClients ? 'mean latency' : 'mean response time'} of ${means()[i]!.of}`;
    const values = perRun.map((run) => run[i]).filter((value) => typeof value === 'number');
    if (typeof mean !== 'number' || values.length < Math.max(2, perRun.length))
      return { what, relative: null };
    const { high } = sectionedInterval(mean, values)!;
    return { what, relative: high === mean ? 0 : (high - mean) / mean };
  };
  return {
    add({ metrics }: RunSummary) {
      mergeMetrics(merged, metrics);
      perRun.push(readMetrics(means(), metrics));
    },
    statistics: () => readMetrics(means(), merged).map(precisionOf),
  };
}
