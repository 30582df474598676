/** Connects to the BullMQ job queue on Redis that links a command to its remote workers. */
import { setTimeout } from 'node:timers/promises';
import type { Cluster, Redis } from 'ioredis';
import { UsageError } from '../../kernel/thrown.js';
import { loadOptional } from '../files/optional-packages.js';
import { parseAddress } from './address.js';
import { buildDigest } from './build.js';
import { touchQueue } from './expiry.js';
import { isReadOnly, type Refusals, watchRefusals } from './refusals.js';

export interface Fleet {
  readonly bull: typeof import('bullmq');
  /** The Redis connection. It reconnects indefinitely, and commands wait until it is back. */
  readonly connection: Redis | Cluster;
  /** The address without its password, for messages. */
  readonly address: string;
  readonly build: string;
  /**
   * The name of the queue. It contains the build's digest, so that different builds never share a queue. Its braces are
   * a hash tag, which puts all its keys on one node of a cluster.
   */
  readonly name: string;
  readonly refusals: Refusals;
  /** Calls {@link touchQueue}. It does not reject, but passes errors to `refusals`. */
  touch(jobIds: readonly string[]): Promise<unknown>;
}

/** Time between attempts to connect, ms. */
const RETRY_MS = 250;

/**
 * Connects to a single server, or to the cluster that the server belongs to. Throws a `UsageError` if Redis refuses the
 * connection or a write, or does not respond within `timeoutMs`.
 *
 * @param printLine prints a line each time that the connection is lost
 * @param connectionName the name in Redis's list of clients
 */
export async function connect(
  text: string,
  printLine: (line: string) => void,
  timeoutMs: number,
  connectionName = '',
): Promise<Fleet> {
  const { url, shown: address, ...secure } = parseAddress(text);
  const io = loadOptional('ioredis');
  const bull = loadOptional('bullmq');
  const refusals = watchRefusals(address);
  const opening = { address, refusals, printLine, until: performance.now() + timeoutMs };
  const server = new io.default(url, {
    ...secure,
    connectionName,
    maxRetriesPerRequest: null,
    retryStrategy: () => RETRY_MS,
    // After a failover, the same address leads to the new primary.
    reconnectOnError: isReadOnly,
  });
  await untilReady(server, opening);
  const connection = (await clusterOf(server).catch((error) => void refusals.note(error))) ?? server;
  if (connection !== server) {
    server.disconnect();
    await untilReady(connection, opening);
  }
  const build = buildDigest();
  const name = `{foretell-${build}}`;
  const touch = (jobIds: readonly string[]) =>
    touchQueue(connection, new bull.QueueKeys(), name, jobIds).catch(refusals.note);
  await touch([]);
  if (refusals.last === undefined) return { bull, connection, address, build, name, refusals, touch };
  connection.disconnect();
  throw refusals.last;
}

/** A connection to the cluster that the server belongs to, if any. */
async function clusterOf(server: Redis): Promise<Cluster | undefined> {
  if (!/^cluster_enabled:1/m.test(await server.info('cluster'))) return undefined;
  const { host, port, tls, username, password, db, family, connectionName } = server.options;
  // BullMQ reconnects through the nodes that are listed here, so it must know more than the one that may fail.
  const others = (await server.cluster('SLOTS')).flatMap(([, , ...nodes]) =>
    nodes.map((node) => ({ host: node[0] || host, port: node[1] })),
  );
  return new (loadOptional('ioredis').Cluster)([{ host, port }, ...others], {
    redisOptions: { tls, username, password, db, family, connectionName, maxRetriesPerRequest: null },
    clusterRetryStrategy: () => RETRY_MS,
    // The default tries only the first IP address of a name.
    dnsLookup: (hostname, found) => found(null, hostname),
  });
}

interface Opening extends Pick<Fleet, 'address' | 'refusals'> {
  readonly printLine: (line: string) => void;
  /** The deadline, as a value of `performance.now()`. */
  readonly until: number;
}

/** Waits until the connection is ready. It also reports the connection's errors from then on. */
async function untilReady(
  connection: Redis | Cluster,
  { address, refusals, printLine, until }: Opening,
): Promise<void> {
  let problem = '';
  const report = (latest: string) => {
    if (problem === '') printLine(`${address}: no connection (${latest}); trying again`);
    problem = latest;
  };
  connection.on('ready', () => {
    problem = '';
  });
  connection.on('error', (error: NodeJS.ErrnoException) => {
    if (!refusals.note(error)) report(error.code ?? error.message);
  });
  if ('nodes' in connection) {
    connection.on('node error', refusals.note);
    // A cluster that is down causes no error.
    connection.on('reconnecting', () => report('the cluster is down, or its nodes are unreachable'));
  }
  for (; connection.status !== 'ready'; await setTimeout(5)) {
    if (refusals.last === undefined && performance.now() < until) continue;
    connection.disconnect();
    throw refusals.last ?? new UsageError(`${address}: cannot connect to Redis (${problem || 'timeout'})`);
  }
}
