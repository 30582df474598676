/**
 * Orders the candidates of a search by what the failed runs suggest.
 *
 * Nothing here reaches the output. A poor order costs runs, and no weight needs to be exact.
 */

import { currencyOf } from '../../../analysis/cost.js';
import { edgeName } from '../../../analysis/format.js';
import type { Factor } from '../../../analysis/results/advice.js';
import type { EdgeMetrics, System } from '../../../analysis/results/system.js';
import { cached } from '../../../kernel/cached.js';
import { sumOf } from '../../../kernel/collect.js';
import { MILLISECOND } from '../../../kernel/time.js';
import { isScheduledBatch } from '../../../language/arrivals/index.js';
import type { FailureKind } from '../../../model/change.js';
import { groupsCalledBy } from '../../../scenario/called-groups.js';
import { isOfCollapse } from '../../../scenario/expectations/collapse.js';
import { groupOf } from '../../../scenario/expectations/index.js';
import { modelOf } from '../../../scenario/model-of.js';
import { stepsOf } from '../../../scenario/node-group.js';
import { resizedBy } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { addsCapacity, breaksLoop, type Candidate } from './candidate.js';
import { totalDuration } from './ladder.js';
import { type Observation, pressureAt, pressureOn, relievedBy } from './observation.js';

/** What is known about a failure before any change is tried. */
export interface Clues {
  readonly scenario: PlannedScenario;
  /** The indexes of the failed expectations. */
  readonly failed: readonly number[];
  /** Whether a safety property is violated. */
  readonly isOfSafety: boolean;
  /** The groups that the faults behind the failure hit. Absent if the failure needs no fault. */
  readonly faulted?: readonly string[] | undefined;
  readonly system?: System | undefined;
}

/** The weight of a place or a kind of failure to which nothing points. */
const UNLIKELY = 0.1;
/** The weight that a group passes on to the groups that call, feed or control it. */
const NEIGHBOUR = 0.7;
/** The weight of a default, relative to a value that the file states. */
const DEFAULT = 0.5;
const GIVING_UP = 0.7;

