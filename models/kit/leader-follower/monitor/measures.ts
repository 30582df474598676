/**
 * Costs of failovers: how many acknowledged writes each one lost, the time that they span, and how long no write
 * was acknowledged.
 *
 * A failover begins a higher epoch than any before. The outage starts when the old leader crashed or, if it did
 * not crash, at the last acknowledged write, and ends with the first write that the new leader acknowledges. If an old
 * leader acknowledges writes in between, the outage is the longest gap between acknowledgements. Those writes,
 * and later ones, count as lost in the last failover.
 */
import type { Instant, MonitoredGroup, NodeId } from '../../../../src/model/index.js';
import type { Entry, LeaderFollower } from '../types.js';

const keyOf = ({ index, epoch }: Entry): string => `${index}/${epoch}`;

export function measureFailovers({
  measure,
  isBounded,
}: Pick<MonitoredGroup<LeaderFollower>, 'measure' | 'isBounded'>) {
  /**
   * The number of writes lost in the latest failover, which may still increase. It is `undefined` before the first
   * failover.
   */
  let lost: number | undefined;
  let leader: NodeId | undefined;
  let latest = 0;
  let since: Instant | undefined;
  let longest = 0;
  let respondedAt: Instant = 0;
  let crashedAt: Instant | undefined;
  let lastCrashAt: Instant = 0;
  /** When each write was first acknowledged. It is kept only if an expectation needs it. */
  const acknowledgedAt = new Map<string, Instant>();
  /** The times at which the first and the last write lost in the latest failover were acknowledged. */
  let [firstLost, lastLost] = [Infinity, -Infinity];
  /** The crash time of the leader that the latest failover replaced, or `-Infinity` if it did not crash. */
  let failedAt = -Infinity;
  let hasWrites = false;
  let spanMax = 0;
  const failoverEnds = (): void => {
    // Report at least 1 ns, so that the loss of a single write differs from no loss.
    if (lost) spanMax = Math.max(spanMax, Math.max(lastLost, failedAt) - firstLost, 1);
    [firstLost, lastLost] = [Infinity, -Infinity];
    if (lost !== undefined) measure('lost-writes', lost);
  };
  return {
    promoted(node: NodeId, epoch: number, now: Instant): void {
      if (epoch < latest) return;
      if (leader !== undefined) {
        failoverEnds();
        lost = 0;
        failedAt = crashedAt !== undefined && respondedAt <= lastCrashAt ? lastCrashAt : -Infinity;
        // Several promotions before a write is acknowledged count as one outage.
        since ??= Math.min(crashedAt ?? respondedAt, now);
      }
      leader = node;
      latest = epoch;
      crashedAt = undefined;
    },
    acknowledged(epoch: number, now: Instant): void {
      respondedAt = now;
      if (since === undefined) return;
      longest = Math.max(longest, now - since);
      since = now;
      if (epoch !== latest) return;
      measure('write-outage', longest);
      since = undefined;
      longest = 0;
    },
    committed(writes: readonly Entry[], now: Instant): void {
      if (!isBounded('data-loss')) return;
      hasWrites ||= writes.length > 0;
      for (const key of writes.map(keyOf)) if (!acknowledgedAt.has(key)) acknowledgedAt.set(key, now);
    },
    forget(writes: readonly Entry[]): void {
      if (hasWrites) for (const write of writes) acknowledgedAt.delete(keyOf(write));
    },
    lost(writes: readonly Entry[]): void {
      if (lost === undefined) return;
      lost += writes.length;
      for (const write of writes) {
        const at = acknowledgedAt.get(keyOf(write));
        if (at !== undefined) [firstLost, lastLost] = [Math.min(firstLost, at), Math.max(lastLost, at)];
      }
    },
    crashed(node: NodeId, now: Instant): void {
      if (node !== leader) return;
      crashedAt ??= now;
      lastCrashAt = now;
    },
    ended(): void {
      failoverEnds();
      // The loss is unknown while a crashed leader has been neither replaced nor restored.
      const isKnown = crashedAt === undefined || respondedAt > lastCrashAt;
      if (hasWrites && isKnown) measure('data-loss', spanMax);
    },
  };
}
