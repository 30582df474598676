/** Every resource is listed, under the name that the results use. */
import { expect, test } from 'vitest';
import { followed, service } from './followed.js';

const calling = (policy: object) => ({
  a: service(['call b'], { calls: { b: policy } }, { threads: 4 }),
  b: service(['wait 150ms']),
});

test.each([
  ['cores', { a: service(['compute 150ms'], {}, { threads: 4, cores: 1 }) }],
  ['connections to b', calling({ limit: 'pool(1)' })],
  ['limit per key to b', calling({ keyLimit: 'pool(1)' })],
])('both the threads and the resource that they wait for are listed: %s', (name, nodes) => {
  const queuesAt = (rate: number) =>
    followed(nodes, { arrivals: `constant(${rate}/s)`, keys: 'uniform(1)' }).nodes[0]!.resources.flatMap(
      (each) => (each.queueMax > 0 ? each.name : []),
    );
  expect(queuesAt(10).sort()).toEqual([name, 'threads']);
  expect(queuesAt(3)).toEqual([]);
});
