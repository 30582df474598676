/**
 * A real PostgreSQL server, which programs reach over TCP with their own drivers. See docs/how-to/run-real-code.md.
 *
 * The model decides when each command runs, and runs the server's timers. The server executes the SQL.
 */
import { demand, type Model, tcpServer } from '../../src/model/index.js';
import { accept, startServer } from './postgres/connection.js';
import { type Postgres, params } from './postgres/types.js';

export const postgres: Model<Postgres> = {
  name: 'databases/postgres-server',
  about:
    'A real PostgreSQL server for programs. It runs one command at a time in simulated order, so that races between transactions can be found and replayed.',
  source: 'PostgreSQL manual: Frontend/Backend Protocol, Concurrency Control, and Client Connection Defaults',
  leavesOut:
    'The time that statements take, races inside one statement, replicas, authentication, TLS, vacuum and parallel queries. ' +
    'A crash rolls back the open transactions, but does not make sequences skip values or empty unlogged tables.',
  kind: 'store',
  operations: {},
  countMax: 1,
  params,
  callees: [],
  sometimes: ['a statement waits for a lock'],
  traits: [tcpServer({ port: 5432, isReal: true, start: startServer, accept })],
  demand: { request: () => [demand.needs(1), demand.ignores('the time that statements take', 'all')] },
  // The field is not enumerable, so that traces do not list the server's connections as changes of state.
  init: () => Object.defineProperty({ running: undefined }, 'running', { enumerable: false }),
  on: {
    request: (_, request, ctx) =>
      ctx.fail(request, 'only programs can use this server, with a PostgreSQL driver', { kind: 'permanent' }),
  },
};
