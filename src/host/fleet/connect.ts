/** Connects to the BullMQ job queue on Redis that links a command to its remote workers. */
import { setTimeout } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { UsageError } from '../../kernel/thrown.js';
import { loadOptional } from '../files/optional-packages.js';
import { buildDigest } from './build.js';

export interface Fleet {
  readonly bull: typeof import('bullmq');
  /** The Redis connection. It reconnects indefinitely, and commands wait until it is back. */
  readonly connection: Redis;
  /** The address without its password, for messages. */
  readonly address: string;
  readonly build: string;
  /** The name of the queue. It contains the build's digest, so that different builds never share a queue. */
  readonly name: string;
}

export interface SeenWorker {
  readonly build: string;
  readonly threads: number;
}

/** Time between attempts to connect, ms. */
const RETRY_MS = 250;

/**
 * Throws a `UsageError` if Redis refuses the password, or does not respond within `timeoutMs`.
 *
 * @param printLine prints a line each time that the connection is lost
 */
export async function connect(
  url: string,
  printLine: (line: string) => void,
  timeoutMs: number,
): Promise<Fleet> {
  const address = url.replace(/(^|\/\/)(?!.*:\/\/).*@/, '$1…@');
  if (!/^rediss?:\/\//.test(url) || !URL.canParse(url))
    throw new UsageError(
      `--on takes the address of a Redis server, such as redis://localhost:6379, not "${address}"`,
    );
  const io = loadOptional('ioredis');
  const bull = loadOptional('bullmq');
  const connection = new io.default(url, { maxRetriesPerRequest: null, retryStrategy: () => RETRY_MS });
  let problem = '';
  const isRefused = () => /NOAUTH|WRONGPASS/.test(problem);
  connection.on('ready', () => {
    problem = '';
  });
  connection.on('error', ({ message, code }: NodeJS.ErrnoException) => {
    const isNew = problem === '';
    problem = code ?? message;
    if (isNew && !isRefused()) printLine(`${address}: no connection (${problem}); trying again`);
  });
  for (const until = performance.now() + timeoutMs; connection.status !== 'ready'; await setTimeout(5)) {
    if (!isRefused() && performance.now() < until) continue;
    connection.disconnect();
    throw new UsageError(
      isRefused()
        ? `${address}: the password is wrong or missing; include it in the address, as in redis://:password@host:6379`
        : `${address}: cannot connect to Redis (${problem || 'timeout'})`,
    );
  }
  const build = buildDigest();
  return { bull, connection, address, build, name: `foretell-${build}` };
}

/** Encodes a worker's build and thread count in its name. The name appears in Redis's client list; see `workersAt`. */
export const workerName = ({ build, threads }: SeenWorker): string => `foretell-${build}-threads-${threads}`;

/** The workers of all builds that are connected to the same database. */
export async function workersAt(connection: Redis): Promise<readonly SeenWorker[]> {
  const clients = String(await connection.client('LIST'));
  return [...clients.matchAll(/foretell-([0-9a-f]{12})-threads-(\d{1,3}) .* db=(\d+)/g)]
    .filter(([, , , db]) => Number(db) === (connection.options.db ?? 0))
    .map(([, build, threads]) => ({ build: build!, threads: Number(threads) }));
}
