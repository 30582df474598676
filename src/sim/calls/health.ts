/**
 * Makes a balancer skip members that are ejected, or that refused a connection (`reconnect`).
 *
 * gRPC, "Connection Backoff Protocol". A real client reconnects in the background. Here the first request after the
 * pause tries the connection, and moves on to another member if it is refused.
 */
import { type Instant, MILLISECOND } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Policy } from '../../model/policy.js';
import { Pauses } from './backoff.js';
import { type BalancePort, type Balancer, memberAfter } from './balance.js';
import { createEjector } from './eject.js';

export function withHealth(inner: Balancer, { eject, reconnect }: Policy, port: BalancePort): Balancer {
  if (eject.kind === 'none' && reconnect.kind === 'none') return inner;
  const { members, now } = port;
  const ejector = createEjector(eject, members, now);
  const down = new Map<NodeId, { readonly pauses: Pauses; until: Instant }>();
  const isOut = (member: NodeId): boolean =>
    (down.get(member)?.until ?? 0) > now() || ejector?.isOut(member) === true;
  const isDown = (): boolean => members.every(isOut);
  const usableFrom = (first: NodeId): NodeId => {
    let member = first;
    for (let i = 0; i < members.length && isOut(member); i++) member = memberAfter(members, member);
    return member;
  };
  const pick: Balancer['pick'] = (request) => {
    // Let the balancer pick again, to spread the load. If it finds no usable member, take the next one in the list.
    let member = inner.pick(request);
    for (let i = 1; i < members.length && isOut(member); i++) member = inner.pick(request);
    return usableFrom(member);
  };
  return {
    ...inner,
    ...(!inner.isFinal && { next: (member) => usableFrom(memberAfter(members, member)) }),
    isFinal: true,
    pick,
    isDown,
    prefer(member) {
      down.delete(member);
      ejector?.ended(member, true);
      inner.prefer?.(member);
    },
    failed(member, cause, request, sentAt) {
      inner.failed?.(member, cause, request, sentAt);
      if (cause !== 'refused' || reconnect.kind === 'none') {
        if (cause !== 'timeout') down.delete(member);
        ejector?.ended(member, false);
        return undefined;
      }
      const state = down.get(member) ?? { pauses: new Pauses(reconnect, port), until: now() };
      down.set(member, state);
      // Skip the reconnection attempts that were due since the last request, because they would have been refused too.
      while (state.until <= now()) state.until += Math.max(MILLISECOND, state.pauses.next());
      return isDown() ? undefined : pick(request);
    },
  };
}
