/**
 * The part of a node that Multi-Paxos, Viewstamped Replication and ZAB have in common. It admits client requests,
 * applies the decided commands in slot order, and responds to the clients. The protocols only decide which command
 * fills which slot.
 */

import type { Context, Duration, NodeId, Request } from '../../../src/model/index.js';
import { reportWrite } from '../../kit/fencing.js';
import {
  applyAndReport,
  emptyMachine,
  isSameOperation,
  type Machine,
  newOperationOf,
  type Operation,
  respondWithOutcome,
} from '../../kit/key-value.js';
import { majorityOf } from '../../kit/majority.js';
import { type Replay, replayAfter, replayUpTo } from '../../kit/replay.js';

export type Command = Operation | { readonly kind: 'noop' };

export const isSameCommand = (a: Command, b: Command): boolean =>
  a.kind === 'noop' || b.kind === 'noop' ? a.kind === b.kind : isSameOperation(a, b);

export interface Replica {
  role: string;
  /** The node to which clients are redirected. */
  leader: NodeId | undefined;
  /** The commands that this node knows to be decided, without gaps. Slot `s` is at position `s - 1`. */
  readonly decided: Command[];
  /** The decisions that this node made out of the order of the slots. Only the monitor reads them. */
  readonly ahead: { readonly slot: number; readonly command: Command }[];
  /** The last slot that was applied to `machine`. */
  applied: number;
  /** For a leader, the last slot that it took over from earlier leaders. */
  inherited: number;
  readonly machine: Machine;
  readonly replay: Replay | undefined;
  /** The requests that wait for a response, by slot. */
  readonly pending: Map<number, Request>;
  /** When this node last asked for commands that it lacks. */
  askedAt: Duration;
}

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that `replicatedStore` completes
type Ctx = Context<any>;

export const CONDITIONS = [
  'a leader is elected',
  'a leader finds out that it was replaced',
  'entries of an earlier leader are committed by a later leader',
  'a retried request gets the response stored in its session',
] as const;

export const newReplica = (ctx: Ctx): Omit<Replica, 'role'> => ({
  leader: undefined,
  decided: [],
  ahead: [],
  applied: 0,
  inherited: 0,
  machine: emptyMachine(),
  replay: replayAfter(0, ctx),
  pending: new Map(),
  askedAt: -Infinity,
});

export const majority = ({ members }: Ctx): number => majorityOf(members.length);

/**
 * Returns the operation that the leader must propose for `slot`, or responds to the request and returns `undefined`.
 * A retry may fill a second slot, but the session table ensures that it takes effect once.
 */
export function admit(state: Replica, request: Request, slot: number, ctx: Ctx): Operation | undefined {
  if (state.role !== 'leader') {
    ctx.redirect(request, state.leader);
    return undefined;
  }
  ctx.guard(slot - state.decided.length, 'undecided slots');
  const operation = newOperationOf(request, state.machine, ctx.params.fencing, ctx);
  if (operation !== undefined) state.pending.set(slot, request);
  return operation;
}

/** Records the decision for the next slot, and applies it. */
export function decide(state: Replica, command: Command, ctx: Ctx): void {
  const slot = state.decided.push(command);
  if (state.role === 'leader' && slot === state.inherited)
    ctx.sometimes('entries of an earlier leader are committed by a later leader');
  applyDecided(state, ctx);
}

/** Applies the decided commands whose `applyTime` has elapsed. A leader's own writes need no further time. */
export function applyDecided(state: Replica, ctx: Ctx): void {
  const { decided, replay, pending } = state;
  const last = replay === undefined ? decided.length : lastReplayed(state, replay, ctx);
  while (state.applied < last) {
    const command = decided[state.applied++]!;
    if (command.kind === 'noop') continue;
    const request = pending.get(state.applied);
    if (command.f === 'read' && !command.isFenced && request === undefined) continue;
    const { outcome, left } = applyAndReport(state.machine, command);
    if (left !== undefined && (state.role === 'leader' || replay !== undefined))
      ctx.version(command.key, left, [state.applied]);
    if (left !== undefined) reportWrite(command, 0, state.applied, ctx);
    if (request === undefined) continue;
    pending.delete(state.applied);
    respondWithOutcome(request, outcome, ctx);
  }
}

function lastReplayed(state: Replica, replay: Replay, ctx: Ctx): number {
  const isOwn = (slot: number) => state.role === 'leader' && slot > state.inherited;
  return replayUpTo(replay, state.decided.length, (slot) => !isOwn(slot) && isWrite(state, slot), ctx);
}

export function isWrite({ decided }: Pick<Replica, 'decided'>, slot: number): boolean {
  const command = decided[slot - 1]!;
  return command.kind === 'operation' && command.f !== 'read';
}

/** Changes the role. A deposed leader cannot tell its clients whether another leader will decide their operations. */
export function become<State extends Replica>(state: State, role: State['role'], ctx: Ctx): void {
  if (state.role === role) return;
  if (state.role === 'leader') {
    ctx.sometimes('a leader finds out that it was replaced');
    for (const request of state.pending.values()) ctx.unknown(request, 'the leader was deposed');
    state.pending.clear();
  }
  state.role = role;
  ctx.track('role', role);
}

/** Makes this node the leader of a ballot, view or epoch, in which the slots up to `inherited` are already taken. */
export function takeOver(state: Replica, term: number, inherited: number, ctx: Ctx): void {
  become(state, 'leader', ctx);
  state.leader = ctx.self;
  ctx.releaseClients();
  state.inherited = inherited;
  ctx.announcePrimary(term);
  ctx.count('elections-won');
  ctx.sometimes('a leader is elected');
}

/** Whether the node may ask for missing commands now. It asks at most once per heartbeat interval. */
export function mayAsk(state: Replica, ctx: Ctx): boolean {
  const now = ctx.monotonicClock();
  if (now - state.askedAt < ctx.params.heartbeat) return false;
  state.askedAt = now;
  return true;
}
