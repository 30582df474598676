/** Applies entries to this node's replica, and carries out their effects: deliveries, confirms, dead letters. */

import type { NodeId } from '../../../src/model/index.js';
import { delivering, dropped } from '../contract.js';
import { WAITED } from './defaults.js';
import { countEffect } from './ledger.js';
import type { Deliver, Effect, StoredMessage } from './machine/commands.js';
import { waitsForSlot } from './machine/dispatch.js';
import { apply } from './machine.js';
import { longestOf, measureAge, measureUnfinished } from './measures.js';
import { countEffects } from './meters.js';
import type { Ctx, Entry, Publish, State } from './types.js';

export const FULL = 'the queue is full';

/**
 * Applies an entry to this node's replica, and returns its effects. No message is sent until {@link perform} is called.
 */
export function applyEntry(state: State, { command, at }: Entry, ctx: Ctx): readonly Effect[] {
  const effects = apply(state.queue, command, at);
  if (command.kind === 'tick') state.tickAt = Infinity;
  if (command.kind === 'credit') state.changed.add(command.consumer);
  if (command.kind === 'settle' && state.unsettled.size > 0) state.unsettled.delete(command.receipt.tag);
  for (const effect of effects) {
    if (state.journal.isKept) state.applied.push(effect);
    countEffect(state.queue, effect);
    if (effect.kind === 'channel') state.changed.add(effect.consumer);
    else if (effect.kind === 'dropped')
      ctx.emit(dropped, { id: effect.message.id, why: effect.why, subscription: effect.subscription });
  }
  return effects;
}

/** Sends those deliveries whose consumers are connected to this node. */
export function deliverAll(state: State, effects: readonly Effect[], ctx: Ctx): void {
  for (const effect of effects) {
    if (effect.kind !== 'deliver') continue;
    const { epoch, home } = effect.channel;
    if (epoch === state.epoch) deliver(state, effect, ctx);
    else if (state.role === 'leader' && home !== ctx.self) state.delivering.add(home);
  }
}

/** Executes all effects other than deliveries. Does nothing unless this node proposed the entry. */
export function perform(state: State, entry: Entry, effects: readonly Effect[], ctx: Ctx): void {
  if (entry.epoch !== state.epoch) return;
  if (entry === state.storing.first) state.storing.shift();
  if (state.meters) countEffects(state.meters, state.queue.setup, effects);
  let isRefused = false;
  for (const effect of effects) {
    const { kind } = effect;
    if (kind === 'deliver' || kind === 'channel' || kind === 'released') continue;
    if (kind === 'deferred') countDeferred(state, effect, ctx);
    else if (kind !== 'discarded') ctx.count(kind);
    if (kind === 'acked') measureAge(ctx, 'done', state.queue, effect.message, entry.at);
    else if (kind === 'discarded') measureUnfinished(ctx, state.queue, effect.message, effect.wasDelivered);
    else if (kind === 'published') {
      ctx.measure('length', longestOf(state.queue));
      if (waitsForSlot(state.queue)) ctx.count(WAITED);
      if (state.journal.isKept) state.confirmed.push(effect.message);
    } else if (kind === 'dead-lettered') sendDeadLetter(state, effect.number, ctx);
    else if (kind === 'deduplicated') ctx.sometimes('a repeated publish is recognised');
    else if (kind === 'refused') isRefused = true;
  }
  if (entry.request === undefined) return;
  if (isRefused) ctx.fail(entry.request, FULL);
  else ctx.ok(entry.request, null);
}

function countDeferred(
  { queue }: State,
  { f, subscription, delay }: Extract<Effect, { kind: 'deferred' }>,
  ctx: Ctx,
): void {
  const [consumer] = queue.setup.seats.entries().find(([, seat]) => seat.subscription === subscription) ?? [];
  if (consumer !== undefined) ctx.countDeferred(consumer, f, delay);
}

function deliver(state: State, delivery: Deliver, ctx: Ctx): void {
  const { consumer, message, redelivered, tag } = delivery;
  const { ack, renewEvery } = ctx.params;
  const id = state.epoch + tag;
  const request = requestOf(message, id, redelivered, undefined, ctx.self);
  ctx.send(
    consumer,
    ack === 'auto' ? { ...request, meta: { ...request.meta, isOnlyAttempt: true } } : request,
  );
  ctx.count('delivered');
  ctx.measure('redelivered', redelivered);
  if (redelivered) ctx.sometimes('a message is redelivered');
  if (delivery.isFirst) measureAge(ctx, 'wait', state.queue, message, ctx.wallClock());
  if (ack === 'auto') return;
  state.outstanding.set(tag, delivery);
  if (renewEvery < Infinity) ctx.after(renewEvery, { kind: 'renew', id });
}

export function sendDeadLetter({ queue, epoch, deadTarget }: State, number: number, ctx: Ctx): void {
  const message = queue.dead.get(number)?.message;
  if (message === undefined) return;
  // Reset the priority, because a rank among this queue's `priorities` has no meaning in the next queue.
  const sent = ctx.params.priorities.length > 0 ? { ...message, priority: 0 } : message;
  ctx.send(deadTarget!, requestOf(sent, epoch + number, false, message.diedIn, ctx.self));
}

/**
 * Builds the request for a delivery. Each delivery has a separate session, so a store behind the consumer treats a
 * redelivery as new work.
 */
export const requestOf = (
  message: StoredMessage,
  id: number,
  redelivered: boolean,
  diedIn: StoredMessage['diedIn'],
  from: NodeId,
): Publish => ({
  kind: 'request',
  from,
  id,
  f: message.f,
  key: message.key,
  value: message.value,
  session: id,
  sequence: 1,
  operationSeed: message.id,
  priority: message.priority === 0 ? undefined : message.priority,
  meta: delivering({ id: message.id, redelivered }),
  diedIn,
});
