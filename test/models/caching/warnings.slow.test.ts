/** Tests the warnings about caches: a trend of the hit ratio, and the limits of a plain hit ratio. */
import { expect, test } from 'vitest';
import { warningText } from '../../../src/analysis/warnings.js';
import { createAggregate } from '../../../src/experiment/explain/aggregate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { parsed } from '../../support/evaluated.js';
import { meanIn, warningKinds } from '../../support/findings.js';
import { models } from '../../support/small-scenario.js';

interface Parts {
  readonly params?: object;
  readonly users?: object;
  readonly [key: string]: unknown;
}

function resultOf({ params, users, ...rest }: Parts, seed = '1') {
  const read = parsed(
    JSON.stringify({
      duration: '12s',
      warmUp: '2s',
      nodes: {
        redis: {
          model: 'caching/cache',
          params: { upstream: 'db', ...(!(params && 'hitRatio' in params) && { start: 'cold' }), ...params },
        },
        db: { model: 'service', params: { operations: ['wait 20ms'] } },
      },
      clients: {
        users: {
          target: 'redis',
          arrivals: 'poisson(300/s)',
          operations: { read: '95%', write: '5%' },
          history: false,
          ...users,
        },
      },
      ...rest,
    }),
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const outcome = runOne(read.scenario, models, seed);
  const aggregate = createAggregate(read.scenario, 'test');
  aggregate.add(outcome.summary);
  return aggregate.result();
}

const warnings = (parts: Parts, seed?: string) => (resultOf(parts, seed).warnings ?? []).map(warningText);

const FILLING = { keys: 'uniform(3000)' };
const RAMP = 'profile(0s: 50/s, 12s: 600/s)';
const CRASH = { at: '3s', for: '100ms', crash: 'redis' };

test('a cache that is still filling is reported with the evidence and the next step', () => {
  expect(warnings({ users: FILLING })).toEqual([
    expect.stringMatching(
      /redis is still rising: 2\d\.\d % in the first third .* 2s to 12s, and \d\d\.\d % in the last.*warmUp/,
    ),
  ]);
});

test('a rising hit ratio is reported before a late fault, and under a load that cannot explain it', () => {
  expect(warnings({ users: FILLING, faults: [{ ...CRASH, at: '9s' }] })).toEqual([
    expect.stringContaining('2s to 9s'),
  ]);
  expect(warnings({ users: { ...FILLING, arrivals: RAMP } })).toHaveLength(1);
});

test('a rise that a fault or the load explains is not reported', () => {
  expect(warnings({ users: FILLING, faults: [CRASH] })).toEqual([]);
  expect(warnings({ params: { ttl: '500ms' }, users: { keys: 'uniform(200)', arrivals: RAMP } })).toEqual([]);
});

test.each<[string, Parts]>([
  ['a full cache', { params: { capacity: 100 }, users: { keys: 'zipf(10000, 1)' } }],
  [
    'entries that expire together',
    { params: { ttl: '3s' }, users: { keys: 'uniform(20)', operations: { read: '100%' } } },
  ],
  ['stampedes after writes', { users: { keys: 'uniform(2)' } }],
  ['few reads', { params: { ttl: '1s' }, users: { arrivals: 'poisson(5/s)' } }],
])('no steady state raises an alarm: %s', (_, parts) => {
  const seeds = Array.from({ length: 5 }, (_, i) => String(i + 1));
  expect(seeds.flatMap((seed) => warnings(parts, seed))).toEqual([]);
});

test('a plain hit ratio is measured, and a crash of that cache gets a warning', () => {
  const params = { hitRatio: '100%' };
  expect(meanIn(resultOf({ params }), 'hit')).toBe(1);
  expect(warnings({ params, faults: [CRASH] })).toEqual([
    expect.stringContaining('A crash does not empty redis'),
  ]);
  expect(warnings({ params, faults: [{ ...CRASH, crash: 'db' }] })).toEqual([]);
});

test('a warm start has a high hit ratio, and raises no alarm', () => {
  const result = resultOf({ params: { start: 'warm' }, users: FILLING });
  expect(meanIn(result, 'hit')).toBeGreaterThan(0.9);
  expect(warningKinds(result)).toEqual([]);
});

test('a cache whose entries expire at once gets no warning about its start', () => {
  expect(warnings({ params: { start: 'warm', ttl: '0s' }, users: { keys: 'scan(1500)' } })).toEqual([]);
});

test('a cache that cannot start warm is not advised to start warm', () => {
  const params = { start: 'warm' };
  expect(resultOf({ params, users: { keys: 'scan(1500)' } }).warnings).toMatchObject([
    { kind: 'inexact warm start', isWarm: false },
    { kind: 'unsettled hit ratio', canStartWarm: false },
  ]);
});
