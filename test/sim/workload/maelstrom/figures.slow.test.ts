/** Compares the statistics with those in Maelstrom's chapter on the performance of broadcast, at 480a819. */
import { expect, test } from 'vitest';
import type { TopologyName } from '../../../../src/sim/programs/maelstrom/topology.js';
import { flood, statisticsIn } from './flood.js';

const REST = `duration: 20s
clients: { app: { target: n, workload: broadcast, arrivals: closed(think=exponential(250ms)) } }
expect: [set-full(app)]`;

function figuresOf(topology: TopologyName) {
  const own = statisticsIn(flood(topology, 25, REST));
  return {
    messages: own['messages-per-op(app.servers)'],
    medianMs: own['stable-latency(app)'] / 1e6,
    maxMs: own['stable-latency(app.max)'] / 1e6,
  };
}

function expectWithinATenth(measured: Record<string, number>, published: Record<string, number>): void {
  console.log(measured);
  for (const [name, value] of Object.entries(published))
    expect(Math.abs(measured[name] / value - 1), `${name}: ${measured[name]}`).toBeLessThan(0.1);
}

test('a grid agrees with its figures', () => {
  expectWithinATenth(figuresOf('grid'), { messages: 27.8, medianMs: 452, maxMs: 791 });
});

test('a tree agrees with its figures', () => {
  expectWithinATenth(figuresOf('tree4'), { messages: 12.0, medianMs: 386, maxMs: 505 });
});

test('a total topology agrees with two of its figures, and its median with theory in place of the published 77 ms', () => {
  const measured = figuresOf('total');
  expectWithinATenth(measured, { messages: 290.6, maxMs: 97 });
  // The other 24 nodes get 48 reads a second, and lack a message for 100 ms. Latencies are rounded down, and the standard
  // error of the median of 1,000 is 0.7 ms.
  expect(Math.abs(measured.medianMs + 0.5 - (100 - (1000 * Math.LN2) / 48))).toBeLessThan(2);
});
