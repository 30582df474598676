/** Which group a name or a balancer selects, and when it changes its choice. */
import { expect, test } from 'vitest';
import { distinct, run } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';

const WORLD = `
duration: 40s
regions: { us: { rtt: { eu: 80ms, ap: 150ms } }, eu: { rtt: { ap: 200ms } }, ap: {} }
nodes:
  www:
    model: regions/dns
    params: { upstream: [asia, america, europe], ttl: 0s, checkInterval: 1s, checkTimeout: 0.5s, fall: 1, rise: 1 }
  cache: { model: regions/resolver, params: { upstream: www } }
  asia: { model: service, placement: ap }
  america: { model: service, placement: us }
  europe: { model: service, placement: eu }
clients:
  users: { target: www, placement: eu, arrivals: constant(4/s), timeout: 1s }
`;
const routing = (value: string) => ({ 'nodes.www.params.routing': value });

/** The groups that answered the requests sent after `from` seconds. */
const served = (set: Settings, from = 5, text = WORLD) =>
  run(text, set).operations.flatMap(({ at, isOk, node }) =>
    isOk && at > from * 1000 ? { at: at / 1000, group: node!.split('/')[0]! } : [],
  );
const groups = (...args: Parameters<typeof served>) => distinct(served(...args).map(({ group }) => group));

test.each([
  ['failover', 'america', 'asia'],
  ['failover', 'asia', 'america'],
  ['latency', 'asia', 'europe'],
  ['latency', 'europe', 'america'],
  ['geography', 'asia', 'europe'],
  ['geography', 'europe', 'asia'],
])('with routing: %s and %s down, European users go to %s', (value, down, group) => {
  expect(groups({ ...routing(value), faults: `[{ at: 1s, crash: ${down} }]` })).toEqual([group]);
});

const WEIGHTS = { ...routing('weight'), 'nodes.www.params.weights': '[3, 1, 0]' };

test('routing: weight divides the requests by weight', () => {
  const all = served({ ...WEIGHTS, 'clients.users.arrivals': 'constant(30/s)' });
  const share = (name: string) => all.filter(({ group }) => group === name).length / all.length;
  expect(Math.abs(share('asia') - 0.75)).toBeLessThan(3 * Math.sqrt((0.75 * 0.25) / all.length));
  expect(share('europe')).toBe(0);
});

test('only the callers of the same resolver share a weighted answer', () => {
  const set = {
    ...WEIGHTS,
    'nodes.www.params.ttl': '1000h',
    'clients.users.target': 'cache',
    'clients.users.count': '20',
  };
  expect(groups(set)).toHaveLength(1);
  expect(groups({ ...set, 'nodes.cache.count': '20' })).toEqual(['america', 'asia']);
});

test.each([
  { 'clients.users.target': 'cache', 'nodes.cache.params.serveExpired': 'true' },
  { 'clients.users.target': 'cache', 'clients.users.resolve': 'on-connect' },
  { 'clients.users.resolve': 'once' },
])('each key goes to its own cell with %j', (set) => {
  const cells = (more: Settings) =>
    served({
      ...routing('key'),
      'nodes.www.params.ttl': '60s',
      'clients.users.keys': 'uniform(50)',
      ...more,
    }).map(({ group }) => group);
  expect(distinct(cells({}))).toHaveLength(3);
  expect(cells(set)).toEqual(cells({}));
});

test('an anycast address moves a caller that never looks a name up again', () => {
  const set = {
    'clients.users.resolve': 'once',
    faults: '[{ at: 1s, crash: europe }]',
    ...routing('latency'),
  };
  const anycast = WORLD.replace('regions/dns', 'regions/anycast').replace('ttl: 0s, ', '');
  expect(groups(set, 5, anycast)).toEqual(['america']);
  expect(groups(set)).toEqual([]);
});

