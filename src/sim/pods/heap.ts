/**
 * A generational heap: when it is collected, and what each collection costs. It knows nothing of time.
 *
 * Allocation fills the young generation. A young collection copies the share that is kept, which replaces as much
 * long-lived data and so leaves garbage in the old generation. Concurrent marking or a full collection frees that garbage.
 */
import type { Duration } from '../../kernel/time.js';
import { type Collector, MEASURED_PROCESSORS } from './collectors.js';
import { collectorOf } from './gc-settings.js';
import type { PodSpec } from './resources.js';

/** Sizes are in bytes. */
export interface HeapSpec {
  readonly collector: Collector;
  readonly limit: number;
  readonly allocation: number;
  readonly kept: number;
  /** The number of processors that the runtime sees. */
  readonly processors: number;
}

/** CPU time, and the number of threads that share it. */
export interface GcWork {
  readonly work: Duration;
  readonly threads: number;
}

export interface Collection {
  readonly isFull: boolean;
  /** The consecutive phases during which the program is stopped. */
  readonly pause: readonly GcWork[];
  /** Starts after the pause. Call {@link Heap.markingEnded} when it is done. */
  readonly marking: GcWork | undefined;
}

/** Bounds the number of collections of a heap that is almost full. */
const YOUNG_SHARE_MIN = 0.001;

/** The heap limit in bytes, or `undefined` without `runtime.gc`. */
export function heapLimitOf({ resources, runtime }: PodSpec): number | undefined {
  const gc = runtime?.gc;
  return gc && (gc.heap ?? collectorOf(gc).defaultHeap!(resources!.limits.memory!));
}

/**
 * Returns `undefined` without `runtime.gc`. As in a container, the runtime sees its CPU limit rounded up.
 *
 * @param cores the cores of the model, or `Infinity` if it does not limit them
 */
export function heapSpecOf(pod: PodSpec, cores: number): HeapSpec | undefined {
  const gc = pod.runtime?.gc;
  if (gc === undefined) return undefined;
  const processors = Math.ceil(pod.resources?.limits.cpu ?? (cores < Infinity ? cores : MEASURED_PROCESSORS));
  const { allocation, kept } = gc;
  return { collector: collectorOf(gc), limit: heapLimitOf(pod)!, allocation, kept, processors };
}

/** Whether this much live data leaves no room to allocate. */
export const isExhausted = ({ collector, limit }: Pick<HeapSpec, 'collector' | 'limit'>, live: number) =>
  collector.youngSize(limit, live) <= 0;

export class Heap {
  /** The dead data in the old generation. */
  garbage = 0;
  /** The part of the garbage that the latest marking finds. */
  private found = 0;
  private marking: 'idle' | 'running' | 'done' = 'idle';

  /** @param marked the live data at the latest marking, or at the start */
  constructor(
    private readonly spec: HeapSpec,
    private marked: number,
  ) {}

  /** A heap with these settings in the same state. */
  copy(spec: HeapSpec): Heap {
    const heap = new Heap(spec, this.marked);
    heap.garbage = this.garbage;
    heap.found = this.found;
    heap.marking = this.marking;
    return heap;
  }

  /** The bytes that can be allocated between two collections. */
  youngSize(live: number): number {
    const { collector, limit } = this.spec;
    return Math.max(YOUNG_SHARE_MIN * limit, collector.youngSize(limit, live + this.garbage));
  }

  /** Collects a young generation that is full. */
  collect(live: number): Collection {
    const { collector, limit, kept, processors } = this.spec;
    const survivors = kept * this.youngSize(live);
    this.garbage += survivors;
    const young = collector.copying * survivors + collector.scanning * live + this.reclaim(live);
    const isFull = live + this.garbage > collector.oldShareMax * limit;
    const work = isFull ? this.compact(live) : young;
    const pause = [
      { work: collector.fixed.serial, threads: 1 },
      { work: collector.fixed.parallel + work, threads: collector.threads(processors) },
    ];
    return {
      isFull,
      pause: pause.filter((phase) => phase.work > 0),
      marking: isFull ? undefined : this.startMarking(live),
    };
  }

  markingEnded(): void {
    this.marking = 'done';
  }

  /** Frees the garbage that a marking has found, if that is worthwhile and possible, and returns the cost. */
  private reclaim(live: number): Duration {
    if (this.marking !== 'done') return 0;
    this.marking = 'idle';
    const { reclaiming, garbageShareMin, oldShareMax } = this.spec.collector.marking!;
    if (this.found < garbageShareMin * (live + this.found)) return 0;
    if (live + this.found > oldShareMax * this.spec.limit) return 0;
    this.garbage -= this.found;
    return reclaiming * live;
  }

  private compact(live: number): Duration {
    const work = this.spec.collector.full(live, this.garbage);
    this.garbage = 0;
    this.found = 0;
    this.marked = live;
    return work;
  }

  private startMarking(live: number): GcWork | undefined {
    const { collector, limit, processors } = this.spec;
    const { marking } = collector;
    if (marking === undefined || this.marking !== 'idle') return undefined;
    if (live + this.garbage <= marking.threshold(limit, this.marked)) return undefined;
    this.marking = 'running';
    this.found = this.garbage;
    this.marked = live;
    return { work: marking.cost * live, threads: marking.threads(processors) };
  }
}

/** Times in ns. */
export interface GcCost {
  /** All CPU time, and the part of it that concurrent marking uses. */
  readonly cpu: Duration;
  readonly marking: Duration;
  /** The time for which the node is stopped, if its CPU is not throttled. */
  readonly paused: Duration;
}

/** Enough for many cycles of the old generation, unless so little is kept that they cost almost nothing. */
const COLLECTIONS_AVERAGED = 10_000;

/**
 * The mean cost of garbage collection for one request, or `undefined` if the live data does not fit.
 *
 * @param live the live data in bytes
 * @param interval the mean time between two requests at one node, in ns. Under a high load, one concurrent marking
 *   spans several young collections, so each request pays less. `Infinity` gives the cost under a low load.
 */
export function gcCostPerRequest(spec: HeapSpec, live: number, interval: Duration): GcCost | undefined {
  if (isExhausted(spec, live)) return undefined;
  const heap = new Heap(spec, live);
  const total = { inPauses: 0, marking: 0, paused: 0 };
  let requests = 0;
  let markingLeft = Infinity;
  for (let i = 0; i < COLLECTIONS_AVERAGED; i++) {
    const served = heap.youngSize(live) / spec.allocation;
    requests += served;
    if (markingLeft < Infinity) markingLeft -= served * interval;
    if (markingLeft <= 0) {
      heap.markingEnded();
      markingLeft = Infinity;
    }
    const { pause, marking } = heap.collect(live);
    for (const { work, threads } of pause) {
      total.inPauses += work;
      total.paused += work / threads;
    }
    if (marking === undefined) continue;
    total.marking += marking.work;
    markingLeft = marking.work / marking.threads;
  }
  return {
    cpu: (total.inPauses + total.marking) / requests,
    marking: total.marking / requests,
    paused: total.paused / requests,
  };
}
