/** The connection pools of database clients: node-postgres and HikariCP. */
import { SECOND } from '../../../kernel/time.js';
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
    limit: { kind: 'pool', size: 10, queueLimit: Infinity, queueTimeout: Infinity },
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

export const hikari: Program = {
  name: 'hikari@4',
  about:
    'HikariCP, the JDBC pool, with PostgreSQL. This preset is not measured. It keeps 10 connections open, and replaces each within 30 min. A query waits up to 30 s for a connection, even if the database refuses new ones, and has no timeout.',
  source: 'the README of HikariCP 4.0, section "Configuration"; not measured',
  leavesOut:
    'keepaliveTime and the validation of connections. The pool fills at the first query, and not when the application starts. Each waiting query tries to connect every 250 ms, whereas HikariCP has one thread with a growing pause. If the database has several nodes, a write fails at once while the primary is down, whereas HikariCP keeps trying until connectionTimeout. The caller’s CPU time for a login is that of node-postgres',
  policy: {
    ...COMMON_DEFAULTS,
    limit: { kind: 'pool', size: 10, queueLimit: Infinity, queueTimeout: 30 * SECOND },
    connection: {
      ...POSTGRES_CONNECTION,
      min: 10,
      idle: 600 * SECOND,
      maxAge: 1800 * SECOND,
      connectTimeout: 30 * SECOND,
      keepTrying: true,
    },
  },
  options: {
    'maximumPoolSize: 20': 'limit: pool(20), connection: postgres(min=20)',
    'minimumIdle: 2, idleTimeout: 60000': 'connection: postgres(min=2, idle=1min)',
    'connectionTimeout: 2000': 'limit: pool(queueTimeout=2s), connection: postgres(connectTimeout=2s)',
    'maxLifetime: 600000': 'connection: postgres(maxAge=10min)',
    'socketTimeout of the driver: 5': 'timeout: 5s',
  },
};
