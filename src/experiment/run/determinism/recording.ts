/**
 * Records each event of a run in 36 bytes. Beyond a maximum number of events, keeps only one digest per thousand
 * events.
 */

import type { EventSeen } from '../../../analysis/results/determinism.js';
import { put } from '../../../kernel/collect.js';
import type { Kernel } from '../../../kernel/kernel.js';
import type { Instant } from '../../../kernel/time.js';
import type { WatchedEvent } from '../../../kernel/watched.js';
import { fingerprint } from './content.js';
import { EventDigest, kindOf } from './event-digest.js';

/** Maximum number of events recorded in full: 144 MiB. */
export const EVENTS_KEPT_MAX = 2 ** 22;
/** Number of events that one digest covers, once events are no longer recorded in full. */
export const STRETCH = 1000;

const FIRST_CAPACITY = 2 ** 14;
/** Columns of an event. */
const WHAT = 0;
const A = 1;
const B = 2;
/** The column for the kind of message that the event carries. */
const KIND = 3;
/** The column for the number of the event that scheduled this event. */
const BY = 4;
/** The columns for the hash of the event's payload, and for the hash of all earlier operations. */
const CONTENT = 5;
const DIGEST = 6;
const CELLS = 7;

/** An event, just before it is carried out. */
export interface RecordedEvent {
  /** The position of the event in the run, counted from 0. */
  readonly index: number;
  readonly at: Instant;
  readonly what: number;
  readonly a: number;
  readonly b: number;
  readonly kind: string;
  readonly content: number;
  /** The number (from 1) of the event that scheduled this event, or 0 if no event did. */
  readonly by: number;
  /** Digest of the client operations and the bytes on sockets before this event. */
  readonly digest: number;
}

/** Reads an event from the kernel. */
export function readEvent(index: number, event: WatchedEvent, kernel: Kernel): RecordedEvent {
  const { what, a, b, payload, by } = event;
  const carried = kernel.describerOf(what)?.carries?.(a, b, payload);
  return {
    index,
    at: kernel.now,
    what,
    a,
    b,
    kind: kindOf(carried),
    content: carried === undefined ? 0 : fingerprint(carried),
    by,
    digest: kernel.digest.glance(),
  };
}

/** Describes the event in readable text. */
export function describeEvent(kernel: Kernel, { index, at, what, a, b, kind }: RecordedEvent): EventSeen {
  const text = kernel.describerOf(what)?.describe(a, b, kind) ?? `event of kind ${what} (${a}, ${b})`;
  return { number: index + 1, at, text };
}

/** The recorded events of one run, stored in typed arrays. */
export class Recording {
  /** Number of events so far. */
  events = 0;
  /** The run's kernel, which can describe events. */
  kernel: Kernel | undefined;
  readonly digest = new EventDigest();
  /** Digest after each thousand events. */
  readonly stretches: number[] = [];
  private capacity: number;
  private at: Float64Array<ArrayBuffer>;
  private cells: Int32Array<ArrayBuffer>;
  private readonly kinds: string[] = [];
  private readonly numberOf = new Map<string, number>();

  constructor(readonly keptMax: number = EVENTS_KEPT_MAX) {
    this.capacity = Math.min(FIRST_CAPACITY, keptMax);
    this.at = new Float64Array(this.capacity);
    this.cells = new Int32Array(this.capacity * CELLS);
  }

  /** Adds the next event. */
  note(watched: WatchedEvent, kernel: Kernel): void {
    const index = this.events++;
    this.kernel = kernel;
    this.digest.note(watched, kernel);
    if (index >= this.keptMax) {
      if (index % STRETCH === 0) this.stretches.push(this.digest.glance());
      return;
    }
    if (index === this.capacity) this.grow();
    const event = readEvent(index, watched, kernel);
    const { cells } = this;
    const cell = index * CELLS;
    this.at[index] = event.at;
    cells[cell + WHAT] = event.what;
    cells[cell + A] = event.a;
    cells[cell + B] = event.b;
    cells[cell + KIND] = this.kindNumber(event.kind);
    cells[cell + BY] = event.by;
    cells[cell + CONTENT] = event.content;
    cells[cell + DIGEST] = event.digest;
  }

  /** Number of events recorded in full. */
  get kept(): number {
    return Math.min(this.events, this.keptMax);
  }

  /** The event at `index`, from 0, or `undefined` if it was not recorded in full. */
  event(index: number): RecordedEvent | undefined {
    if (index < 0 || index >= this.kept) return undefined;
    const { cells } = this;
    const cell = index * CELLS;
    return {
      index,
      at: this.at[index]!,
      what: cells[cell + WHAT]!,
      a: cells[cell + A]!,
      b: cells[cell + B]!,
      kind: this.kinds[cells[cell + KIND]!]!,
      content: cells[cell + CONTENT]!,
      by: cells[cell + BY]!,
      digest: cells[cell + DIGEST]!,
    };
  }

  private kindNumber(kind: string): number {
    return this.numberOf.get(kind) ?? put(this.numberOf, kind, this.kinds.push(kind) - 1);
  }

  private grow(): void {
    this.capacity = Math.min(this.capacity * 2, this.keptMax);
    const at = new Float64Array(this.capacity);
    const cells = new Int32Array(this.capacity * CELLS);
    at.set(this.at);
    cells.set(this.cells);
    this.at = at;
    this.cells = cells;
  }
}
