/**
 * Executes runs in worker threads, one run at a time in each.
 *
 * Each thread is acquired once and reused, because worker-threads-pool starts a new thread for every `acquire`. The
 * package swallows errors, so this module listens for them directly. Acquiring more than `max` threads would block.
 * Threads are stopped individually, because the package's `destroy` uses a deprecated call.
 */

import type { Worker } from 'node:worker_threads';
import Pool from 'worker-threads-pool';
import type { LostRun, Point, RunOptions } from '../../experiment/run/job.js';
import type { Outcome } from '../../experiment/run/runs.js';
import { dropped, type Executor, type Job } from '../../experiment/run/runs.js';
import type { ClockListener, RunClock } from '../../experiment/run/simulate/clock-listener.js';
import { put } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import { UsageError } from '../../kernel/thrown.js';
import { withoutKeywords } from '../../language/outside.js';
import { claim, isWithWorker, type Ticket } from './ticket.js';
import type { Advanced, RunRequest, WorkerReply } from './worker.js';

/** A worker thread. Requests are served in order. Each gets a reply, which is `Died` if the thread has exited. */
export interface Thread {
  /** @param continues receives the simulated time of a long run; if it returns false, the thread is terminated */
  run(job: Job, continues: (clock: RunClock) => boolean, ticket?: Ticket): Promise<WorkerReply | WorkerDeath>;
  end(): Promise<unknown>;
}

export interface WorkerDeath {
  readonly kind: 'died';
  readonly why: string;
}

export interface WorkerPool extends Executor {
  /**
   * Queues a job in one thread, which runs it unless its ticket has been claimed by then. The outcome is then `undefined`.
   *
   * @param lane names the queue. Each has a thread of its own, and keeps it if possible.
   */
  offer(
    job: Job,
    ticket: Ticket,
    isOver?: () => boolean,
    advanced?: ClockListener,
    lane?: string,
  ): Promise<Outcome | undefined>;
}

const TRIES = 2;

/** @param concurrency number of threads, at least 1 */
export function createWorkerPool(options: RunOptions, concurrency: number): WorkerPool {
  const pool = new Pool({ max: concurrency });
  const start = () =>
    new Promise<Thread>((resolve, reject) => {
      invariant(pool.size < concurrency, 'the pool has room for another thread');
      pool.acquire(new URL('./worker.js', import.meta.url), { workerData: options }, (error, worker) => {
        if (error === null) resolve(createThread(worker));
        else reject(error);
      });
    });
  return createPool(start, concurrency);
}

/** @param start starts a thread; it is called only while fewer than `concurrency` threads are alive */
export function createPool(start: () => Promise<Thread>, concurrency: number): WorkerPool {
  const idle: Thread[] = [];
  const turns = createTurns(concurrency);
  /** The thread of each lane, while it has offered jobs. */
  const lanes = new Map<string, { readonly thread: Promise<Thread>; jobs: number }>();
  const lastLanes = new WeakMap<Thread, string>();
  /** If the lane's thread is not idle, the index is -1, which takes the last one. */
  const idleFor = (lane: string) =>
    idle.splice(
      idle.findIndex((each) => lastLanes.get(each) === lane),
      1,
    )[0];
  const unfinished = new Set<Promise<unknown>>();
  const tracked = <T>(work: Promise<T>): Promise<T> => {
    const own = work.finally(() => unfinished.delete(own));
    unfinished.add(own);
    return own;
  };
  const run: Executor['run'] = async (job, isOver, advanced) => {
    await turns.take();
    try {
      const crashes: string[] = [];
      while (crashes.length < TRIES) {
        // Retries in a fresh thread, because an earlier run may have damaged this one.
        const thread = (crashes.length === 0 ? idle.pop() : undefined) ?? (await start());
        const reply = await replyOf(thread, job, isOver, advanced);
        if (reply.kind !== 'died' && reply.kind !== 'lost') idle.push(thread);
        if (reply.kind !== 'died') return outcomeOf(reply)!;
        crashes.push(reply.why);
      }
      const [first, second] = crashes;
      return {
        kind: 'lost',
        seed: job.seed,
        why: first === second ? `${first}, twice` : crashes.join('; then '),
      };
    } finally {
      turns.release();
    }
  };
  const offer: WorkerPool['offer'] = async (job, ticket, isOver, advanced, lane = '') => {
    const own =
      lanes.get(lane) ??
      put(lanes, lane, { thread: turns.take().then(() => idleFor(lane) ?? start()), jobs: 0 });
    own.jobs += 1;
    const thread = await own.thread;
    lastLanes.set(thread, lane);
    const reply = await replyOf(thread, job, isOver, advanced, ticket);
    const isGone = reply.kind === 'died' || reply.kind === 'lost';
    if (lanes.get(lane) === own && (--own.jobs === 0 || isGone)) {
      lanes.delete(lane);
      if (!isGone) idle.push(thread);
      turns.release();
    }
    if (reply.kind !== 'died') return outcomeOf(reply);
    if (!claim(ticket, 'worker') && !isWithWorker(ticket)) return undefined;
    return isOver?.() ? dropped(job) : run(job, isOver, advanced);
  };
  return {
    atOnce: concurrency,
    run: (...job) => tracked(run(...job)),
    offer: (...job) => tracked(offer(...job)),
    async end() {
      await Promise.allSettled(unfinished);
      await Promise.all(idle.map((thread) => thread.end()));
    },
  };
}

