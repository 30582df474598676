/** The execution of committed commands (§4.1), the timer that waits for it (§4.4), and checkpoints (§4.3). */
import type { NodeId } from '../../../src/model/index.js';
import { applyOperation, type Operation, recordedOutcome, respondWithOutcome } from '../../kit/key-value.js';
import type { Command } from '../replica/replica.js';
import { type Checkpoint, type Ctx, quorumOf, type State } from './types.js';

const DOUBLINGS_MAX = 20;

/** One step of the hash FNV-1a. It need not resist attacks, because twins do not search for collisions. */
const mix = (hash: number, word: number): number => Math.imul(hash ^ word, 0x01000193);

export const digestAfter = (digest: number, command: Command): number =>
  command.kind === 'noop' ? mix(digest, -1) : mix(mix(digest, command.client), command.sequence);

/** Executes the command of the next slot. */
export function execute(state: State, command: Command, ctx: Ctx): void {
  const slot = state.decided.push(command);
  state.digest = digestAfter(state.digest, command);
  if (command.kind === 'operation') applyOnce(state, command, ctx);
  if (slot % ctx.params.checkpointPeriod !== 0 || slot <= state.stable.slot) return;
  const checkpoint = { slot, digest: state.digest };
  ctx.broadcast({ kind: 'checkpoint', ...checkpoint });
  countCheckpoint(state, ctx.self, checkpoint, ctx);
}

function applyOnce(state: State, operation: Operation, ctx: Ctx): void {
  const { machine, waiting } = state;
  const outcome = recordedOutcome(machine, operation) ?? applyOperation(machine, operation);
  // The result of a read is stored too, because all nodes must give the same reply to its retry.
  if (operation.f === 'read' && typeof outcome === 'object')
    machine.sessions.set(operation.client, { operation, outcome });
  const own = waiting.get(operation.client);
  if (own === undefined || own.operation.sequence > operation.sequence) return;
  if (own.request !== undefined)
    respondWithOutcome(own.request, recordedOutcome(machine, own.operation), ctx);
  const isOldest = waiting.values().next().value === own;
  waiting.delete(operation.client);
  if (state.role === 'view-change' || !isOldest) return;
  state.attempts = 0;
  stopTimer(state, ctx);
  if (waiting.size > 0) startTimer(state, ctx);
}

/** Starts the timer unless it is running. It doubles with each view change in a row (§4.5.2). */
export function startTimer(state: State, ctx: Ctx): void {
  if (state.isTimerSet) return;
  state.isTimerSet = true;
  const doublings = Math.min(Math.max(0, state.attempts - 1), DOUBLINGS_MAX);
  ctx.setTimer({ kind: 'timeout' }, ctx.params.electionTimeout() * (1 << doublings));
}

export function stopTimer(state: State, ctx: Ctx): void {
  state.isTimerSet = false;
  ctx.cancelTimer('timeout');
}

/** Whether the slot lies between the low-water mark and the high-water mark. */
export const isInWindow = ({ stable }: State, slot: number, ctx: Ctx): boolean =>
  slot > stable.slot && slot <= stable.slot + 2 * ctx.params.checkpointPeriod;

/** A checkpoint is stable when a quorum has reported the digest that this node has computed. */
export function countCheckpoint(state: State, from: NodeId, { slot, digest }: Checkpoint, ctx: Ctx): void {
  if (!isInWindow(state, slot, ctx)) return;
  const digests = state.checkpoints.get(slot) ?? new Map<NodeId, number>();
  state.checkpoints.set(slot, digests.set(from, digest));
  const equal = [...digests.values()].filter((each) => each === digest).length;
  if (digests.get(ctx.self) !== digest || equal < quorumOf(ctx.members.length)) return;
  ctx.sometimes('a checkpoint becomes stable');
  stabilise(state, { slot, digest });
}

/** Adopts a stable checkpoint if it is newer, and discards the messages that it covers. */
export function stabilise(state: State, checkpoint: Checkpoint): void {
  if (checkpoint.slot <= state.stable.slot) return;
  state.stable = checkpoint;
  state.assigned = Math.max(state.assigned, checkpoint.slot);
  for (const bySlot of [state.log, state.prepared, state.checkpoints])
    for (const slot of bySlot.keys()) if (slot <= checkpoint.slot) bySlot.delete(slot);
}
