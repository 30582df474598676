/**
 * Checks the headlines of scenarios against arithmetic. Tolerances of random quantities are four standard errors, which
 * a correct result exceeds with a probability below 0.01 %.
 */
import { describe, expect, test } from 'vitest';
import { named } from '../../src/host/cli/commands/models.js';
import { evaluated } from '../support/evaluated.js';
import { type Settings, textOf } from '../support/small-scenario.js';

const MS = 1e6;

/** The values of the metrics in these bounds, after one run. Times are in ns. */
function valuesOf(file: string, settings: Settings, ...bounds: readonly string[]): readonly number[] {
  const { evaluations } = evaluated(textOf(`${file}.yaml`), { ...settings, expect: JSON.stringify(bounds) });
  return evaluations.map(({ value }) => value!);
}

const expectWithin = (found: number | undefined, predicted: number, tolerance: number) =>
  expect(Math.abs(found! - predicted), `${found}, predicted ${predicted}`).toBeLessThanOrEqual(tolerance);

describe('a hot partition', () => {
  /** The limit passes a fixed number of writes, so the throttled ones vary as the Poisson arrivals at the partition do. */
  function expectThrottled(
    found: number | undefined,
    all: number,
    hot: number,
    limit: number,
    seconds: number,
  ) {
    expectWithin(found, (hot - limit) / all, (4 * Math.sqrt(hot * seconds)) / (all * seconds));
  }

  test('DynamoDB throttles the writes to one item that exceed 1,000 per second', () => {
    const errors = (key: string) =>
      valuesOf('partitioning/dynamodb-hot-partition', { key }, 'error-rate(app) < 1%')[0];
    expectThrottled(errors('one item'), 2000, 1500, 1000, 5);
    expect(errors('two suffixes')).toBe(0);
  });

  test.each([4, 16])('one of %i Kinesis shards gets the hot key and its share of the others', (shards) => {
    const settings = { stream: `by customer, ${shards} shards`, duration: '45s' };
    const [errors] = valuesOf('partitioning/kinesis-hot-shard', settings, 'error-rate(producers) < 1%');
    expectThrottled(errors, 1000, 600 + 400 / shards, 500, 40);
  });

  test('a retry goes to the same Kinesis shard, so it does not help', () => {
    const settings = { 'clients.producers.attempts': '2' };
    const [errors] = valuesOf('partitioning/kinesis-hot-shard', settings, 'error-rate(producers) < 1%');
    expectThrottled(errors, 1000, 700, 500, 10);
  });
});

test.each([
  ['default', 60],
  ['short wait', 5],
])('the %s breaker of Resilience4j opens after 50 failed attempts, for %i s', (breaker, openS) => {
  // At time t, 20 t + 20 (t - 0.5) + 20 (t - 1) attempts have failed.
  const opensAfterS = (50 + 30) / 60;
  const settings = { breaker, 'clients.app.arrivals': 'constant(20/s)' };
  const [errors] = valuesOf('services/resilience4j-defaults', settings, 'error-rate(app) < 1%');
  // The calls of the last second succeed with a retry. The tolerance is two calls.
  expectWithin(errors! * 100, opensAfterS + openS - 1, 0.1);
});

test.each([
  ['one read per author', 11 * 1.05],
  ['data loader', 1.05 + (1 + 10 * 0.05)],
])('with %s, a GraphQL query costs the database %f ms', (resolver, costMs) => {
  const settings = { resolver, duration: '6s', 'clients.users.arrivals': 'constant(100/s)' };
  const [busy] = valuesOf('services/graphql-n-plus-one', settings, 'utilisation(db.cores) < 100%');
  const predicted = (100 * costMs) / 1000 / 2;
  // The run has 600 queries, and may cut off one at each end.
  expectWithin(busy, predicted, predicted / 300);
});

test.each([
  ['every second', 1000],
  ['every 5 s', 5000],
])('with a refresh %s, the time until a post is searchable is uniform', (refresh, intervalMs) => {
  const settings = { refresh, 'clients.users.arrivals': 'constant(50/s)' };
  const bounds = ['p50(posts.end-to-end) < 1min', 'p99(posts.end-to-end) < 1min'];
  const [p50, p99] = valuesOf('messaging/search-refresh', settings, ...bounds);
  // The refresh takes 20 ms. The tolerance covers the gap of 20 ms between posts, the hops, and 1 % for the histogram.
  expectWithin(p50! / MS, 0.5 * intervalMs + 20, 30 + 0.01 * intervalMs);
  expectWithin(p99! / MS, 0.99 * intervalMs + 20, 30 + 0.01 * intervalMs);
});

test.each([2, 7, 12])('tokens that a new key signs from minute %i fail until the caches expire', (from) => {
  const settings = {
    'clients.before.until': `${from}min`,
    'clients.after.from': `${from}min`,
    'clients.before.arrivals': 'constant(2/s)',
    'clients.after.arrivals': 'constant(2/s)',
  };
  const [errors] = valuesOf('caching/signing-key-rotation', settings, 'error-rate(after) < 1%');
  // Each of the three verifiers first fetches the key set within 1.5 s.
  expectWithin(errors! * (20 - from) * 60, Math.max(0, 10 - from) * 60, from > 10 ? 0 : 2);
});

