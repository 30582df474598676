/** The current versions of nginx, HAProxy and etcd have their documented defaults, and a bare name selects them. */
import { expect, test } from 'vitest';
import { evaluated, parsed } from '../support/evaluated.js';
import { balance } from './traffic/rig.js';

const file = (model: string, params: string): string => `
duration: 4s
network: { latency: 5ms }
nodes:
  it: { model: ${model}, params: { ${params} } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: it, arrivals: constant(10/s) } }
expect: [ p50(users) < 1s ]`;

test.each([
  ['traffic/load-balancer', 'nginx, upstream: api', { like: 'nginx@1.30' }],
  [
    'traffic/load-balancer',
    'haproxy, upstream: api',
    { like: 'haproxy@3.5', balance: 'random', abortOnClose: true },
  ],
  ['traffic/load-balancer', 'haproxy@2.6, upstream: api', { balance: 'round-robin', abortOnClose: false }],
  ['traffic/gateway', 'nginx, upstream: api, limit: 5', { like: 'nginx@1.30', algorithm: 'limit-req' }],
  ['traffic/gateway', 'haproxy, upstream: api, limit: 5', { like: 'haproxy@3.5', algorithm: 'stick-table' }],
  ['caching/http-proxy', 'nginx, upstream: api', { like: 'nginx@1.30', collapse: false }],
  ['consensus/raft', 'etcd', { like: 'etcd@3.7', snapshotEvery: 10_000 }],
  ['consensus/raft', 'etcd@3.5', { snapshotEvery: 100_000 }],
  ['coordination/locks', 'etcd', { like: 'etcd@3.7', preVote: true, defect: 'none' }],
])('%s with like: %s has the defaults of its version', (model, like, params) => {
  const read = parsed(file(model, `like: ${like}`), { 'clients.users.target': 'api' });
  expect(read).toMatchObject({ scenario: { nodes: [{ params }, {}] } });
});

test.each([
  ['nginx@1.22', 31],
  ['nginx@1.30', 21],
  ['haproxy@2.6', 21],
  ['haproxy@3.5', 21],
])('a request through %s takes %i ms, of which a handshake is 10', (like, ms) => {
  const { evaluations } = evaluated(file('traffic/load-balancer', `like: ${like}, upstream: api`));
  expect(evaluations[0]!.value! / 1e6).toBeCloseTo(ms, 0);
});

test('HAProxy 3.5 does not draw the same server twice, so it avoids the busy one of two', () => {
  const requests = [{ at: 0, takes: 5 }, ...Array.from({ length: 50 }, (_, i) => ({ at: (i + 1) / 100 }))];
  const [busy, ...others] = balance('like: haproxy@3.5', requests, { servers: 2 }).order;
  expect(others).not.toContain(busy);
});

test('HAProxy 3.5 evens out its ring over idle servers by their request rates', () => {
  const requests = Array.from({ length: 1000 }, (_, i) => ({ at: i / 1000 }));
  const { order } = balance('like: haproxy@3.5', requests, { servers: 10 });
  for (const { length } of Map.groupBy(order, String).values())
    expect(Math.abs(length - 100)).toBeLessThan(8);
});
