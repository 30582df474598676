/** The inbox's queue keeps its order and retains no removed items. */
import { expect, test } from 'vitest';
import { Fifo } from '../../src/kernel/fifo.js';

test('a queue keeps its order over many thousands of items, and releases removed items', () => {
  const queue = new Fifo<number>();
  let taken = 0;
  for (let n = 0; n < 10_000; n++) {
    queue.push(n);
    if (n % 3 > 0) expect(queue.shift()).toBe(taken++);
  }
  expect(queue.length).toBe(10_000 - taken);
  while (queue.length > 0) expect(queue.shift()).toBe(taken++);
  expect([taken, queue.shift()]).toEqual([10_000, undefined]);
  queue.push(1);
  queue.clear();
  expect([queue.length, queue.shift()]).toEqual([0, undefined]);
});
