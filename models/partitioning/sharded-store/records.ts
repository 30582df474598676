/**
 * Applies disk records to a node's state. Slots change only here and when operations are committed.
 *
 * Used both when a record is written and when the log is replayed after a crash.
 */
import { invariant } from '../../../src/model/index.js';
import { applyOperation, emptyMachine } from '../../kit/key-value.js';
import type { Chunk, Item, Record } from './messages.js';
import type { Entry, Slot, State } from './state.js';

/** A complete copy of an empty slot. */
export const emptySlot = (view: number): Slot => ({
  view,
  machine: emptyMachine(),
  applied: 0,
  pending: [],
  arriving: undefined,
  copiedSessions: new Set(),
  lastRecord: 0,
  tenure: undefined,
});

/** Replays the log after a crash; all its records are durable. */
export function replay(state: State, records: readonly Record[]): void {
  for (const record of records) applyRecord(state, record);
  state.durableWrites = state.writes;
}

export function applyRecord(state: State, record: Record): void {
  state.writes += 1;
  const number = record.kind === 'taken' ? record.chunk.slot : record.slot;
  if (record.kind === 'taken') take(state, record.chunk);
  const slot = state.slots.get(number);
  invariant(slot !== undefined, 'a record refers to a slot that this node stores');
  slot.lastRecord = state.writes;
  if (record.kind === 'entries') {
    const { view, after, operations, committed } = record;
    while (slot.applied < committed && slot.pending.length > 0) applyNext(state, number, slot);
    invariant(after >= slot.applied, 'committed entries are never truncated');
    slot.view = view;
    slot.pending.length = Math.min(slot.pending.length, after - slot.applied);
    for (const operation of operations) slot.pending.push({ operation, record: state.writes });
  } else if (record.kind === 'dropped') {
    state.slots.delete(number);
    state.events.push({ kind: 'deleted', slot: number });
  }
}

/** Applies the next operation of the log, which is committed. */
export function applyNext(state: State, number: number, slot: Slot): Entry {
  const entry = slot.pending.shift()!;
  const { operation } = entry;
  applyOperation(slot.machine, operation);
  slot.copiedSessions.delete(operation.client);
  slot.applied += 1;
  state.events.push({ kind: 'applied', slot: number, position: slot.applied, operation, view: slot.view });
  return entry;
}

/** Applies a chunk. The first one of an attempt restarts the copy, and the last one completes it. */
function take(state: State, { slot, view, attempt, number, items, position }: Chunk): void {
  if (number === 1) {
    if (state.slots.has(slot)) state.events.push({ kind: 'deleted', slot });
    state.slots.set(slot, { ...emptySlot(view), arriving: { attempt, received: 0 } });
  }
  const taken = state.slots.get(slot);
  invariant(taken?.arriving?.received === number - 1, 'chunks are applied in order');
  for (const item of items) put(taken, item);
  taken.arriving.received = number;
  if (position === undefined) return;
  taken.arriving = undefined;
  taken.applied = position;
}

function put({ machine, copiedSessions }: Slot, item: Item): void {
  if (item.kind === 'key') {
    machine.data.set(item.key, item.value);
    return;
  }
  const { client, session } = item;
  machine.sessions.set(client, session);
  copiedSessions.add(client);
}
