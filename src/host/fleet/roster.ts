/** Finds the connected workers in Redis's list of clients, by the names of their connections. */
import { randomBytes } from 'node:crypto';
import type { Cluster, Redis } from 'ioredis';
import { buildDigest } from './build.js';

export interface SeenWorker {
  readonly build: string;
  readonly threads: number;
}

/** A line of `CLIENT LIST`. The names of workers up to version 0.5 have no random part. */
const CLIENT = /((?:\w{16}-)?foretell-([0-9a-f]{12})-threads-(\d{1,3})) .* db=(\d+)/g;

/** A unique name with the build and the number of threads. All connections of a worker have it. */
export const newWorkerName = (threads: number): string =>
  `${randomBytes(8).toString('hex')}-foretell-${buildDigest()}-threads-${threads}`;

/** The workers of all builds that are connected to the same database. In a cluster, each build may use another node. */
export async function workersAt(connection: Redis | Cluster): Promise<readonly SeenWorker[]> {
  const workers = new Map<string, SeenWorker>();
  for (const node of 'nodes' in connection ? connection.nodes('master') : [connection])
    for (const [, name, build, threads, db] of String(await node.client('LIST')).matchAll(CLIENT))
      if (Number(db) === (node.options.db ?? 0))
        workers.set(name!, { build: build!, threads: Number(threads) });
  return [...workers.values()];
}
