/**
 * Executes runs on other machines: in chunks, through a queue.
 *
 * Runs that are requested together travel together, as many as take half a second. A chunk whose workers died twice is
 * sent again seed by seed, so that the seed that kills them is found.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import type { Point, RunOptions } from '../experiment/run-one.js';
import type { Executor, Job, Outcome } from '../experiment/runs.js';
import { withoutWords } from '../language/outside.js';
import { connect, threadsOf } from './connect.js';
import { type Modules, packModules } from './modules.js';
import { packChunk, type SentPoint, unpackOutcomes } from './packet.js';

/** Aim for the duration of a chunk, ms: the queue costs about 2 ms for each. */
const CHUNK_MS = 500;
const CHUNK_MAX = 1000;
/** Chunks per thread that are in the queue, so that no thread waits for the sender. */
const AHEAD = 3;
/** How often a seed may end its worker before it counts as lost. */
const DEATHS_MAX = 2;
/** How often the sender counts the workers, and looks for results that it missed, ms. */
const LOOK_EVERY_MS = 2000;

/** A run that was requested and has no outcome yet. */
interface Waiting {
  readonly job: Job;
  readonly settle: (outcome: Outcome) => void;
  readonly fail: (error: Error) => void;
  deaths: number;
}

/** What to do with the result of a chunk. */
interface Chunk {
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** @param tell prints a line, such as that there are no workers yet */
export async function createFleet(
  url: string,
  options: RunOptions,
  tell: (line: string) => void,
): Promise<Executor> {
  const { bull, connection, name } = await connect(url);
  const queue = new bull.Queue(name, { connection });
  const events = new bull.QueueEvents(name, { connection });
  // Both reconnect.
  queue.on('error', () => {});
  events.on('error', () => {});
  const modules = new Map<string, Promise<Modules>>();
  const waiting = new Set<Waiting>();
  /** Those that are not in a chunk yet. */
  let pending: Waiting[] = [];
  /** Those in the queue, by id. */
  const chunks = new Map<string, Chunk>();
  let threads = 0;
  /** How long a run takes, ms, as far as known. */
  let msPerRun = CHUNK_MS;

  const look = async () => {
    const workers = await queue.getWorkers();
    threads = workers.reduce((sum, worker) => sum + threadsOf(worker.rawname ?? worker.name ?? ''), 0);
  };
  const size = () => Math.max(1, Math.min(CHUNK_MAX, Math.round(CHUNK_MS / msPerRun)));

  const flush = () => {
    const all = pending;
    pending = [];
    while (all.length > 0) void send(all.splice(0, size()));
  };

  /** What a point loads from outside is read once. */
  const pack = async ({ name: title, scenario, cases, followed, modelFiles }: Point): Promise<SentPoint> => {
    const key = JSON.stringify(modelFiles);
    const packed = modules.get(key) ?? packModules(modelFiles);
    modules.set(key, packed);
    return { ...withoutWords({ name: title, scenario, cases, followed }), modules: await packed };
  };

  const send = async (chunk: readonly Waiting[]): Promise<void> => {
    try {
      const points = [...new Set(chunk.map(({ job }) => job.point))];
      const runs = chunk.map(({ job: { point, seed } }) => ({ point: points.indexOf(point), seed }));
      const data = packChunk({ options, points: await Promise.all(points.map(pack)), runs });
      const result = await execute(data);
      const { outcomes, took } = unpackOutcomes(
        result,
        runs.map(({ seed }) => seed),
      );
      msPerRun = Math.max(0.01, took / runs.length);
      for (const [i, each] of chunk.entries()) settle(each, outcomes[i]!);
    } catch (error) {
      again(chunk, error as Error);
    }
  };

  /** Adds a chunk to the queue, and returns its result. */
  const execute = (data: string): Promise<unknown> =>
    new Promise((resolve, reject) => {
      const jobId = randomUUID();
      chunks.set(jobId, { resolve, reject });
      const kept = { age: 600 };
      queue.add('runs', data, { jobId, removeOnComplete: kept, removeOnFail: kept }).catch(reject);
    });
  const ended = (id: string, how: (chunk: Chunk) => void): void => {
    const chunk = chunks.get(id);
    if (chunk === undefined) return; // another sender's
    chunks.delete(id);
    how(chunk);
    remove(id);
  };
  events.on('completed', ({ jobId, returnvalue }) => ended(jobId, ({ resolve }) => resolve(returnvalue)));
  events.on('failed', ({ jobId, failedReason }) =>
    ended(jobId, ({ reject }) => reject(new Error(failedReason))),
  );
  /** Removes a chunk from the queue; a worker that has begun it completes it in vain. */
  const remove = (id: string): void => void queue.remove(id).catch(() => {});

  const settle = (each: Waiting, outcome: Outcome): void => {
    waiting.delete(each);
    each.settle(outcome);
  };

  const again = (chunk: readonly Waiting[], error: Error): void => {
    const workerDied = /stalled/.test(error.message);
    // Some may have been dropped meanwhile.
    for (const each of chunk.filter((one) => waiting.has(one))) {
      if (chunk.length === 1) each.deaths++;
      if (!workerDied) {
        waiting.delete(each);
        each.fail(error);
      } else if (each.deaths < DEATHS_MAX) void send([each]);
      else settle(each, { kind: 'lost', seed: each.job.seed, why: 'its worker died each time' });
    }
  };

  await look();
  if (threads === 0) tell(`no worker yet; start some with: foretell worker --redis ${withoutPassword(url)}`);
  while (threads === 0) {
    await setTimeout(LOOK_EVERY_MS / 4);
    await look();
  }
  /** In case that an event was missed, as when Redis restarts. */
  const collect = async () => {
    for (const id of chunks.keys()) {
      const found = await queue.getJob(id);
      if (found?.finishedOn === undefined) continue;
      const { returnvalue, failedReason } = found;
      ended(id, ({ resolve, reject }) =>
        failedReason === undefined ? resolve(returnvalue) : reject(new Error(failedReason)),
      );
    }
  };
  const looking = setInterval(() => {
    look()
      .then(collect)
      .catch(() => {}); // Redis may be away
  }, LOOK_EVERY_MS);

  return {
    get atOnce() {
      return Math.max(1, threads) * AHEAD * size();
    },
    run: (job) =>
      new Promise<Outcome>((resolve, fail) => {
        const each = { job, settle: resolve, fail, deaths: 0 };
        waiting.add(each);
        if (pending.push(each) === 1) setImmediate(flush);
      }),
    drop() {
      for (const id of chunks.keys()) remove(id);
      chunks.clear();
      pending = [];
      for (const each of waiting) settle(each, { kind: 'lost', seed: each.job.seed, why: 'not needed' });
    },
    async end() {
      clearInterval(looking);
      await Promise.all([queue.close(), events.close()]);
    },
  };
}

const withoutPassword = (url: string): string => url.replace(/\/\/[^@/]*@/, '//…@');
