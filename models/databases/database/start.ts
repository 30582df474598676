/** Starts a node, and connects its log to its contents and, while it is the primary, to the transaction engine. */

import { MICROSECOND, MILLISECOND } from '../../../src/model/index.js';
import { admitToken, fencingToken, reportWrite } from '../../kit/fencing.js';
import { LocalLog } from '../../kit/local-log.js';
import type { StateMachine } from '../../kit/replicated-log.js';
import type { LogRecord } from '../../kit/transactions/data.js';
import { logged, newLeader, resign } from '../../kit/transactions/leader.js';
import { termOf } from '../../kit/transactions/shards.js';
import type { Leader } from '../../kit/transactions/types.js';
import { endsQueries } from './cancel.js';
import {
  applyCommand,
  type Command,
  type Contents,
  copyOfContents,
  emptyContents,
  sizeOf,
  writesOf,
} from './contents.js';
import { refusal, withDrops } from './dropped-table/machine.js';
import { newFence, resume } from './fence.js';
import { endSession, migrationApplied, newMigration } from './migration/job.js';
import { isolationOf } from './params.js';
import { reportOutbox, startRelay, stopRelay } from './relay.js';
import { tokenOf } from './requests.js';
import { StreamingLog, type Transport } from './streaming.js';
import type { Ctx, State } from './types.js';

/** The minimum number of log records between two checkpoints. */
const CHECKPOINT_MIN = 16;
/** The interval at which the primary checks `waitTimeout`. */
export const TIMEOUT_CHECK = 100 * MILLISECOND;
/** The CPU time of a waiter that loses the race for a row. Measured with PostgreSQL 18.6 and 1 to 64 clients. */
export const WAKE_UP = 55 * MICROSECOND;

/** Executes the writes at the primary. This is the transaction engine, except in the compiled tier. */
export interface Writer {
  readonly transport?: Transport;
  lead?(state: State): void;
  /** Applies a command of its own, and returns whether it has. */
  applies?(command: Command, state: State): boolean;
  readonly logged: typeof logged;
  readonly resign: typeof resign;
}

export const start = (durable: unknown, ctx: Ctx): State => startWith({ logged, resign }, durable, ctx);

export function startWith(writer: Writer, durable: unknown, ctx: Ctx): State {
  const contents = emptyContents(isolationOf(ctx.params).reads === 'snapshot');
  const state = {
    contents,
    leader: undefined,
    relay: undefined,
    fence: undefined,
    migration: ctx.params.migration && newMigration(ctx.params.migration, ctx),
    reads: endsQueries(ctx.params) ? new Map() : undefined,
  } as State;
  const machine = withDrops(machineOf(state, writer, ctx), state, ctx);
  if (ctx.members.length > 1) {
    state.log = new StreamingLog(durable, ctx, machine, writer.transport);
    state.log.flush();
    return state;
  }
  const restarts = Number(durable ?? 0);
  ctx.persist(restarts + 1);
  // The number of records between checkpoints equals the size of the last checkpoint, so the cost per write is
  // constant. The current size cannot be used, because it can grow faster than the log.
  let every = CHECKPOINT_MIN;
  const save = () => {
    every = Math.max(CHECKPOINT_MIN, sizeOf(state.contents));
    return machine.save();
  };
  const log = new LocalLog(ctx, restarts, { ...machine, save }, () => every);
  state.log = log;
  log.recover();
  return state;
}

function machineOf(state: State, writer: Writer, ctx: Ctx): StateMachine<Command, Contents> {
  /** The inbox ids of the commits that are not durable yet. */
  const committing = new Set<number>();

  function propose(record: LogRecord): number {
    const { request } = state.leader!.transactions.get(record.id)!;
    const { operationSeed: id, f } = request;
    const token = record.kind === 'commit' ? fencingToken.of(request) : undefined;
    if (record.kind === 'commit' && token && state.fence && !admitToken(state.fence.logged, token)) {
      const response = { ...record.response, status: 'stale', value: null } as const;
      return propose({ kind: 'abort', id: record.id, response });
    }
    const refused = refusal(state, record, ctx);
    if (refused !== undefined) return propose(refused);
    const isWrite = writesOf(record).length > 0;
    if (record.kind === 'commit' && isWrite && ctx.params.inbox) {
      if (committing.has(id) || state.contents.inbox.has(id)) {
        ctx.sometimes('the inbox recognises a message');
        const response = { ...record.response, status: 'no', value: 'already processed' } as const;
        return propose({ kind: 'abort', id: record.id, response });
      }
      committing.add(id);
    }
    return state.log.propose({ kind: 'transaction', record, id, f, ...(token && { token }) }, isWrite);
  }

  return {
    apply(command) {
      if (writer.applies?.(command, state) === true) return;
      const { contents, leader } = state;
      const before = contents.version;
      applyCommand(contents, command, ctx.params);
      if (command.kind === 'token') resume(state, 1, ctx);
      if (command.kind === 'migration') migrationApplied(state, state.migration!, command, ctx);
      if (command.kind !== 'transaction') return;
      reportVersions(command, contents.version, ctx);
      if (leader === undefined) return;
      committing.delete(command.id);
      reportOutbox(state, contents.version - before, ctx);
      writer.logged(leader, command.record, ctx);
    },
    save: () => copyOfContents(state.contents),
    restore(saved) {
      state.contents = copyOfContents(saved);
    },
    lead() {
      state.leader = primary(state, { term: state.log.term, propose }, ctx);
      writer.lead?.(state);
      if (ctx.params.fencing) state.fence = newFence(state);
      if (state.migration !== undefined) {
        endSession(state.migration, ctx);
        ctx.after(0, { kind: 'migrationPoll' });
      }
      startRelay(state, ctx);
      ctx.announcePrimary(state.log.term);
    },
    resign() {
      writer.resign(state.leader!, ctx);
      state.leader = undefined;
      resume(state, Infinity, ctx);
      state.fence = undefined;
      if (state.migration !== undefined) endSession(state.migration, ctx);
      committing.clear();
      stopRelay(state, ctx);
    },
  };
}

const primary = (state: State, log: Leader['log'], ctx: Ctx): Leader =>
  newLeader(
    {
      shard: 0,
      shards: ONE_SHARD,
      leaders: [],
      level: isolationOf(ctx.params),
      data: state.contents.data,
      log,
      backoff: TIMEOUT_CHECK,
      race: ctx.params.lockOrder === 'random' ? raceFor(ctx) : undefined,
      token: () => tokenOf(state, ctx),
    },
    ctx,
  );

/**
 * An UPDATE creates a new version of its row. PostgreSQL then wakes all waiters, and whichever runs first locks that
 * version. The others have spent CPU time, and wait again.
 */
const raceFor =
  (ctx: Ctx) =>
  (waiters: number): number => {
    if (ctx.params.cores < Infinity) ctx.serve('cores', (waiters - 1) * WAKE_UP, undefined);
    return Math.floor(ctx.random() * waiters);
  };

const ONE_SHARD = [[0]];

function reportVersions(
  { record, f, token }: Command & { kind: 'transaction' },
  version: number,
  ctx: Ctx,
): void {
  if (record.kind !== 'commit') return;
  const [first] = record.writes;
  if (token && first) reportWrite({ token, key: first.key }, record.id, version, ctx);
  for (const { key, value } of record.writes)
    ctx.version(key, f === 'append' ? record.response.requestValue : value, [
      termOf({ shards: ONE_SHARD }, record.id),
      version,
    ]);
}
