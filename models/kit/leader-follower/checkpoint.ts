/**
 * Frees the start of the log once every node has stored and applied it, so that a long run needs no more memory.
 *
 * This is bookkeeping of the simulator, not part of the protocol: it takes no time and sends nothing. The nodes share
 * one checkpoint, which a node copies instead of applying the freed entries again.
 */
import type { Disk, NodeId } from '../../../src/model/index.js';
import { epochAt, type Freed, NOTHING_FREED } from '../durable-log.js';
import { applyOperation, emptyMachine } from '../key-value.js';
import type { Ctx, LeaderFollower, State } from './types.js';

/** The minimum number of entries that are freed together. */
const BATCH_MIN = 1024;

class Checkpoint {
  freed: Freed = NOTHING_FREED;
  /** The result of the freed operations. */
  readonly machine = emptyMachine();
  /** The result of the freed `custom` commands, for a model with its own state machine. */
  custom: { readonly contents: unknown; apply(command: unknown): void } | undefined = undefined;
  /** Whether a node needs old entries after a restart, because it applies them late. */
  keepsLog = false;
  /** The latest state of each node. A crashed node keeps its last state, and so holds the checkpoint back. */
  readonly nodes = new Map<
    NodeId,
    { readonly state: State; readonly disk: Disk<LeaderFollower['messages']> }
  >();
}

const checkpoints = new WeakMap<readonly NodeId[], Checkpoint>();

export function checkpointOf({ members }: Pick<Ctx, 'members'>): Checkpoint {
  if (!checkpoints.has(members)) checkpoints.set(members, new Checkpoint());
  return checkpoints.get(members)!;
}

export function advanceCheckpoint(leader: State, ctx: Ctx): void {
  if (leader.log.length <= BATCH_MIN || !ctx.disk.mayFree) return;
  const checkpoint = checkpointOf(ctx);
  if (checkpoint.keepsLog) return;
  let applied = Infinity;
  for (const { state } of checkpoint.nodes.values())
    applied = Math.min(applied, state.lastApplied, state.durableIndex);
  // One entry stays, because the monitor recognises a change of a log by its last entry.
  if (applied - 1 - leader.freed.length >= BATCH_MIN && checkpoint.nodes.size === ctx.members.length)
    freeUpTo(applied - 1, checkpoint, leader);
}

function freeUpTo(length: number, checkpoint: Checkpoint, leader: State): void {
  const nodes = [...checkpoint.nodes.values()];
  const count = length - leader.freed.length;
  if (nodes.some(({ state }) => epochAt(state, length + 1) !== epochAt(leader, length + 1))) return;
  const starts = [...leader.freed.starts];
  for (const { index, epoch, command } of leader.log.slice(0, count)) {
    if (epoch !== starts.at(-1)?.epoch) starts.push({ index, epoch });
    if (command.kind === 'operation') applyOperation(checkpoint.machine, command);
    else if (command.kind === 'custom') checkpoint.custom!.apply(command.value);
  }
  checkpoint.freed = { length, starts };
  for (const { state, disk } of nodes) {
    state.freed = checkpoint.freed;
    state.log.splice(0, count);
    disk.free('log', count);
  }
}
