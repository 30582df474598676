/**
 * The leader forwards dead letters. The queue keeps each one until its target confirms it or the leader discards it.
 */
import { sendDeadLetter } from './effects.js';
import { propose } from './propose.js';
import type { Ctx, MessageOfKind, State } from './types.js';

export function onDeadLetterReply(
  state: State,
  { id, status, from, to }: MessageOfKind<'reply'>,
  ctx: Ctx,
): void {
  const number = id - state.epoch;
  if (state.role !== 'leader' || !state.queue.dead.has(number)) return;
  if (status === 'ok' || status === 'no') propose(state, { kind: 'forwarded', number }, ctx);
  else if (status === 'redirect' && to !== undefined && to !== from) {
    state.deadTarget = to;
    sendDeadLetter(state, number, ctx);
  }
}

/**
 * Resends or discards the dead letters that have been unconfirmed since the previous call. It also switches to the
 * next node of the target queue, because the current node may be down.
 */
export function resendDeadLetters(state: State, ctx: Ctx): void {
  const { deadLetters, retryDeadLetters } = ctx.params;
  const overdue = [...state.queue.dead.keys()].filter((number) => number <= state.deadOverdue);
  state.deadOverdue = state.queue.counter;
  if (overdue.length === 0) return;
  state.deadTarget = deadLetters[(deadLetters.indexOf(state.deadTarget!) + 1) % deadLetters.length];
  for (const number of overdue) {
    if (retryDeadLetters) sendDeadLetter(state, number, ctx);
    else propose(state, { kind: 'forwarded', number }, ctx);
  }
}
