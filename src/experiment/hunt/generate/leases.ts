/**
 * Generates faults that outlast a lease at the node that holds it.
 *
 * A holder may rely on its lease for only milliseconds at a time, which a fault at a random time rarely hits. Most of
 * these faults are therefore triggered by the holder's messages. The holder and the grantor each decide when the lease ends,
 * so a second fault often disturbs one side's view: responses are late, or clocks jump.
 */

import { type Choose, chance, oneOf, spread, weighted } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import { canJump, clock } from '../../../sim/faults/clock.js';
import { generateShare } from '../../../sim/faults/generate/links.js';
import { groupOf } from '../../../sim/faults/generate/nodes.js';
import { rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { HuntedCluster } from '../../../sim/faults/index.js';
import { interruptAt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { allows, type Drawn, lengthOf, type Setting } from './fault-types.js';
import { late } from './late-messages.js';

const ROUNDS_MAX = 8;

/** Returns faults that end by `end`. The result is empty if no fault may hit a holder. */
export function generateLeaseFaults(choose: Choose, cluster: HuntedCluster, end: number): readonly Drawn[] {
  const { group: grantor, length } = oneOf(choose, cluster.leases);
  const holders = cluster.groups.filter(
    ({ name, edges, sends }) => name !== grantor && edges.includes(grantor) && sends.length > 0,
  );
  if (holders.length === 0 || length >= end) return [];
  const group = oneOf(choose, holders);
  const setting = { choose, cluster, group, end };
  const lasting = rounded(length * spread(choose, 1.1, Math.min(2, Math.max(1.1, end / length))));
  const mayDelay = allows(cluster, 'latency') && lasting < end;
  const ways = (
    [
      [mayInterrupt(cluster, group, 'pause') ? 5 : 0, () => interrupted(setting, 'pause', lasting)],
      [mayInterrupt(cluster, group, 'isolate') ? 3 : 0, () => interrupted(setting, 'isolate', lasting)],
      [mayDelay ? 2 : 0, () => [late(setting, { message: messageOf(setting) }, 0.2, [lasting, lasting])]],
      [allows(cluster, 'loss') ? 4 : 0, () => unheard(setting)],
    ] as const
  ).filter(([weight]) => weight > 0);
  if (ways.length === 0) return [];
  const mayJump = cluster.kinds.includes(clock) && canJump(group);
  const high = length * spread(choose, 0.25, 0.7);
  return [
    ...weighted<() => readonly Drawn[]>(choose, ways)(),
    ...(mayJump && chance(choose, 0.4) ? jumps(setting, length) : []),
    ...(mayDelay && chance(choose, 0.7)
      ? [late(setting, { message: 'reply' }, generateShare(choose, 0.35, 0.7), [high / 3, high])]
      : []),
  ];
}

const messageOf = ({ choose, group }: Setting): string => oneOf(choose, group.sends).name;

function interrupted(setting: Setting, effect: 'pause' | 'isolate', lasting: Duration): readonly Drawn[] {
  const { group, end } = setting;
  const rounds = Math.max(1, Math.min(ROUNDS_MAX, Math.floor(end / (1.5 * lasting))));
  const duration = lengthOf(end / rounds);
  return numbersFrom(0, rounds).map((round) => ({
    at: round * duration,
    duration,
    action: interruptAt(groupOf(group), messageOf(setting), effect, lasting),
  }));
}

/** One frequent kind of message, such as the renewal, is often lost several times in a row. The others arrive. */
function unheard({ choose, group, end }: Setting): readonly Drawn[] {
  const frequent = group.sends.filter(({ isFrequent }) => isFrequent);
  const { name: message } = oneOf(choose, frequent.length > 0 ? frequent : group.sends);
  const link = { loss: generateShare(choose, 0.5, 0.75) };
  return [
    { at: 0, duration: lengthOf(end), action: { kind: 'degrade', nodes: groupOf(group), message, link } },
  ];
}

/** The wall clocks of the holders jump by about a lease, several times in the same direction. */
function jumps({ choose, group, end }: Setting, length: Duration): readonly Drawn[] {
  const count = Math.max(1, Math.min(ROUNDS_MAX, Math.floor(end / length)));
  const jump = rounded(length * spread(choose, 0.5, 2)) * oneOf(choose, [-1, 1]);
  return numbersFrom(0, count).map((i) => ({
    at: toStep(((i + choose.share()) * end) / count),
    duration: undefined,
    action: { kind: 'clock', nodes: groupOf(group), jump, drift: 0 },
  }));
}
