/** Offers a real PostgreSQL server to the simulation. Each thread that runs simulations has its own servers. */
import type { OpenServer } from '../../../models/kit/postgres-server.js';
import { findPostgres, type Installation } from './find.js';
import { Server } from './server.js';

/** The most servers that a thread keeps running. The one that was used longest ago is stopped first. */
const SERVERS_MAX = 4;

let installation: Installation | undefined;
const running = new Map<string, Server>();

export const openServer: OpenServer = (group, schema) => {
  const key = `${group} ${schema}`;
  installation ??= findPostgres();
  const own = running.get(key) ?? new Server(installation, group, schema);
  running.delete(key);
  for (const [oldest, server] of [...running].slice(0, 1 - SERVERS_MAX)) {
    running.delete(oldest);
    server.stop();
  }
  running.set(key, own);
  own.reset();
  return own;
};
