/**
 * The garbage collectors that `runtime.gc.like` can name.
 *
 * The rules for the sizes of generations are the documented defaults: see the "HotSpot Virtual Machine Garbage Collection
 * Tuning Guide" for Java 17, and "Trash talk: the Orinoco garbage collector" (v8.dev, 2019). The costs are fitted to our
 * measurements of Node.js 20.20.2 and OpenJDK 17.0.15, with a heap of 256 MiB and objects of 64 bytes.
 */
import { type Duration, MILLISECOND } from '../../kernel/time.js';

export const MIB = 1024 * 1024;
/** The only heap size that was measured. */
export const MEASURED_HEAP = 256 * MIB;
/** The cores of the machine on which the collectors were measured. */
export const MEASURED_PROCESSORS = 2;

/** Converts a cost in ms of CPU per MiB to ns per byte. */
const msPerMib = (ms: number): number => (ms * MILLISECOND) / MIB;

/** Sizes are in bytes, and costs in ns of CPU per byte. `old` is the live data and the garbage that was promoted. */
export interface Collector {
  readonly name: string;
  readonly about: string;
  readonly leavesOut: string;
  /** The resident memory of the process outside the heap. */
  readonly outsideHeap: number;
  /** The heap limit in a container with this memory limit. Absent if it was not measured. */
  readonly defaultHeap?: (memory: number) => number;
  /** How much can be allocated until the next collection. It is 0 or less if the heap is full. */
  youngSize(heap: number, old: number): number;
  /** The share of the heap above which `old` causes a full collection. */
  readonly oldShareMax: number;
  /** The threads that work in a pause. */
  threads(processors: number): number;
  /** The CPU time of each pause that does not depend on the data: on one thread, and shared by all threads. */
  readonly fixed: { readonly serial: Duration; readonly parallel: Duration };
  /** The cost of the data that survives a young collection. */
  readonly copying: number;
  /** The cost of the live data in a young collection, which must find its references to young objects. */
  readonly scanning: number;
  /** The CPU time of a full collection. */
  full(live: number, garbage: number): Duration;
  readonly marking?: ConcurrentMarking;
}

/** Finds the garbage of the old generation while the program runs. The next pause then frees it. */
interface ConcurrentMarking {
  /** The size of `old` above which a young collection starts it. `marked` is what the last marking found alive. */
  threshold(heap: number, marked: number): number;
  threads(processors: number): number;
  /** The cost of the live data in the marking, and in the pause after it. */
  readonly cost: number;
  readonly reclaiming: number;
  /** The share of the old generation that must be garbage for that pause to take place. */
  readonly garbageShareMin: number;
  /** The share of the heap above which `old` leaves that pause no room to copy to. Only a full collection then frees it. */
  readonly oldShareMax: number;
}

const V8_MARKING = msPerMib(11);
const V8_GROWTH_MIN = 8 * MIB;

const node: Collector = {
  name: 'node@20',
  about: 'Node.js 20. `heap` is `--max-old-space-size`.',
  leavesOut: 'collections in idle time, Buffers and other memory outside the heap',
  outsideHeap: 65 * MIB,
  // The young generation needs three times its size: two semi-spaces, and room for large objects.
  youngSize: (heap, old) => Math.min(13 * MIB, (heap - old) / 3),
  oldShareMax: 0.995,
  threads: () => MEASURED_PROCESSORS,
  fixed: { serial: 0, parallel: 1.2 * MILLISECOND },
  copying: msPerMib(7),
  scanning: msPerMib(0.006),
  full: (live) => V8_MARKING * live,
  marking: {
    // The heap may double, but it grows at most halfway to its limit.
    threshold: (heap, marked) => Math.min(marked + Math.max(marked, V8_GROWTH_MIN), (marked + heap) / 2),
    threads: () => MEASURED_PROCESSORS,
    cost: V8_MARKING,
    reclaiming: msPerMib(0.12),
    garbageShareMin: 0,
    oldShareMax: Infinity,
  },
};

const hotSpot = {
  outsideHeap: 45 * MIB,
  scanning: 0,
  defaultHeap: (memory) => Math.min(memory / 2, Math.max(memory / 4, 126 * MIB)),
  // Live data costs more when it is scattered among garbage, because more of it must move.
  full: (live, garbage) => live * (msPerMib(0.75) + (msPerMib(6) * garbage) / (live + garbage)),
} satisfies Partial<Collector>;

const g1Threads = (processors: number): number =>
  processors <= 8 ? processors : 8 + Math.floor(((processors - 8) * 5) / 8);

const g1: Collector = {
  ...hotSpot,
  name: 'jvm-g1@17',
  about: 'OpenJDK 17 with G1, its default with two or more processors. `heap` is `-Xmx`.',
  leavesOut:
    'the pause-time goal, the adaptive threshold for marking, humongous objects, evacuation failures',
  // G1MaxNewSizePercent is 60, G1NewSizePercent 5 and G1ReservePercent 10.
  youngSize: (heap, old) => Math.min(0.6 * heap, Math.max(0.9 * heap - old, 0.05 * heap), heap - old),
  oldShareMax: 0.95,
  threads: g1Threads,
  fixed: { serial: 1.3 * MILLISECOND, parallel: 0 },
  copying: msPerMib(5),
  marking: {
    // InitiatingHeapOccupancyPercent. Live data above it starts one marking after another.
    threshold: (heap) => 0.45 * heap,
    threads: (processors) => Math.max(1, Math.floor((g1Threads(processors) + 2) / 4)),
    cost: msPerMib(0.36),
    reclaiming: msPerMib(0.45),
    // G1MixedGCLiveThresholdPercent is 85.
    garbageShareMin: 0.15,
    // What the reserve and the smallest young generation leave. This rule is inferred: full collections were measured
    // from 75 % live data.
    oldShareMax: 0.85,
  },
};

const serial: Collector = {
  ...hotSpot,
  name: 'jvm-serial@17',
  about: 'OpenJDK 17 with the Serial collector, its default with one processor. `heap` is `-Xmx`.',
  leavesOut: 'the time that data spends in the survivor spaces',
  // NewRatio is 2 and SurvivorRatio 8, so eden is 8/30 of the heap, and one survivor space of 1/30 is always empty.
  youngSize: (heap, old) => Math.min((heap * 8) / 30, (heap * 29) / 30 - old),
  oldShareMax: 2 / 3,
  threads: () => 1,
  fixed: { serial: 0.5 * MILLISECOND, parallel: 0 },
  copying: msPerMib(9),
};

export const COLLECTORS: readonly Collector[] = [node, g1, serial];
