/**
 * The default event queue: a ladder queue on typed arrays with a sorted run and a heap at its bottom, and a ring buffer
 * for the present instant. See `bench/queue.ts` for the measurements.
 *
 * With few pending events, only the run is used, then the heap too; when the heap grows, the ladder takes over.
 */
import { InvariantViolation } from '../invariant.js';
import type { EventQueue } from '../queue.js';
import { END_OF_TIME, type Instant } from '../time.js';
import { EntryHeap } from './heap.js';
import { Ladder } from './ladder.js';
import { PresentRing } from './present.js';
import { EntryRun } from './run.js';

/**
 * The ladder takes over the bottom when its heap has more entries than this, and more than a quarter of the run's. The
 * cost of moving the run is then small compared to the work already done on the heap.
 */
const HEAP_MAX = 64;

/** Up to this many entries are kept sorted in the run: most new events are among the earliest. */
const FEW = 48;

const NEVER = Number.POSITIVE_INFINITY;

export interface FastEventQueue extends EventQueue {
  /** Total capacity of the memory currently allocated. */
  readonly capacity: number;
}

class FastQueue implements FastEventQueue {
  size = 0;
  at: Instant = 0;
  seq = 0;
  private readonly present = new PresentRing();
  private readonly run = new EntryRun();
  private readonly heap = new EntryHeap();
  private readonly ladder = new Ladder();

  get capacity(): number {
    const { present, run, heap, ladder } = this;
    return present.item.length + run.item.length + heap.item.length + ladder.capacity;
  }

  push(at: Instant, seq: number, item: number): void {
    if (!(at >= this.at && at <= END_OF_TIME)) refuse(at, this.at);
    this.size++;
    if (at >= this.ladder.frontier) this.ladder.push(at, seq, item);
    else this.pushNear(at, seq, item);
  }

  mayHaveUntil(limit: Instant): boolean {
    const { run, heap, present } = this;
    return (
      present.head !== present.tail ||
      (run.head !== run.tail && run.at[run.head]! <= limit) ||
      (heap.size > 0 && heap.at[0]! <= limit) ||
      this.ladder.frontier <= limit
    );
  }

  popUntil(limit: Instant): number {
    const { run, heap } = this;
    if (run.head === run.tail && heap.size === 0) this.ladder.refill(run, heap);
    if (this.present.head !== this.present.tail) return this.popPresent(limit);
    const head = run.head;
    if (head === run.tail) return this.popHeap(limit);
    const at = run.at[head]!;
    if (heap.size > 0 && (heap.at[0]! < at || (heap.at[0]! === at && heap.seq[0]! < run.seq[head]!))) {
      return this.popHeap(limit);
    }
    if (at > limit) return -1;
    this.at = at;
    this.seq = run.seq[head]!;
    this.size--;
    run.head = (head + 1) & run.mask;
    return run.item[head]!;
  }

  /** Adds an entry before the ladder's frontier. */
  private pushNear(at: Instant, seq: number, item: number): void {
    if (at === this.at && this.present.tryAppend(seq, item)) return;
    const { run } = this;
    if (this.size <= FEW) run.insertFromFront(at, seq, item);
    else if (!run.tryAppend(at, seq, item)) this.pushToHeap(at, seq, item);
  }

  private pushToHeap(at: Instant, seq: number, item: number): void {
    const heap = this.heap;
    heap.push(at, seq, item);
    if (heap.size > HEAP_MAX && heap.size > this.run.length >> 2) this.ladder.absorb(this.run, heap);
  }

  private popHeap(limit: Instant): number {
    const heap = this.heap;
    if (heap.size === 0 || heap.at[0]! > limit) return -1;
    this.at = heap.at[0]!;
    this.seq = heap.seq[0]!;
    this.size--;
    const item = heap.item[0]!;
    heap.removeLeast();
    return item;
  }

  /** Pops while the ring buffer has entries. The bottom's entries for this instant are older and go first. */
  private popPresent(limit: Instant): number {
    const { present, run, heap, at: now } = this;
    if (now > limit) return -1;
    const seq = present.seq[present.head]!;
    const inRun = run.head !== run.tail && run.at[run.head] === now ? run.seq[run.head]! : NEVER;
    const inHeap = heap.size > 0 && heap.at[0] === now ? heap.seq[0]! : NEVER;
    if (inHeap < seq && inHeap < inRun) return this.popHeap(limit);
    this.size--;
    if (inRun < seq) {
      const item = run.item[run.head]!;
      this.seq = inRun;
      run.head = (run.head + 1) & run.mask;
      return item;
    }
    const item = present.item[present.head]!;
    this.seq = seq;
    present.head = (present.head + 1) & present.mask;
    return item;
  }
}

function refuse(at: Instant, now: Instant): never {
  throw new InvariantViolation(`an event is pushed between now (${now}) and the end of time, not at ${at}`);
}

/**
 * Creates an {@link EventQueue} with constant time for most loads and O(log n) at worst. Allocates nothing per entry;
 * memory is proportional to the maximum number of pending entries.
 */
export function createFastQueue(): FastEventQueue {
  return new FastQueue();
}
