/**
 * Measures of multi-leader replication: how long operations take to reach all members, and how many conflicts and lost
 * writes there are.
 *
 * Each operation counts once. With last-write-wins, a write is lost if the final value of its key does not depend on
 * it, directly or through the writes that its writer had read.
 */

import type { Instant, MonitoredGroup } from '../../../src/model/index.js';
import { majorityOf } from '../../kit/majority.js';
import { measuresLag } from '../../kit/replay.js';
import { isLater } from '../crdt/lww-register.js';
import type { MultiLeader, Op } from './types.js';

interface Fate {
  readonly op: Op;
  readonly key: string;
  readonly since: Instant;
  readonly reached: Set<number>;
  /** The previous write of the key at the member that accepted this write. */
  readonly found: Fate | undefined;
  isConflict: boolean;
}

export function measureSpreading(group: MonitoredGroup<MultiLeader>) {
  const members = group.members.length;
  const measure = group.measure;
  const hasLag = measuresLag(group);
  const fates = new Map<string, Fate>();
  const most = majorityOf(members);
  /** The winning write per key, for each member and for all operations together. */
  const winners = Array.from({ length: members }, () => new Map<string, Fate>());
  const last = new Map<string, Fate>();
  let losesByStamp = false;

  const write = (held: Map<string, Fate>, fate: Fate): void => {
    const before = held.get(fate.key);
    if (before === undefined || isLater(fate.op.stamp, before.op.stamp)) held.set(fate.key, fate);
  };
  const fateOf = (op: Op, member: number, now: Instant): Fate => {
    let fate = fates.get(nameOf(op));
    if (fate === undefined) {
      const key = JSON.stringify(op.key);
      const found = winners[member]!.get(key);
      fate = { op, key, since: now, reached: new Set(), found, isConflict: false };
      fates.set(nameOf(op), fate);
      write(last, fate);
    }
    return fate;
  };
  return {
    /** Called when a member has applied an operation. `byStamp` is true if the later timestamp wins conflicts. */
    applied(op: Op, member: number, now: Instant, byStamp: boolean): void {
      const fate = fateOf(op, member, now);
      losesByStamp ||= byStamp;
      write(winners[member]!, fate);
      if (fate.reached.has(member)) return; // applied again after a crash
      fate.reached.add(member);
      if (hasLag && fate.reached.size > 1) measure('replication-lag', now - fate.since);
      if (fate.reached.size === most) measure('time-to-reach-most', now - fate.since);
      if (fate.reached.size === members) measure('time-to-reach-all', now - fate.since);
    },
    met(op: Op): void {
      fates.get(nameOf(op))!.isConflict = true;
    },
    restarted(member: number): void {
      winners[member]!.clear();
    },
    /** `running` lists the members that are up. An operation that one of them lacks counts with its lag so far. */
    ended(now: Instant, running: readonly number[]): void {
      const kept = keptBy(last.values());
      for (const fate of fates.values()) {
        if (hasLag && running.some((member) => fate.reached.has(member)))
          for (const member of running)
            if (!fate.reached.has(member)) measure('replication-lag', now - fate.since);
        measure('in-conflict', fate.isConflict);
        if (losesByStamp) measure('lost', !kept.has(fate));
      }
    },
  };
}

/** Returns the given writes and all writes that they depend on. */
function keptBy(those: Iterable<Fate>): ReadonlySet<Fate> {
  const kept = new Set<Fate>();
  for (const write of those)
    for (let fate: Fate | undefined = write; fate !== undefined; fate = fate.found) kept.add(fate);
  return kept;
}

/**
 * An operation's unique id. It includes the time, because a number is reused if a crash loses an operation that was not
 * on disk.
 */
const nameOf = ({ stamp }: Op): string => `${stamp.origin}/${stamp.number}/${stamp.time}`;
