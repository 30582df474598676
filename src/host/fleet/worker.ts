/** Takes chunks of runs from the queue, and executes them in worker threads. */
import { rmSync } from 'node:fs';
import type { Point, RunOptions } from '../../experiment/run/job.js';
import type { Executor, Outcome } from '../../experiment/run/runs.js';
import { createWorkerPool } from '../executors/worker-pool.js';
import { connect, workerName } from './connect.js';
import { createModuleFolder, unpackModules } from './modules.js';
import { packOutcomes, type SentPoint, unpackChunk } from './packet.js';

/** Default of {@link WorkerOptions.lock}. */
export const LOCK_MS = 30_000;
/**
 * If a chunk takes longer than this, the sender has underestimated the run time, and the worker returns the remaining
 * runs.
 */
const CHUNK_MS_MAX = 2000;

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
  /** Completes the chunks in progress, unless Redis is unreachable, and ends. */
  end(): Promise<void>;
}

/**
 * Starts a worker. It waits without a time limit for Redis to become reachable.
 *
 * @param done called after each chunk with its number of runs
 * @param printLine prints a line about the connection
 */
export async function startWorker(
  { redis, jobs, lock }: WorkerOptions,
  done: (runs: number) => void,
  printLine: (line: string) => void,
): Promise<FleetWorker> {
  const { bull, connection, name, build } = await connect(redis, printLine, Infinity);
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
    {
      connection,
      name: workerName({ build, threads: jobs }),
      concurrency: jobs,
      lockDuration: lock,
      stalledInterval: lock,
    },
  );
  worker.on('error', () => {}); // it reconnects
  return {
    queue: name,
    async end() {
      // Also stop waiting if the connection is lost, because closing the worker never completes without Redis.
      await Promise.race([worker.close(), new Promise((lost) => connection.once('close', lost))]);
      connection.disconnect();
      await Promise.all([...pools.values()].map((pool) => pool.end()));
      rmSync(folder, { recursive: true });
    },
  };
}
