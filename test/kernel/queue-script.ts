/**
 * Scripts of queue operations for the differential property, and the sorted list that serves as the reference.
 *
 * Each step is a burst of pushes or pops. A queue needs hundreds of entries before it uses its inner structures, and
 * a script with a few large steps is easier to shrink. The scripts are independent of any queue implementation.
 */
import * as fc from 'fast-check';
import type { EventQueue } from '../../src/kernel/queue.js';
import { END_OF_TIME } from '../../src/kernel/time.js';

/** The distribution of a burst's delays: uniform, mostly short, at discrete ticks, equal, or around bucket boundaries. */
type Shape = 'even' | 'skewed' | 'ticks' | 'same' | 'edges';

/** The order of a burst's sequence numbers: ascending, descending or random. */
type Numbering = 'growing' | 'shrinking' | 'scattered';

export type Step =
  | {
      readonly kind: 'push';
      readonly count: number;
      readonly shape: Shape;
      readonly bits: number;
      readonly numbering: Numbering;
      readonly salt: number;
    }
  | { readonly kind: 'pop'; readonly count: number; readonly reachBits: number };

export type Script = readonly Step[];

const SHAPES: readonly Shape[] = ['even', 'skewed', 'ticks', 'same', 'edges'];
const NUMBERINGS: readonly Numbering[] = ['growing', 'growing', 'shrinking', 'scattered'];

const push = fc.record({
  kind: fc.constant('push' as const),
  count: fc.oneof(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 400 })),
  shape: fc.constantFrom(...SHAPES),
  bits: fc.integer({ min: 0, max: 52 }),
  numbering: fc.constantFrom(...NUMBERINGS),
  salt: fc.nat(),
});

const pop = fc.record({
  kind: fc.constant('pop' as const),
  count: fc.oneof(fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 400 })),
  reachBits: fc.integer({ min: 0, max: 53 }),
});

export const script: fc.Arbitrary<Script> = fc.array(fc.oneof(push, pop), { minLength: 1, maxLength: 25 });

/** Runs a script on a queue, drains the queue, and returns the result of each pop. */
export function playScript(queue: EventQueue, steps: Script): number[][] {
  const results: number[][] = [];
  const popOnce = (limit: number): boolean => {
    const item = queue.mayHaveUntil(limit) ? queue.popUntil(limit) : -1;
    results.push([item, queue.at, queue.seq, queue.size]);
    return item >= 0;
  };
  let pushed = 0;
  for (const step of steps) {
    if (step.kind === 'pop') {
      const limit = Math.min(END_OF_TIME, queue.at + 2 ** step.reachBits - 1);
      for (let i = 0; i < step.count && popOnce(limit); i++);
      continue;
    }
    for (let i = 0; i < step.count; i++) {
      const at = Math.min(END_OF_TIME, queue.at + delay(step.shape, step.bits, i, step.salt));
      queue.push(at, number(step.numbering, pushed), pushed);
      pushed++;
    }
  }
  while (popOnce(END_OF_TIME));
  return results;
}

function delay(shape: Shape, bits: number, i: number, salt: number): number {
  const range = 2 ** bits;
  const fraction = scatter(i, salt) / 2 ** 32;
  switch (shape) {
    case 'even':
      return Math.floor(fraction * range);
    case 'skewed':
      return Math.floor(fraction ** 8 * range);
    case 'ticks':
      return Math.floor(fraction * 8) * Math.ceil(range / 8);
    case 'same':
      return range - 1;
    case 'edges':
      return Math.max(0, Math.floor(fraction * 8) * range + (i % 3) - 1);
  }
}

/** Returns a sequence number that is unique within the script. Its high digits determine the order. */
function number(numbering: Numbering, pushed: number): number {
  switch (numbering) {
    case 'growing':
      return 1e9 + pushed;
    case 'shrinking':
      return -1e9 - pushed;
    case 'scattered':
      return (scatter(pushed, 1) % 1000) * 1e6 + pushed;
  }
}

/** Hashes the two arguments to 32 pseudo-random bits. */
function scatter(i: number, salt: number): number {
  let x = Math.imul(i + 1, 0x9e3779b1) ^ Math.imul(salt + 1, 0x85ebca6b);
  x = Math.imul(x ^ (x >>> 15), 0xc2b2ae35);
  return (x ^ (x >>> 13)) >>> 0;
}

/** The reference queue, which keeps its entries in a sorted list. */
export function createSortedQueue(): EventQueue {
  const entries: { at: number; seq: number; item: number }[] = [];
  const state = { at: 0, seq: 0 };
  return {
    get size() {
      return entries.length;
    },
    get at() {
      return state.at;
    },
    get seq() {
      return state.seq;
    },
    push(at, seq, item) {
      let i = entries.length;
      while (i > 0 && (entries[i - 1]!.at < at || (entries[i - 1]!.at === at && entries[i - 1]!.seq < seq)))
        i--;
      entries.splice(i, 0, { at, seq, item });
    },
    mayHaveUntil: () => true,
    popUntil(limit) {
      const least = entries.at(-1);
      if (least === undefined || least.at > limit) return -1;
      entries.pop();
      state.at = least.at;
      state.seq = least.seq;
      return least.item;
    },
  };
}
