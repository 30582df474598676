/** A serverless function starts instances on demand, and removes them when they are idle. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { metered } from '../../support/metered.js';
import { MS } from '../../support/scenario.js';
import { problemsOf } from './members.js';

/** Each request takes 100 ms, and a cold start takes 500 ms. `times` are the arrivals in ms. */
const invoked = (times: readonly number[], params: object = {}, more: object = {}, instances: object = {}) =>
  JSON.stringify({
    duration: '30s',
    network: { latency: '0ms' },
    nodes: {
      front: {
        model: 'scaling/function',
        params: { upstream: 'fn', maxConcurrency: 4, idleTimeout: '5s', ...params },
      },
      fn: {
        model: 'service',
        count: 0,
        lifecycle: { start: '500ms' },
        params: { operations: 'wait 100ms' },
        ...instances,
      },
    },
    clients: Object.fromEntries(
      times.map((at, i) => [
        `user${i}`,
        {
          target: 'front',
          arrivals: 'closed(think=0s)',
          from: `${at}ms`,
          maxOperations: 1,
          timeout: '10s',
          operations: { write: '100%' },
        },
      ]),
    ),
    ...more,
  });

const latenciesOf = (text: string) =>
  evaluated(text).record.clients.map(({ operations: [only] }) =>
    only!.outcome === 'ok' ? (only!.completedAt! - only!.invokedAt) / MS : only!.outcome,
  );

const sizesOf = (text: string) =>
  evaluated(text).record.deployments![0]!.changes.map(({ at, desired }) => [at / MS, desired]);

test('a request is cold unless an instance has been used within the idle timeout', () => {
  const text = invoked([1000, 2000, 7000, 12_200]);
  expect(latenciesOf(text)).toEqual([600, 100, 100, 600]);
  expect(sizesOf(text)).toEqual([
    [0, 0],
    [1000, 1],
    [12_100, 0],
    [12_200, 1],
    [17_800, 0],
  ]);
});

test('a request that finds all instances busy waits for its own cold start', () => {
  expect(latenciesOf(invoked([1000, 2000, 2050]))).toEqual([600, 100, 600]);
});

test('requests share an instance and its cold start up to instanceConcurrency', () => {
  expect(latenciesOf(invoked([1000, 1200, 1300], { instanceConcurrency: 2 }))).toEqual([600, 400, 600]);
});

test('surplus instances expire while one instance suffices', () => {
  const text = invoked([1000, 1001, 3000, 5000, 7000, 9000]);
  expect(sizesOf(text).slice(3)).toEqual([
    [6600, 1],
    [14_100, 0],
  ]);
});

test('provisioned instances stay warm', () => {
  expect(latenciesOf(invoked([20_000, 20_001, 20_002], { provisioned: 2 }))).toEqual([100, 100, 600]);
});

test('requests above the concurrency limit are rejected, and the resource reports them', () => {
  const text = invoked([1000, 1001, 1002], { maxConcurrency: 2 });
  expect(latenciesOf(text)).toEqual([600, 600, 'fail']);
  expect(metered(text)['front concurrency']!.rejected).toBeCloseTo(1 / 30);
});

test('an instance that crashes or times out is replaced by a cold start', () => {
  const faults = [{ at: '2050ms', crash: 'fn', for: '10ms' }];
  expect(latenciesOf(invoked([1000, 2000, 3000], {}, { faults }))).toEqual([600, 'info', 600]);
  expect(sizesOf(invoked([1000], { timeout: '50ms' })).at(-1)).toEqual([1550, 0]);
});

test('the front keeps its instances when it restarts', () => {
  const faults = [{ at: '2s', crash: 'front', for: '100ms' }];
  expect(latenciesOf(invoked([1000, 3000], {}, { faults }))).toEqual([600, 100]);
});

test('the share of cold starts is a measure', () => {
  const { verdicts } = evaluated(
    invoked([1000, 2000], {}, { expect: ['mean(front.cold) <= 50%', 'mean(front.cold) < 50%'] }),
  );
  expect(verdicts).toEqual(['pass', 'fail']);
});

test('settings that contradict a function are errors', () => {
  const paths = (...given: Parameters<typeof invoked>) =>
    problemsOf(invoked(...given)).map(({ path }) => path);
  expect(paths([1], { provisioned: 5 })).toEqual(['nodes.front.params.provisioned']);
  expect(paths([1], {}, {}, { lifecycle: { preStop: '1s' } })).toEqual(['nodes.fn.lifecycle.preStop']);
  const twice = JSON.parse(invoked([1]));
  twice.nodes.scaler = { model: 'scaling/autoscaler', params: { group: 'fn', target: '50%' } };
  expect(problemsOf(JSON.stringify(twice))).toMatchObject([{ path: 'nodes.fn' }]);
});
