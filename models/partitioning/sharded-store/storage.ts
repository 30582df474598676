/**
 * The log on disk, with group commit, and messages that wait until records are durable.
 *
 * A node never sends a message that depends on data that a crash could lose.
 */
import { itemsIn, noteWritten } from '../../kit/engine/store.js';
import { finishSync } from '../../kit/group-commit.js';
import type { Message, Outgoing, Record } from './messages.js';
import { applyRecord } from './records.js';
import type { State } from './state.js';
import type { Ctx } from './types.js';

/** Counts the data items in a log record, including the items that are copied when a slot moves. */
export const recordsIn = (record: Record): number =>
  record.kind === 'entries'
    ? record.operations.reduce((sum, each) => sum + itemsIn(each), 0)
    : record.kind === 'taken'
      ? record.chunk.items.length
      : 0;

export function write(state: State, record: Record, ctx: Ctx): void {
  ctx.disk.append('log', record);
  noteWritten(ctx, record);
  applyRecord(state, record);
}

/** Sends a message, possibly to the node itself, once the records up to `after` are durable. */
export function sendWhenDurable(state: State, to: number, message: Message, after: number, ctx: Ctx): void {
  deliver(state, { after, to, message }, ctx);
}

function deliver(state: State, outgoing: Outgoing, ctx: Ctx): void {
  const { after, to, message } = outgoing;
  if (after > state.durableWrites) state.outbox.push(outgoing);
  else if (to === state.id) ctx.after(0, message);
  else ctx.send(to, message);
}

/** Handles a completed disk sync by sending the messages that waited for it. */
export function logSynced(state: State, writes: number, ctx: Ctx): void {
  if (!finishSync(state, writes)) return;
  const { outbox } = state;
  state.outbox = [];
  for (const outgoing of outbox) deliver(state, outgoing, ctx);
}
