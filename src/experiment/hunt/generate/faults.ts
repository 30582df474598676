/**
 * Generates random fault plans for a cluster. Every plan could also be written in a scenario file.
 *
 * First chooses which kinds occur (swarm testing), then the number of faults, their times and their effects.
 */
import { cached } from '../../../kernel/cached.js';
import { type Choose, chance, oneOf, randomSubset, spread, weighted } from '../../../kernel/choose.js';
import { filtered, mapped, numbersFrom } from '../../../kernel/collect.js';
import type { Hunting } from '../../../scenario/scenario.js';
import { crash, limitOf } from '../../../sim/faults/crash.js';
import { degrade } from '../../../sim/faults/degrade.js';
import { delay } from '../../../sim/faults/delay.js';
import { disk } from '../../../sim/faults/disk.js';
import type { Cluster, Target } from '../../../sim/faults/generate/cluster.js';
import { generateMembers, groupOf } from '../../../sim/faults/generate/nodes.js';
import {
  generateBeside,
  generateDuration,
  generateInstant,
  generateNear,
  rounded,
  type Span,
  toStep,
  WAIT,
} from '../../../sim/faults/generate/times.js';
import {
  type AnyFault,
  type Fault,
  type FaultAction,
  faultText,
  generateAction,
  type HuntedCluster,
} from '../../../sim/faults/index.js';
import { interrupt } from '../../../sim/faults/interrupt.js';
import { partition } from '../../../sim/faults/partition.js';
import { pause } from '../../../sim/faults/pause.js';
import { request as requestFault } from '../../../sim/faults/request.js';
import { restart } from '../../../sim/faults/restart.js';
import { slow } from '../../../sim/faults/slow.js';
import { twin } from '../../../sim/faults/twin.js';
import type { Drawn } from './fault-types.js';
import { generateGroup, isJump, victimsOf } from './groups.js';
import { generateSchedules, type Scheduled } from './schedules.js';

export { clusterOf } from './cluster.js';

/**
 * Generates between `min` and `max` faults, sorted by start time. The plan is empty if the cluster tolerates no faults.
 */
export function generateFaults(
  choose: Choose,
  cluster: HuntedCluster,
  { min, max }: Hunting['faults'],
): readonly Fault[] {
  const count = choose.integer(min, max);
  const kinds = drawKinds(choose, cluster);
  const span = drawSpan(choose, cluster);
  const lasting = lastingKinds(cluster);
  if (
    span.times.length > 0 &&
    !span.strict &&
    lasting.length > 0 &&
    chance(choose, periodicChanceOf(cluster))
  ) {
    const periodic = generatePeriodic(choose, cluster, lasting, span, max);
    if (periodic.length >= min) return mapped(periodic, withText);
  }
  const plan: Drawn[] = [];
  if (count > 0) plan.push(...generatePermanent(choose, cluster, kinds, span));
  // Sometimes no further fault is possible, for example because clocks have no tolerance left.
  for (let tries = 0; kinds.length > 0 && plan.length < count && tries < 4 * count; tries++)
    plan.push(...drawNext(choose, cluster, span, kinds, plan, count - plan.length));
  return mapped(
    plan.slice(0, count).sort((a, b) => a.at - b.at),
    withText,
  );
}

/** The probability that a plan with schedules also has faults at random times. It is halved for aimed schedules. */
const MIXED = 0.3;

/** Generates a plan from the schedules that act on messages, or `undefined` if none is possible. */
export function generateScheduledFaults(
  choose: Choose,
  cluster: HuntedCluster,
  { min, max }: Hunting['faults'],
): Scheduled<Fault> | undefined {
  const { faults, ...needs } = generateSchedules(choose, cluster);
  const scheduled = mapped(randomSubset(choose, faults, max), withText);
  if (scheduled.length === 0) return undefined;
  const room = { min: Math.max(0, min - scheduled.length), max: max - scheduled.length };
  const timed =
    room.min > 0 || chance(choose, needs.isAimed ? MIXED / 2 : MIXED)
      ? generateFaults(choose, cluster, room)
      : [];
  return { faults: [...scheduled, ...timed].sort((a, b) => a.at - b.at), ...needs };
}

export const withText = (fault: Drawn): Fault => ({
  text: faultText(fault),
  at: fault.at,
  duration: fault.duration,
  action: fault.action,
});

/**
 * Returns the probability that a plan repeats a fault periodically. It is higher if the models have long timeouts,
 * because a random plan rarely contains a fault that outlasts them.
 */
const periodicChanceOf = ({ duration, times }: Cluster): number => (times[0]! > duration / 30 ? 0.8 : 0.2);

/** The probability that a given kind of fault is enabled in a plan. */
const ON = 0.4;

