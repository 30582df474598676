/**
 * Runs the garbage collections of one node: they use its CPU, and their pauses stop it.
 *
 * Work allocates when it ends, so a backlog causes collections only as fast as it is served, and work that is rejected
 * causes none. Work that will not fit in the young generation starts the collection when it begins, and waits for it.
 *
 * A node that exists when the run begins stands for a process that has been running for long. Its heap has reached its
 * resident size, and is at a random point of its cycle. A process that starts later has an empty heap.
 */

import type { GcPause } from '../../analysis/run-record.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Episode } from '../../model/episode.js';
import { pause, resume } from '../world/lifecycle.js';
import type { Group, Node, NodeGc } from '../world/node.js';
import type { World } from '../world/world.js';
import type { gcMeasures } from './gc-settings.js';
import type { GroupHeaps } from './group-heaps.js';
import { type Collection, type GcWork, Heap, type HeapSpec, isExhausted } from './heap.js';
import { heapAt, type LongestPause, lengthOf, residentIn } from './heap-cycle.js';

/** The share of the CPU is recorded once for this much CPU time, so that its mean is weighted by CPU time. */
const CPU_PER_SAMPLE: Duration = 10 * MILLISECOND;

/** Call it before the nodes start. They need a CPU and a memory. */
export function attachGc(world: World, group: Group, heaps: GroupHeaps): void {
  const { kernel, nodes } = world;
  const event = kernel.handler((id, incarnation) => {
    if (nodes[id]!.incarnation === incarnation) (nodes[id]!.gc as Gc).collect();
  });
  kernel.describe(event, { describe: (id) => `${nodes[id]!.name} collects garbage` });
  for (const id of group.members) nodes[id]!.gc = new Gc(world, nodes[id]!, heaps, event);
}

class Gc implements NodeGc {
  isPausing = false;
  /** It is created by the first work of each process. */
  private heap: Heap | undefined = undefined;
  /** The bytes in the young generation. Negative after a collection that made room for work in progress. */
  private allocated = 0;
  /** The bytes that the work which started the present collection still has to allocate. */
  private needed = 0;
  private isDue = false;
  /** The most that the heap has held. The process does not return memory to the operating system. */
  private touched = 0;
  /** Set if the steady state does not fit in the memory limit, so that the process must be killed. */
  private isOutgrowing = false;
  private readonly spec: HeapSpec;
  private pausedAt: Instant = 0;
  private pausedBefore: Duration = 0;
  private throttledAtPause: Duration = 0;
  private throttledBefore: Duration = 0;
  private sampledCpu: Duration = 0;
  private unsampledWork: Duration = 0;
  private episode: Episode | undefined = undefined;
  /** The collection that a fault has made the next one. */
  private forced: LongestPause | undefined = undefined;

  constructor(
    private readonly world: World,
    private readonly node: Node,
    private readonly heaps: GroupHeaps,
    private readonly event: number,
  ) {
    this.spec = heaps.spec;
  }

  pausedTime(): Duration {
    return this.pausedBefore + (this.isPausing ? this.world.kernel.now - this.pausedAt : 0);
  }

  throttledTime(): Duration {
    const present = this.isPausing ? this.node.cpu!.throttledTime() - this.throttledAtPause : 0;
    return this.throttledBefore + present;
  }

  began(count: number): void {
    this.check(count * this.spec.allocation);
  }

  ended(count: number): void {
    this.allocated += count * this.spec.allocation;
    this.heaps.served(count, this.node.memory!.live());
    this.check(0);
    this.sampleCpu();
  }

  crashed(): void {
    if (this.isPausing) this.endPause();
    this.heap = this.forced = undefined;
    this.isDue = false;
    this.allocated = 0;
    this.touched = 0;
    this.isOutgrowing = false;
  }

  /** A node cannot stop in the middle of a handler, so the collection is a later event at the same instant. */
  private check(needed: number): void {
    const { node } = this;
    if (node.mode === 'down') return;
    const live = node.memory!.live();
    this.heap ??= this.firstHeap(live);
    this.heaps.holds(this.node.name, live);
    if (this.isOutgrowing) this.touch(this.room() + 1);
    const youngSize = this.heap.youngSize(live);
    this.touch(live + this.heap.garbage + Math.min(this.allocated, youngSize));
    if (this.isDue || (this.allocated + needed <= youngSize && !isExhausted(this.spec, live))) return;
    this.isDue = true;
    this.needed = needed;
    this.world.kernel.postNow(this.event, node.id, node.incarnation, undefined);
  }

