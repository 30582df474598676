/** The report names why a group had too few nodes, and a change of that one setting confirms it. */
import { describe, expect, test } from 'vitest';
import { autoscaling, comparedAutoscaling } from '../../../reports/charts/autoscaling.js';
import { summary } from '../../../reports/pages/run-page.js';
import type { ComparisonResult } from '../../../src/analysis/results/sweep.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { createComparison } from '../../../src/experiment/search/compare.js';
import { vegaLite } from '../../reports/charts/contract.js';
import { chooseCharts } from '../../support/charts.js';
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
  test('has no cause if nodes start at once, may be many and need no machines', async () => {
    const { verdict, sizeCause, sizes } = (await reportOf(STEP)).result;
    expect({ verdict, sizeCause }).toEqual({ verdict: 'pass', sizeCause: undefined });
    expect(sizes).toEqual([{ group: 'api', min: 1, peak: expect.any(Number), mean: expect.any(Number) }]);
  });

  test('with a slow start, capacity is late by the time of the start, and the first chart shows when', async () => {
    const report = await reportOf(STEP, SLOW_START);
    const { kind, late_s } = report.result.sizeCause!;
    expect(kind).toBe('late');
    // The queue fills in about a second, the metric covers 2 s, and a window of the report lasts 2 s.
    expect(Math.abs(late_s! - 30)).toBeLessThanOrEqual(4);
    const [missed] = report.sizeCourse!.missed;
    expect(Math.abs(missed!.from_s - 40) + Math.abs(missed!.to_s - 72)).toBeLessThanOrEqual(6);
    expect(chooseCharts(report, undefined).drawn[0]!.name).toBe('autoscaling');
    expect(vegaLite.safeParse(autoscaling.spec(report)).error?.issues[0] ?? 'pass').toBe('pass');
    expect(summary(report, { width: 200, color: false })).toMatch(/Cause: Capacity arrived about \d+ s late/);
  });

  test('nodes that never become ready are dated from their first request, and a preceding scale-in is named', async () => {
    const { sizeCause } = (
      await reportOf(STEP, {
        'nodes.api.count': '6',
        'nodes.api.lifecycle.start': '10min',
        'nodes.scaler.params.scaleDownWindow': '5s',
        'clients.users.arrivals': 'profile(0s 18/s, 10s 18/s, 10s 2/s, 40s 2/s, 100s 18/s)',
      })
    ).result;
    // The rate passes the target of one node at 45 s, and its capacity only at 51 s.
    expect(sizeCause!.text).toMatch(/requested at 4\d s were not ready.*scaled in from \d nodes to 1 by/);
  });

  test.each([
    ['maximum', STEP, { 'nodes.scaler.params.max': '2' }],
    ['too few', STEP, { 'nodes.scaler.params.target': '12/s per node' }],
    [
      'no machine',
      { ...STEP, nodes: { pool: { model: 'scaling/machine', params: { nodesPerMachine: 2 } } } },
      { 'nodes.api.lifecycle.machines': 'pool' },
    ],
  ])('the cause can be: %s', async (kind, scaled, settings) => {
    expect((await reportOf(scaled, settings)).result.sizeCause).toMatchObject({ kind, groups: ['api'] });
  });

  test('the autoscaler is not blamed for a bottleneck elsewhere', async () => {
    const nodes = { db: service({ threads: 1, queueLimit: 2, operations: 'wait 100ms' }) };
    const report = await reportOf(
      { ...STEP, nodes },
      { ...SLOW_START, 'nodes.api.params.operations': '[call db]' },
    );
    expect(report.result.sizeCause!.kind).toBe('other');
    expect(summary(report, { width: 200, color: false })).not.toMatch(/Cause:|nodes\.api\.count/);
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

  test('a backlog is not said to grow without bound while nodes are still starting', async () => {
    const unlimited = {
      'nodes.api.params.queueLimit': 'unlimited',
      'clients.users.timeout': '10min',
      expect: '[]',
    };
    const kindOf = async (settings: Settings) =>
      (await reportOf(STEP, { ...unlimited, ...settings })).result.steadiness.kind;
    expect(await kindOf({ 'nodes.api.lifecycle.start': '100s' })).toBe('too short');
    expect(await kindOf({ 'nodes.scaler.params.max': '2' })).toBe('growing');
  });
});

