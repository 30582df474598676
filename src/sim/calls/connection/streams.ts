/** The streams of a caller that has a single connection to each node. Attempts beyond the limit wait in order. */
import { put } from '../../../kernel/collect.js';
import type { NodeId } from '../../../model/message.js';
import type { Attempt } from '../edge.js';
import { FixedPool, type PoolMeter } from '../limit.js';

/** The name of the streams as a resource of the caller. */
export const streamsNameOf = (callee: string): string => `streams to ${callee}`;

export class Streams {
  private readonly byNode = new Map<NodeId, FixedPool<Attempt>>();
  private readonly holders = new Set<Attempt>();

  constructor(
    private readonly limit: number,
    private readonly meterOf: (to: NodeId) => PoolMeter,
  ) {}

  /** Takes a stream. Returns false if the attempt must wait. */
  enter(attempt: Attempt): boolean {
    const { to } = attempt;
    const pool =
      this.byNode.get(to) ??
      put(this.byNode, to, new FixedPool<Attempt>(this.limit, Infinity, this.meterOf(to)));
    if (pool.enter(attempt) !== 'in') return false;
    this.holders.add(attempt);
    return true;
  }

  hasStream(attempt: Attempt): boolean {
    return this.holders.has(attempt);
  }

  /** Removes an attempt that waits or has a stream. Returns the waiting attempt that gets the stream. */
  leave(attempt: Attempt): Attempt | undefined {
    const pool = this.byNode.get(attempt.to);
    if (!this.holders.delete(attempt)) {
      pool?.giveUp(attempt);
      return undefined;
    }
    const next = pool!.leave(!attempt.isConnecting);
    if (next !== undefined) this.holders.add(next);
    return next;
  }
}
