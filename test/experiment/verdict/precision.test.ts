/** The stopping rule for the precision of means, which depends only on the order of seeds. */

import { expect, test } from 'vitest';
import { summarise } from '../../../src/experiment/run/summary.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { LONGER_RUNS } from '../../../src/experiment/verdict/constants.js';
import { trackPrecision } from '../../../src/experiment/verdict/precision.js';
import { models, parsed, queueText } from '../../support/queues.js';
import { clientGroup, content, many, record, scenario } from '../../support/runs.js';

const two = scenario([], { clients: [clientGroup('app'), clientGroup('other')] });
const one = scenario();

/** A run with the given mean latency in ms. */
const runOf = (of: typeof one, took: number) =>
  summarise(
    of,
    record(
      '1',
      many(20, () => ({ took })),
    ),
    content,
  );

test('a few runs are never enough, even if they all agree', () => {
  const tracker = trackPrecision(one, 0.01);
  for (let runs = 1; runs <= LONGER_RUNS; runs++) {
    tracker.add(runOf(one, 5));
    expect(tracker.met).toBe(runs === LONGER_RUNS);
  }
  expect(tracker.statistics).toEqual([{ what: 'mean latency of app', relative: 0 }]);
});

test('runs with more variance need more runs, and the half-width is that of the mean', () => {
  const tracker = trackPrecision(one, 0.02);
  let runs = 0;
  for (; runs < 1000 && !tracker.met; runs++) tracker.add(runOf(one, runs % 2 === 0 ? 4 : 6));
  // t * s / sqrt(n) <= 2 % of 5 ms with s = 1 ms: n of about (1.98 / 0.1)^2
  expect(runs).toBeGreaterThan(380);
  expect(runs).toBeLessThan(410);
  expect(tracker.statistics[0]!.relative).toBeLessThanOrEqual(0.02);
  expect(tracker.statistics[0]!.relative).toBeGreaterThan(0.0195);
});

test('every group must reach the precision, and a group without data never does', () => {
  const tracker = trackPrecision(two, 0.5);
  for (let runs = 0; runs < 50; runs++) tracker.add(runOf(two, 5));
  expect(tracker.met).toBe(false);
  expect(tracker.statistics).toEqual([
    { what: 'mean latency of app', relative: 0 },
    { what: 'mean latency of other', relative: null },
  ]);
});

test('the precision is not reached if there is no metric to estimate', () => {
  const tracker = trackPrecision(scenario([], { clients: [] }), 0.5);
  for (let runs = 0; runs < 50; runs++) tracker.add(runOf(scenario([], { clients: [] }), 5));
  expect(tracker.met).toBe(false);
});

test('without clients, the precision applies to the mean response time of every station', () => {
  const queue = parsed(queueText({ duration: '1s', warmUp: '0s' }));
  const tracker = trackPrecision({ ...queue, clients: [] }, 0.5);
  for (const seed of ['1', '2', '3']) {
    const { summary } = runOne(queue, models, seed);
    tracker.add({ ...summary, metrics: { ...summary.metrics, clients: new Map() } });
  }
  expect(tracker.statistics).toEqual([
    { what: 'mean response time of server', relative: expect.any(Number) },
  ]);
});
