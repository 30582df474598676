/** Compares a run with the recording of another one, and finds the first event that differs. */

import type {
  Aspect,
  Difference,
  EventCaused,
  EventDifference,
  EventSeen,
} from '../../../analysis/results/determinism.js';
import type { Kernel } from '../../../kernel/kernel.js';
import type { WatchedEvent } from '../../../kernel/watched.js';
import { EventDigest } from './event-digest.js';
import { describeEvent, type RecordedEvent, type Recording, readEvent, STRETCH } from './recording.js';

export class Comparing {
  /** The first difference, if one was found. */
  difference: Difference | undefined;
  private events = 0;
  private readonly digest = new EventDigest();
  private kernel: Kernel | undefined;
  /** Number of events known to be equal. */
  private agreed = 0;
  private stretches = 0;

  constructor(private readonly first: Recording) {}

  /** Compares the next event; returns true if it differs. */
  note(event: WatchedEvent, kernel: Kernel): boolean {
    if (this.difference !== undefined) return true;
    this.kernel = kernel;
    this.digest.note(event, kernel);
    const { first } = this;
    const index = this.events++;
    if (index < first.kept) this.compare(index, readEvent(index, event, kernel));
    else if (index >= first.events) {
      if (first.events > first.kept) this.difference = this.stretch();
      else this.differs(index, undefined, readEvent(index, event, kernel), ['end']);
    } else if (index % STRETCH === 0) {
      if (first.stretches[this.stretches++] === this.digest.glance()) this.agreed = index + 1;
      else this.difference = this.stretch();
    }
    return this.difference !== undefined;
  }

  /** Called when the run has ended. */
  end(): void {
    const { first, events } = this;
    if (this.difference !== undefined) return;
    const same = first.digest.glance() === this.digest.glance();
    if (events < first.kept) this.differs(events, first.event(events), undefined, ['end']);
    else if (events < first.events || (!same && first.events > first.kept)) this.difference = this.stretch();
    else if (!same) this.effects(events - 1);
  }

  private compare(index: number, second: RecordedEvent): void {
    const first = this.first.event(index)!;
    const aspects = aspectsOf(first, second);
    if (aspects.length > 0) this.differs(index, first, second, aspects);
    else if (first.digest !== second.digest) this.effects(index - 1);
    else this.agreed = index + 1;
  }

  /** Records that an event was identical in both runs but had different effects. */
  private effects(index: number): void {
    const both = this.first.event(index);
    this.differs(index, both, both, ['effects']);
  }

  private differs(
    index: number,
    first: RecordedEvent | undefined,
    second: RecordedEvent | undefined,
    differs: readonly Aspect[],
  ): void {
    const difference: EventDifference = {
      kind: 'event',
      number: index + 1,
      differs,
      first: this.caused(this.first.kernel, first),
      second: this.caused(this.kernel, second),
      before: this.earlierEvent(index),
      ended: null,
    };
    this.difference = difference;
  }

  /** The event with that number, which is the same in both runs, or `null` if the number is before the first event. */
  private earlierEvent(number: number): EventSeen | null {
    const event = this.first.event(number - 1);
    return event === undefined || this.first.kernel === undefined
      ? null
      : describeEvent(this.first.kernel, event);
  }

  private caused(kernel: Kernel | undefined, event: RecordedEvent | undefined): EventCaused | null {
    if (kernel === undefined || event === undefined) return null;
    return { ...describeEvent(kernel, event), by: this.earlierEvent(event.by) };
  }

  private stretch(): Difference {
    const to = Math.min(this.agreed + STRETCH, Math.max(this.events, this.first.events));
    return { kind: 'stretch', from: this.agreed + 1, to };
  }
}

/** The aspects in which two events differ. */
function aspectsOf(first: RecordedEvent, second: RecordedEvent): readonly Aspect[] {
  const aspects: Aspect[] = [];
  if (first.at !== second.at) aspects.push('time');
  if (first.what !== second.what || first.kind !== second.kind) aspects.push('kind');
  else {
    if (first.a !== second.a || first.b !== second.b) aspects.push('node');
    if (first.content !== second.content) aspects.push('content');
  }
  return aspects;
}
