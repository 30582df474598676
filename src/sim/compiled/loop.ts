/**
 * The event loop of a compiled run: the kernel, with two more queues for the events of requests.
 *
 * All three queues take their sequence numbers from one counter. The tier schedules an event wherever the general engine
 * does, so both engines run the same number of events, and resolve every tie alike.
 */

import { cellAt } from '../../analysis/record/grid.js';
import type { Timeline } from '../../analysis/record/track.js';
import { Kernel } from '../../kernel/kernel.js';
import type { EventQueue } from '../../kernel/queue.js';
import { type Duration, END_OF_TIME, type Instant } from '../../kernel/time.js';
import { Heap, Ring } from './queues.js';

/** A request or a job is its own event. */
export interface Event {
  run(): void;
}

/** Any other event. One class for all of them keeps the calls in the loop fast. */
export class Action implements Event {
  constructor(private readonly act: () => void) {}

  run(): void {
    this.act();
  }
}

export class Loop extends Kernel {
  /** Changes when a cell of the record ends or is read. Until then, a writer may keep that cell. */
  epoch = 0;
  private epochEnd: Instant = Number.NEGATIVE_INFINITY;
  private timeline: Timeline | undefined = undefined;
  /** Messages that arrive in the order in which they were sent, as all do if the latency is constant. */
  private readonly inOrder = new Ring<Event>();
  private lastInOrder: Instant = -0;
  private readonly others = new Heap<Event>();
  /** A cancelled event does not count. */
  private readonly withdrawn = new Action(() => this.events--);

  /** @param control the kernel's own events: timeouts, faults and health checks */
  constructor(private readonly control = new Heap<number>()) {
    super({ queue: new ControlQueue(control) });
  }

  /** Returns a handle for {@link withdraw}. */
  after(delay: Duration, event: Event): number {
    return this.others.push(this.now + delay, this.seq++, event);
  }

  /** Like {@link after}, but faster if most delays are equal. */
  afterLatency(delay: Duration, event: Event): void {
    const at = this.now + delay;
    if (at < this.lastInOrder || at > END_OF_TIME) this.after(delay, event);
    else {
      this.lastInOrder = at;
      this.inOrder.push(at, this.seq++, event);
    }
  }

  /** Takes the place of an event in the order of ties. {@link at} schedules it later. */
  takeSeq(): number {
    return this.seq++;
  }

  at(at: Instant, seq: number, event: Event): void {
    this.others.push(at, seq, event);
  }

  /** Cancels an event, unless it has run. */
  withdraw(handle: number, event: Event): void {
    this.others.replace(handle, event, this.withdrawn);
  }

  scheduled(): readonly Event[] {
    const events = this.others.all();
    this.inOrder.forEach((event) => void events.push(event));
    return events;
  }

  /** Ties the epochs to a record. */
  follow(timeline: Timeline): void {
    const end = () => {
      this.epoch++;
      this.epochEnd = Number.NEGATIVE_INFINITY;
    };
    this.timeline = timeline;
    timeline.tracks.push({ save: () => end });
  }

  override run(until: Instant, maxEvents = Infinity): ReturnType<Kernel['run']> {
    const { inOrder, others, control } = this;
    const lastEvent = this.events + maxEvents;
    this.stopping = false;
    while (this.events < lastEvent) {
      const isInOrder = inOrder.at < others.at || (inOrder.at === others.at && inOrder.second < others.seq);
      const at = isInOrder ? inOrder.at : others.at;
      if (at >= control.at || at >= this.epochEnd || at > until) {
        if (!this.stepWithChecks(until, isInOrder)) return 'done';
      } else {
        this.now = at;
        this.events++;
        if (isInOrder) inOrder.shift().run();
        else others.shift().run();
      }
      if ((this.stopping as boolean) === true) return 'stopped';
    }
    return 'event limit';
  }

  /** Runs the next event of any queue. Returns false if none is due by `until`. */
  private stepWithChecks(until: Instant, isInOrder: boolean): boolean {
    const { inOrder, others, control } = this;
    const own = isInOrder ? inOrder.at : others.at;
    const at = Math.min(own, control.at, until);
    if (at >= this.epochEnd) {
      this.epoch++;
      this.epochEnd = this.timeline!.borders[cellAt(this.timeline!, at) + 1] ?? Infinity;
    }
    if (control.at === at && (own > at || control.seq < (isInOrder ? inOrder.second : others.seq)))
      return this.step(until);
    this.now = at;
    if (own > at) return false;
    this.events++;
    (isInOrder ? inOrder.shift() : others.shift()).run();
    return true;
  }
}

class ControlQueue implements EventQueue {
  at: Instant = -0;
  seq = -0;

  constructor(private readonly heap: Heap<number>) {}

  get size(): number {
    return this.heap.size;
  }

  push(at: Instant, seq: number, item: number): void {
    this.heap.push(at, seq, item);
  }

  /** An event in one of the other queues may always be due. */
  mayHaveUntil(): boolean {
    return true;
  }

  popUntil(limit: Instant): number {
    const { heap } = this;
    if (heap.at > limit) return -1;
    this.at = heap.at;
    this.seq = heap.seq;
    return heap.shift();
  }
}