/** Returns the priority of a candidate, from 0 to about 1, for a variant that has been observed. */
export function priorityIn(clues: Clues, observation: Observation): (candidate: Candidate) => number {
  const { pressures } = observation;
  const kinds = kindsOf(clues, observation);
  const pressureOf = (group?: string, resource?: string) => pressureAt(observation, group, resource);
  const isWorker = (group: string) =>
    pressureOf(group) > UNLIKELY ||
    clues.scenario.nodes.some((each) => each.name === group && stepsOf(each).length > 0);
  const sendsBatches = (group: string) =>
    clues.scenario.clients.some(({ name, arrivals }) => name === group && isScheduledBatch(arrivals));
  const subjects = clues.failed.map((i) => groupOf(clues.scenario.expect[i]!));
  const replaced = replacedIn(clues.scenario);
  const isAllObserved = !hasOwnTrials(clues.scenario);
  const ownWeight = (group: string, kind: FailureKind): number => {
    if (kind === 'safety' || kind === 'cost') return 1;
    // A batch overloads its target too briefly to show as pressure.
    if (kind === 'overload') return sendsBatches(group) ? 1 : pressureOf(group);
    if (kind === 'imbalance')
      return pressures.some((each) => each.group === group && each.isUneven) ? pressureOf(group) : 0;
    // With `stable`, the observed run is a healthy one, which shows little about the loop.
    if (kind === 'collapse') return Math.max(DEFAULT, pressureOf(group));
    if (kind === 'retries') return retryShare(clues, group);
    if (kind === 'faults' && replaced.includes(group)) return 1;
    if (kind === 'faults')
      return clues.faulted?.length === 0 ? DEFAULT : Number(clues.faulted?.includes(group) ?? 0);
    if (subjects.includes(group)) return 1;
    if (kind === 'errors') return errorShare(clues, group);
    // A resource may be saturated only because its work waits for this group.
    const callers = clues.scenario.nodes.filter(({ name }) =>
      neighboursOf(clues.scenario, name).includes(group),
    );
    return Math.max(timeShare(clues, group), ...callers.map(({ name }) => NEIGHBOUR * pressureOf(name)));
  };
  const placeWeight = ({ group, callee, role }: Factor, kind: FailureKind): number => {
    if (group === undefined) return DEFAULT;
    const near =
      role === 'work' || (role === 'hardware' && isWorker(group))
        ? []
        : neighboursOf(clues.scenario, callee ?? group);
    const passedOn = near.map((each) => (callee === undefined ? NEIGHBOUR : DEFAULT) * ownWeight(each, kind));
    return Math.max(UNLIKELY, ownWeight(callee ?? group, kind), ...passedOn);
  };
  return (candidate) => {
    const { factor, against, isStated, givesUp, weight } = candidate;
    const { group, resource, role } = factor;
    if (
      isAllObserved &&
      (raisesIdleLimit(candidate, observation) || extendsIdleTimeout(candidate, observation))
    )
      return 0;
    const waited = waitedShare(candidate, clues, observation);
    const isReplaced = replaced.includes(factor.callee ?? group ?? '');
    if ((clues.faulted || isReplaced) && waited > 1 / ALIKE) return 1;
    const all = breaksLoop(candidate) ? [...against, 'collapse' as const] : against;
    const likely = Math.max(...all.map((kind) => kinds[kind] * placeWeight(factor, kind)));
    // The metrics of a model fit no kind of failure, so all of its own settings are suspects.
    const own =
      factor.callee === undefined && subjects.includes(group ?? '') && role === 'setting' ? DEFAULT : 0;
    const general = Math.max(likely, own) * weight * (isStated ? 1 : DEFAULT) * (givesUp ? GIVING_UP : 1);
    if (candidate.relieves)
      return addsCapacity(candidate)
        ? Math.max(pressureOn(observation, candidate), 0.3 * general)
        : NEIGHBOUR * Math.max(pressureOn(observation, candidate), general);
    // A release stops one node after another, so a shorter timer can be waited out several times.
    if (!addsCapacity(candidate)) return Math.max(NEIGHBOUR * general, isReplaced ? ALIKE * waited : 0);
    return resource === undefined
      ? Math.max(0.9 * weight * pressureOf(group), NEIGHBOUR * general)
      : Math.max(pressureOf(group, resource), 0.3 * general);
  };
}

/** Whether collapses or recurring faults are simulated apart from the run that is observed. */
export const hasOwnTrials = ({ expect, timing }: Scenario): boolean =>
  expect.some(isOfCollapse) || timing?.recurring !== undefined;

/** Whether the candidate raises a limit that is far from its use, and has never held any work back. */
function raisesIdleLimit(candidate: Candidate, observation: Observation): boolean {
  const { role, resource } = candidate.factor;
  if (role !== 'limit' || candidate.direction !== 'more' || resource === undefined) return false;
  const limits = relievedBy(candidate, observation);
  return limits.length > 0 && limits.every(({ isReached, value }) => !isReached && value < UNLIKELY);
}

/** Whether the candidate lengthens a timeout, although none has expired at that caller. */
const extendsIdleTimeout = ({ extendsTimeout, factor }: Candidate, { timedOut }: Observation): boolean =>
  extendsTimeout === true && timedOut.every(({ caller }) => caller !== factor.group);

/** Two durations are alike if they differ by less than this factor. */
const ALIKE = 1.5;

/**
 * The length of the timer that a candidate shortens, as a share of a duration that violates its bound. It is 0 for other
 * candidates, and for a timer that is too long to have expired.
 */
function waitedShare(
  { factor: { role, value = '' }, direction }: Candidate,
  { failed }: Clues,
  { expectations }: Observation,
): number {
  if (role !== 'setting' || direction !== 'less') return 0;
  const timer = totalDuration(value) / MILLISECOND;
  const shares = failed.map((i) => {
    const { metric } = expectations[i]!;
    const waited = metric?.unit === 'ms' ? (metric.value ?? metric.at_least_ms ?? 0) : 0;
    return waited > (metric?.bound ?? 0) && timer < ALIKE * waited ? timer / waited : 0;
  });
  return Math.max(0, ...shares);
}

/** The groups whose nodes a release replaces. They lose nodes as they would in a fault, so the same settings matter. */
const replacedIn = (scenario: Scenario): readonly string[] =>
  scenario.nodes.flatMap((each) => {
    const resized = resizedBy(modelOf(scenario, each), each.params);
    return resized?.isRollout ? resized.group : [];
  });

