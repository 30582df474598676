/**
 * Executes runs in worker threads, one run at a time in each.
 *
 * Each thread is acquired once and reused, because worker-threads-pool starts a new thread for every `acquire`. The
 * package swallows errors, so this module listens for them directly. Acquiring more than `max` threads would block.
 * Threads are stopped individually, because the package's `destroy` uses a deprecated call.
 */
import type { Worker } from 'node:worker_threads';
import Pool from 'worker-threads-pool';
import type { Point, RunOptions } from '../../experiment/run/job.js';
import { dropped, type Executor, type Job } from '../../experiment/run/runs.js';
import type { RunClock } from '../../experiment/run/simulate/clock-listener.js';
import { invariant } from '../../kernel/invariant.js';
import { UsageError } from '../../kernel/thrown.js';
import { withoutKeywords } from '../../language/outside.js';
import type { Advanced, RunRequest, WorkerReply } from './worker.js';

/** A worker thread. Every request gets a reply, which is `Died` if the thread has exited. */
export interface Thread {
  /** @param continues receives the simulated time of a long run; if it returns false, the thread is terminated */
  run(job: Job, continues: (clock: RunClock) => boolean): Promise<WorkerReply | WorkerDeath>;
  end(): Promise<unknown>;
}

export interface WorkerDeath {
  readonly kind: 'died';
  readonly why: string;
}

const TRIES = 2;

/** @param concurrency number of threads, at least 1 */
export function createWorkerPool(options: RunOptions, concurrency: number): Executor {
  const pool = new Pool({ max: concurrency });
  const start = () =>
    new Promise<Thread>((resolve, reject) => {
      invariant(pool.size < concurrency, 'the pool has room for another thread');
      pool.acquire(new URL('./worker.js', import.meta.url), { workerData: options }, (error, worker) => {
        if (error === null) resolve(createThread(worker));
        else reject(error);
      });
    });
  return withTurns(createPool(start, concurrency));
}

/** Makes jobs beyond `atOnce` wait. A sweep continues one point while the runs of others occupy all threads. */
function withTurns(executor: Executor): Executor {
  const waiting: (() => void)[] = [];
  let jobs = 0;
  return {
    ...executor,
    async run(...job) {
      if (++jobs > executor.atOnce) await new Promise<void>((resolve) => waiting.push(resolve));
      try {
        return await executor.run(...job);
      } finally {
        jobs -= 1;
        waiting.shift()?.();
      }
    },
  };
}

/** @param start starts a thread; it is called only while fewer than `concurrency` threads are alive */
export function createPool(start: () => Promise<Thread>, concurrency: number): Executor {
  const idle: Thread[] = [];
  return {
    atOnce: concurrency,
    async run(job, isOver, advanced) {
      let isDropped = false;
      const continues = (clock: RunClock) => {
        advanced?.(clock);
        isDropped ||= isOver?.() === true;
        return !isDropped;
      };
      const crashes: string[] = [];
      while (crashes.length < TRIES) {
        // Retries in a fresh thread, because an earlier run may have damaged this one.
        const thread = (crashes.length === 0 ? idle.pop() : undefined) ?? (await start());
        const reply = await thread.run(job, continues);
        if (isDropped) return dropped(job);
        if (reply.kind !== 'died') idle.push(thread);
        if (reply.kind === 'threw')
          throw reply.isMistake ? new UsageError((reply.error as Error).message) : reply.error;
        if (reply.kind !== 'died') return reply;
        crashes.push(reply.why);
      }
      const [first, second] = crashes;
      const why = first === second ? `${first}, twice` : crashes.join('; then ');
      return { kind: 'lost', seed: job.seed, why };
    },
    async end() {
      await Promise.all(idle.map((thread) => thread.end()));
    },
  };
}

/** Wraps a new worker. Call it before the worker sends its first message, or that message is lost. */
function createThread(worker: Worker): Thread {
  let died: WorkerDeath | undefined;
  let why: string | undefined;
  let isEnding = false;
  /** The scenario that the thread has received last. */
  let ready: Point | undefined;
  let settle = (_: WorkerReply | WorkerDeath) => {};
  let continues = (_: RunClock) => true;
  worker.on('message', (message: WorkerReply | Advanced) => {
    // A thread that is being ended keeps its place in the pool until it has exited.
    if (isEnding) return;
    if (message.kind !== 'advanced') settle(message);
    else if (!continues(message.clock)) {
      isEnding = true;
      void worker.terminate();
    }
  });
  // Both of these errors are followed by an `exit` event.
  worker.on('error', (error: unknown) => {
    why = error instanceof Error ? `${error.name}: ${error.message}` : String(error);
  });
  worker.on('messageerror', (error) => {
    why = `its result cannot be deserialised: ${error.message}`;
    void worker.terminate();
  });
  worker.on('exit', (code) => {
    died = { kind: 'died', why: why ?? `its thread ended with exit code ${code}` };
    settle(died);
  });
  return {
    run({ point, seed }, listener) {
      continues = listener;
      if (died !== undefined) return Promise.resolve(died); // the thread exited while it was idle
      return new Promise((resolve) => {
        settle = resolve;
        const { name, scenario, modelFiles, cases, followed } = point;
        const plain =
          ready === point ? undefined : withoutKeywords({ name, scenario, modelFiles, cases, followed });
        worker.postMessage({ seed, point: plain } satisfies RunRequest);
        ready = point;
      });
    },
    // Send a message instead of calling `terminate`, so that the thread can save its code cache before it exits.
    end: () =>
      new Promise((resolve) => {
        if (died !== undefined) resolve(died);
        settle = resolve;
        worker.postMessage('end');
      }),
  };
}
