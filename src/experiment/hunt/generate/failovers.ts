/**
 * Generates failovers that coincide with smaller faults.
 *
 * A late message or a restart rarely does harm while the same node stays in charge, because that node repairs the damage.
 * In each round, one node is therefore cut off from its peers, but not from its callers, for long enough to be replaced. All
 * rounds of a plan have the same smaller faults, at slightly different times.
 */
import { chance, oneOf, spread, weighted } from '../../../kernel/choose.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import type { Selector } from '../../../language/selectors/selector.js';
import { degrade } from '../../../sim/faults/degrade.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { generateShare } from '../../../sim/faults/generate/links.js';
import { generateMessage, groupOf, nodeOf, union } from '../../../sim/faults/generate/nodes.js';
import { overBy, rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { HuntedCluster } from '../../../sim/faults/index.js';
import { hold, partition } from '../../../sim/faults/partition.js';
import { type Drawn, mayDelay, peersOf, type Setting } from './fault-types.js';
import { late } from './late-messages.js';
import { briefCrash, mayCrash, maySlowDisks, stalledUntilCrash } from './restarts.js';

const FAULTS_MAX = 12;

/** One failover: the node that is cut off, and when. */
interface Round {
  readonly victim: Selector;
  readonly at: Instant;
  readonly duration: Duration;
}

/** A smaller fault: its part that lasts for the whole run, and its part in each round. */
interface Companion {
  readonly throughout: readonly Drawn[];
  during(round: Round): readonly Drawn[];
}

/** The groups whose nodes take part in the protocol, and the one whose nodes are cut off. */
interface Protocol extends Setting {
  readonly members: readonly Target[];
  readonly timeout: Duration;
  readonly cut: 'partition' | 'hold';
}

/** Returns no companion if the protocol does not tolerate it. */
type DrawCompanion = (protocol: Protocol) => readonly Companion[];

const cutOf = (cluster: HuntedCluster, group: Target) =>
  [partition, hold].find((kind) => cluster.kinds.includes(kind) && kind.canDraw(cluster, group));

/** The groups around this one in which another node could take over. */
export function replaceableIn(cluster: HuntedCluster, group: Target): readonly Target[] {
  const kind = cutOf(cluster, group);
  return kind === undefined
    ? []
    : peersOf(cluster, group, kind).filter(
        (each) => each.count > 1 && each.reaches.length > 0 && !each.changesSize,
      );
}

/** The sets of smaller faults, with their weights. Each further fault makes it less likely that the failover succeeds. */
const COMPANIONS: readonly (readonly [weight: number, draws: readonly DrawCompanion[]])[] = [
  [11, [restarts]],
  [3, [lastMessages]],
  [2, [lateMessages]],
  [2, [lateMessages, restartAlone]],
  [1, [lateMessages, restarts]],
  [2, [lateMessages, earlierCut]],
  [1, [restarts, earlierCut]],
];

/** The share of the plans in which the next node is cut off as soon as the previous one returns. */
const AT_ONCE = 0.25;

export function failovers(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, cluster, end } = setting;
  const kind = cutOf(cluster, setting.group)!;
  const members = peersOf(cluster, setting.group, kind);
  const serves = ({ sends }: Target) => sends.some(({ name }) => name === 'reply');
  const group = weighted(
    choose,
    replaceableIn(cluster, setting.group).map((each) => [serves(each) ? 4 : 1, each] as const),
  );
  const protocol: Protocol = {
    ...setting,
    group,
    members,
    timeout,
    cut: kind === hold ? 'hold' : 'partition',
  };
  const companions = weighted(choose, COMPANIONS).flatMap((draw) => draw(protocol));
  // A node that loses only its coordinator goes on working with the others.
  const rest = members.filter((each) => each !== group);
  const lost = rest.length > 0 && chance(choose, 0.15) ? [oneOf(choose, rest)] : members;
  const isAtOnce = chance(choose, AT_ONCE);
  const nextVictim = victimsOf(protocol);
  // A fault may begin late, which matters if the run must end without faults.
  const isTooLate = (fault: Drawn) =>
    (cluster.healedAt === undefined ? fault.at + fault.duration! : overBy(fault)) > end;
  const plan = companions.flatMap(({ throughout }) => throughout);
  for (let time = timeout * (1 + 2 * choose.share()); ;) {
    const duration = rounded(timeout * spread(choose, 1.3, isAtOnce ? 2.2 : 3));
    const round = { victim: nextVictim(), at: toStep(time), duration };
    const faults = [cutOff(protocol, round, lost), ...companions.flatMap(({ during }) => during(round))];
    if (plan.length + faults.length > FAULTS_MAX || faults.some(isTooLate)) return plan;
    plan.push(...faults);
    time += duration + (isAtOnce ? 0 : timeout * spread(choose, 0.5, 2.5));
  }
}

/** Follows one role. Without roles, it begins with the first node, which often begins in charge. */
function victimsOf({ choose, group }: Protocol): () => Selector {
  const { name, roles, count } = group;
  if (roles.length > 0 && chance(choose, 0.8)) {
    const role = chance(choose, 0.4) ? roles[0]! : oneOf(choose, roles);
    return () => ({ kind: 'role', role, group: name });
  }
  let next = chance(choose, 0.7) ? 0 : choose.integer(0, count - 1);
  return () => {
    const node = nodeOf(group, next + 1);
    next = (next + (chance(choose, 0.6) ? 1 : choose.integer(1, count - 1))) % count;
    return node;
  };
}

