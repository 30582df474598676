/** What the report shows about a group that changes size. */

import { describe, expect, test } from 'vitest';
import { comparedAutoscaling } from '../../../reports/charts/autoscaling.js';
import type { ComparisonResult } from '../../../src/analysis/results/sweep.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { createComparison } from '../../../src/experiment/search/compare.js';
import { vegaLite } from '../../reports/charts/contract.js';
import { chooseCharts, stepsOf } from '../../support/charts.js';
import { decided } from '../../support/decided.js';
import { parsed } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';
import { type Scaled, service, textOf } from './scaled.js';

function scenarioOf(scaled: Scaled, settings: Settings = {}) {
  const read = parsed(textOf(scaled), settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

async function reportOf(scaled: Scaled, settings?: Settings) {
  const scenario = scenarioOf(scaled, settings);
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file: 'test.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  return (await experiment.concludeWithCause()).report;
}

/** A node serves 5 requests per second. At 40 s the load rises from 2 to 18 per second, for which six nodes are wanted. */
const STEP: Scaled = {
  duration: '120s',
  api: {
    lifecycle: { start: '0s', discovery: '0s' },
    ...service({ threads: 1, queueLimit: 15, operations: 'wait 200ms' }),
  },
  scaler: { metric: 'rate(users)', target: '3.3/s per node', window: '2s' },
  users: { arrivals: 'profile(0s 2/s, 40s 2/s, 40s 18/s)' },
  more: { expect: ['availability(users) > 97%'] },
};
const SLOW_START = { 'nodes.api.lifecycle.start': '30s' };

describe('a step in load', () => {
  test('passes if nodes start at once, may be many and need no machines', async () => {
    const { verdict, sizes } = (await reportOf(STEP)).result;
    expect(verdict).toBe('pass');
    expect(sizes).toEqual([{ group: 'api', min: 1, peak: expect.any(Number), mean: expect.any(Number) }]);
  });

  test('with a slow start, the first chart shows when the SLO was missed', async () => {
    const report = await reportOf(STEP, SLOW_START);
    // The queue fills in about a second, the metric covers 2 s, and a window of the report lasts 2 s.
    const missed = stepsOf(report, 'users', 'failed').filter(({ value }) => value! > 0.03);
    expect(Math.abs(missed[0]!.from_s - 40) + Math.abs(missed.at(-1)!.from_s + 2 - 72)).toBeLessThanOrEqual(
      6,
    );
    expect(chooseCharts(report, undefined).drawn[0]!.name).toBe('dashboard');
    const at60 = (label: string) => stepsOf(report, 'api', label).find(({ from_s }) => from_s === 60)!.value;
    expect(at60('ready nodes')).toBeLessThan(at60('desired nodes')!);
  });

  test('a comparison charts both designs, also if one has a fixed size', () => {
    const scaled = scenarioOf(STEP, SLOW_START);
    const { lifecycle: _, ...api } = scaled.nodes[0]!;
    const both = [scaled, { ...scaled, nodes: [{ ...api, count: 6 }] }] as const;
    const comparison = createComparison(both, { version: 'test', untilCi: undefined });
    comparison.take([runOne(both[0], models, '1'), runOne(both[1], models, '1')]);
    const [a, b] = comparison.result().courses.map((sizeCourse) => ({ sizeCourse }));
    expect(new Set(b!.sizeCourse.groups[0]!.ready)).toEqual(new Set([6]));
    const spec = comparedAutoscaling.spec({ a, b, seeds: ['1'] } as unknown as ComparisonResult);
    expect(JSON.stringify(spec.title)).toMatch(/missed for \d+ s in A, and at no time in B/);
    expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  });

  test('a backlog is not said to grow without bound while nodes are still starting', () => {
    const unlimited = {
      'nodes.api.params.queueLimit': 'unlimited',
      'clients.users.timeout': '10min',
      expect: '[]',
    };
    const verdictOf = (settings: Settings) =>
      decided(scenarioOf(STEP, { ...unlimited, ...settings }), 1).verdict;
    expect(verdictOf({ 'nodes.api.lifecycle.start': '100s' })).toBe('pass');
    expect(verdictOf({ 'nodes.scaler.params.max': '2' })).toBe('fail');
  });
});

describe('the report', () => {
  const ONE_SERVER = service({ threads: 1, operations: 'wait 400ms' });
  const QUEUED: Scaled = {
    api: ONE_SERVER,
    scaler: { metric: 'queue(api)', target: '5 per node' },
    nodes: { jobs: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 1 } } },
    users: { target: 'jobs', arrivals: 'constant(5/s)', history: false },
    more: { expect: ['lag(api) < 10s'] },
  };

  test('a bound on the size is inconclusive if the metric is always zero', async () => {
    const bounded = { ...QUEUED, more: { expect: ['nodes(api) <= 50'] } };
    const sizeOf = async (metric: string) =>
      (await reportOf(bounded, { 'nodes.scaler.params.metric': metric })).result.expectations[0]!;
    const zero = await sizeOf('queue(api)');
    expect(zero.verdict).toBe('inconclusive');
    expect(JSON.stringify(zero.reason)).toContain('read zero for queue(api)');
    expect((await sizeOf('queue(jobs)')).verdict).toBe('pass');
  });
});

describe('oscillation', () => {
  const oscillationOf = async (scaled: Scaled) =>
    (await reportOf({ duration: '300s', ...scaled })).result.sizes![0]!.oscillation;

  test('is found with its range and period if the size swings under a constant load', async () => {
    const schedule = [
      { at: '10s', min: 8, every: '70s' },
      { at: '40s', min: 2, every: '70s' },
    ];
    expect(await oscillationOf({ scaler: { schedule }, users: { arrivals: 'poisson(5/s)' } })).toEqual({
      low: 2,
      high: 8,
      period_s: 70,
    });
  });

  test('is found if workers are scaled on the length of their queue', async () => {
    const found = await oscillationOf({
      api: { lifecycle: { start: '10s' }, ...service({ threads: 1, operations: 'wait 1s' }) },
      scaler: { max: 30, metric: 'queue(jobs)', target: '3 per node', scaleDownWindow: '40s' },
      nodes: { jobs: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 1 } } },
      users: { target: 'jobs', arrivals: 'constant(4/s)', history: false },
    });
    expect(found).toMatchObject({ low: 1 });
    expect(found!.high).toBeGreaterThan(8);
  });

  const sine = Array.from(
    { length: 61 },
    (_, i) => `${5 * i}s ${Math.round(12 - 9 * Math.cos((2 * Math.PI * i) / 15))}/s`,
  );
  test.each(['daily(10/s, peak=2.5, day=75s)', `profile(${sine.join(', ')})`])(
    'is not found if the size follows the load %#',
    async (arrivals) => {
      const scaler = { metric: 'rate(users)', target: '3/s per node', window: '5s', scaleDownWindow: '10s' };
      const report = await reportOf({ duration: '300s', scaler, users: { arrivals } });
      const { result } = report;
      const desired = stepsOf(report, 'api', 'desired nodes').map(({ value }) => value);
      const rises = desired.filter((size, i) => size! > 5 && desired[i - 1]! <= 5);
      expect(rises.length).toBeGreaterThanOrEqual(3);
      expect(result.sizes![0]!.oscillation).toBeUndefined();
    },
  );
});
