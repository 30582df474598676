/** Applies entries to this node's replica, and carries out their effects: deliveries, confirms, dead letters. */
import type { NodeId } from '../../../src/model/index.js';
import type { Deliver, Effect, Letter } from './machine/commands.js';
import { lengthOf } from './machine/state.js';
import { apply } from './machine.js';
import type { Ctx, Entry, Publish, State } from './types.js';

export const FULL = 'the queue is full';

/** Changes the replica. Nothing leaves the node before {@link perform}. */
export function applyEntry(state: State, { command, at }: Entry, ctx: Ctx): readonly Effect[] {
  const effects = apply(state.queue, command, at);
  if (command.kind === 'tick') state.tickAt = Infinity;
  if (command.kind === 'settle' && state.unsettled.size > 0) state.unsettled.delete(command.receipt.tag);
  for (const effect of effects) {
    if (effect.kind === 'channel') state.changed.add(effect.consumer);
    else if (effect.kind === 'dropped') ctx.dropped(effect.letter.id, effect.why, effect.subscription);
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

/** Carries out all other effects, if this node proposed the entry. */
export function perform(state: State, entry: Entry, effects: readonly Effect[], ctx: Ctx): void {
  if (entry.epoch !== state.epoch) return;
  if (entry === state.storing.first) state.storing.shift();
  let isRefused = false;
  for (const effect of effects) {
    const { kind } = effect;
    if (kind === 'deliver' || kind === 'channel') continue;
    ctx.count(kind);
    if (kind === 'acked') measureAge('done', effect.letter, ctx);
    else if (kind === 'published') ctx.measure('length', longest(state));
    else if (kind === 'dead-lettered') sendDeadLetter(state, effect.number, ctx);
    else if (kind === 'deduplicated') ctx.sometimes('a repeated publish is recognised');
    else if (kind === 'refused') isRefused = true;
  }
  if (entry.request === undefined) return;
  if (isRefused) ctx.fail(entry.request, FULL);
  else ctx.ok(entry.request, null);
}

/** By the clocks of the broker's nodes, which may differ. */
function measureAge(measure: 'wait' | 'done', { f, publishedAt }: Letter, ctx: Ctx): void {
  const { measured } = ctx.params;
  if (measured.length === 0 || measured.includes(f))
    ctx.measure(measure, Math.max(0, ctx.wallClock() - publishedAt));
}

function longest({ queue }: State): number {
  let length = 0;
  for (const subscription of queue.subscriptions) length = Math.max(length, lengthOf(queue, subscription));
  return length;
}

function deliver(state: State, delivery: Deliver, ctx: Ctx): void {
  const { consumer, letter, redelivered, tag } = delivery;
  const { ack, renewEvery } = ctx.params;
  const id = state.epoch + tag;
  ctx.send(consumer, requestOf(letter, id, redelivered, undefined, ctx.self));
  ctx.count('delivered');
  ctx.measure('redelivered', redelivered);
  if (redelivered) ctx.sometimes('a message is redelivered');
  else measureAge('wait', letter, ctx);
  if (ack === 'auto') return;
  state.unanswered.set(tag, delivery);
  if (renewEvery < Infinity) ctx.after(renewEvery, { kind: 'renew', id });
}

export function sendDeadLetter({ queue, epoch, deadTarget }: State, number: number, ctx: Ctx): void {
  const letter = queue.dead.get(number)?.letter;
  if (letter !== undefined)
    ctx.send(deadTarget!, requestOf(letter, epoch + number, false, letter.diedIn, ctx.self));
}

/** Each delivery has a session of its own: to a store behind the consumer, a redelivery is new work. */
const requestOf = (
  letter: Letter,
  id: number,
  redelivered: boolean,
  diedIn: Letter['diedIn'],
  from: NodeId,
): Publish => ({
  kind: 'request',
  from,
  id,
  f: letter.f,
  key: letter.key,
  value: letter.value,
  session: id,
  sequence: 1,
  dice: letter.id,
  priority: letter.priority === 0 ? undefined : letter.priority,
  delivery: { id: letter.id, redelivered },
  diedIn,
});
