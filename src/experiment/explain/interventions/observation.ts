/** Reduces the runs of a variant to what a search compares: verdicts, successes, cost and the pressure on resources. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import { queueLengthsOf, utilisationOf, utilisationsOf } from '../../../analysis/metrics/resource.js';
import { wholeWindows, windowStep } from '../../../analysis/metrics/windows.js';
import type { ExpectationResult } from '../../../analysis/results/result.js';
import type { FailedCalls } from '../../../analysis/run-record.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Instant } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { relevantResources } from '../../run/key-classes.js';
import { changesOf } from '../../run/stated-changes.js';
import { fingerprintOf } from '../../run/summary.js';
import type { Evaluator } from '../../verdict/evaluator.js';
import { type Outcome, outcomeOfPeriod } from '../../verdict/reasons.js';
import { costRows } from '../../verdict/statistics/costs.js';
import { type Goodput, goodputOf, totalOf } from '../../verdict/statistics/goodput.js';
import { settlingWithin } from '../../verdict/steadiness/stocks.js';
import type { Candidate } from './candidate.js';

export interface Observation extends Outcome {
  readonly seeds: readonly string[];
  readonly expectations: readonly ExpectationResult[];
  /** For each expectation, its value in each run: in ns if it is a duration, and `NaN` if there is none. */
  readonly valuesByRun: readonly (readonly number[])[];
  /** Whether a queue grows, or settles too slowly for runs of this length. */
  readonly isUnsettled: boolean;
  /** Whether all load comes from clients that wait for each response. */
  readonly isClosedLoop: boolean;
  readonly operations: number;
  /** The share of all client operations that did not succeed. */
  readonly failed: number;
  /** The callers and callees between which a timeout has expired. */
  readonly timedOut: readonly Pick<FailedCalls, 'caller' | 'callee'>[];
  /** The share of the sessions without a connection, on average and at the end of the runs. */
  readonly disconnected: readonly [mean: number, last: number];
  /** The share that failed or missed a latency bound. It still changes when a percentile does not. */
  readonly missed: number;
  readonly warmUp: Instant;
  /** The time by which the system has settled after its start, judged from the time before the first fault or change of load. */
  readonly settledAt: Instant;
  /** The time by which nearly all misses have occurred. */
  readonly missedUntil: Instant;
  /** The largest share of its work that a resource has left in its queue. */
  readonly unfinished: number;
  readonly cost: { readonly unit: string; readonly value: number } | undefined;
  readonly pressures: readonly Pressure[];
  /** The queue lengths of all resources, summed over time windows and runs. */
  readonly queued: number;
  /** The mean number of events in a run. */
  readonly events: number;
  /** Equal for two variants if their runs have the same digests, numbers of events and results. */
  readonly digest: string;
}

/** How likely a resource is to hold work back, from 0 to 1. */
export interface Pressure {
  readonly group: string;
  readonly resource: string;
  readonly value: number;
  readonly isUneven: boolean;
  /** Whether any work has waited for it, or was rejected. */
  readonly isReached: boolean;
  /** The mean over the whole run. */
  readonly utilisation: number;
}

export function observationOf(scenario: Scenario, evaluator: Evaluator): Observation {
  const { runs, merged } = evaluator;
  const { steadiness } = evaluator.steadiness;
  const expectations = evaluator.expectations();

  const windows = goodputOf(merged, scenario.expect);
  const operations = totalOf(windows, 'offered');
  const shareWithout = (what: keyof Goodput) =>
    operations === 0 ? 0 : 1 - totalOf(windows, what) / operations;
  const queues = relevantResources(scenario, merged).flatMap((each) => queueLengthsOf(each, merged.step));
  const step = windowStep(scenario.duration);
  const [cost] = costRows(scenario, runs);
  return {
    ...outcomeOfPeriod(scenario, evaluator, expectations),
    seeds: runs.map(({ seed }) => seed),
    expectations,
    valuesByRun: expectations.map((_, i) => runs.map((run) => run.evaluations[i]!.value ?? Number.NaN)),
    isUnsettled:
      steadiness.kind === 'growing' ||
      evaluator.steadiness.drifts.length > 0 ||
      expectations.some(({ reason }) => reason?.kind === 'too short'),
    isClosedLoop:
      scenario.clients.length > 0 &&
      scenario.clients.every(
        ({ arrivals, sessions, schedule }) => arrivals.kind === 'closed' && !sessions && !schedule,
      ),
    operations,
    failed: shareWithout('succeeded'),
    timedOut: runs.flatMap(({ timedOut = [] }) => timedOut),
    disconnected: disconnectedIn(scenario, runs),
    missed: shareWithout('good'),
    warmUp: scenario.warmUp,
    settledAt:
      step * settlingWithin((changesOf(scenario)[0] ?? Infinity) / step, evaluator.steadiness.stocks.all()),
    missedUntil: windowsWithMisses(windows) * merged.step,
    unfinished: Math.max(
      0,
      ...relevantResources(scenario, merged).map(
        ({ offered, completed, rejected }) => (offered - completed - rejected) / Math.max(1, offered),
      ),
    ),
    cost: cost && { unit: cost.unit, value: cost.value! },
    pressures: pressuresOf(scenario, merged, windows),
    queued: sumOf(queues, (length) => length),
    events: sumOf(runs, ({ events }) => events) / runs.length,
    digest: runs
      .map(({ digest, events, evaluations }) => fingerprintOf({ digest, events, evaluations }))
      .join(),
  };
}

