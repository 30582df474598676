/**
 * Generates restarts at the moments at which they lose most: directly after a node has sent a message that rests on
 * unsynced writes, or on a decision that it keeps only in memory.
 *
 * Such a loss is usually repaired by a node that still has the data. Many plans therefore make the others depend on the
 * restarted node, or deliver its last messages only after it has recovered.
 */
import { chance, oneOf, spread, weighted } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../../kernel/time.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Selector } from '../../../language/selectors/selector.js';
import { crash, limitOf } from '../../../sim/faults/crash.js';
import { disk } from '../../../sim/faults/disk.js';
import type { SentKind, Target } from '../../../sim/faults/generate/cluster.js';
import { generateNode, groupOf } from '../../../sim/faults/generate/nodes.js';
import { rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { HuntedCluster } from '../../../sim/faults/index.js';
import { type Interrupt, interruptAt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { hold } from '../../../sim/faults/partition.js';
import { type Drawn, lengthOf, type Setting } from './fault-types.js';

const RESTARTS_MAX = 10;
/** The time that a group gets to recover from a round, in timeouts. */
const RECOVERY = 1.5;
/** How much more often a kind of message is chosen if a restart after it loses something. */
const EXPOSED = 12;

/** An acknowledgement matters however frequent it is. Other messages may be sent while unrelated writes are unsynced. */
const asAcknowledgement = ({ weight, isEarly, isUnsynced, isForgotten }: SentKind): number =>
  isEarly ? 5 * EXPOSED : isUnsynced || isForgotten ? EXPOSED : weight;

const asDecision = ({ weight, isForgotten }: SentKind): number => weight * (isForgotten ? EXPOSED : 1);

/** Draws the message after which nodes restart, and a brief crash at that message. */
function restartOf({ choose, group }: Setting, weightOf: (kind: SentKind) => number): Interrupt {
  const kind = weighted(
    choose,
    group.sends.map((each) => [weightOf(each), each] as const),
  );
  const lasting = rounded(spread(choose, MILLISECOND, 10 * MILLISECOND));
  return {
    ...interruptAt(groupOf(group), kind.name, 'crash', lasting),
    unsynced: kind.isUnsynced && (!kind.isForgotten || chance(choose, 0.5)),
    ...limitOf(group),
  };
}

/** Divides the run into rounds that last at least `length`, each with the same number of faults. */
function inRounds({ end }: Setting, length: Duration, size: number, draw: () => Interrupt): readonly Drawn[] {
  const rounds = Math.max(1, Math.min(Math.floor(RESTARTS_MAX / size), Math.floor(end / length)));
  const duration = lengthOf(end / rounds);
  return numbersFrom(0, rounds).flatMap((round) =>
    numbersFrom(0, size).map(() => ({ at: round * duration, duration, action: draw() })),
  );
}

export const mayCrash = (cluster: HuntedCluster, group: Target): boolean =>
  cluster.kinds.includes(crash) && crash.canDraw(cluster, group);

export const maySlowDisks = (cluster: HuntedCluster, group: Target): boolean =>
  cluster.kinds.includes(disk) && group.syncsDisk && disk.canDraw(cluster, group);

const slowDisk = (nodes: Selector, at: number, duration: Duration, sync: Distribution): Drawn => ({
  at: toStep(at),
  duration,
  action: { kind: 'disk', nodes, sync, full: false, corrupt: 0 },
});

/** Keeps writes unsynced for longer, which also reveals early replies on a disk that syncs instantly. */
function slowDisks({ choose, cluster, group, end }: Setting, timeout: Duration): readonly Drawn[] {
  if (!maySlowDisks(cluster, group)) return [];
  const sync = { kind: 'uniform', low: 0, high: rounded(timeout * spread(choose, 0.02, 0.3)) } as const;
  return chance(choose, 0.4) ? [slowDisk(groupOf(group), 0, lengthOf(end), sync)] : [];
}

/** A crash that is too short for other nodes to detect. */
export const briefCrash = ({ choose, group }: Setting, nodes: Selector, at: number): Drawn => ({
  at: toStep(at),
  duration: rounded(spread(choose, MILLISECOND, 10 * MILLISECOND)),
  action: { kind: 'crash', nodes, disk: undefined, ...limitOf(group) },
});

/**
 * No sync completes from `from` until the nodes crash at `to`. A correct node falls silent. Any other node goes on making
 * promises, and the crash breaks all of them, so the plan need not know which message is sent too early.
 */
export function stalledUntilCrash(
  setting: Setting,
  nodes: Selector,
  from: number,
  to: number,
): readonly Drawn[] {
  const length = rounded(to - from);
  const stall = slowDisk(nodes, from, length, { kind: 'constant', value: length });
  return [stall, briefCrash(setting, nodes, stall.at + length - length / 1000)];
}

/** The disk of one node after another stalls until that node crashes. */
export function stalls(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, group, end } = setting;
  const length = Math.min(end / 4, timeout * spread(choose, 0.3, 3));
  const rounds = Math.max(1, Math.min(RESTARTS_MAX / 2, Math.floor(end / (length + 2 * timeout))));
  return numbersFrom(0, rounds).flatMap((round) => {
    const from = (round * end) / rounds + choose.share() * length;
    return stalledUntilCrash(setting, generateNode(choose, group), from, from + length);
  });
}

/** A node restarts, and then forms the only quorum with nodes that have missed what it acknowledged. */
export function dependence(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, cluster, group } = setting;
  const restart = restartOf(setting, asAcknowledgement);
  const isReplicated = group.count > 2 && group.talksTo.includes(group.name);
  const length = timeout * spread(choose, 2, 5);
  if (!isReplicated || !mayInterrupt(cluster, group, 'isolate') || chance(choose, 0.2))
    return [
      ...slowDisks(setting, timeout),
      ...inRounds(setting, length, choose.integer(1, 3), () => restart),
    ];
  const apart = (): Selector =>
    group.roles.length > 0 && chance(choose, 0.3)
      ? {
          kind: 'random',
          of: { kind: 'role', role: oneOf(choose, group.roles), group: group.name },
          count: 1,
        }
      : { kind: 'minority', of: groupOf(group) };
  // The group recovers at the end of each round. Otherwise the next trigger would be a message of that recovery.
  const rounds = inRounds(setting, length + RECOVERY * timeout, 1, () => ({ ...restart, apart: apart() }));
  return [
    ...slowDisks(setting, timeout),
    ...rounds.map((fault) => ({
      ...fault,
      duration: lengthOf(Math.max(fault.duration! / 2, fault.duration! - RECOVERY * timeout)),
    })),
  ];
}

