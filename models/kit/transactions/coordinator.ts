/**
 * The coordinator of two-phase commit with presumed abort (Mohan, Lindsay and Obermarck 1986, §3).
 *
 * The coordinator's own shard votes last, and a single log record holds both that shard's writes and the decision. A
 * transaction within one shard therefore commits in one phase.
 */

import type { Json, Received, Request } from '../../../src/model/index.js';
import { rejectStale } from '../fencing.js';
import { close, LOST } from './branch.js';
import { type LogRecord, remember, type SessionResponse } from './data.js';
import { newTimestamp, resend, send, shardOfNode, termOf, witness } from './shards.js';
import { DEPENDENCIES, isPivot, joined, markReads, readKeys } from './ssi.js';
import { validate } from './statements.js';
import type { Ctx, Leader, Sent, Transaction } from './types.js';

export const isDecided = ({ phase }: Transaction): boolean => phase === 'deciding' || phase === 'committing';

export function prepare(leader: Leader, transaction: Transaction, ctx: Ctx): void {
  const { id, readOnly, participants } = transaction;
  transaction.phase = 'preparing';
  for (const participant of participants) {
    if (participant.shard === leader.shard) continue;
    participant.outstanding = { kind: 'prepare', id, branch: participant.branch!, readOnly, from: ctx.self };
    send(leader, participant.shard, participant.outstanding, ctx);
  }
  decide(leader, transaction, ctx);
}

export function onPrepared(leader: Leader, vote: Received<Sent<'prepared'>>, ctx: Ctx): void {
  const transaction = leader.transactions.get(vote.id);
  if (transaction?.phase !== 'preparing') return;
  const shard = shardOfNode(vote.from, leader.shards);
  const participant = transaction.participants.find((each) => each.shard === shard)!;
  participant.outstanding = undefined;
  participant.finished = vote.finished;
  transaction.conflicts = joined(transaction.conflicts, vote.conflicts);
  witness(leader, vote.at);
  decide(leader, transaction, ctx);
}

export function onRefused(leader: Leader, { id, why, clock, isDeadlock }: Sent<'refused'>, ctx: Ctx): void {
  witness(leader, clock);
  const transaction = leader.transactions.get(id);
  if (transaction !== undefined && !isDecided(transaction))
    abort(leader, transaction, isDeadlock ? 'deadlock' : 'abort', why, ctx);
}

/** Commits if all participants have voted and the coordinator's own shard agrees. */
function decide(leader: Leader, transaction: Transaction, ctx: Ctx): void {
  const { id, participants, readOnly, snapshot } = transaction;
  if (participants.some(({ outstanding }) => outstanding !== undefined)) return;
  const others = participants.filter(({ shard }) => shard !== leader.shard);
  const why = others.length < participants.length ? ownVeto(leader, transaction, ctx) : undefined;
  if (why !== undefined || isPivot(transaction.conflicts, ctx)) {
    abort(leader, transaction, 'abort', why ?? DEPENDENCIES, ctx);
    return;
  }
  transaction.phase = 'deciding';
  const commit = { at: newTimestamp(leader, ctx), overwrittenAt: transaction.conflicts.overwrittenAt };
  const own = leader.branches.get(id);
  if (own !== undefined) {
    own.phase = 'committing';
    own.at = commit.at;
    own.conflicts = transaction.conflicts;
    if (leader.level.isSsi) markReads(leader, readKeys(own), readOnly ? snapshot : commit.at);
  }
  const response = responseOf(transaction, 'ok', resultOf(transaction));
  const record: LogRecord = {
    kind: 'commit',
    id,
    commit,
    writes: own?.writes ?? [],
    others: others.map(({ shard, finished }) => ({ shard, finished })),
    response,
  };
  if (!readOnly || others.length > 0 || logsReads(leader)) leader.log.propose(record);
  else {
    remember(leader.data, response);
    decided(leader, record, ctx);
  }
}

function ownVeto(leader: Leader, transaction: Transaction, ctx: Ctx): string | undefined {
  const own = leader.branches.get(transaction.id);
  if (own === undefined) return LOST;
  const why = validate(leader, own, transaction.readOnly, ctx);
  transaction.conflicts = joined(transaction.conflicts, own.conflicts);
  return why;
}

/**
 * Whether a read-only transaction writes a log record. The record proves that a replica is still the leader, and keeps
 * the clock ahead of the snapshot after a crash.
 */
const logsReads = ({ shards, shard, level }: Leader): boolean =>
  shards[shard]!.length > 1 || (shards.length > 1 && level.reads === 'snapshot');

const resultOf = ({ request: { f }, done }: Transaction): Json =>
  f === 'txn' ? done : f === 'read' ? done[0]![2] : null;

