/** DNS records, resolvers and clients, compared with measurements of the real programs. The tolerance is 1.5 s. */
import { expect, test } from 'vitest';
import { distinct, run } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const NAMES = `
duration: 100s
nodes:
  www: { model: regions/dns, params: { upstream: [old, new], check: none, ttl: 5s, negativeTtl: 20s } }
  unbound: { model: regions/resolver, params: { like: unbound@1.17, upstream: www } }
  old: { model: service }
  new: { model: service }
clients:
  users: { target: unbound, arrivals: constant(2/s), timeout: 2s }
`;
const MOVE = '{ at: 12s, request: www, f: set-record, value: new }';

/** The seconds from 12 s until the first request that the new address answers. */
const delay = (set: Settings) =>
  (run(NAMES, set).operations.find(({ node }) => node === 'new/1')?.at ?? Infinity) / 1000 - 12;

test.each([
  ['fetch@20', '', Infinity, Infinity],
  ['fetch@20', 'crash', 1, 4],
  ['fetch@20', 'pause', 3, 8],
  ['grpc-js@1.14', '', Infinity, Infinity],
  ['grpc-js@1.14', 'crash', 2, 31],
  ['grpc-js@1.14', 'pause', Infinity, Infinity],
  // Java moves at any time within its 30 s. Four real runs gave 8 to 25 s.
  ['java-http-client@17', '', 0, 35],
])('%s leaves the old address (fault: "%s") after %d to %d s', (like, fault, least, most) => {
  const faults = `[${MOVE}${fault && `, { at: 12s, ${fault}: old }`}]`;
  const seconds = delay({ 'clients.users.like': like, faults });
  expect(seconds).toBeGreaterThanOrEqual(least - 1.5);
  expect(seconds).toBeLessThanOrEqual(most + 1.5);
});

test('a record that is gone for 7 s fails for the negative TTL, but not over an open connection', () => {
  const faults =
    '[{ at: 12s, request: www, f: remove-record }, { at: 19s, request: www, f: restore-record }]';
  const failed = (set: Settings) =>
    run(NAMES, { faults, ...set }).operations.filter(({ error }) => String(error).includes('no address'))
      .length / 2;
  expect(Math.abs(failed({}) - 21)).toBeLessThanOrEqual(1.5);
  expect(failed({ 'clients.users.like': 'fetch@20' })).toBe(0);
});

test('gdnsd fails over at the tenth bad check', () => {
  const params = '{ upstream: [old, new], like: gdnsd@3.8, ttl: 0s }';
  const seconds = delay({
    duration: '120s',
    'nodes.www.params': params,
    faults: '[{ at: 12s, crash: old }]',
  });
  expect(seconds).toBeGreaterThanOrEqual(90);
  expect(seconds).toBeLessThanOrEqual(101.5);
});

test('a balancer prefers its zone, and spills over when the zone has no healthy server', () => {
  const text = `
duration: 20s
regions: { us: {} }
nodes:
  lb: { model: traffic/load-balancer, placement: us-a, params: { upstream: api, prefer: zone, check: connect } }
  api: { model: service, count: 2, placement: [us-a, us-b] }
clients:
  users: { target: lb, placement: us-a, arrivals: constant(2/s) }
`;
  const late = (set: Settings) =>
    distinct(
      run(text, { 'network.zoneLatency': '20ms', ...set }).operations.flatMap(({ at, isOk, latency }) =>
        at > 10_000 && isOk ? latency > 30 : [],
      ),
    );
  expect(late({})).toEqual([false]);
  expect(late({ 'nodes.lb.params.prefer': 'none' })).toEqual([false, true]);
  expect(late({ faults: '[{ at: 0s, crash: api/1 }]' })).toEqual([true]);
});

test.each([
  ['like: nginx@1.22', 'crash', Infinity, Infinity],
  ['like: nginx@1.22, resolve: ttl', 'crash', 1, 4],
  ['like: nginx@1.22, resolve: ttl', 'pause', 3, 6],
  ['like: haproxy@2.6, resolve: poll', 'crash', 1, 6],
])(
  'a balancer with %s recovers from a %s of the old address after %d to %d s',
  (params, fault, least, most) => {
    const text = NAMES.replace(
      'clients:',
      `  lb: { model: traffic/load-balancer, params: { upstream: unbound, ${params} } }\nclients:`,
    );
    const { operations } = run(text, {
      'clients.users.target': 'lb',
      faults: `[${MOVE}, { at: 12s, ${fault}: old }]`,
    });
    const seconds = (operations.find(({ at, isOk }) => at > 12_000 && isOk)?.at ?? Infinity) / 1000 - 12;
    expect(operations[0]!.isOk).toBe(true);
    expect(seconds).toBeGreaterThanOrEqual(least - 1.5);
    expect(seconds).toBeLessThanOrEqual(most + 1.5);
  },
);
