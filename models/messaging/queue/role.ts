/** Changes of leadership and of a node's epoch. An epoch identifies the node's current set of connections. */
import type { Ctx, State } from './types.js';

/**
 * Starts a new epoch, which closes the node's channels, and notifies the node's peers. A request id is the epoch plus a
 * tag. Epochs are therefore random numbers that lie far from each other, and far from the ids and sessions of calls.
 */
export function newEpoch(state: State, ctx: Ctx): void {
  state.epoch = 2 ** 51 + Math.floor(ctx.random() * 2 ** 50);
  state.outstanding.clear();
  state.storing.clear();
  reviewChannels(state);
  announce(state, ctx);
}

export function announce({ epoch, leader, term, journal, peers }: State, ctx: Ctx): void {
  const heard = [...peers.values()].flatMap(({ status }) => status?.epoch ?? []);
  ctx.broadcast({
    kind: 'status',
    epoch,
    leader,
    term,
    index: journal.index,
    mirrors: journal.mirrors.size,
    heard,
  });
}

export function reviewChannels({ consumers, changed }: State): void {
  for (const node of consumers.keys()) changed.add(node);
}

export function lead(state: State, term: number, ctx: Ctx): void {
  state.role = 'leader';
  state.term = term;
  state.tickAt = Infinity;
  reviewChannels(state);
  if (state.queue.subscriptions.some(({ items }) => items.size > 0))
    ctx.sometimes('a node takes over stored messages');
}

/** Gives up leadership. Publishes that are being stored receive no response, because they may still take effect. */
export function resign(state: State, ctx: Ctx): void {
  state.role = 'follower';
  state.storing.clear();
  state.delivering.clear();
  ctx.cancelTimer('tick');
  while (state.waiting.length > 0) ctx.redirect(state.waiting.shift()!, undefined);
}
