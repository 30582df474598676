/** Submits chunks (batches of runs) to the job queue, collects their results, and tracks the connected workers. */
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { UsageError } from '../../kernel/thrown.js';
import { connect, type Fleet } from './connect.js';
import { EVENTS_MAX, KEPT_S } from './expiry.js';
import { type SeenWorker, workersAt } from './roster.js';

/** The reply to a chunk. `stalled` means that two workers died while they were processing it. */
export type Reply =
  | { readonly kind: 'done'; readonly result: unknown }
  | { readonly kind: 'stalled' }
  | { readonly kind: 'failed'; readonly why: string };

export interface ChunkQueue {
  /** The connected workers that have this build. The list is empty while Redis is unreachable. */
  readonly workers: readonly SeenWorker[];
  /** Rejects with a `UsageError` if Redis keeps refusing commands. */
  execute(data: string): Promise<Reply>;
  /** Removes all pending chunks without replying. Workers finish the chunks they have started, but the results are ignored. */
  clear(): void;
  end(): Promise<void>;
}

/** How long to wait at startup for Redis, in ms. The same limit applies if all connected workers have a different build. */
const TIMEOUT_MS = 5000;
/** How often the sender counts the workers, and looks for results that it missed, ms. */
const POLL_EVERY_MS = 1000;
/** Lets BullMQ remove uncollected jobs from its sets of finished jobs, which do not expire while the queue is in use. */
const KEPT = { age: KEPT_S };

interface Pending {
  readonly data: string;
  readonly reply: (reply: Reply) => void;
  readonly reject: (error: unknown) => void;
}

/** Throws a `UsageError` if Redis cannot be used, or if all workers have another build. */
export async function openQueue(url: string, printLine: (line: string) => void): Promise<ChunkQueue> {
  const fleet = await connect(url, printLine, TIMEOUT_MS);
  const { bull, connection, name, build, refusals, touch } = fleet;
  let seen = await firstWorkers(fleet);
  const queue = new bull.Queue(name, { connection, streams: { events: { maxLen: EVENTS_MAX } } });
  const events = new bull.QueueEvents(name, { connection });
  queue.on('error', refusals.note);
  events.on('error', refusals.note);
  await events.waitUntilReady();
  const chunks = new Map<string, Pending>();
  const { lasting } = refusals;
  const rejectAll = () => {
    for (const { reject } of chunks.values()) reject(lasting.reason);
  };
  lasting.addEventListener('abort', rejectAll);
  const closing = new AbortController();
  let lastLine: string | undefined;
  const reportOnce = (line: string | undefined) => {
    if (line !== undefined && line !== lastLine) printLine(line);
    lastLine = line;
  };

  const add = (jobId: string, data: string) =>
    queue.add('runs', data, { jobId, removeOnComplete: KEPT, removeOnFail: KEPT }).then(() => touch([jobId]));
  const remove = (id: string): void => {
    if (chunks.delete(id)) queue.remove(id).catch(() => {});
  };
  /** Handles a completed or failed job. Jobs that other commands submitted to the same queue are ignored. */
  const ended = (id: string, result: unknown, why?: string): void => {
    chunks.get(id)?.reply(replyOf(result, why));
    remove(id);
  };
  events.on('completed', ({ jobId, returnvalue }) => ended(jobId, returnvalue));
  events.on('failed', ({ jobId, failedReason }) => ended(jobId, undefined, failedReason));

  /** Polls the state of a chunk and resubmits it if it is missing. A Redis restart can lose both jobs and events. */
  const check = async (id: string, data: string) => {
    const state = await queue.getJobState(id);
    if (!chunks.has(id)) return;
    if (state === 'unknown') await add(id, data);
    const job = state === 'completed' || state === 'failed' ? await queue.getJob(id) : undefined;
    if (job !== undefined) ended(id, job.returnvalue, job.failedReason);
  };
  const poll = async () => {
    await setTimeout(POLL_EVERY_MS, undefined, closing);
    await touch([...chunks.keys()]);
    seen = await workersAt(connection);
    await Promise.all([...chunks].map(([id, { data }]) => check(id, data)));
    reportOnce(missingWorkers(fleet, seen));
  };
  const pollUntilClosed = async () => {
    while (!closing.signal.aborted)
      await poll().catch((error: Error) => {
        if (!closing.signal.aborted && !refusals.note(error))
          reportOnce(`${fleet.address}: ${error.message}; trying again`);
      });
  };
  reportOnce(missingWorkers(fleet, seen));
  void pollUntilClosed();

  return {
    get workers() {
      return connection.status === 'ready' ? seen.filter((worker) => worker.build === build) : [];
    },
    execute: (data) =>
      new Promise((reply, reject) => {
        lasting.throwIfAborted();
        const id = randomUUID();
        chunks.set(id, { data, reply, reject });
        add(id, data).catch(refusals.note); // if this fails, `check` resubmits the chunk
      }),
    clear() {
      for (const id of chunks.keys()) remove(id);
    },
    async end() {
      closing.abort();
      // These calls may never complete if Redis is unreachable.
      const closed = Promise.allSettled([events.close(), touch([]).then(() => queue.close())]);
      await Promise.race([closed, setTimeout(POLL_EVERY_MS, undefined, { ref: false })]);
      connection.disconnect();
    },
  };
}

function replyOf(result: unknown, why: string | undefined): Reply {
  if (why === undefined) return { kind: 'done', result };
  return why.startsWith('job stalled') ? { kind: 'stalled' } : { kind: 'failed', why };
}

async function firstWorkers(fleet: Fleet): Promise<readonly SeenWorker[]> {
  try {
    for (const until = performance.now() + TIMEOUT_MS; ; await setTimeout(POLL_EVERY_MS / 4)) {
      const seen = await workersAt(fleet.connection);
      const missing = missingWorkers(fleet, seen);
      if (seen.length === 0 || missing === undefined) return seen;
      if (performance.now() > until) throw new UsageError(missing);
    }
  } catch (error) {
    fleet.connection.disconnect();
    throw error instanceof UsageError
      ? error
      : new UsageError(`${fleet.address}: ${(error as Error).message}`);
  }
}

/** The message to print if no worker has this build. */
function missingWorkers({ address, build }: Fleet, seen: readonly SeenWorker[]): string | undefined {
  const builds = [...new Set(seen.map((worker) => worker.build))].toSorted();
  if (builds.includes(build)) return undefined;
  return builds.length === 0
    ? `waiting for workers; start some with: foretell worker --on ${address}`
    : `${address}: the workers run a different build of Foretell (${builds.join(', ')}) than this command (${build}); install the same version on all machines, and restart the workers`;
}
