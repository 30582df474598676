import { expect, test } from 'vitest';
import { TOPOLOGY_NAMES, topologyOf } from '../../../../src/sim/programs/maelstrom/topology.js';

const idsOf = (count: number) => Array.from({ length: count }, (_, i) => `n${i}`);

test.each([
  ['grid', 80],
  ['line', 48],
  ['total', 600],
  ['tree4', 48],
])('%s has %i directed links among 25 nodes', (name, links) => {
  expect(Object.values(topologyOf(name, idsOf(25))).flat()).toHaveLength(links);
});

test.each(TOPOLOGY_NAMES)('%s is symmetric and connected at every size', (name) => {
  for (let count = 1; count <= 12; count++) {
    const topology = topologyOf(name, idsOf(count));
    const reached = new Set(['n0']);
    for (const id of reached)
      for (const other of topology[id]) {
        expect(topology[other]).toContain(id);
        reached.add(other);
      }
    expect(reached.size).toBe(count);
  }
});
