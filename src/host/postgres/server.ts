/**
 * Runs the backends of a real server one at a time.
 *
 * A backend that waits for a lock is stopped with SIGSTOP. The backend that releases the lock grants it to the waiter, but
 * the waiter runs only when the simulator resumes it. Without this, all waiters for one row would race for it.
 */
import { setImmediate as turn } from 'node:timers/promises';
import type pg from 'pg';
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
import { put } from '../../kernel/collect.js';
import { UsageError } from '../../kernel/thrown.js';
import { Backend, ClockFile } from './backend.js';
import { Cluster } from './cluster.js';
import type { Installation } from './find.js';
import { AFTER_SCHEMA, beforeSchema, CATALOGUE } from './functions.js';
import { missingRole, schemaError } from './schema.js';

type Later<T> = {
  [K in keyof T]: T[K] extends (...args: infer A) => infer R ? (...args: A) => Promise<R> | R : never;
};

const TEMPLATE = 'schema';
const DATABASE = 'app';
/** The real time for which one command may run. */
const COMMAND_MS_MAX = 8000;
const LOCK_NOT_AVAILABLE = '55P03';
const UNDEFINED_TABLE = '42P01';
const DIVISION_BY_ZERO = '22012';

const BLOCKERS = {
  name: 'blockers',
  text: 'SELECT pid, pg_blocking_pids(pid) || pg_safe_snapshot_blocking_pids(pid) AS others FROM unnest($1::int[]) AS pid',
};

const LOCK_COLUMNS =
  'locktype, database, relation, page, tuple, virtualxid, transactionid::text, classid, objid, objsubid';
const HOLDERS = {
  name: 'waitsForHolders',
  text: `WITH locks AS (SELECT pid, granted, row(${LOCK_COLUMNS})::text AS object FROM pg_locks)
    SELECT w.pid, array_agg(h.pid) AS others FROM locks w JOIN locks h USING (object)
    WHERE w.pid = ANY($1::int[]) AND NOT w.granted AND h.granted AND h.pid = ANY(pg_blocking_pids(w.pid)) GROUP BY w.pid`,
};

const SNAPSHOT = 'pg_current_snapshot()::text AS snapshot';
/** Counts the commits since a snapshot. Subtransactions have ids of their own, but the time of their parent. */
const COMMITS = `SELECT count(DISTINCT pg_xact_commit_timestamp(id::text::xid8::xid))::int AS commits
  FROM generate_series(pg_snapshot_xmin($1)::text::bigint, pg_snapshot_xmax(pg_current_snapshot())::text::bigint - 1) AS id
  WHERE NOT pg_visible_in_snapshot(id::text::xid8, $1)`;

export class Server implements Later<PostgresServer> {
  private readonly cluster: Cluster;
  private readonly backends = new Map<number, Backend>();
  /** It is connected to another database, so that no command of a program ever waits for it. */
  private monitor!: pg.Client;
  /** The connection for {@link query}, which is opened in advance once a run has used it. */
  private reader: { readonly client: pg.Client; readonly clock: ClockFile } | undefined;
  /** The queries are prepared, because planning one takes longer than running it. */
  private readonly queryNames = new Map<string, string>();
  /** Whether the database is still as the schema left it. */
  private isFresh = false;

  constructor(private readonly installation: Installation) {
    this.cluster = new Cluster(installation);
  }

  async start(group: string, schema: string): Promise<Catalogue> {
    const { cluster } = this;
    await cluster.start();
    this.monitor = await cluster.connect('postgres');
    return this.load(group, schema);
  }

  private async load(group: string, schema: string): Promise<Catalogue> {
    const { cluster, monitor } = this;
    await monitor.query(`CREATE DATABASE ${TEMPLATE}`);
    const client = await cluster.connect(TEMPLATE);
    await client.query(beforeSchema(this.installation.version));
    const error = cluster.runScript(TEMPLATE, schema);
    if (error !== undefined) {
      const role = missingRole(schema, error);
      if (role === undefined) throw new UsageError(schemaError(group, schema, error));
      await monitor.query(`DROP DATABASE ${TEMPLATE} WITH (FORCE)`);
      await monitor.query(`CREATE ROLE ${monitor.escapeIdentifier(role)}`);
      return this.load(group, schema);
    }
    await client.query(AFTER_SCHEMA);
    const { rows } = await client.query<Catalogue>(CATALOGUE);
    await client.end();
    // A login stores the cache of the catalogue that the schema has invalidated, so that no copy has to build it.
    await (await cluster.connect(TEMPLATE)).end();
    return rows[0]!;
  }

  /** Replaces the database by a copy of the template. Deleting rows would leave other pages, and so other row orders. */
  async reset(): Promise<void> {
    if (this.isFresh) return;
    this.reader?.clock.remove();
    await Promise.all([
      this.reader?.client.end(),
      ...[...this.backends.values()].map((each) => each.close()),
    ]);
    this.backends.clear();
    this.reader = undefined;
    await this.monitor.query(`DROP DATABASE IF EXISTS ${DATABASE} WITH (FORCE)`);
    await this.monitor.query(`CREATE DATABASE ${DATABASE} TEMPLATE ${TEMPLATE} STRATEGY file_copy`);
    this.isFresh = true;
    if (this.queryNames.size > 0) this.reader = await this.openReader();
  }

