/**
 * Executes runs in worker threads, one run at a time in each.
 *
 * worker-threads-pool starts one thread per `acquire` and swallows errors, so each thread is acquired once and kept,
 * and we listen for errors ourselves. Never acquires more than `max` threads, because that would wait for a thread to
 * end (`maxWaiting: 0` means no limit). Threads are ended one by one, because `destroy` uses a deprecated call.
 */
import type { Worker } from 'node:worker_threads';
import Pool from 'worker-threads-pool';
import type { Point, RunOptions } from '../../experiment/run-one.js';
import type { Executor, Job } from '../../experiment/runs.js';
import { invariant } from '../../kernel/invariant.js';
import { withoutKeywords } from '../../language/outside.js';
import type { RunRequest, WorkerReply } from './worker.js';

/** A worker thread. Every request gets a reply, which is `Died` if the thread has exited. */
export interface Thread {
  ask(job: Job): Promise<WorkerReply | Died>;
  end(): Promise<unknown>;
}

export interface Died {
  readonly kind: 'died';
  readonly why: string;
}

const TRIES = 2;

/** @param atOnce number of threads, at least 1 */
export function createWorkerPool(options: RunOptions, atOnce: number): Executor {
  const pool = new Pool({ max: atOnce });
  const start = () =>
    new Promise<Thread>((resolve, reject) => {
      invariant(pool.size < atOnce, 'a thread is started only where one is missing');
      pool.acquire(new URL('./worker.js', import.meta.url), { workerData: options }, (error, worker) => {
        if (error === null) resolve(createThread(worker));
        else reject(error);
      });
    });
  return createPool(start, atOnce);
}

/** @param start called while fewer than `atOnce` threads are alive */
export function createPool(start: () => Promise<Thread>, atOnce: number): Executor {
  const idle: Thread[] = [];
  return {
    atOnce,
    async run(job) {
      const deaths: string[] = [];
      while (deaths.length < TRIES) {
        // Retries in a fresh thread, because an earlier run may have damaged this one.
        const thread = (deaths.length === 0 ? idle.pop() : undefined) ?? (await start());
        const reply = await thread.ask(job);
        if (reply.kind !== 'died') idle.push(thread);
        if (reply.kind === 'threw') throw reply.error;
        if (reply.kind !== 'died') return reply;
        deaths.push(reply.why);
      }
      const [first, second] = deaths;
      const why = first === second ? `${first}, twice` : deaths.join('; then ');
      return { kind: 'lost', seed: job.seed, why };
    },
    async end() {
      await Promise.all(idle.map((thread) => thread.end()));
    },
  };
}

/** Must be called before the thread can send anything. */
function createThread(worker: Worker): Thread {
  let died: Died | undefined;
  let why: string | undefined;
  /** The scenario that the thread has received last. */
  let ready: Point | undefined;
  let settle = (_: WorkerReply | Died) => {};
  worker.on('message', (reply: WorkerReply) => settle(reply));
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
    ask({ point, seed }) {
      if (died !== undefined) return Promise.resolve(died); // between two runs
      return new Promise((resolve) => {
        settle = resolve;
        const { name, scenario, modelFiles, cases, followed } = point;
        const plain =
          ready === point ? undefined : withoutKeywords({ name, scenario, modelFiles, cases, followed });
        worker.postMessage({ seed, point: plain } satisfies RunRequest);
        ready = point;
      });
    },
    // A thread that is terminated does not save its code cache.
    end: () =>
      new Promise((resolve) => {
        if (died !== undefined) resolve(died);
        settle = resolve;
        worker.postMessage('end');
      }),
  };
}