/** Nodes restart in succession. The last messages of each arrive after its recovery, and often at one receiver only. */
export function echoes(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, cluster, group } = setting;
  const mayHold = !cluster.inOrder && !cluster.never.has('message-reordered');
  const high = rounded(timeout * (group.showsRecovery ? spread(choose, 0.03, 1) : spread(choose, 0.3, 2)));
  const action: Interrupt = {
    ...restartOf(setting, asDecision),
    holding: mayHold ? { kind: 'uniform', low: 0, high } : undefined,
    reaching:
      !cluster.never.has('message-lost') && chance(choose, 0.9)
        ? Math.max(1, Math.floor(group.count / 2))
        : undefined,
  };
  const size = group.count > 1 && chance(choose, 0.85) ? 2 : 1;
  return inRounds(setting, timeout * spread(choose, 2, 4), size, () => action);
}

/** Whether the group's responses may be lost while their sender restarts. */
export const mayForgetRequests = (cluster: HuntedCluster, group: Target): boolean =>
  group.sends.some(({ name }) => name === 'reply') &&
  !cluster.never.has('message-lost') &&
  mayInterrupt(cluster, group, 'crash');

/**
 * A node carries out a request, and restarts before its response has left. The caller learns nothing until its timeout, so
 * its retry arrives after later requests, at a node that must still recognise it.
 */
export function repeatedRequests(setting: Setting, timeout: Duration): readonly Drawn[] {
  const { choose, group } = setting;
  const lasting = rounded(spread(choose, MILLISECOND, 10 * MILLISECOND));
  const action = {
    ...interruptAt(groupOf(group), 'reply', 'crash', lasting),
    reaching: 0,
    ...limitOf(group),
  };
  return inRounds(setting, timeout * spread(choose, 1, 3), 1, () => action);
}

/** Whether messages to a node of the group may be held while the node restarts. */
export const mayReincarnate = (cluster: HuntedCluster, group: Target): boolean =>
  group.talksTo.length > 0 &&
  !group.changesSize &&
  [crash, hold].every((kind) => cluster.kinds.includes(kind) && kind.canDraw(cluster, group));

/**
 * A node restarts twice, and the responses to its short life in between arrive in the next one. Both lives begin alike, so
 * they use the same request numbers unless the node has stored its incarnation.
 */
export function reincarnation({ choose, group, end }: Setting, timeout: Duration): readonly Drawn[] {
  const brief = rounded(spread(choose, MILLISECOND, 10 * MILLISECOND));
  const life = brief + rounded(timeout * spread(choose, 0.3, 1.5));
  const rounds = Math.min(Math.floor(RESTARTS_MAX / 3), Math.floor(end / (4 * life)));
  // The node must still hear from its callers, or it would have nothing to ask.
  const from = groupOf({ name: oneOf(choose, group.talksTo) });
  return numbersFrom(0, rounds).flatMap((round): Drawn[] => {
    const at = toStep((round * end) / rounds + choose.share() * life);
    const to = generateNode(choose, group);
    const action = { kind: 'crash', nodes: to, disk: undefined, ...limitOf(group) } as const;
    const held = lengthOf(life * (1 + spread(choose, 0.2, 1)));
    return [
      { at, duration: brief, action },
      { at, duration: held, action: { kind: 'hold', shape: { kind: 'one-way', from, to } } },
      { at: toStep(at + life), duration: brief, action },
    ];
  });
}