const possibleKinds = cached((cluster: HuntedCluster): readonly AnyFault[] =>
  cluster.kinds.filter(
    (kind) =>
      kind !== interrupt && kind !== twin && cluster.groups.some((group) => kind.canDraw(cluster, group)),
  ),
);

const lastingKinds = cached((cluster: HuntedCluster) =>
  possibleKinds(cluster).filter((kind) => !kind.instant),
);

/** Chooses the fault types of a plan, at least one. */
function drawKinds(choose: Choose, cluster: HuntedCluster): readonly AnyFault[] {
  const possible = possibleKinds(cluster);
  const on = filtered(possible, () => chance(choose, ON));
  return on.length > 0 || possible.length === 0 ? on : [oneOf(choose, possible)];
}

const CALM_END = 0.85;
/** Minimum length of the phase with faults. */
const SHORTEST = 4 * WAIT;

/**
 * Draws the period in which faults occur. It usually ends before the run does, so that the faults' effects can show.
 */
export function drawSpan(choose: Choose, { duration, healedAt, times }: Cluster): Span {
  const calm = chance(choose, 0.85);
  if (healedAt !== undefined)
    return { beginsBefore: healedAt - SHORTEST / 2, endsBy: healedAt, strict: true, times };
  const beginsBefore = duration * (calm ? 0.8 : 1);
  const endsBy = duration * (calm ? CALM_END : 1);
  return { beginsBefore, endsBy, strict: false, times };
}

/** `AGAIN` is the probability that a fault repeats an earlier fault, and `TOGETHER` that it coincides with one. */
const AGAIN = 0.12;
const TOGETHER = 0.4;
const ENDLESS = 0.3;

/** Generates the next fault. A restart is generated together with the crash that it needs. */
function drawNext(
  choose: Choose,
  cluster: HuntedCluster,
  span: Span,
  kinds: readonly AnyFault[],
  plan: readonly Drawn[],
  room: number,
): readonly Drawn[] {
  if (span.strict && span.endsBy < SHORTEST) return [];
  const together = plan.length > 0 && chance(choose, TOGETHER) ? latest(choose, plan) : undefined;
  const at = together ? generateBeside(choose, span, together.at) : generateInstant(choose, span, plan);
  const lasts = generateDuration(choose, span, at);
  if (plan.length > 0 && chance(choose, AGAIN)) {
    const again = oneOf(choose, plan);
    if (again.duration !== undefined && again.action.kind !== 'clock')
      return [{ ...again, at, duration: lasts }];
  }
  const kind = weighted(
    choose,
    mapped(kinds, (each) => [each.weight, each] as const),
  );
  const able = filtered(cluster.groups, (each) => kind.canDraw(cluster, each));
  const victims = together && victimsOf(together.action);
  const group = able.find(({ name }) => name === victims?.group) ?? generateGroup(choose, kind, able);
  if (kind === restart && room > 1 && cluster.kinds.includes(crash))
    return drawRestart(choose, cluster, span, group, at, lasts);
  const endless =
    span.endsBy === cluster.duration && !span.strict && chance(choose, ENDLESS) && group.lingers;
  const duration = kind.instant || endless ? undefined : lasts;
  const nodes = victims?.group === group.name ? victims.nodes : undefined;
  const action = generateAction(choose, kind, cluster, group, { at, duration, nodes, others: plan });
  return action === undefined ? [] : [{ at, duration: isJump(action) ? undefined : duration, action }];
}

const latest = (choose: Choose, plan: readonly Drawn[]): Drawn =>
  chance(choose, 0.5) ? plan[plan.length - 1]! : oneOf(choose, plan);

/** Draws a crash, together with a restart that takes place while the node is down. */
function drawRestart(
  choose: Choose,
  cluster: HuntedCluster,
  span: Span,
  group: Target,
  at: number,
  lasts: number,
): readonly Drawn[] {
  const moment = { at, duration: lasts, nodes: undefined, others: [] };
  const crashed = generateAction(choose, crash, cluster, group, moment)!;
  const action = { kind: 'restart', nodes: groupOf(group) } as const;
  const later = at + Math.min(lasts / 2, span.beginsBefore - at);
  return [
    { at, duration: span.strict || !group.lingers ? lasts : undefined, action: crashed },
    { at: toStep(later), duration: undefined, action },
  ];
}

const OFTEN = 0.5;

/**
 * Generates at most one permanent fault. It does so only if the run ends with a phase in which all other faults have
 * ended.
 */
