/**
 * How a member of etcd serves clients, as measured on versions 3.4.23 and 3.5.16. See docs/components/replication.md.
 *
 * A member passes a write to one leader, and responds when it applies the entry. If that leader is dead or is handing over,
 * nobody tells the member, and the write times out. For reads, it requests a read index from the leader (dissertation §6.4).
 */
import { type Duration, type Handlers, type NodeId, type Request, SECOND } from '../../../src/model/index.js';
import { operationName, serviceTime } from '../capacity.js';
import { newOperationOf } from '../key-value.js';
import { applyCommitted } from './apply.js';
import type { EtcdMessage, Proposal } from './messages.js';
import { readStale } from './reads.js';
import { appendCommand, replicate } from './replication.js';
import { beginRound } from './rounds.js';
import type { EtcdState, State, Waiting } from './state.js';
import { isBlocked, sendDurably } from './storage.js';
import type { Ctx, Raft } from './types.js';

const TIMED_OUT = 'request timed out';

/** As TCP does, a member repeats a message that may have been lost, after pauses that begin with this one and double. */
const firstPause = (ctx: Ctx): Duration => ctx.retransmissionTimeout('data', 0);

/** Five seconds and two election timeouts. */
const requestTimeout = ({ params }: Ctx) => 5 * SECOND + 2 * params.lease;

export function serveAsMember(state: State, request: Request, usesLog: boolean, ctx: Ctx): void {
  const etcd = state.etcd!;
  const attempt = request.id;
  if (etcd.waiting.has(attempt)) return;
  const operation = usesLog ? newOperationOf(request, state.machine, ctx.params.fencing, ctx) : undefined;
  if (usesLog && operation === undefined) return;
  if (usesLog && state.transfer !== undefined) {
    ctx.fail(request, 'proposal dropped');
    return;
  }
  const waiting = { request, proposal: operation && { ...operation, attempt }, term: 0 };
  etcd.waiting.set(attempt, waiting);
  ctx.guard(etcd.waiting.size, 'waiting requests');
  ctx.after(firstPause(ctx), { kind: 'overdue', attempt, waited: firstPause(ctx) });
  if (usesLog) passToLeader(state, waiting, ctx);
  else etcd.reads.add(attempt);
}

/** Does the work that has waited for the disk, a leader or a heartbeat round. Called after every handler. */
export function advanceMember(state: State, etcd: EtcdState, ctx: Ctx): void {
  if (state.lastApplied < state.commitIndex) applyCommitted(state, ctx);
  if (state.leader !== undefined && state.term > etcd.ledTerm) {
    etcd.ledTerm = state.term;
    if (etcd.batch?.index === Infinity) endBatch(etcd, (request) => ctx.fail(request, 'leader changed'));
    ctx.setTimer({ kind: 'leaderChanged' }, 0);
  }
  advanceReads(state, etcd, ctx);
  if (etcd.batch !== undefined || etcd.reads.size === 0 || state.leader === undefined) return;
  // A random id differs from those before a restart.
  etcd.batch = { id: ctx.random(), reads: [...etcd.reads], index: Infinity };
  etcd.reads.clear();
  requestReadIndex(state, etcd.batch.id, ctx);
  advanceReads(state, etcd, ctx);
}

export const etcdHandlers: Pick<Handlers<Raft>, EtcdMessage['kind']> = {
  propose(state, { proposal, name }, ctx) {
    const { received } = state.etcd!;
    if (state.role !== 'leader' || received.has(proposal.attempt)) return;
    received.add(proposal.attempt);
    ctx.after(requestTimeout(ctx), { kind: 'proposalExpired', attempt: proposal.attempt });
    // `withCapacity` adds the service times and the cores to the model.
    const time = serviceTime(ctx.params as never, name, proposal.items);
    if (time === 0) appendProposal(state, proposal, ctx);
    else ctx.serve('cores' as never, time, { kind: 'proposalServed', proposal });
  },
  proposalServed: (state, { proposal }, ctx) => appendProposal(state, proposal, ctx),
  proposalExpired: ({ etcd }, { attempt }) => void etcd!.received.delete(attempt),
  readIndex: (state, { from, batch }, ctx) => onReadIndex(state, from, batch, ctx),
  readIndexReply: ({ etcd }, { batch, index }) => setReadIndex(etcd!, batch, index),
  overdue(state, { attempt, waited }, ctx) {
    const waiting = state.etcd!.waiting.get(attempt);
    if (waiting === undefined) return;
    const pause = Math.min(waited + firstPause(ctx), requestTimeout(ctx) - waited);
    if (pause === 0) return timeOut(state.etcd!, waiting, ctx);
    ctx.after(pause, { kind: 'overdue', attempt, waited: waited + pause });
    retransmit(state, waiting, ctx);
  },
  leaderChanged(state, _message, ctx) {
    for (const waiting of state.etcd!.waiting.values())
      if (waiting.term === 0) passToLeader(state, waiting, ctx);
  },
};