function kindsOf(
  { scenario, failed, isOfSafety, faulted, system }: Clues,
  { expectations, failed: errors, missed, pressures }: Observation,
): Record<FailureKind, number> {
  // A change can uncover another failure, which the next change must then repair.
  const open = expectations.filter(({ verdict }, i) => verdict === 'fail' || failed.includes(i));
  const metrics = open.flatMap(({ metric }) => metric ?? []);
  const isUncovered = open.some(
    (each) => each.metric === undefined && !failed.includes(expectations.indexOf(each)),
  );
  const isOfSize = metrics.some(({ unit }) => unit === 'count' || currencyOf(unit) !== undefined);
  const isOfTime = metrics.some(({ unit }) => unit === 'ms');
  const ofErrors = missed === 0 ? 0 : errors / missed;
  return {
    latency: isOfTime ? Math.max(DEFAULT, 1 - ofErrors) : DEFAULT,
    // Calls behind a queue or a retry can fail although no operation of a client does.
    errors: Math.max(
      system?.edges.some(
        ({ from, attemptsFailed }) => attemptsFailed > 0 && scenario.nodes.some(({ name }) => name === from),
      )
        ? NEIGHBOUR
        : UNLIKELY,
      ofErrors,
    ),
    overload: 1,
    imbalance: 2,
    // An exceeded bound on a rate is a limit too, even if no resource has one.
    retries:
      2 *
      Math.max(
        Number(metrics.some(({ unit, value, bound }) => unit === '1/s' && value! > bound)),
        ...pressures.map(({ value }) => value),
      ),
    collapse: failed.some((i) => isOfCollapse(scenario.expect[i]!)) ? 2 : 0,
    // A rerun has shown that the failure needs its faults, whereas a release is only a suspect.
    faults: faulted ? 1 : replacedIn(scenario).length > 0 ? DEFAULT : UNLIKELY,
    safety: isOfSafety || isUncovered ? 2 : 0,
    cost: Number(isOfSize),
  };
}

/** The largest share of a slow or failed operation's time that is spent at a group, or waiting for a silent one. */
function timeShare({ system }: Clues, group: string): number {
  if (system === undefined) return DEFAULT;
  const places = [group, ...system.edges.filter(({ to }) => to === group).map(edgeName)];
  const shares = system.paths.map(
    ({ hops, mean_ms }) => sumOf(hops, (hop) => (places.includes(hop.at) ? hop.mean_ms : 0)) / mean_ms || 0,
  );
  return Math.max(0, ...shares);
}

/** The failed attempts on a group that it did not merely pass on, relative to those on the worst edge. */
function errorShare({ system }: Clues, group: string): number {
  if (system === undefined) return DEFAULT;
  const { edges } = system;
  const failures = (edge: EdgeMetrics) => edge.attemptsFailed * edge.attempts_per_s;
  const own = sumOf(edges, (edge) =>
    edge.to === group ? failures(edge) : edge.from === group ? -edge.failed * edge.rate_per_s : 0,
  );
  return Math.min(1, Math.max(0, own) / Math.max(...edges.map(failures)) || 0);
}

/** The retries and hedges per call on the worst edge to a group. One in five counts fully, because a storm may be brief. */
function retryShare({ system }: Clues, group: string): number {
  const edges = system?.edges.filter(({ to }) => to === group);
  const repeats = edges?.map(({ retriesPerCall, hedgesPerCall }) => retriesPerCall + hedgesPerCall);
  return repeats ? Math.min(1, 5 * Math.max(0, ...repeats)) : DEFAULT;
}

/** The groups that a group calls, feeds or controls. A cache also shields the other callees of its callers. */
const neighboursOf = cached((scenario: Scenario, name: string): readonly string[] => {
  const group = scenario.nodes.find((each) => each.name === name);
  if (group === undefined) return [];
  const shielded =
    modelOf(scenario, group)?.kind === 'cache'
      ? scenario.nodes.map(groupsCalledBy).filter((callees) => callees.includes(name))
      : [];
  return [...groupsCalledBy(group), ...shielded.flat()];
});