test.each([2500, 10_000])('a Bloom filter for %i keys has the false positives of the formula', (keys) => {
  const bits = (keys * Math.log(100)) / Math.LN2 ** 2;
  const rates = Array.from({ length: 10_000 }, (_, held) => (1 - Math.exp((-7 * held) / bits)) ** 7);
  const predicted = rates.reduce((sum, rate) => sum + rate) / rates.length;
  const settings = { 'nodes.seen.params.expectedKeys': String(keys) };
  const [found] = valuesOf('examples/bloom-filter', settings, 'mean(seen.false-positive) < 1%');
  expectWithin(found, predicted, 4 * Math.sqrt((predicted * (1 - predicted)) / rates.length));
});

test.each([
  [5, 1.04 / Math.sqrt(32)],
  [12, 1 / Math.sqrt(2 * 4096)],
])('a HyperLogLog of precision %i has the standard error %f', (precision, standardError) => {
  const settings = { 'nodes.counter.params.precision': String(precision), duration: '100s' };
  const [found] = valuesOf('examples/distinct-counter', settings, 'mean(counter.error-percent) < 2');
  // The absolute errors of the 100 windows have a half-normal distribution.
  const mean = Math.sqrt(2 / Math.PI);
  const deviation = Math.sqrt(1 - 2 / Math.PI);
  expectWithin(found! / 100, mean * standardError, (4 * deviation * standardError) / Math.sqrt(100));
});

test.each([
  'DynamoDB',
  'Kinesis',
  'Resilience4j',
  'GraphQL',
  'Elasticsearch',
  'Debezium',
  'JWKS',
  'three-phase-commit',
  'bloom-filter',
  'HyperLogLog',
])('foretell models finds %s, and says that it was not measured', (name) => {
  expect(named(name)[1].replace(/\s+/g, ' ')).toMatch(/not measured|No [\w ]+ was measured/);
});

describe('a live database', () => {
  test('queries of another table wait from the time at which the pool is full until the report ends', () => {
    const longest = (lockTimeout: string) =>
      valuesOf(
        'databases/migration-lock-queue',
        { 'nodes.db.params.migration.alter.lockTimeout': lockTimeout },
        'max(users.product) < 1s',
        'max(users.order) < 1s',
      );
    // Ten Poisson arrivals at 50 a second fill the pool.
    expectWithin(longest('unlimited')[0], (12_000 - 5000 - 200) * MS, 4 * Math.sqrt(10) * 20 * MS);
    expect(longest('200ms')[1]).toBeLessThan(220 * MS);
  });

  test('a backfill takes its batches and pauses, and without a pause the replica falls behind', () => {
    const run = (pause: string) =>
      valuesOf(
        'databases/backfill',
        { 'nodes.db.params.migration.backfill.pause': pause },
        'max(db.migration-time) < 1s',
        'max(db.replication-lag) < 1s',
      );
    // A batch may also wait for a core, a writer and the sync in progress, which takes up to 2 ms on average.
    expectWithin(run('40ms')[0], 200 * 62 * MS, 200 * MS);
    const [time, lag] = run('0s');
    // The replica needs 200 × 40 ms for the batches, and a tenth of the elapsed time for other writes.
    expectWithin(lag, 8000 * MS + 0.1 * time! - time!, 4 * Math.sqrt(100 * 4.4) * MS + 40 * MS);
  });

  test('abandoned queries add five backends every 0.5 s', () => {
    const backends = (statementTimeout: string) =>
      valuesOf(
        'databases/abandoned-queries',
        { 'nodes.db.params.statementTimeout': statementTimeout },
        'max(db.open-connections) < 1',
      )[0];
    expect([backends('unlimited'), backends('400ms')]).toEqual([(5 * 5) / 0.5, 5]);
  });

  test('the p99 of a hot row is that of a queue, or of a geometric number of lost races', () => {
    const p99 = (lockOrder: string) =>
      valuesOf('databases/hot-row', { 'nodes.db.params.lockOrder': lockOrder }, 'p99(app) < 1s')[0];
    expectWithin(p99('fifo'), 16 * 7 * MS, MS);
    const perRace = -Math.log(14 / 15);
    expectWithin(
      p99('random'),
      (1.5 + Math.log(100) / perRace) * 7 * MS,
      (4 * 7 * MS) / perRace / Math.sqrt(41),
    );
  });

  test.each([4, 10, 40])('a pool of %i has the throughput of the Universal Scalability Law', (size) => {
    const settings = { 'nodes.api.calls.db.limit': `pool(${size})`, duration: '11s' };
    const predicted = Math.min(size, 8) / (0.01 * (1 + 0.001 * size * (size - 1)));
    const [found] = valuesOf('databases/pool-size', settings, 'throughput(users) > 1/s');
    expectWithin(found, predicted, 4 * Math.sqrt(predicted / 10));
  });
});
