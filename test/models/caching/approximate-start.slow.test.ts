/** Tests caches whose warm start is impossible or only approximate: the stated assumption, and the verdict. */
import { describe, expect, test } from 'vitest';
import { through } from '../../../bench/warm-start/cases.js';
import { hitRatio } from '../../../bench/warm-start/measure.js';
import { rootBetween } from '../../../src/analysis/stats/theory/root.js';
import { zipfClasses } from '../../../src/analysis/stats/theory.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { decided } from '../../support/decided.js';
import { parsed } from '../../support/queues.js';
import { resultOf } from '../../support/result-of.js';

const fileOf = (params: string, clients: string, rest: string): string => `
nodes:
  redis: { model: caching/cache, params: { upstream: db, ${params} } }
  db: { model: service, params: { cores: unlimited, operations: [ wait 0.1ms ] } }
network: { latency: exponential(5ms) }
clients:
${clients}
${rest}`;

const readers = (keys: string) =>
  `  users: { target: redis, arrivals: poisson(500/s), operations: { read: 100% }, keys: '${keys}' }`;

test.for<[string, string, object[]]>([
  ['ttl: 1h', 'scan(1500)', [{ setting: 'nodes.redis.params.start', value: 'cold' }]],
  ['ttl: 0s', 'scan(1500)', []],
  ['ttl: 1h', 'uniform(1500)', []],
])('with %s and the keys %s, the approximations are %j', ([params, keys, approximations]) => {
  const { assumed = [] } = resultOf(fileOf(params, readers(keys), 'duration: 2s'));
  expect(assumed.filter(({ effect }) => effect === 'approximated')).toMatchObject(approximations);
});

describe('a bound that is missed while a cache fills that could not start warm', () => {
  // The scan repeats after 20 s, and then always hits.
  const verdictWith = (params: string, rest = '') =>
    decided(parsed(fileOf(params, readers('scan(10k)'), `${rest}\nexpect: [ hit-ratio(redis) > 90% ]`)), 3);

  test('gets a warm-up in which it fills', () => expect(verdictWith('capacity: 100k').verdict).toBe('pass'));

  test('fails if it is still missed after that', () =>
    expect(verdictWith('capacity: 5k').verdict).toBe('fail'));

  test('stays open within a stated duration, unless the file asks for a cold start', () => {
    const { verdict, expectations } = verdictWith('capacity: 100k', 'duration: 10s');
    expect([verdict, expectations[0]!.reason]).toMatchObject([
      'inconclusive',
      { explanation: expect.stringContaining('--set warmUp=60s') },
    ]);
    expect(verdictWith('capacity: 100k, start: cold', 'duration: 10s').verdict).toBe('fail');
  });
});

// A key has 25 reads for each write of the job. No run is long enough to show the miss that follows it.
test.for([
  ['uniform(100M)', 'capacity: unlimited', 'inconclusive', ['inexact start']],
  ['uniform(100M)', 'capacity: 50M', 'pass', []],
])('an ignored load on %s with %s gives the verdict %s', ([keys, params, verdict, kinds]) => {
  const job =
    '  job: { target: redis, arrivals: poisson(20/s), operations: { write: 100% }, keys: scan(100M) }';
  const bound = verdict === 'pass' ? '30%' : '98%';
  const text = fileOf(
    params,
    `${readers(keys)}\n${job}`,
    `duration: 10s\nexpect: [ hit-ratio(redis) > ${bound} ]`,
  );
  const decision = decided(parsed(text), 3);
  expect([decision.verdict, decision.reasons.map(({ kind }) => kind)]).toEqual([verdict, kinds]);
});

// The warm start ignores the job. In the end, a key has five reads for each write, of which the first misses.
test.for([
  ['90%', 'fail'],
  ['70%', 'pass'],
])(
  'a falling hit ratio is followed until it settles: the bound %s gets the verdict %s',
  ([bound, verdict]) => {
    const job =
      '  job: { target: redis, arrivals: poisson(100/s), operations: { write: 100% }, keys: scan(20k) }';
    const rest = `duration: 10s\nexpect: [ hit-ratio(redis) > ${bound} ]`;
    const text = fileOf('capacity: 100k', `${readers('uniform(20k)')}\n${job}`, rest);
    expect(decided(parsed(text), 10).verdict).toBe(verdict);
  },
);

test('a FIFO cache that is too large for a replay starts with the hit ratio of FIFO, and not that of LRU', () => {
  const classes = zipfClasses(1e7, 0.9);
  const sum = (time: number, weightOf: (share: number) => number) =>
    sumOf(classes, ({ keys, share }) => (keys * weightOf(share) * share * time) / (1 + share * time));
  const time = rootBetween((each) => sum(each, () => 1) - 1e6, 0, 1e9);
  const expected = 100 * sum(time, (share) => share);
  const [fifo, lru] = ['fifo', 'lru'].map((eviction) =>
    hitRatio(through({ capacity: '1M', eviction }, { keys: 'zipf(10M, 0.9)' }), 'warm', 0, 3, 10),
  );
  expect(Math.abs(fifo! - expected)).toBeLessThan(1);
  expect(lru! - expected).toBeGreaterThan(2);
});
