/**
 * Replays measurements of one hot row in PostgreSQL 18.6. Each client holds the row for about 7 ms. The turns of a wait
 * are the other transactions that got the row meanwhile. Means agree within 10 %, percentiles within 25 %, and maxima
 * and CPU times within a factor of 2.
 */
import { expect, test } from 'vitest';
import { resourcesIn, utilisationOf } from '../../../src/analysis/metrics/resource.js';
import { evaluated } from '../../support/evaluated.js';

const SECONDS = 14;
const UPDATE = 'w(0)';

function contended(operations: string, params: object = {}, clients = 16, holdMs = 7) {
  const statements = operations.split(', ').length - Number(operations.startsWith('r-for-update(1)'));
  const { record, metrics } = evaluated(
    JSON.stringify({
      duration: `${SECONDS}s`,
      warmUp: '0s',
      network: { latency: '50us' },
      nodes: {
        db: {
          model: 'database',
          disk: { sync: '0ms' },
          params: { cores: 2, service: '0.4ms', roundTrip: `${holdMs / statements - 0.4}ms`, ...params },
        },
      },
      clients: {
        app: {
          target: 'db',
          count: clients,
          arrivals: 'closed(think=0s)',
          transactions: { hold: `exactly(${operations})` },
          timeout: '1min',
          history: true,
        },
      },
      expect: ['availability(app) > 0%'],
    }),
  );
  const all = record.clients[0]!.operations.filter(({ completedAt }) => completedAt !== undefined);
  const ends = all.map(({ completedAt }) => completedAt!).sort((a, b) => a - b);
  // The holder at the beginning of a wait does not get the row during that wait.
  const turns = all
    .map(({ invokedAt, completedAt }) => ends.filter((at) => at > invokedAt && at < completedAt!).length - 1)
    .sort((a, b) => a - b);
  const waits = all.map(({ invokedAt, completedAt }) => (completedAt! - invokedAt) / 1e6 - holdMs);
  const cores = resourcesIn(metrics).find(({ name }) => name === 'cores')!;
  const mean = (values: number[]) => values.reduce((sum, each) => sum + each) / values.length;
  return {
    rate: all.length / SECONDS,
    failed: all.filter(({ outcome }) => outcome !== 'ok').length,
    meanWaitMs: mean(waits),
    longestWaitMs: Math.max(...waits),
    mean: mean(turns),
    median: turns[turns.length >> 1]!,
    p99: turns[Math.floor(0.99 * turns.length)]!,
    max: turns.at(-1)!,
    cpuMs: (1000 * 2 * SECONDS * utilisationOf(cores)!) / all.length,
  };
}

function expectNear(simulated: number, measured: number, share: number): void {
  expect(Math.abs(simulated - measured), `${simulated} against ${measured}`).toBeLessThanOrEqual(
    share * measured,
  );
}

function expectWithinTwice(simulated: number, measured: number): void {
  expect(
    Math.max(simulated / measured, measured / simulated),
    `${simulated} against ${measured}`,
  ).toBeLessThanOrEqual(2);
}

test('F1: an updated row goes to a nearly random waiter', () => {
  const { rate, meanWaitMs, mean, median, p99, max } = contended(UPDATE);
  expectNear(rate, 133, 0.15);
  expectWithinTwice(meanWaitMs, 112);
  expectNear(mean, 14, 0.1);
  expectNear(median, 10, 0.25);
  expectNear(p99, 63, 0.25);
  expectWithinTwice(max, 112);
});

test.each([
  ['F2: a row that is only locked', 'r-for-update(0)', {}, 19],
  ['F3: a row behind an advisory lock', `r-for-update(1), ${UPDATE}`, {}, 15],
  ['an updated row with lockOrder: fifo', UPDATE, { lockOrder: 'fifo' }, 15],
])('%s goes to the oldest waiter', (_, operations, params, measuredMax) => {
  const { median, max } = contended(operations, params);
  expectNear(median, 14, 0.25);
  expectWithinTwice(max, measuredMax);
});

test('F4: a row that is locked and then updated has the tail of a random order', () => {
  const { mean, median, p99 } = contended(`r-for-update(0), ${UPDATE}`);
  expectNear(mean, 14, 0.1);
  // The nearer ends of the measured ranges, 2 to 8 and 75 to 104. The model does not favour new waiters.
  expectNear(median, 8, 0.25);
  expectNear(p99, 75, 0.25);
});

// The CPU time of a waiter that wakes up was taken from this measurement.
test.each([
  [1, 0.4],
  [16, 1.3],
  [64, 3.8],
])('F5: with %i clients, a commit takes %f ms of CPU time', (clients, cpuMs) => {
  expectWithinTwice(contended(UPDATE, {}, clients).cpuMs, cpuMs);
});

test('F6: the lock timeout starts anew with each holder that changes the row', () => {
  const { failed, meanWaitMs, longestWaitMs } = contended(UPDATE, { waitTimeout: '200ms' }, 16, 23);
  expect(failed).toBe(0);
  expectNear(meanWaitMs, 356, 0.1);
  expectWithinTwice(longestWaitMs, 1990);
  expect(contended(UPDATE, { waitTimeout: '200ms', lockOrder: 'fifo' }, 16, 23).failed).toBeGreaterThan(0);
  expect(contended(UPDATE, { statementTimeout: '200ms' }, 16, 23).failed).toBeGreaterThan(0);
});
