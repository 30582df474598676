/** The write latency of Raft over several regions, without jitter. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { distinct, run } from '../../sim/places/support.js';

const FILE = readFileSync('scenarios/regions/raft-regions.yaml', 'utf8').replace(/^sweep:[\s\S]*/m, '');
const CLIENT_RTT_MS = 1;
/** The default time that the leader spends on a request. */
const SERVICE_MS = 0.1;

test.each([
  ['virginia', 1],
  ['[virginia, oregon, dublin]', 60],
  ['[virginia, oregon, dublin, frankfurt, tokyo]', 70],
  ['[virginia, tokyo, frankfurt, tokyo, dublin]', 90],
])('with nodes in %s, a write takes the %d ms to the nearest majority', (placement, rttMs) => {
  const { operations } = run(FILE, { 'nodes.db.placement': placement });
  const writes = operations.filter(({ at }) => at > 3000 && at < 7500);
  expect(writes.length).toBeGreaterThan(100);
  expect(distinct(writes.map(({ node, latency }) => `${node} ${latency}`))).toEqual([
    `db/1 ${CLIENT_RTT_MS + rttMs + SERVICE_MS}`,
  ]);
});