function passToLeader(state: State, waiting: Waiting, ctx: Ctx): void {
  const { request, proposal } = waiting;
  if (proposal === undefined || state.leader === undefined) return;
  waiting.term = state.term;
  if (state.role === 'leader') appendProposal(state, proposal, ctx);
  else sendDurably(state, state.leader, { kind: 'propose', proposal, name: operationName(request) }, ctx);
}

function appendProposal(state: State, proposal: Proposal, ctx: Ctx): void {
  if (state.role !== 'leader' || state.transfer !== undefined) return;
  appendCommand(state, proposal, ctx);
  replicate(state, ctx);
}

function requestReadIndex(state: State, batch: number, ctx: Ctx): void {
  if (state.role === 'leader') onReadIndex(state, state.id, batch, ctx);
  else if (state.leader !== undefined) sendDurably(state, state.leader, { kind: 'readIndex', batch }, ctx);
}

function onReadIndex(state: State, to: NodeId, batch: number, ctx: Ctx): void {
  if (state.role !== 'leader') return;
  ctx.sometimes('a read waits for a round of heartbeats');
  const index = Math.max(state.commitIndex, state.noopIndex);
  state.etcd!.unconfirmed.push({ to, batch, index, round: state.round + 1 });
}

function setReadIndex({ batch }: EtcdState, id: number, index: number): void {
  if (batch?.id === id) batch.index = Math.min(batch.index, index);
}

/** Sends the read indices that are confirmed, and serves this member's batch once its index is applied. */
function advanceReads(state: State, etcd: EtcdState, ctx: Ctx): void {
  if (isBlocked(state)) return;
  const { unconfirmed } = etcd;
  const needsRound = unconfirmed.length > 0 && unconfirmed.at(-1)!.round > state.round;
  if (needsRound && state.confirmedRound === state.round) beginRound(state, ctx);
  while (unconfirmed.length > 0 && unconfirmed[0]!.round <= state.confirmedRound) {
    const { to, batch, index } = unconfirmed.shift()!;
    if (to === state.id) setReadIndex(etcd, batch, index);
    else ctx.send(to, { kind: 'readIndexReply', batch, index });
  }
  if (etcd.batch !== undefined && etcd.batch.index <= state.lastApplied)
    endBatch(etcd, (request) => readStale(state, request, ctx));
}

/** A write is never passed to a second leader. */
function retransmit(state: State, waiting: Waiting, ctx: Ctx): void {
  const { batch } = state.etcd!;
  if (state.role === 'leader') return;
  if (batch?.reads[0] === waiting.request.id) requestReadIndex(state, batch.id, ctx);
  else if (waiting.term === 0 || waiting.term === state.term) passToLeader(state, waiting, ctx);
}

function timeOut(etcd: EtcdState, { request, proposal }: Waiting, ctx: Ctx): void {
  etcd.waiting.delete(request.id);
  etcd.reads.delete(request.id);
  if (proposal === undefined) ctx.fail(request, TIMED_OUT);
  else ctx.unknown(request, TIMED_OUT);
  if (etcd.batch?.reads[0] === request.id) endBatch(etcd, (other) => ctx.fail(other, TIMED_OUT));
}

function endBatch(etcd: EtcdState, respond: (request: Request) => void): void {
  for (const attempt of etcd.batch!.reads) {
    const waiting = etcd.waiting.get(attempt);
    etcd.waiting.delete(attempt);
    if (waiting !== undefined) respond(waiting.request);
  }
  etcd.batch = undefined;
}
