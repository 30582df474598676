/**
 * Generates fault schedules that act on single messages and protocol steps, and not on whole nodes at random times.
 *
 * A seed uses one aimed schedule, or a random subset of those that make the whole network bad. They know only what the
 * probe has observed: the names of messages, what a restart after each would lose, and the lengths of timeouts.
 * Messages are chosen by kind, so that a rare kind is hit as often as heartbeats.
 */

import { type Choose, chance, oneOf, randomSubset, spread, weighted } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Link } from '../../../language/links/link.js';
import { type Degrade, degrade } from '../../../sim/faults/degrade.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { generateShare } from '../../../sim/faults/generate/links.js';
import { generateNode, groupOf, union } from '../../../sim/faults/generate/nodes.js';
import { generateTimeout, rounded } from '../../../sim/faults/generate/times.js';
import type { HuntedCluster } from '../../../sim/faults/index.js';
import { interrupt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { failovers, replaceableIn } from './failovers.js';
import { allows, type Drawn, lengthOf, mayDelay, peersOf, type Setting } from './fault-types.js';
import { held, overtaking } from './late-messages.js';
import { generateLeaseFaults } from './leases.js';
import { generateProgramFaults } from './programs.js';
import {
  dependence,
  echoes,
  mayCrash,
  mayForgetRequests,
  mayReincarnate,
  maySlowDisks,
  reincarnation,
  repeatedRequests,
  stalls,
} from './restarts.js';
import { cutsOf, succession } from './succession.js';

interface Schedule {
  /** The probability that a seed uses the schedule. */
  readonly share: number;
  canDraw(cluster: HuntedCluster, group: Target): boolean;
  draw(setting: Setting): readonly Drawn[];
}

const KINDS_MAX = 12;
const INTERRUPTS_MAX = 10;

/** Draws a delay on the scale of a timeout. It is short enough to leave most of the run for the fault. */
const delayOf = ({ choose, cluster, end }: Setting, least: number, most: number): Duration =>
  rounded(Math.min(end / 4, generateTimeout(choose, cluster, least, most)));

const upTo = (high: Duration): Distribution => ({ kind: 'uniform', low: 0, high });

/** Degrades links from the start. The fault ends early enough for its slowest message to arrive in time. */
function throughout(
  { choose, cluster, group, end }: Setting,
  link: Partial<Link>,
  slowest: Duration,
  message?: string,
): Drawn {
  const isInternal = message === undefined && hasPeers(group) && chance(choose, 0.85);
  const nodes = message !== undefined && chance(choose, 0.1) ? generateNode(choose, group) : groupOf(group);
  const peers = union(peersOf(cluster, group, degrade).map(groupOf));
  const only = { ...(isInternal && { nodes: peers, to: peers }), ...(message !== undefined && { message }) };
  return { at: 0, duration: lengthOf(end - slowest), action: { kind: 'degrade', nodes, link, ...only } };
}

/** A network that stays bad: it loses many messages, and its delays approach the timeouts. */
const badNetwork: Schedule = {
  share: 0.3,
  canDraw: (cluster) => allows(cluster, 'loss') || allows(cluster, 'latency'),
  draw(setting) {
    const { choose, cluster } = setting;
    const high = delayOf(setting, 0.03, 1.5);
    const isSlow = allows(cluster, 'latency') && (!allows(cluster, 'loss') || chance(choose, 0.7));
    const link = {
      ...(isSlow && { latency: upTo(high) }),
      ...(allows(cluster, 'loss') && { loss: generateShare(choose, 0.15, 0.5) }),
    };
    return [throughout(setting, link, high)];
  },
};

/** Each link fails and returns on its own, about once per timeout. Random loss alone rarely makes a timeout expire. */
const flappingLinks: Schedule = {
  share: 0.25,
  canDraw: (cluster) => allows(cluster, 'loss'),
  draw(setting) {
    return [
      flapping(setting, { loss: 1 }, 0, {
        period: delayOf(setting, 0.2, 1.5),
        share: generateShare(setting.choose, 0.25, 0.65),
        perKind: false,
      }),
    ];
  },
};

/**
 * On each link, each kind of message is delivered, lost or late for a while. Retransmissions are treated like the
 * original, so nodes miss some information while the protocol continues with other messages.
 */
const flappingKinds: Schedule = {
  share: 0.8,
  canDraw: (cluster) => allows(cluster, 'loss') && allows(cluster, 'latency'),
  draw(setting) {
    const { choose } = setting;
    const period = delayOf(setting, 0.5, 4);
    const high = delayOf(setting, 0.2, 2);
    return [
      flapping(setting, { loss: 1 }, 0, { period, share: generateShare(choose, 0.25, 0.5), perKind: true }),
      flapping(setting, { latency: upTo(high) }, high, {
        period,
        share: generateShare(choose, 0.2, 0.6),
        perKind: true,
      }),
    ];
  },
};

function flapping(
  setting: Setting,
  link: Partial<Link>,
  slowest: Duration,
  periods: Degrade['flapping'],
): Drawn {
  const fault = throughout(setting, link, slowest);
  return { ...fault, action: { ...fault.action, flapping: periods } as Degrade };
}

/** Single messages are held for up to a few timeouts, and the others overtake them. */
const stragglers: Schedule = {
  share: 0.2,
  canDraw: mayDelay,
  draw(setting) {
    const { choose } = setting;
    const share = generateShare(choose, 0.03, 0.5);
    const high = delayOf(setting, 0.3, 3);
    const branches = [
      { weight: Math.round(1000 * (1 - share)) / 1000, of: upTo(rounded(high / spread(choose, 30, 500))) },
      { weight: share, of: upTo(high) },
    ];
    return [throughout(setting, { latency: { kind: 'mixture', branches } }, high)];
  },
};

/** Each kind of message has its own fate: it is reliable, often lost, almost always lost, or late. */
const badKinds: Schedule = {
  share: 0.2,
  canDraw: (cluster, group) => group.sends.length > 0 && badNetwork.canDraw(cluster, group),
  draw(setting) {
    const { choose, cluster, group } = setting;
    const losing = Number(allows(cluster, 'loss'));
    const delaying = Number(allows(cluster, 'latency'));
    const affected = spread(choose, 0.4, 0.9);
    const kinds = randomSubset(choose, group.sends, KINDS_MAX).filter(() => chance(choose, affected));
    return kinds.map(({ name: message }) => {
      const fate = weighted(choose, [
        [2 * losing, 'often'],
        [losing, 'mostly'],
        [2 * delaying, 'late'],
      ] as const);
      const high = delayOf(setting, 0.1, 2);
      return fate === 'late'
        ? throughout(setting, { latency: upTo(high) }, high, message)
        : throughout(
            setting,
            { loss: fate === 'often' ? generateShare(choose, 0.3, 0.6) : generateShare(choose, 0.8, 1) },
            0,
            message,
          );
    });
  },
};

/**
 * Nodes are interrupted at the same step of the protocol. The run is divided into rounds, and the faults of one round hit
 * successive triggers. The protocol then continues undisturbed until the next round, so that the damage can show.
 */
const interrupts: Schedule = {
  share: 0.1,
  canDraw: (cluster, group) => interrupt.canDraw(cluster, group),
  draw(setting) {
    const { choose, cluster, group, end } = setting;
    const drawOne = () =>
      interrupt.draw(choose, cluster, group, { at: 0, duration: end, nodes: undefined, others: [] })!;
    const first = drawOne();
    const { sends, becomes } = first;
    const size = weighted(choose, [
      [1, 1],
      [2, 2],
      [1, 3],
    ]);
    const actions = numbersFrom(0, size).map(() =>
      chance(choose, 0.75) ? first : { ...drawOne(), sends, becomes },
    );
    const rounds = choose.integer(3, Math.floor(INTERRUPTS_MAX / size));
    const length = lengthOf(end / rounds);
    return [
      ...provocation(setting),
      ...numbersFrom(0, rounds).flatMap((round) =>
        actions.map((action) => ({ at: round * length, duration: length, action })),
      ),
    ];
  },
};

/** Makes single timeouts expire, to trigger rare protocol steps and to widen the races that an interrupt can hit. */
function provocation(setting: Setting): readonly Drawn[] {
  const { choose, cluster } = setting;
  const outages = {
    period: delayOf(setting, 0.6, 1.1),
    share: generateShare(choose, 0.1, 0.3),
    perKind: false,
  };
  const high = delayOf(setting, 0.03, 0.3);
  return [
    ...(allows(cluster, 'loss') && chance(choose, 0.9) ? [flapping(setting, { loss: 1 }, 0, outages)] : []),
    ...(allows(cluster, 'latency') && chance(choose, 0.7)
      ? [throughout(setting, { latency: upTo(high) }, high)]
      : []),
  ];
}

const SCHEDULES = [badNetwork, flappingLinks, flappingKinds, stragglers, badKinds, interrupts];

/** TCP turns the loss of a message into a delay, so programs have their own schedules. */
const schedulesOf = (cluster: HuntedCluster, group: Target): readonly Schedule[] =>
  group.runsProgram ? [] : SCHEDULES.filter((each) => each.canDraw(cluster, group));

/** The share of schedules that target programs, if there are any. The remaining schedules target models. */
const OF_PROGRAMS = 0.95;

/** The faults end after this share of the run, so that clients can observe their effects. */
const CALM_FROM = 0.85;
const ONLY_INTERRUPTS = 0.15;
/** The share of the schedules that outlast a lease, if a group grants leases. */
const OF_LEASES = 0.5;

/** A schedule that is used alone, in a network that otherwise works. Its faults are sized by one of the group's timeouts. */
interface Aimed {
  /** How promising the schedule is for the group, by what the trial runs have revealed. 0 if it is impossible. */
  weight(cluster: HuntedCluster, group: Target): number;
  /** The probability that it uses the group's longest timeout, and not any of them. */
  readonly longest: number;
  /** The probability that single timeouts are made to expire as well. */
  readonly provoked: number;
  /** The probability that the workload is made of reads between rare writes. The default is 0. */
  readonly observed?: number;
  draw(setting: Setting, timeout: Duration): readonly Drawn[];
}

const hasPeers = ({ name, count, reaches }: Target): boolean =>
  reaches.includes(name) && (count > 1 || reaches.length > 1);

const ifLate = (cluster: HuntedCluster, group: Target, weight: number): number =>
  group.sends.length > 0 && mayDelay(cluster) ? weight : 0;

const ifRestarts = (cluster: HuntedCluster, group: Target, weight: number): number =>
  mayInterrupt(cluster, group, 'crash') ? weight : 0;

const AIMED: readonly Aimed[] = [
  {
    weight(cluster, group) {
      if (replaceableIn(cluster, group).length === 0) return 0;
      // In a quorum of one group, `succession` and `dependence` already force failovers.
      return !hasPeers(group) ? 1 : group.count > 2 && group.reaches.length === 1 ? 3 : 25;
    },
    longest: 0.8,
    provoked: 0,
    observed: 0.85,
    draw: failovers,
  },
  {
    weight: (cluster, group) => ifLate(cluster, group, hasPeers(group) ? 1.5 : 5),
    longest: 0,
    provoked: 0,
    draw: overtaking,
  },
  {
    weight: (cluster, group) => ifLate(cluster, group, hasPeers(group) ? 3.5 : 1.5),
    longest: 0.5,
    provoked: 0.4,
    draw: held,
  },
  {
    weight: (cluster, group) => (cutsOf(cluster, group).length > 0 ? 2.5 : 0),
    longest: 0.8,
    provoked: 0,
    draw: succession,
  },
  {
    weight: (cluster, group) =>
      ifRestarts(cluster, group, group.sends.some((each) => each.isUnsynced) ? 3.5 : 1.5),
    longest: 0.8,
    provoked: 0,
    draw: dependence,
  },
  {
    weight(cluster, group) {
      const forgets = hasPeers(group) && group.sends.some((each) => each.isForgotten);
      // A node that recovers its state from its peers depends on the order of their messages most.
      return ifRestarts(cluster, group, forgets ? (group.showsRecovery ? 8 : 2.5) : 0.5);
    },
    longest: 0.9,
    provoked: 1,
    draw: echoes,
  },
  {
    weight: (cluster, group) =>
      mayCrash(cluster, group) && maySlowDisks(cluster, group) && !group.changesSize ? 1.5 : 0,
    longest: 0.5,
    provoked: 0.5,
    observed: 0.3,
    draw: stalls,
  },
  {
    weight: (cluster, group) => (mayReincarnate(cluster, group) ? 1.2 : 0),
    longest: 0.5,
    provoked: 0,
    draw: reincarnation,
  },
  {
    weight: (cluster, group) => (mayForgetRequests(cluster, group) ? 1 : 0),
    longest: 0.5,
    provoked: 0,
    draw: repeatedRequests,
  },
];

/** The share of the schedules that are aimed. The deepest bugs of a protocol among peers need many losses and delays. */
const AIMED_SHARE = { withPeers: 0.55, others: 0.8 };

/** The share of the schedules that give way to faults at random times if the hunt may not degrade links. */
const UNSCHEDULED = 0.6;

export interface Scheduled<F extends Drawn = Drawn> {
  readonly faults: readonly F[];
  /** Whether the faults need a network and a workload that work as usual. */
  readonly isAimed: boolean;
  /** Set if their effect shows only in reads between rare writes: the timeout to which the writes are paced. */
  readonly pace?: Duration;
}

/** Generates the faults of one aimed schedule, or of a random subset of the others. There are none if the cluster tolerates none. */
export function generateSchedules(choose: Choose, cluster: HuntedCluster): Scheduled {
  const groups = cluster.groups.filter((group) => schedulesOf(cluster, group).length > 0);
  const end = cluster.healedAt ?? Math.min(CALM_FROM * cluster.duration, cluster.settlesFrom ?? Infinity);
  if (end < cluster.duration / 20) return { faults: [], isAimed: false };
  if (cluster.groups.some(({ runsProgram }) => runsProgram) && chance(choose, OF_PROGRAMS))
    return { faults: generateProgramFaults(choose, cluster, end), isAimed: false };
  const ofLeases =
    cluster.leases.length > 0 && chance(choose, OF_LEASES) ? generateLeaseFaults(choose, cluster, end) : [];
  if (ofLeases.length > 0) return { faults: ofLeases, isAimed: true };
  // Without faults of messages only restarts and cuts remain, and these must not crowd out the faults at random times.
  const isLimited = !allows(cluster, 'latency') && !allows(cluster, 'loss');
  if (groups.length === 0 || (isLimited && chance(choose, UNSCHEDULED)))
    return { faults: [], isAimed: false };
  const group = weighted(
    choose,
    groups.map((each) => [weightOf(each), each] as const),
  );
  const setting = withGuessedTimeout({ choose, cluster, group, end });
  const aimed = AIMED.filter((each) => each.weight(cluster, group) > 0);
  return aimed.length > 0 && chance(choose, hasPeers(group) ? AIMED_SHARE.withPeers : AIMED_SHARE.others)
    ? drawAimed(setting, aimed)
    : { faults: drawMixed(setting), isAimed: false };
}

/**
 * A group that sends more kinds of message, above all to its peers, has more orders in which they can go wrong. The user's
 * models are the ones under test.
 */
const weightOf = (group: Target): number =>
  (hasPeers(group) ? 2 : 1) * (group.hasOwnModel ? 3 : 1) * group.sends.length || group.count / 10;

/** The share of the schedules that guess a timeout, and the range of the guess in periods of the longest timer. */
const GUESSED = { share: 0.5, least: 3, most: 16 };

/**
 * Short timers are often the ticks of a longer timeout, such as the deadline of a request. It is guessed if neither a
 * parameter nor a trial run has revealed one.
 */
function withGuessedTimeout(setting: Setting): Setting {
  const { choose, cluster, group, end } = setting;
  const least = GUESSED.least * group.timeouts[0]!;
  const most = Math.min(GUESSED.most * group.timeouts[0]!, end / 8);
  if (group.hasKnownTimeouts || least >= most || !chance(choose, GUESSED.share)) return setting;
  const timeouts = [rounded(spread(choose, least, most))];
  return { ...setting, cluster: { ...cluster, timeouts }, group: { ...group, timeouts } };
}

function drawAimed(setting: Setting, possible: readonly Aimed[]): Scheduled {
  const { choose, cluster, group } = setting;
  const {
    draw,
    longest,
    provoked,
    observed = 0,
  } = weighted(
    choose,
    possible.map((each) => [each.weight(cluster, group), each] as const),
  );
  const timeout = chance(choose, longest) ? group.timeouts[0]! : oneOf(choose, group.timeouts);
  const ofGroup = { ...setting, cluster: { ...cluster, timeouts: [timeout] } };
  const faults = [...(chance(choose, provoked) ? provocation(ofGroup) : []), ...draw(setting, timeout)];
  return { faults, isAimed: true, ...(chance(choose, observed) && { pace: timeout }) };
}

function drawMixed(setting: Setting): readonly Drawn[] {
  const { choose, cluster, group } = setting;
  const possible = schedulesOf(cluster, group);
  // Interrupts need several protocol steps to succeed in a row, which rarely happens on a bad network.
  if (possible.includes(interrupts) && chance(choose, ONLY_INTERRUPTS)) return interrupts.draw(setting);
  const chosen = possible.filter(({ share }) => chance(choose, share));
  return (chosen.length > 0 ? chosen : [oneOf(choose, possible)]).flatMap((each) => each.draw(setting));
}
