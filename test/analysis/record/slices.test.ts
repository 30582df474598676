/** Values enter the slices of a bound in batches, which a reading of the run cuts short. */

import { expect, test } from 'vitest';
import { SliceRecorder, Slices } from '../../../src/analysis/record/slices.js';

const OPTIONS = { from: 20, to: 990, window: 1000, isBeyond: (value: number) => value > 0, around: 1 };

test.each([
  ['whole numbers', (at: number) => (at % 37 === 0 ? 0 : 1)],
  ['whole numbers among fractions', (at: number) => (at % 50 === 20 ? 1 / (at + 3) : 1)],
])('a batch of %s is recorded like its values one by one', (_, valueAt) => {
  const single = new Slices(OPTIONS);
  const batched = new SliceRecorder(
    { clock: { now: 1000 }, borders: [0], tracks: [] },
    { create: () => new Slices(OPTIONS), merge: (into, from) => into.merge(from) },
  );
  for (let at = 0; at < 1000; at++) {
    single.add(at, valueAt(at));
    batched.add(at, valueAt(at), 1);
  }
  expect(batched.flush().at(0)).toEqual(single);
});
