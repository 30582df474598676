/** Collects the input of fault generation: which nodes can be hit, and which faults their models tolerate. */

import { type Duration, type Instant, MILLISECOND } from '../../../kernel/time.js';
import { type Distribution, quantile } from '../../../language/distributions/index.js';
import type { AnyModel, Assumptions, FaultKind } from '../../../model/model.js';
import { isSystem } from '../../../scenario/called-groups.js';
import { keywordAndDataOf } from '../../../scenario/expectations/index.js';
import { LOSS } from '../../../scenario/keys/never.js';
import { excludedFor } from '../../../scenario/never.js';
import { stepsOf } from '../../../scenario/node-group.js';
import { isInfrastructure } from '../../../scenario/resized.js';
import type { Hunting, NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { overBy } from '../../../sim/faults/generate/times.js';
import { faultsWith, type HuntedCluster } from '../../../sim/faults/index.js';
import { rolesOfSteps } from '../../../sim/steps/measures.js';
import type { Models } from '../../run/simulate.js';
import { hasOwnModel } from '../exercised-parts.js';
import { type OwnTime, ownTimes } from '../own-times.js';
import type { ProbedBehaviour } from '../probe.js';
import { programTimeoutsOf } from './program-times.js';

/** Lists the models' timeouts and leases that are short enough for a fault to outlast them, longest first. */
export const timesWithin = (scenario: Scenario, models: Models): readonly Duration[] =>
  ownTimes(scenario, models)
    .map(({ length }) => length)
    .filter((length) => isOutlasted(length, scenario));

/**
 * A fault is made to outlast a time parameter only if the parameter is at most this share of the run. Longer faults
 * would leave no time to observe their effect.
 */
const OUTLASTED = 0.5;
/** Times below 10 ms and below this share of the run are mostly the durations of work, and not timeouts. */
const NEGLIGIBLE = 1 / 100;

const isOutlasted = (length: Duration, { duration }: Scenario): boolean =>
  length <= duration * OUTLASTED && length >= Math.min(duration * NEGLIGIBLE, 10 * MILLISECOND);

/** Faults that are not generated unless a model declares that it tolerates them. */
const NEVER_BY_DEFAULT: readonly FaultKind[] = ['message-altered', 'record-lost'];

export function clusterOf(
  scenario: Scenario,
  models: Models,
  hunting: Hunting,
  probeResults?: readonly ProbedBehaviour[],
): HuntedCluster {
  const { duration, nodes, clients, network } = scenario;
  const assumed = nodes.map(({ model, params }) => models.get(model)!.assumes?.(params) ?? {});
  // Duplicate messages only if the file's network does, because most designs assume connections without duplicates.
  const foreign: readonly FaultKind[] = duplicates(scenario) ? [] : ['message-duplicated'];
  const nevers = assumed.map(({ never = NEVER_BY_DEFAULT }) => new Set([...never, ...foreign]));
  const system = isSystem(scenario);
  const own = ownTimes(scenario, models);
  const groups = nodes.flatMap((group, i) =>
    hunting.targets.includes(group.name)
      ? targetOf(scenario, group, models.get(group.model)!, {
          assumed: assumed[i]!,
          never: neverOf(nevers[i]!, excludedFor(scenario, group)),
          system,
          probeResults,
          own,
        })
      : [],
  );
  const programs = [...nodes.filter(({ env }) => env), ...clients.filter(({ driver }) => driver)].map(
    ({ name }) => name,
  );
  const timersOf = (ofPrograms: boolean) =>
    (probeResults ?? [])
      .flatMap(({ group, timers, reaction = [] }) =>
        programs.includes(group) === ofPrograms ? timers.concat(reaction) : [],
      )
      .filter((length) => length <= duration * OUTLASTED);
  // A program has no parameters, so its observed timers are used as its timeouts and leases.
  const times = [...timesWithin(scenario, models), ...timersOf(true)].sort((a, b) => b - a);
  const timers = timersOf(false);
  return {
    duration,
    times,
    timeouts:
      times.length + timers.length === 0 ? [duration / 20] : [...times, ...timers].sort((a, b) => b - a),
    leases: assumed.flatMap(({ lease }, i) =>
      lease === undefined ? [] : { group: nodes[i]!.name, length: lease },
    ),
    programTimeouts: programTimeoutsOf(scenario, probeResults ?? [], duration * OUTLASTED),
    healedAt: healingAt(scenario, calmOf(scenario, hunting)),
    settlesFrom: settlingFrom(scenario),
    groups,
    clients: clients.length,
    never: new Set(nevers.flatMap((never) => [...never])),
    allowed: hunting.kinds,
    latency: network.latency,
    ...(nodes.some(({ never }) => never?.includes(LOSS)) && { hasLosslessGroup: true }),
    inOrder: [network, ...network.links].every(({ order }) => order === 'fifo'),
    kinds: faultsWith(hunting.ownFaults).filter(({ name }) => hunting.kinds.includes(name)),
  };
}

/** Joins the assumptions of a model and of the scenario, each also in the terms of the other. */
const neverOf = (ofModel: ReadonlySet<FaultKind>, stated: readonly string[]): Target['never'] =>
  new Set([
    ...ofModel,
    ...stated,
    // A model that does not tolerate crashes may rely on requests that never fail.
    ...(ofModel.has('crash') ? ['fail'] : []),
    ...(stated.includes('clock') ? ['clock-jump'] : []),
    ...(stated.includes(LOSS) ? ['message-lost'] : []),
  ]);

interface Known {
  readonly assumed: Assumptions;
  readonly never: Target['never'];
  /** Whether groups call each other. */
  readonly system: boolean;
  readonly probeResults: readonly ProbedBehaviour[] | undefined;
  readonly own: readonly OwnTime[];
}

/** How many nodes of a group of this size may be down at once. */
export const downMaxOf = ({ downMax = Infinity }: Assumptions, count: number): number =>
  downMax === 'minority' ? Math.floor((count - 1) / 2) : downMax;

function targetOf(scenario: Scenario, group: NodeGroup, model: AnyModel, known: Known): Target {
  const { assumed, never, system, probeResults } = known;
  const { nodes, clients } = scenario;
  const { name } = group;
  const count = Math.max(1, group.count);
  const { selectors = {}, admin = [], resources, isRecovering } = model;
  const roles = [...Object.keys(selectors), ...rolesOfSteps(stepsOf(group))];
  const driftMax = driftLeft(scenario, group, assumed);
  const lingers = !mustStayAvailable(scenario, name, assumed);
  const {
    readsWallClock = true,
    syncsDisk = true,
    sends = [],
    needsAll,
  } = probeResults?.find((behaviour) => behaviour.group === name) ?? {};
  const goneMax = needsAll ? 0 : goneMaxOf(scenario, group, assumed);
  const downMax = downMaxOf(assumed, count);
  const works = syncsDisk || resources !== undefined;
  const talksTo = nodes.map((other) => other.name).filter((other) => communicate(probeResults, name, other));
  const reaches = reachedFrom(name, probeResults ?? []);
  const timed = reaches.includes(name) ? reaches : [name, ...talksTo];
  const near = clients.filter(({ target }) => !system || target === name).map((each) => each.name);
  return {
    name,
    model: group.model,
    count,
    roles,
    admin,
    never,
    driftMax,
    goneMax,
    lingers,
    ...(scenario.expect.some(({ kind }) => kind === 'eventually') && { isGoneByCrash: true }),
    runsProgram: group.env !== undefined && group.protocol === undefined,
    hasOwnModel: hasOwnModel(group),
    readsWallClock,
    syncsDisk,
    works,
    talksTo,
    reaches,
    clients: near,
    downMax,
    sends,
    timeouts: timeoutsOf(timed, scenario, known),
    hasKnownTimeouts: timed.some((each) => timesOfGroup(each, known).length > 0),
    calls: talksTo.flatMap((to) => {
      const timeout = known.own.find((each) => each.name === `${name}.${to}.timeout`)?.length;
      return timeout === undefined ? [] : { to, timeout };
    }),
    showsRecovery: isRecovering !== undefined,
    ...(group.lifecycle && { changesSize: true }),
    ...(isInfrastructure(model) && { isOffline: true }),
    edges: system ? [...talksTo.filter((other) => other !== name), ...near] : [],
  };
}

/** The time parameters of a group, or else the time in which the system reacted to the loss of one of its nodes. */
const timesOfGroup = (group: string, { own, probeResults = [] }: Known): readonly Duration[] => [
  ...own.filter(({ name }) => name.startsWith(`${group}.`)).map(({ length }) => length),
  ...probeResults.flatMap((each) => (each.group === group ? (each.reaction ?? []) : [])),
];

/** Two times count as one if they differ by less than this factor. */
const DISTINCT = 1.4;

/** Lists the time parameters and observed timers of these groups that a fault can outlast, longest first. */
function timeoutsOf(groups: readonly string[], scenario: Scenario, known: Known): readonly Duration[] {
  const { probeResults = [] } = known;
  const all = groups.flatMap((group) => [
    ...timesOfGroup(group, known),
    ...(probeResults.find((each) => each.group === group)?.timers ?? []),
  ]);
  const distinct: Duration[] = [];
  for (const length of all.sort((a, b) => b - a))
    if (isOutlasted(length, scenario) && length * DISTINCT < (distinct.at(-1) ?? Infinity))
      distinct.push(length);
  return distinct.length === 0 ? [scenario.duration / 20] : distinct;
}

function reachedFrom(group: string, probeResults: readonly ProbedBehaviour[]): readonly string[] {
  const sendsTo = (from: string) => probeResults.find((each) => each.group === from)?.sendsTo ?? [];
  const reached = new Set(sendsTo(group));
  for (const each of reached) for (const next of sendsTo(each)) reached.add(next);
  return [...reached];
}

/** Whether messages were observed between two groups, in either direction. */
const communicate = (probeResults: readonly ProbedBehaviour[] | undefined, a: string, b: string): boolean =>
  probeResults === undefined ||
  probeResults.some(
    ({ group, sendsTo }) => (group === a && sendsTo.includes(b)) || (group === b && sendsTo.includes(a)),
  );

export const duplicates = ({ network, faults }: Scenario): boolean =>
  [network, ...network.links].some(({ duplicate }) => duplicate > 0) ||
  faults.some(({ action }) => action.kind === 'degrade' && (action.link.duplicate ?? 0) > 0);

/** The length of the final fault-free phase, as a multiple of the time limit for progress. */
const CALM = 1.25;
/** The share of the run that is reserved for observing the recovered system, if the file expects `recovers`. */
const RECOVERED = 0.25;

/** Returns how long the expectations need the end of the run to be free of faults. */
function calmOf({ duration, expect }: Scenario, { progress }: Hunting): Duration | undefined {
  const all = expect.flatMap((each) => {
    if (each.kind === 'recovers') return each.within + RECOVERED * duration;
    // A longer limit would leave no time for faults.
    return each.kind === 'progress' && 2 * each.within <= duration ? CALM * each.within : [];
  });
  for (const expectation of expect) {
    const [keyword, spec] = keywordAndDataOf(expectation) ?? [];
    const calm = keyword?.calmAtEnd?.(spec, duration);
    if (calm !== undefined) all.push(calm);
  }
  if (progress !== undefined) all.push(CALM * progress);
  return all.length === 0 ? undefined : Math.max(...all);
}

/** A schedule lasts for most of a run, which would never leave enough time to check `converges`. */
function settlingFrom({ duration, expect }: Scenario): Instant | undefined {
  const limits = expect.flatMap((each) => (each.kind === 'converges' ? [duration - CALM * each.within] : []));
  return limits.length === 0 ? undefined : Math.max(duration / 10, Math.min(...limits));
}

/** Returns the time by which generated faults must end. It is never before the end of the file's own faults. */
function healingAt({ duration, faults }: Scenario, calm: Duration | undefined): Instant | undefined {
  if (calm === undefined) return undefined;
  const ends = faults.map((fault) => (fault.duration === undefined ? fault.at : overBy(fault)));
  return Math.min(duration, Math.max(0, Math.floor(duration - calm), ...ends));
}

/**
 * The clock drift that the model still tolerates, after subtracting the configured drift and the drift of the file's
 * faults.
 */
function driftLeft({ faults }: Scenario, { clock }: NodeGroup, { clockDriftMax }: Assumptions): number {
  if (clockDriftMax === undefined) return Infinity;
  const ofFaults = faults.map(({ action }) => (action.kind === 'clock' ? Math.abs(action.drift) : 0));
  return Math.max(
    0,
    ofFaults.reduce((left, drift) => left - drift, clockDriftMax - largest(clock.drift)),
  );
}

/** The largest value that can be drawn. */
const largest = (d: Distribution): number => {
  if (d.kind === 'constant') return d.value;
  return d.kind === 'uniform' ? d.high : quantile(d)(1 - 1.1102230246251565e-16);
};

/** Whether the file expects the group to make progress or converge, which it cannot if too many nodes stay down. */
const mustStayAvailable = ({ clients, expect }: Scenario, group: string, { goneMax }: Assumptions): boolean =>
  expect.some(
    (each) =>
      (each.kind === 'converges' && each.group === group && goneMax !== undefined) ||
      (each.kind === 'progress' &&
        clients.some(({ name, target }) => name === each.client && target === group)),
  );

/** Returns how many nodes may fail permanently: at most a minority, and none if the scenario needs all nodes. */
function goneMaxOf(
  { clients, faults, expect }: Scenario,
  { name, count }: NodeGroup,
  assumed: Assumptions,
): number {
  const stuck = clients.some(({ target, balance }) => target === name && balance.kind === 'pinned');
  const changes = faults.some(({ action }) => action.kind === 'request');
  // With nodes missing, the system may never be as fast as `recovers` expects.
  const needsAll = expect.some(({ kind }) => kind === 'recovers');
  const { goneMax = 'minority' } = assumed;
  const minority = Math.max(0, count - Math.floor(count / 2) - 1);
  return stuck || changes || needsAll ? 0 : goneMax === 'minority' ? minority : Math.min(goneMax, minority);
}
