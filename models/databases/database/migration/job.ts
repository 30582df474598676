/**
 * Runs a migration on the primary, and repeats its table lock on the replicas.
 *
 * The log records how far the migration has committed. A new primary continues from there, as a migration tool does
 * when it is started again. A backfill fills a new column, so it changes no value that clients can read.
 */
import { type Duration, MILLISECOND, SECOND } from '../../../../src/model/index.js';
import type { Ctx, State } from '../types.js';
import type { Backfill, MigrationSettings } from './settings.js';
import { hasWriter, isInUse, newTable, setLocks } from './table.js';
import {
  type Migration,
  type MigrationCommand,
  migrationTool,
  NO_ROWS,
  NOT_BEGUN,
  type Session,
} from './types.js';

/** A cancelled query leaves without running a handler, so a waiting ALTER also looks at this interval. */
const POLL = 100 * MILLISECOND;
/** The default of max_standby_streaming_delay. */
const STANDBY_DELAY_MAX = 30 * SECOND;

export const newMigration = (settings: MigrationSettings, ctx: Ctx): Migration => ({
  settings,
  table: newTable(settings),
  tool: ctx.fault(migrationTool),
  session: undefined,
  replayWaitsUntil: undefined,
});

/** Call this after every handler. Takes the steps that no longer have to wait. */
export function advance(state: State, migration: Migration, ctx: Ctx): void {
  const { leader, contents } = state;
  const { table, tool } = migration;
  // A query that was cancelled has left without being served.
  if (table.readers.size > 0 && ctx.occupancy('readers').inService === 0) table.readers.clear();
  if (leader === undefined) {
    followLock(state, migration, ctx);
    return;
  }
  if (tool === undefined || tool.isDone) return;
  if (migration.session === undefined) {
    const { isAltered, filled } = contents.progress;
    migration.session = { phase: { kind: 'ready' }, isAltered, filled };
  }
  const { session } = migration;
  if (session.phase.kind === 'ready') beginStatement(migration, session, ctx);
  if (session.phase.kind === 'awaiting table') {
    if (isInUse(state, table, ctx)) awaitTable(ctx);
    else alter(state, migration, session, ctx);
  } else if (session.phase.kind === 'awaiting rows') {
    const rows = { from: session.filled, to: table.locked.to };
    if (hasWriter(leader, table, rows)) return;
    const work = (rows.to - rows.from) * migration.settings.backfill!.perRow;
    session.phase = { kind: 'filling', ticket: ctx.serve('cores', work, { kind: 'migrationWorked' })! };
  }
}

function awaitTable(ctx: Ctx): void {
  ctx.track('migration', 'awaits table lock');
  ctx.setTimer({ kind: 'migrationPoll' }, POLL);
}

function beginStatement({ settings, table, tool }: Migration, session: Session, ctx: Ctx): void {
  const { alter, backfill } = settings;
  if (alter !== undefined && !session.isAltered) {
    session.phase = { kind: 'awaiting table' };
    setLocks(table, true, NO_ROWS);
    if (alter.lockTimeout < Infinity) ctx.setTimer({ kind: 'migrationTimer' }, alter.lockTimeout);
  } else if (backfill !== undefined && session.filled < backfill.rows) {
    session.phase = { kind: 'awaiting rows' };
    if (!table.isClosed) ctx.track('migration', 'backfills');
    const from = backfill.commit === 'each-batch' ? session.filled : 0;
    setLocks(table, table.isClosed, { from, to: Math.min(backfill.rows, session.filled + backfill.batch) });
  } else {
    ctx.measure('migration-time', tool!.elapsed());
    ctx.track('migration', 'complete');
    tool!.finish();
  }
}

function alter(state: State, { settings, tool }: Migration, session: Session, ctx: Ctx): void {
  ctx.track('migration', 'holds table lock');
  tool!.awaitsLock = false;
  ctx.cancelTimer('migrationTimer');
  state.log.propose({ kind: 'migration', progress: { ...NOT_BEGUN, isLocked: true }, rows: 0 }, false);
  const ticket = ctx.serve('cores', settings.alter!.time, { kind: 'migrationWorked' })!;
  session.phase = { kind: 'altering', ticket };
}