function generatePermanent(
  choose: Choose,
  cluster: HuntedCluster,
  kinds: readonly AnyFault[],
  span: Span,
): readonly Omit<Fault, 'text'>[] {
  if (cluster.healedAt === undefined || cluster.healedAt < span.endsBy || !chance(choose, OFTEN)) return [];
  // Skip permanent failures if the membership can change, because the failed nodes might be the only remaining members.
  const groups = kinds.includes(requestFault) ? [] : cluster.groups.filter(({ goneMax }) => goneMax > 0);
  if (groups.length === 0) return [];
  const group = oneOf(choose, groups);
  // Only crashed nodes count towards `downMax`, so a permanent partition or pause could exceed that limit.
  const mayUse = (kind: AnyFault) => kind === crash || (group.downMax >= group.count && !group.isGoneByCrash);
  const ways = [crash, partition, pause].filter(
    (kind: AnyFault) => cluster.kinds.includes(kind) && kind.canDraw(cluster, group) && mayUse(kind),
  );
  if (ways.length === 0) return [];
  const nodes = generateMembers(choose, group, choose.integer(1, group.goneMax));
  const way = weighted(
    choose,
    ways.map((kind) => [kind === crash ? 2 : 1, kind] as const),
  );
  const crashed: FaultAction =
    way === crash ? { kind: 'crash', nodes, disk: undefined, ...limitOf(group) } : { kind: 'pause', nodes };
  const action: FaultAction =
    way === partition ? { kind: 'partition', shape: { kind: 'isolate', of: nodes } } : crashed;
  return [{ at: generateInstant(choose, span, []), duration: undefined, action }];
}

/** Probability that two kinds of faults alternate. */
const TWO_KINDS = 0.3;

/** Faults that only degrade nodes or links. They are chosen less often, because they rarely break a protocol. */
const HAMPERING: ReadonlySet<AnyFault> = new Set([slow, delay, degrade, disk]);

/** Share of these plans that also contain requests of administrators, such as membership changes. */
const REQUEST_ANCHOR_CHANCE = 0.8;

/**
 * The share of crashes that are too short for other nodes to detect. They test how a node copes with losing its
 * volatile state.
 */
const SHORT_CRASH = 0.7;

/**
 * Generates periodic fault plans, which repeat one type of fault. Each fault lasts about as long as one of the models'
 * timeouts, and the pauses between faults have a similar length.
 *
 * Bugs in leases, sessions and timeouts appear only if a fault begins and ends at particular moments. A series of
 * faults hits such a moment sooner than a single fault does.
 *
 * Generates as many periodic faults as fit into the run, up to `count`.
 */
function generatePeriodic(
  choose: Choose,
  cluster: HuntedCluster,
  possible: readonly AnyFault[],
  span: Span,
  count: number,
): readonly Drawn[] {
  const likely = mapped(possible, (kind) => [HAMPERING.has(kind) ? 1 : 2, kind] as const);
  const kinds = mapped(numbersFrom(0, chance(choose, TWO_KINDS) ? 2 : 1), () => {
    const kind = weighted(choose, likely);
    const able = filtered(cluster.groups, (each) => kind.canDraw(cluster, each));
    return { kind, group: generateGroup(choose, kind, able) };
  });
  const requestAnchors = cluster.kinds.includes(requestFault)
    ? filtered(cluster.groups, ({ admin }) => admin.length > 0)
    : [];
  const anchorsOnRequest =
    requestAnchors.length > 0 && chance(choose, REQUEST_ANCHOR_CHANCE)
      ? oneOf(choose, requestAnchors)
      : undefined;
  const time = [chance(choose, 0.7) ? span.times[0]! : oneOf(choose, span.times)];
  const plan: Drawn[] = [];
  let at = toStep(choose.share() * time[0]!);
  for (let tries = 0; tries < count && plan.length < count && at < span.beginsBefore; tries++) {
    if (anchorsOnRequest !== undefined && chance(choose, 0.5)) {
      const moment = {
        at: generateBeside(choose, span, at),
        duration: undefined,
        nodes: undefined,
        others: [],
      };
      const action = generateAction(choose, requestFault, cluster, anchorsOnRequest, moment);
      if (action !== undefined) plan.push({ at: moment.at, duration: undefined, action });
    }
    const { kind, group } = oneOf(choose, kinds);
    const beat = generateNear(choose, time);
    const short = kind === crash && chance(choose, SHORT_CRASH);
    const lasts = Math.min(rounded(short ? spread(choose, beat / 1000, beat) : beat), span.endsBy - at);
    const duration = kind.instant ? undefined : lasts;
    const action = generateAction(choose, kind, cluster, group, {
      at,
      duration,
      nodes: undefined,
      others: plan,
      jumps: true,
    });
    const jumps = action !== undefined && isJump(action);
    if (action !== undefined) plan.push({ at, duration: jumps ? undefined : duration, action });
    const quiet = toStep(generateNear(choose, time) * choose.share());
    at += toStep(beat) + quiet;
  }
  return plan.slice(0, count).sort((a, b) => a.at - b.at);
}
