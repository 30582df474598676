/** Normal operation: requests (§4.1), and the phases pre-prepare, prepare and commit (§4.2). */
import type { NodeId, Received, Request } from '../../../src/model/index.js';
import { type Operation, operationOf, recordedOutcome, respondWithOutcome } from '../../kit/key-value.js';
import { type Command, isSameCommand } from '../replica/replica.js';
import { execute, isInWindow, startTimer } from './execution.js';
import { type Ctx, type Entry, type Proposal, primaryOf, quorumOf, type State, type Vote } from './types.js';

export function onRequest(state: State, request: Request, ctx: Ctx): void {
  const operation = operationOf(request);
  if (typeof operation === 'string') ctx.fail(request, operation);
  else admit(state, operation, request, ctx);
}

/** Waits for the execution of an operation, or repeats the reply if it has been executed. */
export function admit(state: State, operation: Operation, request: Request | undefined, ctx: Ctx): void {
  const outcome = recordedOutcome(state.machine, operation);
  if (outcome !== undefined) {
    if (request?.firstId !== undefined)
      ctx.sometimes('a retried request gets the response stored in its session');
    if (request !== undefined) respondWithOutcome(request, outcome, ctx);
    return;
  }
  const known = state.waiting.get(operation.client);
  if (known !== undefined && isSameCommand(known.operation, operation))
    known.request = request ?? known.request;
  else if (known === undefined || known.operation.sequence < operation.sequence)
    state.waiting.set(operation.client, { operation, request, proposedIn: -1, isOverdue: false });
  ctx.guard(state.waiting.size, 'waiting operations');
  if (state.role !== 'view-change') startTimer(state, ctx);
  propose(state, ctx);
}

/** The primary assigns slots to the waiting operations, up to the high-water mark. */
export function propose(state: State, ctx: Ctx): void {
  if (state.role !== 'leader') return;
  const { view } = state;
  for (const waiting of state.waiting.values()) {
    if (!isInWindow(state, state.assigned + 1, ctx)) return;
    if (waiting.proposedIn === view) continue;
    waiting.proposedIn = view;
    const slot = ++state.assigned;
    ctx.broadcast({ kind: 'prePrepare', view, slot, command: waiting.operation });
    accept(state, slot, waiting.operation, ctx);
  }
}

/** A backup accepts one command for each slot of a view. */
export function onPrePrepare(
  state: State,
  { view, slot, command, from }: Received<Proposal & { kind: string }>,
  ctx: Ctx,
): void {
  if (state.role !== 'follower' || view !== state.view || from !== primaryOf(view, ctx)) return;
  if (state.log.get(slot)?.command === undefined) accept(state, slot, command, ctx);
}

/** Logs a pre-prepare. The primary sends no prepare, because its pre-prepare counts as one. */
export function accept(state: State, slot: number, command: Command, ctx: Ctx): void {
  if (!isInWindow(state, slot, ctx)) return;
  const { view } = state;
  const entry = entryOf(state, slot);
  entry.command = command;
  entry.prepares.set(primaryOf(view, ctx), command).set(ctx.self, command);
  if (state.role === 'follower') ctx.broadcast({ kind: 'prepare', view, slot, command });
  advance(state, slot, entry, ctx);
}

/** Logs a prepare or a commit, which may arrive before the pre-prepare. */
export function onVote(state: State, { kind, view, slot, command, from }: Vote, ctx: Ctx): void {
  if (view !== state.view || !isInWindow(state, slot, ctx)) return;
  const entry = entryOf(state, slot);
  (kind === 'prepare' ? entry.prepares : entry.commits).set(from, command);
  advance(state, slot, entry, ctx);
}

/** Evaluates the paper's predicates "prepared" and "committed-local". */
function advance(state: State, slot: number, entry: Entry, ctx: Ctx): void {
  const { view } = state;
  const { command } = entry;
  if (command === undefined) return;
  if (entry.phase === 'open' && hasQuorum(entry.prepares, command, ctx)) {
    entry.phase = 'prepared';
    state.prepared.set(slot, { view, slot, command });
    entry.commits.set(ctx.self, command);
    ctx.broadcast({ kind: 'commit', view, slot, command });
  }
  if (entry.phase === 'prepared' && hasQuorum(entry.commits, command, ctx)) {
    entry.phase = 'committed';
    if (slot !== state.decided.length + 1) state.ahead.push({ slot, command });
    executeCommitted(state, ctx);
  }
}

/** Executes commands in the order of their slots. A checkpoint may then make room for more proposals. */
export function executeCommitted(state: State, ctx: Ctx): void {
  const { log, decided, stable } = state;
  while (log.get(decided.length + 1)?.phase === 'committed')
    execute(state, log.get(decided.length + 1)!.command!, ctx);
  if (state.stable !== stable) propose(state, ctx);
}

function hasQuorum(votes: ReadonlyMap<NodeId, Command>, command: Command, ctx: Ctx): boolean {
  let matching = 0;
  for (const vote of votes.values()) if (isSameCommand(vote, command)) matching++;
  return matching >= quorumOf(ctx.members.length);
}

function entryOf({ log }: State, slot: number): Entry {
  if (!log.has(slot))
    log.set(slot, { command: undefined, phase: 'open', prepares: new Map(), commits: new Map() });
  return log.get(slot)!;
}