/** Ends a pause, or an ALTER that has reached its lock timeout. */
export function onMigrationTimer({ session, settings, table }: Migration, ctx: Ctx): void {
  if (session?.phase.kind === 'paused') session.phase = { kind: 'ready' };
  else if (session?.phase.kind === 'awaiting table') {
    setLocks(table, false, NO_ROWS);
    ctx.track('migration', 'lock timeout');
    ctx.count('lock timeouts of the migration');
    pause(session, settings.alter!.retryAfter, ctx);
  }
}

function pause(session: Session, duration: Duration, ctx: Ctx): void {
  session.phase = { kind: duration === 0 ? 'ready' : 'paused' };
  if (duration > 0) ctx.setTimer({ kind: 'migrationTimer' }, duration);
}

/** Logs the statement that a core has finished. If it commits, its locks are released once the entry is durable. */
export function onMigrationWorked(state: State, { session, settings, table }: Migration, ctx: Ctx): void {
  if (session?.phase.kind !== 'altering' && session?.phase.kind !== 'filling') return;
  const { backfill } = settings;
  const rows = session.phase.kind === 'filling' ? table.locked.to - session.filled : 0;
  session.isAltered = true;
  session.filled += rows;
  const { filled } = session;
  const isLast = filled === (backfill?.rows ?? 0);
  const commits = isLast || commitsEarly(backfill!, rows > 0);
  const progress = commits
    ? { isLocked: false, isAltered: true, filled }
    : { ...state.contents.progress, isLocked: table.isClosed };
  const command = { kind: 'migration', progress, rows } as const;
  const next = () => {
    if (commits) setLocks(table, false, NO_ROWS);
    pause(session, rows > 0 && !isLast ? backfill!.pause : 0, ctx);
  };
  session.phase = { kind: 'logging', command, next };
  state.log.propose(
    command,
    true,
    rows === 0 ? undefined : { rows, applyTime: rows * backfill!.applyPerRow },
  );
}

/** Whether a statement other than the last one commits. */
const commitsEarly = ({ commit }: Backfill, isBatch: boolean): boolean =>
  commit === 'each-batch' || (commit === 'once' && !isBatch);

/** Call this when the node has applied an entry of a migration. */
export function migrationApplied(state: State, migration: Migration, command: MigrationCommand, ctx: Ctx) {
  const { session, table, settings } = migration;
  if (settings.backfill !== undefined && state.leader !== undefined)
    ctx.track('rows backfilled', command.progress.filled);
  if (session?.phase.kind === 'logging' && session.phase.command === command) session.phase.next();
  if (state.leader === undefined && migration.tool !== undefined) {
    migration.tool.prolong();
    migration.tool.isReplaying = command.progress.filled < (settings.backfill?.rows ?? 0);
  }
  if (state.leader !== undefined || !command.progress.isLocked || table.isClosed) return;
  migration.replayWaitsUntil = ctx.monotonicClock() + STANDBY_DELAY_MAX;
}

/** Call this when the node becomes the primary or stops being it. The open transaction of the migration is lost. */
export function endSession(migration: Migration, ctx: Ctx): void {
  const phase = migration.session?.phase;
  if (phase !== undefined && 'ticket' in phase) ctx.release('cores', phase.ticket, 'cancelled');
  ctx.cancelTimer('migrationTimer');
  migration.session = undefined;
  migration.replayWaitsUntil = undefined;
  setLocks(migration.table, false, NO_ROWS);
}

/** A replica takes the primary's lock too, so its queries also queue behind a long one (PostgreSQL 17 manual, §26.4.2). */
function followLock(state: State, migration: Migration, ctx: Ctx): void {
  const { table, replayWaitsUntil } = migration;
  const waits =
    replayWaitsUntil !== undefined && ctx.monotonicClock() < replayWaitsUntil && isInUse(state, table, ctx);
  if (waits) awaitTable(ctx);
  else migration.replayWaitsUntil = undefined;
  if (table.isClosed) migration.tool?.prolong();
  const { isLocked } = state.contents.progress;
  if (!waits && (isLocked || table.isClosed))
    ctx.track('migration', isLocked ? 'holds table lock' : 'lock released');
  setLocks(table, waits || isLocked, NO_ROWS);
}
