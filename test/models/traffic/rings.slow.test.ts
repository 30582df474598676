/**
 * The hash rings of nginx 1.22.1 and HAProxy 2.6.12, measured in January 2027 with ten equal servers. The peak is the share
 * of the busiest server relative to the mean. The tolerance is 0.05 for its median, and 6 points for bounded loads.
 */
import { expect, test } from 'vitest';
import { keyOf } from '../../../models/kit/partitioners/index.js';
import { consistentHash, type RingRule } from '../../../models/traffic/load-balancer/pick/ring.js';
import { ringRuleOf } from '../../../models/traffic/load-balancer/pick.js';
import type { Request } from '../../../src/model/index.js';
import { evaluated } from '../../support/evaluated.js';
import { parsed, resultOf } from '../../support/queues.js';
import { balance } from './rig.js';

const HAPROXY = ringRuleOf('haproxy@2.6');
const KEYS = Array.from({ length: 10_000 }, (_, i) => keyOf(`${i}`, 'murmur3-128'));

function ringOf(rule: RingRule, set: number, weight = 1, bound = Infinity, length = 10) {
  const servers = Array.from({ length }, (_, index) => ({
    index,
    weight,
    load: 0,
    penalty: 0,
    address: `${set} ${index}`,
  }));
  const { pick } = consistentHash(servers, rule, bound, ({ key }) => KEYS[key as number]!);
  return { servers, serverOf: (key: number) => pick(() => true, { key } as Request)! };
}

function medianPeak(rule: RingRule, weight = 1, count = 10): number {
  const peaks = Array.from({ length: 61 }, (_, set) => {
    const { servers, serverOf } = ringOf(rule, set, weight, Infinity, count);
    for (const key of KEYS.keys()) serverOf(key).load++;
    return Math.max(...servers.map(({ load }) => load)) / (KEYS.length / count);
  });
  return peaks.sort((a, b) => a - b)[30]!;
}

test.each([
  ['nginx@1.22', 1, 1.13],
  ['haproxy@2.6', 1, 1.26],
  ['haproxy@2.6', 100, 1.04],
] as const)('%s with the weight %i has a median peak of %d', (like, weight, measured) => {
  expect(medianPeak(ringRuleOf(like), weight)).toBeCloseTo(measured, 1);
});

test('taking the next point instead of the nearer one is less even than HAProxy', () => {
  expect(medianPeak({ ...HAPROXY, takesNearer: false })).toBeGreaterThan(1.26 + 0.05);
});

test.each([
  [1, 0],
  [5, 39],
  [20, 31],
  [100, 6],
])('with a load bound of 150 and %i open requests, %i percent miss their own server', (count, measured) => {
  let missed = 0;
  for (let set = 0; set < 10; set++) {
    const [plain, bounded] = [ringOf(HAPROXY, set), ringOf(HAPROXY, set, 1, 150)];
    const open: typeof plain.servers = [];
    for (let key = 0; key < 3000; key++) {
      if (open.length === count) open.splice(KEYS[key]!.low % count, 1)[0]!.load--;
      const server = bounded.serverOf(key);
      server.load++;
      open.push(server);
      if (server.index !== plain.serverOf(key).index) missed++;
    }
  }
  expect(Math.abs(missed / 300 - measured)).toBeLessThanOrEqual(measured && 6);
});

test.each([
  ['haproxy@2.6', 100],
  ['nginx@1.22', 0],
])('if %s lists its servers in another order, %i of 100 keys move', (like, moved) => {
  const requests = Array.from({ length: 100 }, (_, key) => ({ at: key / 100, key }));
  const [before, after] = ['s, spare', 'spare, s'].map(
    (groups) =>
      balance(`like: ${like}, balance: consistent-hash, upstream: [${groups}]`, requests, {
        servers: 5,
        spare: 5,
      }).order,
  );
  expect([...before!].filter((server, key) => server !== after![key])).toHaveLength(moved);
});

test.each([
  ['hash', 1],
  ['consistent-hash', 4],
])('nginx with %s sends one key to %i of the four addresses of a name', (algorithm, used) => {
  const { evaluations } = evaluated(`
duration: 5s
nodes:
  lb: { model: load-balancer, params: { like: nginx@1.22, upstream: name, balance: ${algorithm} } }
  name: { model: regions/dns, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 1, operations: [ compute 4ms ] } }
clients: { users: { target: lb, arrivals: constant(100/s), keys: uniform(1) } }
expect: [ utilisation(api.cores) < 50% ]`);
  expect(evaluations[0]!.value).toBeCloseTo(0.4 / used, 2);
});

test.each([
  ['consistent-hash', true],
  ['round-robin', false],
])('with %s, a bound on the utilisation reports its spread over the runs: %s', (algorithm, isReported) => {
  const text = `
duration: 10s
nodes:
  lb: { model: load-balancer, params: { like: haproxy@2.6, upstream: api, balance: ${algorithm} } }
  api: { model: service, count: 5, params: { cores: 1, operations: [ compute 2ms ] } }
clients: { users: { target: lb, arrivals: constant(1000/s), history: false } }
expect: [ utilisation(api.cores) < 39% ]`;
  expect(resultOf(parsed(text), 6).expectations[0]!.observed.includes('in single runs')).toBe(isReported);
});

test('on Envoy’s ring of 1,024 points, the busiest of 64 servers has about 1.74 times the mean', () => {
  const peak = medianPeak({ ...ringRuleOf('none'), ringSize: 1024 }, 1, 64);
  expect(Math.abs(peak - 1.74)).toBeLessThan(0.1);
});

test.each([
  ['1024', true],
  ['none', false],
])(
  'with ringSize %s, keys move between the other servers when one leaves the rotation: %s',
  (size, moves) => {
    const requests = [0, 2].flatMap((start) =>
      Array.from({ length: 300 }, (_, key) => ({ at: start + key / 1000, key })),
    );
    const faults = ['at: 1s, request: lb, f: disable-server, nodes: s/1'];
    const { order } = balance(`balance: consistent-hash, ringSize: ${size}`, requests, {
      servers: 10,
      faults,
    });
    const moved = [...order.slice(0, 300)].filter(
      (server, key) => server !== 'a' && server !== order[300 + key],
    );
    expect(order.slice(300)).not.toContain('a');
    expect(moved.length > 0).toBe(moves);
  },
);
