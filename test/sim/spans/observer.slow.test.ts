/** The observer does not affect the run, agrees with the records of clients and stations, and frees old requests. */

import { expect, test } from 'vitest';
import { hasResponse } from '../../../src/analysis/history/history.js';
import { system as definition } from '../../../src/analysis/results/system.js';
import { sampledPeriods } from '../../../src/experiment/run/grid.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { simulateAndFollow, systemOf } from '../../../src/experiment/run/span-tracing.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { Spans } from '../../../src/sim/spans/index.js';
import { effort } from '../../support/effort.js';
import { meanBusy, stationsOf } from '../../support/record.js';
import { models } from '../../support/small-scenario.js';
import { followed, scenarioWith, service, station } from './followed.js';

const policy = {
  timeout: '40ms',
  attempts: 3,
  backoff: 'full-jitter(5ms, 50ms)',
  hedge: 'after(10ms)',
  cancel: 'on-start',
  breaker: 'failures(8, open=100ms)',
  limit: 'pool(3, queueLimit=3, queueTimeout=20ms)',
  fallback: 'call(c)',
};
const chaos = scenarioWith(
  {
    a: service(
      ['compute 1ms', { 'first 2 of': ['call b', 'call c', 'call db'] }],
      { count: 2, calls: { b: policy } },
      { threads: 5 },
    ),
    b: station(
      { service: 'exponential(12ms)', discipline: 'processor-sharing', next: { c: '30%' } },
      { count: 2 },
    ),
    c: station({ service: 'exponential(5ms)', queueLimit: 2, retries: 2, randomBackoff: '5ms' }),
    db: { model: 'consensus/raft', count: 3 },
  },
  {
    arrivals: 'poisson(80/s)',
    history: true,
    timeout: '100ms',
    attempts: 2,
    deadline: '150ms',
    cancel: 'on-answer',
  },
  {
    duration: '5s',
    warmUp: '500ms',
    network: { latency: 'exponential(1ms)', loss: '3%', duplicate: '3%' },
    faults: [
      { at: '1s', for: '500ms', crash: 'random(a)' },
      { at: '2s', for: '500ms', pause: 'b' },
      { at: '2200ms', for: '500ms', crash: 'b/1' },
      { at: '3s', for: '1s', crash: 'leader(db)' },
    ],
  },
);

test.each(Array.from({ length: effort(3, 200) }, (_, i) => `${i}`))(
  'all policies under faults, seed %s',
  (seed) => {
    const { record, traced } = simulateAndFollow(chaos, models, { seed }, 'spans');
    const system = systemOf(chaos, { record, traced });
    expect(record.digest).toBe(simulate(chaos, models, { seed }).record.digest);
    expect(record.violations).toEqual([]);
    const { edges, nodes, paths } = definition.parse(system);
    expect(systemOf(chaos, simulateAndFollow(chaos, models, { seed }, 'system'))).toEqual(system);
    const measured = record.clients[0]!.operations.filter(
      ({ invokedAt }) => invokedAt >= chaos.warmUp && invokedAt < chaos.duration,
    );
    expect(paths[0]!.operations).toBe(measured.length);
    expect(edges[0]!.failed).toBe(measured.filter((each) => !hasResponse(each)).length / measured.length);
    const total = sumOf(measured, ({ invokedAt, completedAt }) => completedAt! - invokedAt);
    expect(paths[0]!.mean_ms).toBeCloseTo(total / measured.length / 1e6, 6);
    for (const { spans } of traced!.exported!) {
      const periods = spans.flatMap(({ critical }) => critical);
      expect(sumOf(periods, ({ duration_ms }) => duration_ms)).toBeCloseTo(spans[0]!.duration_ms, 6);
    }
    const station = stationsOf(record.timeSeries).find(({ group }) => group === 'c')!;
    const busy = meanBusy(record.timeSeries, 'c', station.name);
    expect(nodes.find(({ name }) => name === 'c')!.resources[0]!.utilisation).toBeCloseTo(busy, 6);
  },
);

test('the median, p99, slowest operation and slowest 1 % match the history', () => {
  const nodes = { a: station({ service: 'exponential(3ms)' }) };
  const { traces, paths, record } = followed(nodes, {
    arrivals: 'poisson(250/s)',
    maxOperations: 2000,
    history: true,
  });
  const sorted = record.clients[0]!.operations.map((each) => (each.completedAt! - each.invokedAt) / 1e6).sort(
    (a, b) => a - b,
  );
  expect(traces.map(({ roles }) => roles)).toEqual([['median'], ['p99'], ['slowest']]);
  const [median, p99, slowest] = traces.map(({ spans }) => spans[0]!.duration_ms);
  expect(Math.abs(median! / sorted[999]! - 1)).toBeLessThan(0.008);
  expect(Math.abs(p99! / sorted[1979]! - 1)).toBeLessThan(0.008);
  expect(slowest).toBe(sorted[1999]);
  expect(Math.abs(paths[1]!.mean_ms / sumOf(sorted.slice(-20), (ms) => ms / 20) - 1)).toBeLessThan(0.008);
});

test('lost requests and requests without a response are freed, and the export is a sample', () => {
  const client = { arrivals: 'constant(3000/s)', timeout: '5ms' };
  const nodes = { a: station({ service: '10us', reply: false }) };
  const scenario = scenarioWith(nodes, client, { network: { latency: '1ms', loss: '50%' } });
  let spans!: Spans;
  simulate(scenario, models, {
    seed: '1',
    spans: (world) => (spans = new Spans(world, sampledPeriods(scenario, '1'), 'spans')),
  });
  expect(spans.requests.pending.size).toBeLessThanOrEqual(10_000);
  const { paths, exported: traces } = spans.conclude();
  expect(paths[0]!.operations).toBeGreaterThan(29_000);
  expect(sumOf(traces!, (trace) => trace.spans.length)).toBeLessThan(30_100);
  expect(traces!.at(-1)!.start_s).toBeGreaterThan(9.9);
});