  private firstHeap(live: number): Heap {
    const { world, node, spec, heaps } = this;
    heaps.started(node.name);
    const longest = {
      name: 'longest garbage collection',
      rate: () => heaps.longestRate(),
      force: () => this.force(),
    };
    this.episode = world.episodes.declare(node.group.name, longest, node);
    if (node.startedAt > 0 || node.incarnation > 0 || isExhausted(spec, live)) return new Heap(spec, live);
    const cycle = heaps.steadyCycle(live);
    const resident = Math.min(spec.limit, residentIn(cycle));
    this.isOutgrowing = resident > this.room();
    if (this.isOutgrowing) return new Heap(spec, live);
    const draw = world.stream(`heap/${node.name}`);
    const heap = heapAt(cycle, draw()).copy(spec);
    this.allocated += draw() * heap.youngSize(live);
    this.touch(resident);
    return heap;
  }

  private force(): boolean {
    this.forced = this.isDue ? undefined : this.heaps.longest();
    if (this.forced === undefined) return false;
    this.allocated = this.heap!.youngSize(this.node.memory!.live());
    this.check(1);
    return true;
  }

  /** The bytes that the memory limit leaves for the heap. */
  private room(): number {
    return this.heaps.limits.memory - this.spec.collector.outsideHeap;
  }

  private touch(bytes: number): void {
    const { collector, limit } = this.spec;
    if (Math.min(limit, bytes) <= this.touched) return;
    this.touched = Math.min(limit, bytes);
    this.node.memory!.setOverhead(collector.outsideHeap, this.touched);
  }

  collect(): void {
    const { world, node } = this;
    const live = node.memory!.live();
    if (isExhausted(this.spec, live)) {
      this.isDue = false;
      node.memory!.exhaust();
      return;
    }
    this.allocated -= this.heap!.youngSize(live);
    this.isPausing = true;
    this.pausedAt = world.kernel.now;
    this.throttledAtPause = node.cpu!.throttledTime();
    pause(world, node);
    const collection = this.forced?.collection ?? this.heap!.collect(live);
    if (this.forced) this.heap = this.forced.after.copy(this.spec);
    this.forced = undefined;
    if (this.heaps.isLongest(collection)) this.episode!.occurred(lengthOf(collection, this.heaps.limits.cpu));
    this.runPhase(collection, 0);
  }

  private runPhase(collection: Collection, index: number): void {
    const phase = collection.pause[index];
    if (phase === undefined) this.finish(collection);
    else this.spend(phase, () => this.runPhase(collection, index + 1));
  }

  private finish({ isFull, marking }: Collection): void {
    const { world, node, heap } = this;
    const length = world.kernel.now - this.pausedAt;
    this.note('gc-pause', length);
    if (isFull) this.note('gc-full-pause', length);
    this.endPause();
    if (marking !== undefined) this.spend(marking, () => heap!.markingEnded());
    this.isDue = false;
    this.check(this.needed);
    resume(world, node);
  }

  pause(): readonly GcPause[] {
    return this.isPausing ? [{ node: this.node.name, from: this.pausedAt, to: this.world.kernel.now }] : [];
  }

  private endPause(): void {
    this.heaps.paused(this.pause());
    this.pausedBefore = this.pausedTime();
    this.throttledBefore = this.throttledTime();
    this.isPausing = false;
  }

  /** `done` is not called if the process ends first. */
  private spend({ work, threads }: GcWork, done: () => void): void {
    const { node } = this;
    const { incarnation } = node;
    node.cpu!.spend(work, threads, () => {
      this.unsampledWork += work;
      if (node.incarnation === incarnation) done();
    });
  }

  private sampleCpu(): void {
    const cpu = this.node.cpu!;
    const samples = Math.floor((cpu.used() - this.sampledCpu) / CPU_PER_SAMPLE);
    // A share means nothing for a model whose own work uses no CPU.
    if (samples === 0 || cpu.jobs === undefined) return;
    const sampled = samples * CPU_PER_SAMPLE;
    // Work counts when it ends, so a long marking is spread over the next samples.
    const work = Math.min(sampled, this.unsampledWork);
    for (let i = 0; i < samples; i++) this.note('gc-cpu', work / sampled);
    this.sampledCpu += sampled;
    this.unsampledWork -= work;
  }

  private note(measure: keyof typeof gcMeasures, value: number): void {
    this.world.measures.note(this.node.group.name, measure, value);
  }
}
