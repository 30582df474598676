/**
 * Generates random fault plans for a cluster. Every plan could also be written in a scenario file.
 *
 * First chooses which kinds occur (swarm testing), then the number of faults, their times and their effects.
 */

import { cached } from '../../../kernel/cached.js';
import { type Choose, chance, oneOf, randomSubset, weighted } from '../../../kernel/choose.js';
import { filtered, mapped } from '../../../kernel/collect.js';
import type { Hunting } from '../../../scenario/scenario.js';
import { crash } from '../../../sim/faults/crash.js';
import type { Cluster, Target } from '../../../sim/faults/generate/cluster.js';
import { groupOf } from '../../../sim/faults/generate/nodes.js';
import {
  generateBeside,
  generateDuration,
  generateInstant,
  type Span,
  toStep,
  WAIT,
} from '../../../sim/faults/generate/times.js';
import {
  type AnyFault,
  type Fault,
  faultText,
  generateAction,
  type HuntedCluster,
} from '../../../sim/faults/index.js';
import { interrupt } from '../../../sim/faults/interrupt.js';
import { restart } from '../../../sim/faults/restart.js';
import type { Drawn } from './drawn.js';
import { generateGroup, isJump, victimsOf } from './groups.js';
import { generatePeriodic } from './periodic.js';
import { generatePermanent } from './permanent.js';
import { generateSchedules } from './schedules.js';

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

/** The probability that a plan with schedules also has faults at random times. */
const MIXED = 0.3;

/** Generates a plan from the schedules that act on messages, or `undefined` if none is possible. */
export function generateScheduledFaults(
  choose: Choose,
  cluster: HuntedCluster,
  { min, max }: Hunting['faults'],
): readonly Fault[] | undefined {
  const scheduled = mapped(randomSubset(choose, generateSchedules(choose, cluster), max), withText);
  if (scheduled.length === 0) return undefined;
  const room = { min: Math.max(0, min - scheduled.length), max: max - scheduled.length };
  const timed = room.min > 0 || chance(choose, MIXED) ? generateFaults(choose, cluster, room) : [];
  return [...scheduled, ...timed].sort((a, b) => a.at - b.at);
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
    (kind) => kind !== interrupt && cluster.groups.some((group) => kind.canDraw(cluster, group)),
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
  const [beginsBefore, endsBy] = [duration * (calm ? 0.8 : 1), duration * (calm ? CALM_END : 1)];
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
