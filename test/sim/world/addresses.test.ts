/** Hashes of nodes depend on the seed, and not on the names of groups. */
import { describe, expect, test } from 'vitest';
import { nodesIn, stationsIn } from '../../../src/analysis/metrics/of-record.js';
import { imbalanceOf, mergeStation } from '../../../src/analysis/metrics/station.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

const SEEDS = ['1', '2', '3', '4', '5'];
const WHOLE = { from: 0, to: 1e9 };

/** One client reads one key. */
const system = (nodes: string) => `duration: 1s
nodes: { ${nodes} }
clients:
  app: { target: ${nodes.split(':')[0]}, count: 1, balance: round-robin, arrivals: constant(10/s), operations: { read: 100% }, keys: uniform(1) }`;

const cache = (params: string, count = 8) =>
  `kv: { model: caching/cache, count: ${count}, params: { start: cold, ${params} } }`;
const balanced = (params: string) =>
  `lb: { model: traffic/load-balancer, count: 2, params: { upstream: kv, check: none, ${params} } }, ${cache('partitioner: none')}`;

function seriesOf(text: string, seed: string) {
  const read = parsed(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return simulate(read.scenario, models, { seed }).record.timeSeries;
}

/** The number of the node that served the key. All callers must have chosen the same one. */
function ownerOf(text: string, seed: string, group = 'kv'): string {
  const series = seriesOf(text, seed);
  const { resource } = stationsIn(series, WHOLE).find((each) => each.group === group)!;
  const used = nodesIn(series, group, resource, WHOLE).filter(({ offered }) => offered > 0);
  expect(used).toHaveLength(1);
  return used[0]!.node.replace(group, '');
}

const ownersOf = (text: string) => new Set(SEEDS.map((seed) => ownerOf(text, seed)));

describe.each([
  [
    'a sharded store',
    'kv: { model: partitioning/sharded-store, count: 6, params: { slots: 1, virtualNodes: 4, heartbeat: 1s } }',
  ],
  ['a sharded cache', cache('partitioner: rendezvous')],
  ['a large sharded cache', cache('partitioner: rendezvous', 65)],
  [
    'a router of hot keys',
    'router: { model: partitioning/hot-keys, params: { upstream: kv } }, kv: { model: partitioning/shard, count: 8 }',
  ],
  ['balancers with a ring', balanced('balance: consistent-hash, like: haproxy@2.6')],
  ['balancers that hash the client', balanced('balance: ip-hash')],
  ['balancers that hash the network', balanced('balance: ip-hash, like: nginx@1.22')],
])('the owner of a key in %s', (_, nodes) => {
  const text = system(nodes);

  test('differs between seeds', () => {
    expect(ownersOf(text).size).toBeGreaterThan(1);
  });

  test('stays if groups are renamed, and another is added', () => {
    const variant = text
      .replaceAll('kv', 'store')
      .replace('app:', 'users:')
      .replace('nodes: {', 'nodes: { other: { model: service },');
    expect(ownerOf(variant, '1', 'store')).toBe(ownerOf(text, '1'));
  });
});

test('control: modulo hashes no node, so all seeds have the same owner', () => {
  expect(ownersOf(system(cache('partitioner: modulo'))).size).toBe(1);
});

test('merged runs report the busiest node of each run, although it is not the same node', () => {
  const text = system(cache('partitioner: rendezvous'));
  const [merged, ...others] = SEEDS.map((seed) => stationsIn(seriesOf(text, seed), WHOLE)[0]!);
  for (const other of others) mergeStation(merged!, other);
  expect(merged!.busiestNodes.size).toBeGreaterThan(1);
  expect(imbalanceOf(merged!)).toBeCloseTo(8);
});