// Asia is down from 5 s to 20 s. A health check notices each change within 1 s, plus the round trip.
test.each([
  ['0s', '0s', 5, 20],
  ['8s', '0s', 13, 20],
  ['0s', '10s', 5, 30],
  ['0s', 'unlimited', 5, 40],
])('failoverDelay: %s and failback: %s use the standby from %d s to %d s', (delay, failback, from, to) => {
  const standby = served({
    'nodes.www.params.failoverDelay': delay,
    'nodes.www.params.failback': failback,
    faults: '[{ at: 5s, for: 15s, crash: asia }]',
  }).filter(({ group }) => group === 'america');
  for (const late of [standby[0]!.at - from, standby.at(-1)!.at + 0.25 - to]) {
    expect(late).toBeGreaterThanOrEqual(0);
    expect(late).toBeLessThanOrEqual(1.5);
  }
});

test('an outage that is shorter than failoverDelay causes no failover', () => {
  const faults = '[{ at: 5s, for: 5s, crash: asia }]';
  expect(groups({ 'nodes.www.params.failoverDelay': '8s', faults })).toEqual(['asia']);
});

test('a paused node passes check: connect, but not check: request', () => {
  const faults = '[{ at: 1s, pause: asia }]';
  expect(groups({ faults })).toEqual([]);
  expect(groups({ faults, 'nodes.www.params.check': 'request' })).toEqual(['america']);
});

test('checkOperation selects the operation whose failure withdraws a group', () => {
  const set = {
    'nodes.www.params.check': 'request',
    'nodes.asia.params.operations': '{ read: [wait 1ms], health: [wait 1ms], deep: [wait 1s] }',
    'clients.users.operations': '{ read: 100% }',
  };
  expect(groups({ ...set, 'nodes.www.params.checkOperation': 'health' })).toEqual(['asia']);
  expect(groups({ ...set, 'nodes.www.params.checkOperation': 'deep' })).toEqual(['america']);
});

test.each(['amerika', '[america, eruope]'])(
  'set-record with the value %s leaves the record unchanged',
  (value) => {
    expect(groups({ faults: `[{ at: 1s, request: www, f: set-record, value: ${value} }]` })).toEqual([
      'asia',
    ]);
  },
);

test('a service that calls a name follows it under its own policy', () => {
  const api = '  api: { model: service, placement: eu, params: { operations: [call www.read] } }\nclients:';
  const count = (set: Settings) =>
    served(
      { 'clients.users.target': 'api', faults: '[{ at: 1s, crash: asia }]', ...set },
      5,
      WORLD.replace('clients:', api),
    ).length;
  expect(count({})).toBeGreaterThan(135);
  expect(count({ 'nodes.api.calls.www.resolve': 'once' })).toBe(0);
});

const ZONES = `
duration: 20s
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
network: { zoneLatency: 20ms }
nodes:
  lb: { model: traffic/load-balancer, placement: us-a, params: { upstream: api, prefer: zone, check: connect } }
  api: { model: service, count: 4, placement: [us-a, us-a, us-b, eu] }
clients:
  users: { target: lb, placement: us-a, arrivals: constant(20/s) }
`;

test.each([
  [{}, '[]', ['zone']],
  [{ prefer: 'region' }, '[]', ['region', 'zone']],
  [{ prefer: 'none' }, '[]', ['abroad', 'region', 'zone']],
  [{}, '[{ at: 0s, crash: api/1 }]', ['zone']],
  [{ spillBelow: '100%' }, '[{ at: 0s, crash: api/1 }]', ['region', 'zone']],
  [{}, '[{ at: 0s, crash: "zone(us-a, api)" }]', ['region']],
  [{}, '[{ at: 0s, crash: "region(us, api)" }]', ['abroad']],
])('a balancer that prefers its zone, with %j and the faults %s, uses %j', (params, faults, places) => {
  const set = Object.fromEntries(
    Object.entries(params).map(([key, value]) => [`nodes.lb.params.${key}`, value]),
  );
  const used = run(ZONES, { faults, ...set }).operations.flatMap(({ at, isOk, latency }) =>
    at > 10_000 && isOk ? ['zone', 'region', 'abroad'][Number(latency > 30) + Number(latency > 70)] : [],
  );
  expect(distinct(used)).toEqual(places);
});