/** Stray misses occur at any time, so the last few do not belong to a fault. */
const NEARLY_ALL = 0.95;

function windowsWithMisses(windows: readonly Goodput[]): number {
  let left = NEARLY_ALL * sumOf(windows, ({ offered, good }) => offered - good);
  let count = 0;
  for (; left > 0; count++) left -= windows[count]!.offered - windows[count]!.good;
  return count;
}

function disconnectedIn({ clients }: Scenario, runs: Evaluator['runs']): Observation['disconnected'] {
  const series = runs
    .flatMap(({ measures }) => measures)
    .filter(({ group, key }) => key === 'connected' && clients.some(({ name }) => name === group))
    .map(({ windows = [] }) => windows.filter(({ count }) => count > 0));
  const shareIn = (windows: (typeof series)[number]) =>
    windows.length === 0 ? 0 : 1 - sumOf(windows, ({ sum }) => sum) / sumOf(windows, ({ count }) => count);
  return [shareIn(series.flat()), shareIn(series.flatMap((windows) => windows.slice(-1)))];
}

/** The pressure on a resource or, without one, the highest pressure in the group. */
export const pressureAt = ({ pressures }: Observation, group?: string, resource?: string): number =>
  Math.max(
    0,
    ...pressures.flatMap((each) =>
      each.group === group && each.resource === (resource ?? each.resource) ? each.value : [],
    ),
  );

/** The highest pressure on the resources that a candidate relieves. */
export const pressureOn = (observation: Observation, candidate: Candidate): number =>
  Math.max(0, ...relievedBy(candidate, observation).map(({ value }) => value));

export const relievedBy = (
  { factor, relieves }: Candidate,
  { pressures }: Observation,
): readonly Pressure[] =>
  pressures.filter(({ group, resource }) =>
    relieves === undefined
      ? group === factor.group && resource === (factor.resource ?? resource)
      : group === (relieves.group ?? group) && relieves.resources.includes(resource),
  );

/** The pressure on a resource that rejects work, or on a saturated one without a queue. */
const PRESSURE_WITHOUT_QUEUE = 0.7;

/** The mean queue length that counts as much as a utilisation of 50 %. */
const LONG_QUEUE = 3;

function pressuresOf(scenario: Scenario, metrics: Metrics, goodput: readonly Goodput[]): Pressure[] {
  const resources = relevantResources(scenario, metrics).filter(({ time }) => time > 0);
  const longestQueue = Math.max(1, ...resources.map(({ waiting, time }) => waiting / time));
  const misses = wholeWindows(metrics, goodput).map(({ offered, good }) => offered - good);
  return resources.map((resource) => {
    const { group, name, waiting, time, rejected, capacity } = resource;
    const queued = Math.sqrt(waiting / time / longestQueue);
    const utilisation = capacity === Infinity ? queued : utilisationWhileBad(resource, metrics, misses);
    // A long queue beside idle servers shows saturated nodes even where only the group's mean utilisation is known.
    const byQueue = queued * (waiting / (waiting + LONG_QUEUE * time));
    const busy = Math.max(utilisation, byQueue);
    const value = busy * busy * (PRESSURE_WITHOUT_QUEUE + (1 - PRESSURE_WITHOUT_QUEUE) * queued);
    return {
      group,
      resource: name,
      utilisation: utilisationOf(resource) ?? 0,
      isUneven: resource.busiestNode !== undefined || utilisation < PEAK_WEIGHT * byQueue,
      isReached: waiting > 0 || rejected > 0,
      value: Math.max(value, rejected > 0 ? PRESSURE_WITHOUT_QUEUE : 0),
    };
  });
}

/** The busiest window counts for less than those in which operations missed their bounds. */
const PEAK_WEIGHT = 0.8;

function utilisationWhileBad(resource: ResourceMetrics, metrics: Metrics, misses: readonly number[]): number {
  const overall = utilisationOf(resource) ?? 0;
  const utilisations = utilisationsOf(resource, metrics);
  const weighted = sumOf([...misses.entries()], ([i, count]) => count * (utilisations[i] ?? 0));
  return Math.max(
    overall,
    weighted /
      Math.max(
        1,
        sumOf(misses, (each) => each),
      ),
    PEAK_WEIGHT * Math.max(...utilisations),
  );
}
