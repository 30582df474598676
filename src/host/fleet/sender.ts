/**
 * Executes runs on other machines. Runs are sent through a queue, in chunks that take about half a second each.
 *
 * If two workers die on a chunk, its seeds are sent again one by one. If two workers die on a single seed, it is sent
 * once more while nothing else runs, because a run in another thread may have killed them. If the workers die again,
 * the run is reported as lost.
 */
import type { Point, RunOptions } from '../../experiment/run/job.js';
import { dropped, type Executor, type Job, type Outcome } from '../../experiment/run/runs.js';
import { sumOf } from '../../kernel/collect.js';
import { UsageError } from '../../kernel/thrown.js';
import { withoutKeywords } from '../../language/outside.js';
import { type Modules, packModules } from './modules.js';
import { packChunk, type SentPoint, unpackOutcomes } from './packet.js';
import type { ChunkQueue } from './queue.js';

/** Target duration of a chunk, ms. The queue adds about 2 ms per chunk. */
const CHUNK_MS = 500;
/** The number of chunks in flight per worker thread. Extra chunks keep the threads from becoming idle. */
const CHUNKS_PER_THREAD = 3;
/**
 * The maximum total size of the outcomes of all runs in flight, in bytes. `runAll` may buffer twice as many outcomes
 * while it waits for a slow run.
 */
const IN_FLIGHT_BYTES = 36 * 2 ** 20;
/** Limit for the outcomes of a chunk, bytes. */
const CHUNK_BYTES = IN_FLIGHT_BYTES / 3;
/** How often the sender checks whether the command has ended while no worker is connected, ms. */
const CHECK_EVERY_MS = 250;

/** A run that was requested and has no outcome yet. */
interface Waiting {
  readonly job: Job;
  readonly isOver: (() => boolean) | undefined;
  readonly resolve: (outcome: Outcome) => void;
  readonly reject: (error: unknown) => void;
}

type Chunk = readonly Waiting[];

export function createFleet(queue: ChunkQueue, options: RunOptions): Executor {
  const pack = createPacker(options);
  /** Runs that are not in a chunk yet. */
  const pending: Waiting[] = [];
  /** Runs that are suspected of crashing workers. Each is retried while no other run is in flight. */
  const suspects: Waiting[] = [];
  const sent = new Set<Chunk>();
  let alone: Chunk = [];
  let cost: Cost = { ms: CHUNK_MS, bytes: 1 };
  const threads = () => threadsOf(queue);
  const size = () => chunkSize(cost);
  const all = () => [...[...sent].flat(), ...suspects, ...pending];
  const lose = ({ job: { seed }, resolve }: Waiting, why: string) => resolve({ kind: 'lost', seed, why });

  const flush = () => {
    if (suspects.length > 0 && sent.size === 0) {
      alone = suspects.splice(0, 1);
      void send(alone);
    }
    if (suspects.length > 0 || sent.has(alone)) return;
    // While all threads have work, an incomplete chunk is held back until more runs fill it.
    while (pending.length >= (sent.size < threads() ? 1 : size())) void send(pending.splice(0, size()));
  };

  const send = async (chunk: Chunk): Promise<void> => {
    sent.add(chunk);
    try {
      const reply = await queue.execute(await pack(chunk.map(({ job }) => job)));
      if (!sent.has(chunk)) return; // the chunk was cancelled by `drop`
      if (reply.kind === 'failed') throw new UsageError(`a worker could not run the scenario: ${reply.why}`);
      if (reply.kind === 'done') accept(chunk, reply.result);
      else again(chunk);
    } catch (error) {
      for (const { reject } of chunk) reject(error);
    }
    sent.delete(chunk);
    setImmediate(flush);
  };

  const accept = (chunk: Chunk, result: unknown): void => {
    const { outcomes, took, bytes } = unpackOutcomes(
      result,
      chunk.map(({ job }) => job.seed),
    );
    cost = { ms: took / outcomes.length, bytes: bytes / outcomes.length };
    for (const [i, outcome] of outcomes.entries()) chunk[i]!.resolve(outcome);
    for (let i = outcomes.length; i < chunk.length; i += size()) void send(chunk.slice(i, i + size()));
  };

  const again = (chunk: Chunk): void => {
    if (chunk === alone) lose(chunk[0]!, 'its worker died on every attempt');
    else if (chunk.length === 1) suspects.push(...chunk);
    else for (const each of chunk) void send([each]);
  };

  const drop = () => {
    for (const { job, resolve } of all()) resolve(dropped(job));
    queue.clear();
    sent.clear();
    [pending.length, suspects.length] = [0, 0];
  };

  const checking = setInterval(() => {
    if (queue.workers.length === 0 && all()[0]?.isOver?.()) drop();
  }, CHECK_EVERY_MS);

  return {
    get atOnce() {
      return runsInFlight(cost, threads());
    },
    get workers() {
      return queue.workers.length;
    },
    run: (job, isOver) =>
      new Promise<Outcome>((resolve, reject) => {
        if (pending.push({ job, isOver, resolve, reject }) === 1) setImmediate(flush);
      }),
    drop,
    end() {
      clearInterval(checking);
      return queue.end();
    },
  };
}

/** The mean time and result size of a run in the last chunk. */
interface Cost {
  readonly ms: number;
  readonly bytes: number;
}

const chunkSize = ({ ms, bytes }: Cost): number => Math.ceil(Math.min(CHUNK_MS / ms, CHUNK_BYTES / bytes));

const threadsOf = ({ workers }: ChunkQueue): number =>
  Math.max(
    1,
    sumOf(workers, ({ threads }) => threads),
  );

function runsInFlight(cost: Cost, threads: number): number {
  const fitting = Math.floor(IN_FLIGHT_BYTES / cost.bytes);
  return Math.max(2 * threads, Math.min(fitting, threads * CHUNKS_PER_THREAD * chunkSize(cost)));
}

/** Packs jobs into a chunk. The user's modules are read only once. */
function createPacker(options: RunOptions): (jobs: readonly Job[]) => Promise<string> {
  const modules = new Map<string, Promise<Modules>>();
  const pack = async ({ name, scenario, cases, followed, modelFiles }: Point): Promise<SentPoint> => {
    const key = JSON.stringify(modelFiles);
    const packed = modules.get(key) ?? packModules(modelFiles);
    modules.set(key, packed);
    return { ...withoutKeywords({ name, scenario, cases, followed }), modules: await packed };
  };
  return async (jobs) => {
    const points = [...new Set(jobs.map(({ point }) => point))];
    const runs = jobs.map(({ point, seed }) => ({ point: points.indexOf(point), seed }));
    return packChunk({ options, points: await Promise.all(points.map(pack)), runs });
  };
}
