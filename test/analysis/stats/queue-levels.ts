/** Queue lengths for the tests of growth and drift. */
import type { Stream } from '../../../src/kernel/random.js';
import { exponential, times } from './experiments.js';

/** Simulates an initially empty M/M/1 queue, and returns the mean number in the system in each of 40 windows. */
export function levels(next: Stream, load: number, span: number): number[] {
  let present = 0;
  let at = 0;
  let event = 0;
  const step = (until: number) => {
    let area = 0;
    for (;;) {
      const end = Math.min(event, until);
      area += present * (end - at);
      at = end;
      if (event > until) return area / span;
      if (present === 0 || next() < load / (1 + load)) present++;
      else present--;
      event = at + exponential(next) / (present === 0 ? load : 1 + load);
    }
  };
  return times(40, (i) => step((i + 1) * span));
}

export const late = (all: readonly number[]) => all.slice(Math.ceil(all.length / 3));
