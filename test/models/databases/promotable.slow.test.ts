/** The parameter `promotable`. */
import { expect, test } from 'vitest';
import { run } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const FILE = `
duration: 20s
regions: { east: { rtt: { west: 60ms } }, west: {} }
nodes:
  db: { model: database, count: 5, placement: [east, east, west, west, west], params: { failoverAfter: 1s } }
clients:
  app: { target: db, placement: east, arrivals: constant(100/s), operations: { write: 100% }, keys: uniform(100), balance: primary }
faults: [{ at: 3s, for: 3s, partition: 'split(region(east), region(west))' }]
expect: [recovers(app) within 3s]
`;
const IN_EAST = { 'nodes.db.params.promotable': '2' };

function primariesOf(set: Settings) {
  const { record } = run(FILE, set);
  expect(record.violations).toEqual([]);
  return record.series.filter(({ value }) => value === 'leader').map(({ node }) => node);
}

test('a majority without a promotable node promotes no replica', () => {
  expect(primariesOf({}).at(-1)).toMatch(/db\/[345]/);
  expect(primariesOf(IN_EAST)).toEqual(['db/1']);
});

test('a promotable replica replaces a crashed primary with the votes of the others', () => {
  expect(primariesOf({ ...IN_EAST, faults: '[{ at: 3s, crash: db/1 }]' })).toEqual(['db/1', 'db/2']);
});