/** Makes jobs beyond a number wait. A sweep continues one point while the runs of others occupy all threads. */
function createTurns(atOnce: number) {
  const waiting: (() => void)[] = [];
  let jobs = 0;
  return {
    take: () => new Promise<void>((resolve) => (++jobs > atOnce ? waiting.push(resolve) : resolve())),
    release() {
      jobs -= 1;
      waiting.shift()?.();
    },
  };
}

/** A job that is over ends its thread, and is dropped. */
async function replyOf(
  thread: Thread,
  job: Job,
  isOver?: () => boolean,
  advanced?: ClockListener,
  ticket?: Ticket,
) {
  let isDropped = false;
  const continues = (clock: RunClock) => {
    advanced?.(clock);
    isDropped ||= isOver?.() === true;
    return !isDropped;
  };
  const reply = await thread.run(job, continues, ticket);
  return isDropped ? dropped(job) : reply;
}

function outcomeOf(reply: WorkerReply | LostRun): Outcome | undefined {
  if (reply.kind === 'threw')
    throw reply.isMistake ? new UsageError((reply.error as Error).message) : reply.error;
  return reply.kind === 'passed over' ? undefined : reply;
}

/** Wraps a new worker. Call it before the worker sends its first message, or that message is lost. */
function createThread(worker: Worker): Thread {
  let died: WorkerDeath | undefined;
  let why: string | undefined;
  let isEnding = false;
  /** The scenario that the thread has received last. */
  let ready: Point | undefined;
  const pending: { settle(reply: WorkerReply | WorkerDeath): void; continues?(clock: RunClock): boolean }[] =
    [];
  worker.on('message', (message: WorkerReply | Advanced) => {
    // A thread that is being ended keeps its place in the pool until it has exited.
    if (isEnding) return;
    if (message.kind !== 'advanced') pending.shift()?.settle(message);
    else if (pending[0]?.continues?.(message.clock) === false) {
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
    for (const { settle } of pending.splice(0)) settle(died);
  });
  return {
    run({ point, seed }, continues, ticket) {
      if (died !== undefined) return Promise.resolve(died); // the thread exited while it was idle
      return new Promise((resolve) => {
        pending.push({ settle: resolve, continues });
        const { name, scenario, modelFiles, cases, followed } = point;
        const plain =
          ready === point ? undefined : withoutKeywords({ name, scenario, modelFiles, cases, followed });
        worker.postMessage({ seed, point: plain, ticket } satisfies RunRequest);
        ready = point;
      });
    },
    // Send a message instead of calling `terminate`, so that the thread can save its code cache before it exits.
    end: () =>
      new Promise((resolve) => {
        if (died !== undefined) resolve(died);
        pending.push({ settle: resolve });
        worker.postMessage('end');
      }),
  };
}