  async connect(id: number, startup: string, seed: number): Promise<Progress> {
    this.isFresh = false;
    const backend = new Backend(this.cluster);
    this.backends.set(id, backend);
    const body = `${startup}database\0${DATABASE}\0\0`;
    backend.send(encoded({ type: '', body }), 'ready');
    await backend.settled(COMMAND_MS_MAX);
    const output = backend.takeOutput();
    backend.send(encoded({ type: 'Q', body: `SET seed TO ${seed}\0` }), 'ready');
    return { ...(await this.progressOf(backend)), output };
  }

  send(
    id: number,
    bytes: string,
    awaited: Awaited,
    clock: SqlClock,
    countsCommits = false,
  ): Promise<Progress> {
    const backend = this.backends.get(id)!;
    backend.countsCommits = countsCommits;
    return this.step(backend, clock, () => {
      backend.send(bytes, awaited);
      return this.progressOf(backend);
    });
  }

  resume(id: number, isCancelled: boolean, clock: SqlClock): Promise<Progress> {
    const backend = this.backends.get(id)!;
    const wasWaiting = backend.state === 'waiting';
    return this.step(backend, clock, async () => {
      backend.state = undefined;
      if (isCancelled) backend.signal('SIGINT');
      backend.signal('SIGCONT');
      // Until it has handled the signal, the backend still appears to wait for its lock.
      if (isCancelled && wasWaiting) await backend.settled(COMMAND_MS_MAX);
      return this.progressOf(backend, isCancelled && wasWaiting ? 0 : COMMAND_MS_MAX);
    });
  }

  /** No other backend runs during a step, so all commits in that time are those of this one. */
  private async step(backend: Backend, clock: SqlClock, run: () => Promise<Progress>): Promise<Progress> {
    backend.clock?.set(clock);
    if (!backend.countsCommits) return run();
    const before = await this.snapshot();
    const progress = await run();
    return { ...progress, commits: await this.commitsSince(before) };
  }

  private async snapshot(): Promise<string> {
    return (await this.monitor.query(`SELECT ${SNAPSHOT}`)).rows[0].snapshot;
  }

  async commitsSince(snapshot: string): Promise<number> {
    return (await this.monitor.query(COMMITS, [snapshot])).rows[0].commits;
  }

  async close(id: number): Promise<Waits> {
    await this.backends.get(id)?.close();
    this.backends.delete(id);
    return this.waits();
  }

  waitsForHolders(): Promise<Waits> {
    return this.waits(HOLDERS);
  }

  connectionOf(pid: number): number | undefined {
    return [...this.backends].find(([, backend]) => backend.pid === pid)?.[0];
  }

  /** The server parses a whole query before it runs the first statement, which here ends it. */
  isWellFormed(sql: string): Promise<boolean> {
    return this.monitor.query(`SELECT 1 / 0; ${sql}`).then(
      () => false,
      ({ code }: pg.DatabaseError) => code === DIVISION_BY_ZERO,
    );
  }

  async query(sql: string, now: number): Promise<Rows> {
    this.isFresh = false;
    this.reader ??= await this.openReader();
    const { client, clock } = this.reader;
    clock.set({ transaction: now, statement: now, now });
    try {
      const text = `SELECT ${SNAPSHOT}, array(SELECT to_json(found)::text FROM (${sql}\n) AS found) AS rows`;
      const name = this.queryNames.get(sql) ?? put(this.queryNames, sql, `query ${this.queryNames.size}`);
      return (await client.query<{ snapshot: string; rows: string[] }>({ name, text })).rows[0]!;
    } catch (error) {
      const { code, message } = error as pg.DatabaseError;
      if (code === UNDEFINED_TABLE) return { error: message, isTableMissing: true };
      return code === LOCK_NOT_AVAILABLE
        ? { isLocked: true, snapshot: await this.snapshot() }
        : { error: message };
    }
  }

  /** No other backend runs meanwhile, so a lock that the reader has to wait for at all is never released. */
  private async openReader() {
    const options = `-c default_transaction_read_only=on -c lock_timeout=1 -c statement_timeout=${COMMAND_MS_MAX}`;
    const client = await this.cluster.connect(DATABASE, options);
    const { rows } = await client.query<{ pid: number }>('SELECT pg_backend_pid() AS pid, setseed(0)');
    return { client, clock: new ClockFile(this.cluster, rows[0]!.pid) };
  }

  /** Waits until the backend has answered, sleeps, or waits for a lock. The others are idle or stopped, so that is final. */
  private async progressOf(backend: Backend, msMax = COMMAND_MS_MAX): Promise<Progress> {
    const deadline = performance.now() + msMax;
    for (await backend.settled(1); backend.state === undefined; await backend.settled(1)) {
      const { rows } = await this.monitor.query({ ...BLOCKERS, values: [[backend.pid]] });
      if (rows[0].others.length > 0) {
        backend.signal('SIGSTOP');
        // Read what it sent before it began to wait.
        await turn();
        backend.state = 'waiting';
      } else if (performance.now() > deadline) backend.state ??= 'stuck';
    }
    return { state: backend.state, output: backend.takeOutput(), waits: await this.waits() };
  }

  private async waits(query = BLOCKERS): Promise<Waits> {
    const waiting = [...this.backends].filter(([, { state }]) => state === 'waiting');
    if (waiting.length === 0) return new Map();
    const values = [waiting.map(([, { pid }]) => pid)];
    const { rows } = await this.monitor.query<{ pid: number; others: number[] }>({ ...query, values });
    return new Map(
      waiting.map(([id, { pid }]) => {
        const others = new Set(rows.find((row) => row.pid === pid)?.others);
        return [id, [...others].flatMap((other) => this.connectionOf(other) ?? []).sort((a, b) => a - b)];
      }),
    );
  }
}
