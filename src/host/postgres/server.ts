/**
 * Runs the backends of a real server one at a time.
 *
 * A backend that waits for a lock is stopped with SIGSTOP. The backend that releases the lock grants it to the waiter, but
 * the waiter runs only when the simulator resumes it. Without this, all waiters for one row would race for it.
 */
import {
  type Awaited,
  type Catalogue,
  encoded,
  type PostgresServer,
  type Progress,
  type Rows,
  type SqlClock,
  type Waits,
} from '../../../models/kit/postgres-server.js';
import { UsageError } from '../../kernel/thrown.js';
import { Backend, ClockFile } from './backend.js';
import { Client } from './client.js';
import { Cluster } from './cluster.js';
import type { Installation } from './find.js';
import { AFTER_SCHEMA, beforeSchema, CATALOGUE } from './functions.js';
import { missingRole, schemaError } from './schema.js';

const TEMPLATE = 'schema';
const DATABASE = 'app';
/** The real time for which one command may run. */
const COMMAND_MS_MAX = 8000;
/** The longest time between two checks of whether it waits for a lock. */
const POLL_MS_MAX = 16;
const LOCK_NOT_AVAILABLE = '55P03';
const UNDEFINED_TABLE = '42P01';
const DIVISION_BY_ZERO = '22012';

const READER_OPTIONS = `-c default_transaction_read_only=on -c lock_timeout=1 -c statement_timeout=${COMMAND_MS_MAX}`;

const BLOCKERS =
  'SELECT json_object_agg(pid, pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid)) FROM unnest($1::int[]) AS pid';

const LOCK_COLUMNS =
  'locktype, database, relation, page, tuple, virtualxid, transactionid::text, classid, objid, objsubid';
const HOLDERS = `WITH locks AS (SELECT pid, granted, row(${LOCK_COLUMNS})::text AS object FROM pg_locks)
    SELECT json_object_agg(pid, others) FROM (SELECT w.pid, array_agg(h.pid) AS others FROM locks w JOIN locks h USING (object)
    WHERE w.pid = ANY($1::int[]) AND NOT w.granted AND h.granted AND h.pid = ANY(pg_blocking_pids(w.pid)) GROUP BY w.pid) AS waits`;

const SNAPSHOT = 'pg_current_snapshot()::text';
/** Counts the commits since a snapshot. Subtransactions have ids of their own, but the time of their parent. */
const COMMITS = `SELECT count(DISTINCT pg_xact_commit_timestamp(id::text::xid8::xid))::int AS commits
  FROM generate_series(pg_snapshot_xmin($1)::text::bigint, pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1) AS id
  WHERE NOT pg_visible_in_snapshot(id::text::xid8, $1)`;

export class Server implements PostgresServer {
  readonly catalogue: Catalogue;
  private readonly cluster: Cluster;
  private readonly backends = new Map<number, Backend>();
  /** It is connected to another database, so that no command of a program ever waits for it. */
  private monitor: Client;
  /** The connection for {@link query}. */
  private reader: { readonly client: Client; clock?: ClockFile } | undefined;
  private isQueried = false;
  /** Whether the database is still as the schema left it, or is being made so. */
  private isFresh = false;

  constructor(
    private readonly installation: Installation,
    group: string,
    schema: string,
  ) {
    this.cluster = new Cluster(installation);
    try {
      this.cluster.start();
      this.monitor = new Client(this.cluster, 'postgres');
      this.catalogue = this.load(group, schema);
    } catch (error) {
      this.cluster.stop();
      throw error;
    }
  }

  stop(): void {
    this.closeAll();
    this.monitor.end();
    this.cluster.stop();
  }

  private load(group: string, schema: string): Catalogue {
    const { cluster, monitor } = this;
    monitor.begin(`CREATE DATABASE ${TEMPLATE} STRATEGY file_copy`).finish();
    this.inTemplate(beforeSchema(this.installation.version));
    const error = cluster.runScript(TEMPLATE, schema);
    if (error !== undefined) {
      const role = missingRole(schema, error);
      if (role === undefined) throw new UsageError(schemaError(group, schema, error));
      monitor.begin(`DROP DATABASE ${TEMPLATE} WITH (FORCE)`);
      monitor.begin(`CREATE ROLE "${role.replaceAll('"', '""')}"`).finish();
      return this.load(group, schema);
    }
    return this.inTemplate(`${AFTER_SCHEMA}; SELECT to_json(catalogue) FROM (${CATALOGUE}) AS catalogue`);
  }

  private inTemplate<T>(sql: string): T {
    const client = new Client(this.cluster, TEMPLATE);
    const value = client.begin(sql).finish<T>();
    client.end();
    return value;
  }

  /**
   * Begins to replace the database by a copy of the template, and lets the programs start in the meantime. Deleting rows would
   * leave other pages, and so other row orders.
   */
  reset(): void {
    if (this.isFresh) return;
    this.closeAll();
    this.idleMonitor()
      .begin(`DROP DATABASE IF EXISTS ${DATABASE} WITH (FORCE)`)
      .begin(`CREATE DATABASE ${DATABASE} TEMPLATE ${TEMPLATE} STRATEGY file_copy`);
    this.isFresh = true;
  }

  private closeAll(): void {
    for (const backend of this.backends.values()) backend.close();
    this.closeReader();
    for (const backend of this.backends.values()) backend.awaitExit();
    this.backends.clear();
  }

  private closeReader(): void {
    const { reader } = this;
    this.reader = undefined;
    reader?.clock?.remove();
    reader?.client.end();
  }

