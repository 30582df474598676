/** What the record and the traces of a run show about known mechanisms of failure. */
import { expect, test } from 'vitest';
import { type Settings, scenarioOf } from '../../support/small-scenario.js';
import { edgeTo, follow, followed, recorded, resourceAt, service, station, users } from './followed.js';

const shipped = (name: string, settings: Settings = {}) =>
  follow(scenarioOf(`services/${name}.yaml`, settings), 'system');
const ERRORS = 'users operations errors';

test('a slow dependency exhausts the threads of its caller, unless a bulkhead fills first', () => {
  expect(resourceAt(shipped('slow-dependency'), 'site', 'threads').queueMax).toBeGreaterThan(10);
  const bulkhead = shipped('slow-dependency', { protection: 'bulkhead' });
  expect(resourceAt(bulkhead, 'site', 'threads').queueMax).toBe(0);
  expect(edgeTo(bulkhead, 'reviews').errors[0]!.error).toContain('no connection');
});

test('a pool runs out while all cores are mostly idle', () => {
  const seen = shipped('empty-pool');
  expect(resourceAt(seen, 'api', 'connections to db').queueMax).toBeGreaterThan(10);
  expect(seen.paths[1]!.hops[0]!.part).toBe('pool');
  for (const { resources } of seen.nodes) expect(resources[0]!.utilisation).toBeLessThan(0.2);
});

test('deadline propagation saves most of the wasted work', () => {
  const wasted = (deadline: string) => shipped('deadlines', { deadline }).nodes[2]!.times!.abandoned;
  expect(wasted('handed down')).toBeLessThan(wasted('not handed down') / 2);
});

test('among eight hops, one dominates the mean and another the tail', () => {
  const { paths } = shipped('eight-hops', { duration: '15s' });
  expect(paths.slice(0, 2).map(({ hops }) => hops[0]!.at)).toEqual(['pricing', 'stock']);
});

test.each([
  [4, 1],
  [1, 0],
])('with %i attempts, the share of errors long after a fault is %i', (attempts, errors) => {
  const seen = followed(
    { a: station({ servers: 2, service: 'exponential(20ms)' }) },
    { arrivals: 'poisson(50/s)', timeout: '300ms', attempts },
    { duration: '20s', faults: [{ at: '5s', for: '3s', slow: 'a', by: 5 }] },
  );
  expect(recorded(seen, ERRORS, 15, 20)).toBe(errors);
  expect(recorded(seen, 'users → a calls attempts', 15, 20)).toBe(attempts);
});

test('one overloaded node of four is shown, although their mean is low', () => {
  const seen = followed(
    { a: station({ service: '150ms' }, { count: 4 }) },
    { balance: 'pinned', timeout: '1min' },
  );
  expect(resourceAt(seen, 'a', 'servers').utilisation).toBeGreaterThan(0.98);
  expect(seen.nodes[0]!.members.map(({ rate_per_s }) => Math.round(rate_per_s))).toEqual([10, 0, 0, 0]);
});

test.each(['5000.5ms', '5005ms'])('callers of a lost node see only timeouts (outage at %s)', (at) => {
  const errors = (kind: string) =>
    followed(
      { a: service(['wait 10ms']) },
      { timeout: '500ms' },
      { faults: [{ at, [kind]: 'a' }] },
    ).edges[0]!.errors.map(({ error }) => error);
  expect(errors('outage')).toEqual(['timeout']);
  expect(errors('crash')).toContain('connection refused');
});

test('failing health checks are neither calls nor errors of clients', () => {
  const check = { check: 'connect', checkInterval: '200ms', checkTimeout: '100ms' };
  const nodes = {
    a: { model: 'traffic/load-balancer', params: { upstream: ['near', 'far'], timeout: '200ms', ...check } },
    near: service(['wait 1ms']),
    far: service(['wait 50ms']),
  };
  const seen = followed(nodes, { timeout: '1s' }, { faults: [{ at: '3s', outage: 'near' }] });
  expect([recorded(seen, ERRORS, 5, 10), recorded(seen, 'a → near calls rate', 5, 10)]).toEqual([0, 0]);
  expect(edgeTo(seen, 'near').failed).toBeGreaterThan(0);
});

test('a call that is retried at another group fails on one edge and succeeds on the other', () => {
  const a = {
    model: 'queueing/dispatcher',
    params: { upstream: ['b', 'c'], balance: 'round-robin' },
    calls: { b: { attempts: 2 } },
  };
  const nodes = { a, b: station({ service: '1ms' }), c: station({ service: '1ms' }) };
  const seen = followed(nodes, { maxOperations: 50 }, { faults: [{ at: '0s', crash: 'c' }] });
  expect(edgeTo(seen, 'b')).toMatchObject({ rate_per_s: 5, attempts_per_s: 5, failed: 0 });
  expect(edgeTo(seen, 'c')).toMatchObject({ failed: 1, attemptsFailed: 1 });
});

test.each(['unlimited', '2s'])('lost operations with the timeout %s count when they were due', (timeout) => {
  const seen = followed(
    { a: service(['call b'], { calls: { b: { timeout: 'unlimited' } } }), b: service(['wait 1ms']) },
    { timeout },
    { faults: [{ at: '3s', for: '2s', degrade: 'b/1', loss: '100%' }] },
  );
  expect([1, 3, 5].map((from) => recorded(seen, ERRORS, from, from + 2))).toEqual([0, 1, 0]);
});

test('the delay of a periodic report is apart from that of a fault', () => {
  const a = { model: 'database', params: { cores: 1, service: { report: '1s', other: '2ms' } } };
  const clients = {
    users: users({ timeout: '30s' }),
    analyst: users({ arrivals: 'closed(think=9s)', operations: { report: '100%' }, timeout: '30s' }),
  };
  const faults = [{ at: '4s', for: '1s', pause: 'a' }];
  const seen = followed({ a }, {}, { duration: '12s', operations: { report: 'read' }, clients, faults });
  const isSlow = (from: number) => recorded(seen, 'users operations max', from, from + 1)! > 500;
  expect([4, 6, 9].map(isSlow)).toEqual([true, false, true]);
});

test.each([
  ['98ms', 50],
  ['48ms', 0],
])('a consumer that needs %s keeps a backlog of %i after a pause', (work, left) => {
  const nodes = {
    a: { model: 'messaging/queue', params: { consumers: 'b', prefetch: 1 } },
    b: service([`wait ${work}`]),
  };
  const seen = followed(nodes, {}, { duration: '30s', faults: [{ at: '5s', for: '5s', pause: 'b' }] });
  const { name } = seen.nodes[0]!.resources.find(({ queueMax }) => queueMax >= 45)!;
  expect(recorded(seen, `a ${name} queue`, 20, 30)).toBeCloseTo(left, -1);
  expect(edgeTo(seen, 'b')).toMatchObject({ failed: 0, errors: [] });
});
