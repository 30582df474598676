/** Takes chunks of runs from the queue, and executes them in worker threads. */
import { rmSync } from 'node:fs';
import type { Point, RunOptions } from '../../experiment/run/job.js';
import type { Executor, Outcome } from '../../experiment/run/runs.js';
import { createWorkerPool } from '../executors/worker-pool.js';
import { connect } from './connect.js';
import { createModuleFolder, unpackModules } from './modules.js';
import { packOutcomes, type SentPoint, unpackChunk } from './packet.js';
import { newWorkerName } from './roster.js';

/** Default of {@link WorkerOptions.lock}. */
export const LOCK_MS = 30_000;
/**
 * If a chunk takes longer than this, the sender has underestimated the run time, and the worker returns the remaining
 * runs.
 */
const CHUNK_MS_MAX = 2000;
/** How often the worker sets the expiry of the keys that BullMQ has created between jobs, ms. */
const TOUCH_EVERY_MS = 1000;

export interface WorkerOptions {
  readonly redis: string;
  /** Number of threads. */
  readonly jobs: number;
  /** If the worker sends no heartbeat for this many milliseconds, another worker takes over its chunks. */
  readonly lock: number;
}

export interface FleetWorker {
  /** Name of its queue, which contains the build. */
  readonly queue: string;
  /** Aborts with a `UsageError` if Redis keeps refusing commands. The worker must then be ended. */
  readonly refused: AbortSignal;
  /** Completes the chunks in progress, unless Redis is unreachable or refuses commands, and ends. */
  end(): Promise<void>;
}

/**
 * Starts a worker. It waits without a time limit for Redis to become reachable, and throws as {@link connect} does.
 *
 * @param done called after each chunk with its number of runs
 * @param printLine prints a line about the connection
 */
export async function startWorker(
  { redis, jobs, lock }: WorkerOptions,
  done: (runs: number) => void,
  printLine: (line: string) => void,
): Promise<FleetWorker> {
  const ownName = newWorkerName(jobs);
  const { bull, connection, name, refusals, touch } = await connect(redis, printLine, Infinity, ownName);
  const folder = createModuleFolder();
  const pools = new Map<string, Executor>();

  const poolFor = (options: RunOptions): Executor => {
    const key = JSON.stringify(options);
    const pool = pools.get(key) ?? createWorkerPool(options, jobs);
    pools.set(key, pool);
    return pool;
  };

  const unpack = ({ modules, ...point }: SentPoint): Point => ({
    ...point,
    models: new Map(),
    modelFiles: unpackModules(modules, folder),
  });

  const worker = new bull.Worker(
    name,
    async ({ data }) => {
      const began = performance.now();
      const { options, points, runs } = unpackChunk(data);
      const ready = points.map(unpack);
      const pool = poolFor(options);
      const outcomes: Outcome[] = [];
      for (const { point, seed } of runs) {
        outcomes.push(await pool.run({ point: ready[point]!, seed }));
        if (performance.now() - began > CHUNK_MS_MAX) break;
      }
      done(outcomes.length);
      return packOutcomes({ outcomes, took: performance.now() - began });
    },
    { connection, name: ownName, concurrency: jobs, lockDuration: lock, stalledInterval: lock },
  );
  const touchJob = (job?: { readonly id?: string | undefined }) => touch(job?.id ? [job.id] : []);
  worker.on('error', refusals.note).on('active', touchJob).on('completed', touchJob).on('failed', touchJob);
  // Commands would pile up while Redis is unreachable.
  const touching = setInterval(() => connection.status === 'ready' && touch([]), TOUCH_EVERY_MS);
  return {
    queue: name,
    refused: refusals.lasting,
    async end() {
      // Also stop waiting if the connection is lost, because closing the worker never completes without Redis.
      const lost = new Promise((resolve) => connection.once('close', resolve));
      await Promise.race([worker.close(refusals.lasting.aborted).then(() => touch([])), lost]);
      clearInterval(touching);
      connection.disconnect();
      await Promise.all([...pools.values()].map((pool) => pool.end()));
      rmSync(folder, { recursive: true });
    },
  };
}
