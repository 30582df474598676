/** Load balancing over a group that changes size. Each change replaces the balancer with a new one. */
import type { NodeId } from '../../model/message.js';
import type { Balancer } from './balance.js';

interface Changing extends Balancer {
  /** The number of attempts in progress at each node, and the node that responded last. */
  readonly known?: { readonly pending: Map<NodeId, number>; preferred: NodeId | undefined };
}

/** Passes the pending requests and a sticky caller's node on to the new balancer. Ejections are forgotten. */
export function succeedBalancer(old: Changing, next: Balancer, members: readonly NodeId[]): Changing {
  const known = old.known ?? { pending: new Map<NodeId, number>(), preferred: undefined };
  const { pending, preferred } = known;
  if (preferred !== undefined && members.includes(preferred)) next.prefer?.(preferred);
  for (const [node, count] of pending) for (let i = 0; i < count; i++) next.sent?.(node);
  const counting: Partial<Balancer> = {
    sent(to) {
      pending.set(to, (pending.get(to) ?? 0) + 1);
      next.sent?.(to);
    },
    ended(by, latency, now) {
      pending.set(by, pending.get(by)! - 1);
      next.ended?.(by, latency, now);
    },
  };
  const remembering: Partial<Balancer> = {
    prefer(member) {
      known.preferred = member;
      next.prefer?.(member);
    },
  };
  // Track pending requests and the last responder only if the balancer uses them. While the group is empty, keep
  // tracking what the old balancer used.
  const needs = (method: keyof Balancer) => (next[method] ?? (old.known && old[method])) !== undefined;
  return { ...next, known, ...(needs('sent') && counting), ...(needs('prefer') && remembering) };
}

/** The balancer for a caller that has no node to call. It reports that the callee is down. */
export const refusing = (any: NodeId): Balancer => ({ pick: () => any, isDown: () => true, isFinal: true });
