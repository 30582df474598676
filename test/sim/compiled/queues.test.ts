/** The queues and the loop of the compiled tier, against plain lists. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { createStreams } from '../../../src/kernel/random.js';
import { Action, Loop } from '../../../src/sim/compiled/loop.js';
import { EventFifo, Heap } from '../../../src/sim/compiled/queues.js';

/** An instant to add, or `null` to take the first entry. */
const steps = fc.array(fc.option(fc.nat(8), { freq: 3 }), { maxLength: 150, size: 'max' });

test.each([
  ['a heap gives its entries by instant, and ties by their number', Heap<number>, true],
  ['a FIFO queue gives its entries in the order of their arrival', EventFifo<number>, false],
])('%s', async (_, Queue, isSorted) => {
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
  await fc.assert(holds, { numRuns: 40, seed: 1 });
});

test('a FIFO queue visits the entries that are left, wherever its blocks end', () => {
  const queue = new EventFifo<string>();
  const list: [string, number][] = [];
  for (let step = 0; step < 900; step++) {
    if (step < 600 && step % 4 > 0) {
      queue.push(step, step, `item ${step}`);
      list.push([`item ${step}`, step]);
    } else if (list.length > 0) expect([queue.seq, queue.shift()].reverse()).toEqual(list.shift());
    const visited: typeof list = [];
    queue.forEach((item, seq) => void visited.push([item, seq]));
    expect(visited.join()).toBe(list.join());
  }
});

test.each([
  ['of similar length', [1e6], 0],
  ['of very different lengths', [1e3, 1e6, 1e9], 0],
  ['with many ties', [4], 0],
  ['near the end of virtual time', [1e6], 2 ** 53 - 1e12],
])(
  'the loop runs events with delays %s by instant, and ties in the order of scheduling',
  (_, scales, from) => {
    const draw = createStreams('1').named('delays');
    const loop = new Loop();
    loop.follow({ clock: loop, borders: [0], tracks: [] });
    const scheduled: { at: number; number: number }[] = [];
    const withdrawn = new Set<number>();
    const ran: typeof scheduled = [];
    const control = loop.handler((_a, _b, run) => (run as () => void)());
    const schedule = () => {
      if (scheduled.length === 8000) return;
      const delay = Math.floor(draw() * scales[Math.floor(draw() * scales.length)]!);
      const number = scheduled.push({ at: loop.now + delay, number: scheduled.length }) - 1;
      const run = () => {
        ran.push({ at: loop.now, number });
        schedule();
      };
      const [event, how] = [new Action(run), draw()];
      if (how < 0.1) loop.post(loop.now + delay, control, 0, 0, run);
      else if (how < 0.4) loop.afterLatency(delay, event);
      else loop.after(delay, event);
      if (how < 0.995) return;
      loop.withdraw(new Set([event]));
      withdrawn.add(number);
      schedule();
    };
    loop.run(from);
    for (let i = 0; i < 200; i++) schedule();
    while (loop.run(Number.MAX_SAFE_INTEGER, 777) !== 'done');
    expect(withdrawn.size).toBeGreaterThan(10);
    expect(loop.events).toBe(8000 - withdrawn.size);
    expect(ran).toEqual(scheduled.filter(({ number }) => !withdrawn.has(number)).sort((a, b) => a.at - b.at));
  },
);
