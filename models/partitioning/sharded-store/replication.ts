/**
 * The owner's log: an operation is committed when all other holders have it on disk too.
 *
 * PacificA (Lin et al., MSR-TR-2008-25): the committed list of the primary is a prefix of every replica's prepared
 * list. Nodes that this owner has proposed as holders must also acknowledge, until the owner learns the coordinator's
 * decision.
 */
import type { Request } from '../../../src/model/index.js';
import { type Operation, recordedOutcome, respondWithOutcome } from '../../kit/key-value.js';
import { noteCommitted } from './copying.js';
import type { Arrived } from './messages.js';
import { respondToReads } from './reads.js';
import { applyNext } from './records.js';
import { leastOf, sendToAll } from './sending.js';
import { durableLength, lengthOf, type Slot, type State, type Tenure } from './state.js';
import { write } from './storage.js';
import type { Ctx } from './types.js';

/** Appends an operation to the log. The client gets its response when the operation is committed. */
export function propose(
  state: State,
  number: number,
  slot: Slot,
  { operation, request }: { readonly operation: Operation; readonly request: Request },
  ctx: Ctx,
): void {
  const tenure = slot.tenure!;
  const after = lengthOf(slot);
  const { view, applied: committed } = slot;
  write(state, { kind: 'entries', slot: number, view, after, operations: [operation], committed }, ctx);
  tenure.requests.set(after + 1, request);
  state.open.add(number);
  sendToAll(state, number, slot, tenure, ctx);
}

export function onAppended(
  state: State,
  { from, slot: number, view, length, round }: Arrived<'appended'>,
  ctx: Ctx,
): void {
  const slot = state.slots.get(number);
  const peer = slot?.tenure?.peers.get(from);
  if (slot?.tenure?.view.number !== view || peer === undefined) return;
  peer.acked = Math.max(peer.acked, length);
  peer.round = Math.max(peer.round, round);
  advance(state, number, slot, slot.tenure, ctx);
}

/** Called after a sync: commits the operations that all holders now have on disk. */
export function advanceAll(state: State, ctx: Ctx): void {
  for (const number of state.open) {
    const slot = state.slots.get(number);
    if (slot?.tenure !== undefined) advance(state, number, slot, slot.tenure, ctx);
    else state.open.delete(number);
  }
}

/** Commits the operations that all holders have on disk, and responds to the waiting clients. */
function advance(state: State, number: number, slot: Slot, tenure: Tenure, ctx: Ctx): void {
  const { peers, requests, inherited } = tenure;
  const committed = leastOf(peers, durableLength(slot, state), ({ acked }) => acked);
  while (slot.applied < committed) {
    const { operation } = applyNext(state, number, slot);
    if (slot.applied <= inherited) ctx.sometimes('a new owner commits operations of the previous owner');
    noteCommitted(state, number, operation, ctx);
    const request = requests.get(slot.applied);
    requests.delete(slot.applied);
    if (request !== undefined) respondWithOutcome(request, recordedOutcome(slot.machine, operation), ctx);
  }
  if (slot.pending.length === 0) state.open.delete(number);
  respondToReads(state, number, slot, tenure, ctx);
}
