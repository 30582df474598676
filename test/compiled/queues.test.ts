/** The queues of the compiled tier, against plain lists. */

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Heap, Ring } from '../../src/sim/compiled/queues.js';

/** An instant to add, or `null` to take the first entry. */
const steps = fc.array(fc.option(fc.nat(8), { freq: 3 }), { maxLength: 150, size: 'max' });

test.each([
  ['a heap gives its entries by instant, and ties by their number', Heap<number>, true],
  ['a ring gives its entries in the order of their arrival', Ring<number>, false],
])('%s', (_, Queue, isSorted) => {
  const holds = fc.property(steps, (all) => {
    const queue = new Queue();
    const list: (readonly [number, number])[] = [];
    for (const [i, at] of [...all, ...all.map(() => null)].entries()) {
      const seq = (i * 37) % 151;
      if (at !== null) {
        queue.push(at, seq, seq);
        list.push([at, seq]);
        if (isSorted) list.sort((a, b) => a[0] - b[0] || a[1] - b[1]);
      } else if (list.length > 0) expect([queue.at, queue.shift()]).toEqual(list.shift());
    }
    expect([queue.size, queue.at]).toEqual([0, Infinity]);
  });
  fc.assert(holds, { numRuns: 40, seed: 1 });
});