  /** Returns the monitor when it has finished what it had begun. */
  private idleMonitor(): Client {
    if (this.monitor.isAborted) {
      this.monitor.end();
      this.monitor = new Client(this.cluster, 'postgres');
    }
    this.monitor.finish();
    return this.monitor;
  }

  /** Waits for the reset. If runs need the reader, it begins to log in, at the same time as the first program. */
  private useDatabase(): void {
    this.isFresh = false;
    this.idleMonitor();
    if (this.reader?.client.isAborted) this.closeReader();
    // No other backend runs during a query, so a lock that the reader has to wait for at all is never released.
    if (this.isQueried)
      this.reader ??= { client: new Client(this.cluster, DATABASE, READER_OPTIONS).begin('SET seed TO 0') };
  }

  connect(id: number, startup: string, seed: number): Progress {
    this.useDatabase();
    const backend = new Backend(this.cluster);
    this.backends.set(id, backend);
    const body = `${startup}database\0${DATABASE}\0\0`;
    backend.send(encoded({ type: '', body }), 'ready');
    backend.settle(COMMAND_MS_MAX);
    this.reader?.client.finish();
    const output = backend.takeOutput();
    backend.send(encoded({ type: 'Q', body: `SET seed TO ${seed}\0` }), 'ready');
    return { ...this.progressOf(backend), output };
  }

  send(id: number, bytes: string, awaited: Awaited, clock: SqlClock, countsCommits = false): Progress {
    const backend = this.backends.get(id)!;
    backend.countsCommits = countsCommits;
    return this.step(backend, clock, () => {
      backend.send(bytes, awaited);
      return this.progressOf(backend);
    });
  }

  resume(id: number, isCancelled: boolean, clock: SqlClock): Progress {
    const backend = this.backends.get(id)!;
    const wasWaiting = backend.state === 'waiting';
    return this.step(backend, clock, () => {
      backend.state = undefined;
      if (isCancelled) backend.signal('SIGINT');
      backend.signal('SIGCONT');
      // Until it has handled the signal, the backend still appears to wait for its lock.
      if (isCancelled && wasWaiting) backend.settle(COMMAND_MS_MAX);
      return this.progressOf(backend, isCancelled && wasWaiting ? 0 : COMMAND_MS_MAX);
    });
  }

  /** No other backend runs during a step, so all commits in that time are those of this one. */
  private step(backend: Backend, clock: SqlClock, run: () => Progress): Progress {
    backend.clock?.set(clock);
    if (!backend.countsCommits) return run();
    const before = this.snapshot();
    const progress = run();
    return { ...progress, commits: this.commitsSince(before) };
  }

  private snapshot(): string {
    return this.idleMonitor().beginPrepared(`SELECT to_json(${SNAPSHOT})`).finish();
  }

  commitsSince(snapshot: string): number {
    return this.idleMonitor().beginPrepared(COMMITS, snapshot).finish();
  }

  close(id: number): Waits {
    this.backends.get(id)?.close();
    this.backends.get(id)?.awaitExit();
    this.backends.delete(id);
    return this.waits();
  }

  waitsForHolders(): Waits {
    return this.waits(HOLDERS);
  }

  connectionOf(pid: number): number | undefined {
    return [...this.backends].find(([, backend]) => backend.pid === pid)?.[0];
  }

  /** The server parses a whole query before it runs the first statement, which here ends it. */
  isWellFormed(sql: string): boolean {
    return this.idleMonitor().begin(`SELECT 1 / 0; ${sql}`).outcome().error?.code === DIVISION_BY_ZERO;
  }

  query(sql: string, now: number): Rows {
    this.isQueried = true;
    this.useDatabase();
    const reader = this.reader!;
    reader.client.finish();
    reader.clock ??= new ClockFile(this.cluster, reader.client.pid);
    reader.clock.set({ transaction: now, statement: now, now });
    const text = `SELECT json_build_object('snapshot', ${SNAPSHOT}, 'rows', array(SELECT to_json(found)::text FROM (${sql}\n) AS found))`;
    const { value, error } = reader.client.beginPrepared(text).outcome<Rows>();
    if (error === undefined) return value!;
    if (error.code === LOCK_NOT_AVAILABLE) return { isLocked: true, snapshot: this.snapshot() };
    return { error: error.message, ...(error.code === UNDEFINED_TABLE && { isTableMissing: true }) };
  }

  /** Waits until the backend has answered, sleeps, or waits for a lock. The others are idle or stopped, so that is final. */
  private progressOf(backend: Backend, msMax = COMMAND_MS_MAX): Progress {
    const deadline = performance.now() + msMax;
    for (let ms = 1; backend.state === undefined; ms = Math.min(2 * ms, POLL_MS_MAX)) {
      backend.settle(ms);
      if (backend.state !== undefined) break;
      if (this.blockersOf([backend.pid], BLOCKERS)[backend.pid]!.length > 0) backend.suspend();
      else if (performance.now() > deadline) backend.state = 'stuck';
    }
    return { state: backend.state, output: backend.takeOutput(), waits: this.waits() };
  }

  private blockersOf(pids: readonly number[], query: string): Readonly<Record<number, readonly number[]>> {
    return this.idleMonitor().beginPrepared(query, `{${pids}}`).finish() ?? {};
  }

  private waits(query = BLOCKERS): Waits {
    const waiting = [...this.backends].filter(([, { state }]) => state === 'waiting');
    if (waiting.length === 0) return new Map();
    const blockers = this.blockersOf(
      waiting.map(([, { pid }]) => pid),
      query,
    );
    return new Map(
      waiting.map(([id, { pid }]) => {
        const others = new Set(blockers[pid]);
        return [id, [...others].flatMap((other) => this.connectionOf(other) ?? []).sort((a, b) => a - b)];
      }),
    );
  }
}