test('nodes that are removed while requests wait for a dependency are named as the cause', async () => {
  const slow: Scaled = {
    duration: '200s',
    api: {
      count: 4,
      ...service({ cores: 1, threads: 3, operations: ['compute 200ms', 'call db'] }),
      calls: { db: { timeout: '10s' } },
    },
    scaler: { target: '50%', window: '10s', scaleDownWindow: '40s' },
    nodes: { db: service({ operations: 'wait 100ms' }) },
    users: { count: 10, arrivals: 'closed(think=800ms)' },
    more: { faults: [{ at: '20s', slow: 'db', by: 40 }], expect: ['p90(users) < 7s'] },
  };
  expect((await reportOf(slow)).result.sizeCause!.kind).toBe('scaled in');
  expect((await reportOf(slow, { 'nodes.scaler.params.min': '4' })).result.expectations[0]!.verdict).toBe(
    'pass',
  );
});

describe('the report', () => {
  const WIDE = { width: 400, color: false };
  const ONE_SERVER = service({ threads: 1, operations: 'wait 400ms' });
  const QUEUED: Scaled = {
    api: ONE_SERVER,
    scaler: { metric: 'queue(api)', target: '5 per node' },
    nodes: { jobs: { model: 'messaging/queue', params: { consumers: 'api', prefetch: 1 } } },
    users: { target: 'jobs', arrivals: 'constant(5/s)', history: false },
    more: { expect: ['lag(api) < 10s'] },
  };

  test('warns of a metric that is always zero, suggests the queue, and cites a size with spare capacity', async () => {
    const text = summary(await reportOf(QUEUED), WIDE).replace(/\s+/g, ' ');
    expect(text).toMatch(/read zero for queue\(api\) .* try metric: queue\(jobs\)/);
    expect(text).toMatch(/api fixed at 4 nodes.* Next: Scale on queue\(jobs\)/);
    const { notes, verdict } = (await reportOf(QUEUED, { 'nodes.scaler.params.metric': 'queue(jobs)' }))
      .result;
    expect({ notes, verdict }).toEqual({ notes: undefined, verdict: 'pass' });
  });

  test('has the cause, the size and the next step with --verbose', async () => {
    expect(summary(await reportOf(STEP, SLOW_START), { ...WIDE, verbose: true })).toMatch(
      /Cause: Capacity arrived.*Size: api has.*Next: Keep more/s,
    );
  });

  test('does not mention more nodes if a fault is the cause', async () => {
    const more = { faults: [{ at: '20s', for: '10s', crash: 'db' }], expect: ['availability(users) > 99%'] };
    const nodes = { db: service({ operations: 'wait 1ms' }) };
    const report = await reportOf({
      api: service({ operations: 'call db' }),
      scaler: { metric: 'rate(api)', target: '20/s' },
      nodes,
      more,
    });
    expect(report.result.sizeCause!.kind).toBe('other');
    expect(summary(report, WIDE)).not.toContain('fixed at');
  });

  test('explains a gap in the line of a percentile', async () => {
    const chartOf = async (arrivals: string) =>
      JSON.stringify(
        autoscaling.spec(
          await reportOf({ scaler: { schedule: [{ at: '9s', min: 2 }] }, users: { arrivals } }),
        ),
      );
    expect(await chartOf('profile(0s 1/s, 10s 1/s, 10s 200/s)')).toContain('"too few","samples"');
    expect(await chartOf('constant(200/s)')).not.toContain('"too few","samples"');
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
      const { result, sizeCourse } = await reportOf({ duration: '300s', scaler, users: { arrivals } });
      const { desired } = sizeCourse!.groups[0]!;
      const rises = desired.filter((size, i) => size! > 5 && desired[i - 1]! <= 5);
      expect(rises.length).toBeGreaterThanOrEqual(3);
      expect(result.sizes![0]!.oscillation).toBeUndefined();
    },
  );
});
