/** The scenarios and the guide give the results that they describe. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { cacheData } from '../../../models/caching/plugin/cache-data.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { effort } from '../../support/effort.js';
import { hunted } from '../../support/hunted.js';
import { models, pointOf, type Settings, scenarioOf } from '../../support/small-scenario.js';

const informational = (file: string, settings: Settings) =>
  runOne(scenarioOf(`caching/${file}.yaml`, settings), models, '1').summary.informational;

test('the system does not recover from a cold restart, and the metrics over time show it', () => {
  const point = pointOf(
    'caching/cold-restart.yaml',
    { duration: '20s', observe: '["recovers(users) within 2s"]' },
    { runs: 1 },
  );
  expect(point.informational[0]!.finding).toBe('fail');
  const { windows, store, storeServers } = cacheData.in(point)!;
  const stateAt = (time: number) => {
    const { hits, reads, atStore, succeeded } = windows.find(({ time_s }) => time_s === time)!;
    return [hits / reads > 0.9, atStore! < storeServers!, succeeded === 1];
  };
  expect([store, stateAt(15), stateAt(19)]).toEqual(['db', [true, true, true], [false, false, false]]);
  const sum = (what: 'hits' | 'reads') =>
    windows.reduce((total, each) => total + (each.time_s >= 13 ? each[what] : 0), 0);
  expect(point.rows.find(({ measured }) => measured === 'hit')!.value).toBeCloseTo(
    sum('hits') / sum('reads'),
    9,
  );
});

test('a cache is blamed for keeping a value from a lagging replica, but not for the lag itself', () => {
  expect(informational('lagging-replica', { design: 'leases' })[0]!.reason).toContain(
    'The old value came from db/3, which did not have the write',
  );
  const [staleness, own] = informational('lagging-replica', { design: 'no cache' });
  expect([staleness!.verdict, own!.verdict]).toEqual(['pass', 'fail']);
  expect(own!.reason).not.toContain('The cache at');
});

test.each([
  ['leases', { 'nodes.cache.params.leases': 'false' }],
  ['aside', { 'nodes.cache.params.leases': 'false' }],
  ['versions', { 'nodes.web.params.invalidation': 'ttl' }],
])('the %s hunt passes, and fails with %j', (name, without) => {
  const file = `caching/${name}-hunt.yaml`;
  const until = 'read-your-writes(app)';
  expect(hunted(file, {}, effort(10, 3000)).failures).toEqual({});
  expect(hunted(file, without, 300, { until }).failures).toHaveProperty([until]);
});

const guide = readFileSync(new URL('../../../docs/components/caches.md', import.meta.url), 'utf8');

/** The weights send almost every call to the follower, which serves reads and redirects writes. */
const LAGGING_FILL = `
name: A fill from a replica that lags
duration: 8s
nodes:
  cache: { model: caching/cache, params: { upstream: db, leases: true }, calls: { db: { balance: 'weighted(1, 1000)' } } }
  db: { model: replication/leader-follower, count: 2, params: { replication: async, reads: any } }
network: { latency: 1ms, links: [ { from: db, to: db, latency: 50ms } ] }
clients:
  writer: { target: cache, arrivals: 'trace([2s, 3s])', operations: { write: 100% }, keys: uniform(1) }
  readers: { target: cache, arrivals: 'trace([2.5s, 3.02s, 7s])', operations: { read: 100% }, keys: uniform(1) }
expect:
  - staleness(readers) <= 1 version
observe:
  - staleness(readers) < 1s # violated: the read at 3.02 s caches the value 1 permanently
`;

test.each([
  ...[...guide.matchAll(/^```yaml\n(name: (.*)[\s\S]*?)^```$/gm)].map(([, text, name]) => [name!, text!]),
  ['A fill from a replica that lags', LAGGING_FILL],
])('the example %s passes its expectations and violates its observed checks', (file, text) => {
  const parsed = parseScenario(text, { file, models, charts: [] });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const { summary } = runOne(parsed.scenario, models, '1');
  expect(new Set(summary.evaluations.map(({ verdict }) => verdict))).toEqual(new Set(['pass']));
  for (const { reason } of summary.informational) expect(reason).toContain('The cache at');
});
