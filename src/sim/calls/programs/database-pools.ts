/** The connection pools of database clients: node-postgres, HikariCP and Go's database/sql. */
import { MILLISECOND, SECOND } from '../../../kernel/time.js';
import { POSTGRES_CONNECTION } from '../connection.js';
import { COMMON_DEFAULTS, type Program } from './program.js';

export const nodePostgres: Program = {
  name: 'pg@8',
  about:
    'The pool of node-postgres, used through `pool.query`. It opens up to 10 connections as it needs them, and closes one after 10 s without a query, or after an error. It has no timeouts.',
  source: 'measured with pg 8.23.1, pg-pool 3.14.0 and PostgreSQL 18.6 in December 2026',
  leavesOut:
    'statement_timeout, maxUses, and commands that wait behind an abandoned one on a checked-out client',
  policy: {
    ...COMMON_DEFAULTS,
    limit: { kind: 'pool', size: 10, queueLimit: Infinity, queueTimeout: Infinity, order: 'fifo' },
    connection: { ...POSTGRES_CONNECTION, idle: 10 * SECOND, closeOnError: true },
  },
  options: {
    'max: 20': 'limit: pool(20)',
    'idleTimeoutMillis: 30000': 'connection: postgres(idle=30s)',
    'connectionTimeoutMillis: 2000': 'limit: pool(queueTimeout=2s), connection: postgres(connectTimeout=2s)',
    'query_timeout: 500': 'timeout: 500ms',
    'maxLifetimeSeconds: 600': 'connection: postgres(maxAge=10min)',
    'pool.connect(), as for a transaction': 'connection: postgres(closeOnError=false)',
  },
};

const HIKARI_CONNECTION = {
  ...POSTGRES_CONNECTION,
  min: 10,
  idle: 600 * SECOND,
  maxAge: 1800 * SECOND,
  connectTimeout: 30 * SECOND,
  keepTrying: true,
  validateAfter: 500 * MILLISECOND,
};

const hikariSource = (version: string) =>
  `measured with HikariCP ${version}, pgjdbc 42.5.5 and PostgreSQL 18.6 in December 2026; its README for idleTimeout and maxLifetime`;

export const hikari6: Program = {
  name: 'hikari@6',
  about:
    'HikariCP, the JDBC pool, with PostgreSQL. It keeps 10 connections, opens them one after another, and tests one that was idle for 0.5 s. After a failed login it pauses for 10 ms, and then twice as long each time, up to 5 s. A query waits up to 30 s for a connection, and has no timeout.',
  source: hikariSource('6.0.0'),
  leavesOut:
    'keepaliveTime, which since 6.2.1 tests each idle connection every 2 min; threads that overtake waiting ones; and other values than 10 s for the driver’s connectTimeout. The pool fills at the first query, and not when the application starts. `min` counts all connections, whereas minimumIdle counts the idle ones. If the caller balances over several nodes, as with read-replicas, a refused login fails its queries or moves them to another node. The caller’s CPU time for a login is that of node-postgres',
  policy: {
    ...COMMON_DEFAULTS,
    limit: { kind: 'pool', size: 10, queueLimit: Infinity, queueTimeout: 30 * SECOND, order: 'fifo' },
    connection: HIKARI_CONNECTION,
    reconnect: { kind: 'exponential', base: 10 * MILLISECOND, cap: 5 * SECOND, factor: 2 },
  },
  options: {
    'maximumPoolSize: 20': 'limit: pool(20), connection: postgres(min=20)',
    'minimumIdle: 2, idleTimeout: 60000': 'connection: postgres(min=2, idle=1min)',
    'connectionTimeout: 2000': 'limit: pool(queueTimeout=2s), connection: postgres(connectTimeout=2s)',
    'maxLifetime: 600000': 'connection: postgres(maxAge=10min)',
    'validationTimeout: 1000': 'connection: postgres(validationTimeout=1s)',
    'loginTimeout of the driver: 2': 'connection: postgres(loginTimeout=2s)',
    'socketTimeout of the driver: 5': 'timeout: 5s',
  },
};

export const hikari7: Program = {
  ...hikari6,
  name: 'hikari@7',
  about: 'HikariCP 7, which was not measured. It has the sizes, timeouts and pauses of version 6.',
  source: `its change log up to 7.1; ${hikari6.source}`,
};

export const hikari4: Program = {
  ...hikari6,
  name: 'hikari@4',
  about:
    'HikariCP 4, which differs from version 6 in its pauses. After a failed login it pauses for 250 ms, and then 1.5 times as long each time, up to 10 s or connectionTimeout.',
  source: hikariSource('4.0.3'),
  policy: {
    ...hikari6.policy,
    connection: { ...HIKARI_CONNECTION, capPause: true },
    reconnect: { kind: 'exponential', base: 250 * MILLISECOND, cap: 10 * SECOND, factor: 1.5 },
  },
};

export const goSql: Program = {
  name: 'go-sql@1.26',
  about:
    'The pool of Go’s database/sql, with PostgreSQL. It opens any number of connections, and keeps 2 idle ones. If it has a limit, a free connection goes to a random waiter. It has no timeouts.',
  source: 'measured with Go 1.26.3 and a driver that only sleeps, in December 2026',
  leavesOut:
    'what depends on the driver: the retry after ErrBadConn, tests of connections, and the cancellation of a query at its deadline. The caller’s CPU time for a login is that of node-postgres',
  policy: { ...COMMON_DEFAULTS, connection: { ...POSTGRES_CONNECTION, maxIdle: 2 } },
  features: { limit: [{ kind: 'pool', order: 'random' }] },
  options: {
    'SetMaxOpenConns(20)': 'limit: pool(20)',
    'SetMaxIdleConns(20)': 'connection: postgres(maxIdle=20)',
    'SetConnMaxIdleTime(time.Minute)': 'connection: postgres(idle=1min)',
    'SetConnMaxLifetime(time.Hour)': 'connection: postgres(maxAge=1h)',
    'context.WithTimeout(ctx, time.Second)': 'deadline: 1s',
  },
};