const allOf = (groups: readonly Target[]): Selector => union(groups.map(groupOf));

const others = (of: Selector, but: Selector): Selector => ({ kind: 'others', of, but });

function cutOff({ cut }: Protocol, { victim, at, duration }: Round, from: readonly Target[]): Drawn {
  const shape = { kind: 'split', left: victim, right: others(allOf(from), victim) } as const;
  return { at, duration, action: { kind: cut, shape } };
}

/** The link to one group fails first, so that the node has carried on without that group when it is cut off. */
function earlierCut(protocol: Protocol): readonly Companion[] {
  const { choose, members, timeout } = protocol;
  const first = [chance(choose, 0.5) ? protocol.group : oneOf(choose, members)];
  const during = ({ victim, at }: Round) => {
    const from = toStep(Math.max(0, at - timeout * spread(choose, 0.5, 2)));
    return [cutOff(protocol, { victim, at: from, duration: rounded(at - from) }, first)];
  };
  return members.length > 1 ? [{ throughout: [], during }] : [];
}

/** The groups whose messages may be late. */
const delayableIn = ({ cluster, members }: Protocol): readonly Target[] =>
  members.filter((each) => mayDelay(cluster) && each.sends.length > 0 && degrade.canDraw(cluster, each));

/** The last messages of one kind before the cut, such as the renewals of a lease, arrive after the takeover. */
function lastMessages(protocol: Protocol): readonly Companion[] {
  const { choose, timeout } = protocol;
  const able = delayableIn(protocol);
  if (!able.includes(protocol.group)) return [];
  const message = generateMessage(choose, oneOf(choose, able).sends).name;
  const during = ({ victim, at, duration }: Round): readonly Drawn[] => {
    const before = rounded(timeout * spread(choose, 0.2, 0.5));
    const latency = { kind: 'uniform', low: rounded(timeout), high: duration } as const;
    const action = { kind: 'degrade', nodes: victim, to: allOf(able), message, link: { latency } } as const;
    return [{ at: toStep(at - before), duration: before, action }];
  };
  return [{ throughout: [], during }];
}

/** Messages are late throughout the run, so that some from earlier rounds arrive during a failover. */
function lateMessages(protocol: Protocol): readonly Companion[] {
  const { choose, timeout } = protocol;
  const able = delayableIn(protocol);
  if (able.length === 0) return [];
  const group = oneOf(choose, able);
  const [only, share] = chance(choose, 0.35)
    ? [{ message: generateMessage(choose, group.sends).name }, generateShare(choose, 0.2, 0.7)]
    : [{ to: allOf(able) }, generateShare(choose, 0.1, 0.45)];
  const fault = late({ ...protocol, group }, only, share, [0, timeout * spread(choose, 1.2, 4)]);
  return [{ throughout: [fault], during: () => [] }];
}

/** The victim restarts before it is cut off, or other nodes restart as they take over. */
function restarts(protocol: Protocol): readonly Companion[] {
  const { choose, cluster, members, timeout } = protocol;
  const able = members.filter((each) => mayCrash(cluster, each));
  if (able.length === 0) return [];
  const moment = oneOf(choose, ['before the cut', 'at the cut', 'after the takeover'] as const);
  const isVictim = moment === 'before the cut' && able.includes(protocol.group) && chance(choose, 0.75);
  const group = isVictim ? protocol.group : oneOf(choose, able);
  const own = { ...protocol, group };
  const isStalled = maySlowDisks(cluster, group) && chance(choose, moment === 'at the cut' ? 0.4 : 0.75);
  const during = ({ victim, at, duration }: Round): readonly Drawn[] => {
    const nodes = isVictim
      ? victim
      : group === protocol.group
        ? others(groupOf(group), victim)
        : groupOf(group);
    if (moment === 'before the cut') return restartBefore(own, nodes, at);
    const [from, to] =
      moment === 'at the cut'
        ? [at - timeout * spread(choose, 0.2, 1), at]
        : [at, at + duration * (1 - (choose.share() * choose.share()) / 2)];
    return isStalled ? stalledUntilCrash(own, nodes, from, to) : [briefCrash(own, nodes, to)];
  };
  return [{ throughout: [], during }];
}

/** The victim restarts as it is cut off, so that its next incarnation hears only the messages that were under way. */
function restartAlone(protocol: Protocol): readonly Companion[] {
  const during = ({ victim, at }: Round) => [briefCrash(protocol, victim, at)];
  return mayCrash(protocol.cluster, protocol.group) ? [{ throughout: [], during }] : [];
}

/** The last messages to the nodes are held, so that they reach the next incarnation. */
function restartBefore(protocol: Protocol, nodes: Selector, cutAt: Instant): readonly Drawn[] {
  const { choose, cluster, members, timeout } = protocol;
  const restart = briefCrash(
    protocol,
    nodes,
    Math.max(timeout / 2, cutAt - timeout * spread(choose, 0.3, 2)),
  );
  const senders = members.filter((each) => cluster.kinds.includes(hold) && hold.canDraw(cluster, each));
  if (senders.length === 0) return [restart];
  const before = timeout * spread(choose, 0.2, 0.5);
  const after = timeout * spread(choose, 0.01, 0.3);
  const shape = { kind: 'one-way', from: others(allOf(senders), nodes), to: nodes } as const;
  const duration = rounded(before + restart.duration! + after);
  return [{ at: toStep(restart.at - before), duration, action: { kind: 'hold', shape } }, restart];
}
