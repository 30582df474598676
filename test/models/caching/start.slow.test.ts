/** Tests the choice between a warm and a cold start, restarts, and the values that a warm cache returns. */
import { expect, test } from 'vitest';
import { evaluated, parsed } from '../../support/evaluated.js';

const READ = ['call cache', { 'if missing': ['call db', 'call cache.fill'] }];
const WRITE = ['call db', 'call cache.invalidate'];

const aside = (write: readonly unknown[]) => (params: object) => ({
  front: { model: 'service', params: { operations: { read: READ, write } } },
  cache: { model: 'caching/cache', params: { leases: true, ...params } },
});
const inFront =
  (model: string, count: number, own: object) =>
  (params: object): object => ({ cache: { model, count, params: { upstream: 'db', ...own, ...params } } });

const PLACES = {
  'read-through': inFront('caching/cache', 3, { leases: true }),
  'write-through': inFront('caching/cache', 3, { leases: true, writePolicy: 'through', replicas: 2 }),
  'in-process': inFront('caching/service', 3, { leases: true, operations: ['call db'] }),
  proxy: inFront('caching/http-proxy', 1, {}),
  'cache-aside': aside(WRITE),
  'cache-aside that reads after each write': aside([
    ...WRITE,
    'call cache.read',
    { 'if missing': ['call db.read', 'call cache.fill'] },
  ]),
};
type Place = keyof typeof PLACES;

function file(place: Place, params: object, users: object, rest: object = {}): string {
  const nodes = { ...PLACES[place](params), db: { model: 'database' } };
  const target = 'front' in nodes ? 'front' : 'cache';
  const load = {
    arrivals: 'poisson(400/s)',
    operations: { read: '90%', write: '10%' },
    keys: 'uniform(200)',
  };
  return JSON.stringify({
    duration: '3s',
    nodes,
    clients: { users: { target, ...load, ...users } },
    ...rest,
  });
}

/** The number of misses in each tenth of the run. */
function missesOf(text: string): number[] {
  const { windows } = evaluated(text).record.measures.find(({ key }) => key === 'hit')!;
  const misses = new Array<number>(10).fill(0);
  for (const [i, { count, sum }] of windows!.entries())
    misses[Math.floor((10 * i) / windows!.length)]! += count - sum;
  return misses;
}

const READS = { operations: { read: '100%' } };
const FOREVER = { ttl: '1000h' };

test('a cache starts warm with or without a warm-up, unless it is set to start cold', () => {
  const first = (params: object, rest: object) => missesOf(file('read-through', params, READS, rest))[0];
  expect(first({}, { warmUp: '1ms' })).toBe(0);
  expect(first({}, {})).toBe(0);
  expect(first({ start: 'cold' }, {})).toBeGreaterThan(50);
  expect(first({ start: 'cold' }, { warmUp: '1ms' })).toBeGreaterThan(50);
});

test.each<Place>(['read-through', 'in-process', 'proxy'])('a restart is cold: %s', (place) => {
  const faults = [{ at: '1.4s', for: '100ms', crash: 'cache' }];
  const users = { ...READS, keys: 'uniform(10000)' };
  const misses = missesOf(file(place, { start: 'warm', capacity: 20_000, ...FOREVER }, users, { faults }));
  expect(misses.slice(0, 4)).toEqual([0, 0, 0, 0]);
  expect(misses[6]).toBeGreaterThan(90);
});

const CHECKS = { expect: ['read-your-writes(users)', 'staleness(users) <= 0 versions'] };

test.each(Object.keys(PLACES) as Place[])('warm entries do not make a correct cache fail: %s', (place) => {
  const { verdicts, record } = evaluated(file(place, { start: 'warm', ...FOREVER }, {}, CHECKS));
  expect(record.starts!.map(({ group, inexact }) => [group, inexact?.isCold === true])).toEqual([
    ['cache', false],
  ]);
  expect(verdicts).toEqual(['pass', 'pass']);
  const { operations } = record.clients[0]!;
  const written = new Set(
    operations.flatMap(({ f, key, input }) => (f === 'write' ? `${key} ${input}` : [])),
  );
  const reads = operations.filter(
    ({ f, outcome, output }) => f === 'read' && outcome === 'ok' && output !== null,
  );
  expect(reads.filter(({ key, output }) => !written.has(`${key} ${output}`))).toEqual([]);
});

test('a warm entry that is not invalidated is reported as stale', () => {
  const params = { start: 'warm', invalidation: 'ttl', leases: false, ...FOREVER };
  expect(evaluated(file('read-through', params, {}, CHECKS)).verdicts[1]).toBe('fail');
});

test.each<Place>(['read-through', 'proxy'])(
  'a bad start is an error with a position and a hint: %s',
  (place) => {
    expect(parsed(file(place, { start: 'wram' }, {}))).toMatchObject({
      problems: [{ hint: expect.stringContaining('warm'), line: 1 }],
    });
  },
);