export function abort(
  leader: Leader,
  transaction: Transaction,
  status: SessionResponse['status'],
  why: Json,
  ctx: Ctx,
): void {
  const { id, participants, phase } = transaction;
  for (const { shard } of participants) send(leader, shard, { kind: 'decision', id, commit: undefined }, ctx);
  transaction.phase = 'deciding';
  if (phase === 'idle') forget(leader, transaction);
  else leader.log.propose({ kind: 'abort', id, response: responseOf(transaction, status, why) });
}

/** Called when the decision is durable. */
export function decided(
  leader: Leader,
  record: Extract<LogRecord, { response: SessionResponse }>,
  ctx: Ctx,
): void {
  const { id } = record;
  const transaction = leader.transactions.get(id)!;
  close(leader, id, ctx);
  if (record.kind === 'commit' && leader.shards.length > 1)
    ctx.measure('distributed', record.others.length > 0);
  if (record.kind === 'commit' && record.others.length > 0) {
    transaction.phase = 'committing';
    ctx.serve('cores', ctx.params.service('commit'), {
      kind: 'announce',
      id,
      commit: record.commit,
      from: ctx.self,
    });
    return;
  }
  reply(leader, transaction.request, record.response, ctx);
  forget(leader, transaction);
}

export function onAnnounce(leader: Leader, { id, commit }: Sent<'announce'>, ctx: Ctx): void {
  const transaction = leader.transactions.get(id);
  if (transaction === undefined) return;
  for (const { shard } of transaction.participants)
    if (shard !== leader.shard) send(leader, shard, { kind: 'decision', id, commit, from: ctx.self }, ctx);
  reply(leader, transaction.request, responseOf(transaction, 'ok', resultOf(transaction)), ctx);
  forget(leader, transaction);
}

export function onInquire(leader: Leader, { id, from }: Received<Sent<'inquire'>>, ctx: Ctx): void {
  if (termOf(leader, id) > leader.log.term) return; // a deposed leader knows nothing of its successor's commits
  if (leader.transactions.has(id)) ctx.send(from, { kind: 'undecided', id });
  else {
    const commit = leader.data.commits[shardOfNode(from, leader.shards)]!.get(id);
    if (leader.shards.length > 1)
      ctx.sometimes(
        commit === undefined ? 'an abort is presumed' : 'a participant learns of a commit by inquiring',
      );
    ctx.send(from, { kind: 'decision', id, commit });
  }
}

/** Resends a transaction's unacknowledged messages, and aborts the transaction after `waitTimeout`. */
export function checkTransactionTimeout(leader: Leader, transaction: Transaction, ctx: Ctx): void {
  const waited = ctx.monotonicClock() - transaction.since;
  if (isDecided(transaction)) return;
  const own = leader.branches.get(transaction.id);
  const racedAt = (own?.wait?.lock ?? own?.locks.at(-1))?.racedAt ?? 0;
  if (Math.min(waited, ctx.monotonicClock() - racedAt) >= ctx.params.waitTimeout)
    abort(leader, transaction, 'fail', 'waited too long for a lock or a shard', ctx);
  // With one shard, the first statement can neither be lost nor be in a deadlock.
  else if (waited >= leader.backoff && (transaction.step > 0 || leader.shards.length > 1))
    for (const { shard, outstanding } of transaction.participants)
      if (outstanding !== undefined) resend(leader, shard, outstanding, ctx);
}

/**
 * Responds to a request of a transaction that stays open. The response is not logged, because a crash ends the
 * transaction.
 */
export function pause(leader: Leader, transaction: Transaction, result: Json, ctx: Ctx): void {
  transaction.phase = 'idle';
  remember(leader.data, responseOf(transaction, 'ok', result));
  leader.bySession.delete(transaction.request.session);
  ctx.ok(transaction.request, result);
}

function forget({ transactions, bySession }: Leader, transaction: Transaction): void {
  transactions.delete(transaction.id);
  if (bySession.get(transaction.request.session) === transaction)
    bySession.delete(transaction.request.session);
}

function responseOf(
  { request }: Transaction,
  status: SessionResponse['status'],
  value: Json,
): SessionResponse {
  return {
    session: request.session,
    sequence: request.sequence,
    requestValue: request.value ?? null,
    status,
    value,
  };
}

export function reply(leader: Leader, request: Request, { status, value }: SessionResponse, ctx: Ctx): void {
  if (status === 'ok') ctx.ok(request, value, leader.token(leader));
  else if (status === 'deadlock') ctx.abort(request, value as string, 'deadlock');
  else if (status === 'stale') rejectStale(request, ctx);
  else ctx[status](request, value as string);
}
