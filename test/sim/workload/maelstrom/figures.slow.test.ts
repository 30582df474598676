/** The statistics agree with those in Maelstrom's chapter on the performance of broadcast, at 480a819. */
import { expect, test } from 'vitest';
import { flood, statisticsIn } from './flood.js';

const REST = `duration: 20s
clients: { app: { target: n, workload: broadcast, arrivals: closed(think=exponential(250ms)) } }
expect: [set-full(app)]`;

test.each([
  ['grid', 27.8, 452, 791],
  ['tree4', 12.0, 386, 505],
  ['total', 290.6, 77, 97],
] as const)('25 nodes in the topology %s are within a tenth of its figures', (topology, ...published) => {
  const own = statisticsIn(flood(topology, 25, REST));
  const measured = [
    own['messages-per-op(app.servers)'],
    own['stable-latency(app)'] / 1e6,
    own['stable-latency(app.max)'] / 1e6,
  ];
  console.log(topology, measured);
  for (const [i, value] of measured.entries())
    expect(Math.abs(value / published[i] - 1), `${measured}`).toBeLessThan(0.1);
});
