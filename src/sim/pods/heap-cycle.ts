/** The cycle that the heap of a long-running process repeats, if its live data is constant. */
import { sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { type Collection, Heap, type HeapSpec } from './heap.js';

/** The time between two collections. Sizes are in bytes. */
interface Stage {
  /** The heap at its start. */
  readonly heap: Heap;
  readonly allocated: number;
  /** What the heap holds at its end. */
  readonly held: number;
  readonly collection: Collection;
}

export type HeapCycle = readonly Stage[];

/** Rounds of the old generation can differ, so several are followed. The first is left out, because it starts empty. */
const ROUNDS = 4;
/** If a collection promotes less than this share of the heap, one stage stands for several collections. */
const PROMOTED_MIN = 0.0005;
const STAGES_MAX = 20_000;
/** Pauses of at least this share of the longest one count as being of its kind. */
export const ALIKE = 0.8;

/** Assumes that each concurrent marking ends before the next collection, as it does unless the load is high. */
export function heapCycleOf(spec: HeapSpec, live: number): HeapCycle {
  const promoted = spec.kept * new Heap(spec, live).youngSize(live);
  const stride = promoted === 0 ? 1 : Math.max(1, (PROMOTED_MIN * spec.limit) / promoted);
  const heap = new Heap({ ...spec, kept: stride * spec.kept }, live);
  const stages: Stage[] = [];
  for (let i = 0, round = 0; round <= ROUNDS && i < STAGES_MAX; i++) {
    const before = heap.copy(spec);
    const young = heap.youngSize(live);
    const collection = heap.collect(live);
    if (collection.marking !== undefined) heap.markingEnded();
    const held = live + before.garbage + young;
    if (round > 0) stages.push({ heap: before, allocated: stride * young, held, collection });
    if (heap.garbage <= before.garbage) round++;
  }
  return stages;
}

/** The most that the heap holds, in bytes. */
export const residentIn = (cycle: HeapCycle): number =>
  cycle.reduce((most, { held }) => Math.max(most, held), 0);

/** The heap after this share of the cycle's allocation, from 0 to 1. Copy it before use. */
export function heapAt(cycle: HeapCycle, share: number): Heap {
  let left = share * sumOf(cycle, ({ allocated }) => allocated);
  for (const { heap, allocated } of cycle) {
    left -= allocated;
    if (left < 0) return heap;
  }
  return cycle.at(-1)!.heap;
}

/** The length of a pause under a CPU limit, which may be `Infinity`. */
export const lengthOf = ({ pause }: Collection, cores: number): Duration =>
  sumOf(pause, ({ work, threads }) => work / Math.min(threads, cores));

export interface LongestPause {
  readonly length: Duration;
  /** The bytes that are allocated between two such pauses. */
  readonly everyBytes: number;
  readonly collection: Collection;
  /** The heap after it. Copy it before use. */
  readonly after: Heap;
}

/** @param cores the CPU limit, or `Infinity` */
export function longestPauseIn(cycle: HeapCycle, cores: number): LongestPause {
  const lengths = cycle.map(({ collection }) => lengthOf(collection, cores));
  const length = lengths.reduce((most, each) => Math.max(most, each), 0);
  const count = lengths.filter((each) => each >= ALIKE * length).length;
  const index = lengths.indexOf(length);
  return {
    length,
    everyBytes: sumOf(cycle, ({ allocated }) => allocated) / count,
    collection: cycle[index]!.collection,
    after: cycle[(index + 1) % cycle.length]!.heap,
  };
}
