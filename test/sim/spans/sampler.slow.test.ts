/** A long run traces a sample of its operations. The estimates agree with the traces of every operation. */
import { expect, test } from 'vitest';
import { createGrid } from '../../../src/analysis/record/grid.js';
import type { System } from '../../../src/analysis/results/system.js';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { evaluateRecord, runOne } from '../../../src/experiment/run-one.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import { COMPLETE_UNTIL, Sampler } from '../../../src/sim/spans/sampler.js';
import { models } from '../../support/small-scenario.js';
import { follow, followed, scenarioWith, service, station } from './followed.js';

/** The run has 80,000 operations. Its fault comes long after sampling has begun, and is shorter than a window. */
const scenario = scenarioWith(
  {
    a: service(
      ['compute 1ms', { 'by chance': { '49%': ['call b'], '51%': [] } }],
      { count: 2 },
      { cores: 4 },
    ),
    b: station({ service: 'exponential(5ms)', servers: 20 }),
  },
  { arrivals: 'poisson(2000/s)', balance: 'round-robin' },
  { duration: '40s', faults: [{ at: '30s', for: '300ms', pause: 'b' }] },
);

/** Runs the scenario with each weight of the sampler replaced by `changed(weight)`. */
function run(changed: (weight: number) => number) {
  const { weigh } = Sampler.prototype;
  Sampler.prototype.weigh = function (...given) {
    return changed(weigh.apply(this, given));
  };
  try {
    return follow(scenario, 'system');
  } finally {
    Sampler.prototype.weigh = weigh;
  }
}

/** The largest difference in the share of a hop of the path with this index. */
function largestError(estimate: System, truth: System, path: number): number {
  const share = ({ paths }: System, name: string) =>
    (paths[path]!.hops.find(({ hop }) => hop === name)?.mean_ms ?? 0) / paths[path]!.mean_ms;
  return Math.max(
    ...truth.paths[path]!.hops.map(({ hop }) => Math.abs(share(estimate, hop) - share(truth, hop))),
  );
}

test('a sample of some thousand operations gives the shares of the hops, including those of a short fault', () => {
  const sampled = run((weight) => weight);
  const complete = run(() => 1);
  const unweighted = run((weight) => Math.min(1, weight));
  expect([sampled.sampled, sampled.edges]).toEqual([true, complete.edges]);
  expect(unweighted.paths[0]!.operations).toBeLessThan(6000);
  expect(sampled.paths[0]!.operations / complete.paths[0]!.operations).toBeCloseTo(1, 2);
  // About 25 traces meet the pause, which has 7 % of the time. Their sum has a standard error of 1.3 percentage points.
  expect(largestError(sampled, complete, 0)).toBeLessThan(0.03);
  expect(sampled.paths[1]!.hops[0]!.hop).toBe('pause or delay of b');
  expect(largestError(unweighted, complete, 0)).toBeGreaterThan(largestError(sampled, complete, 0));
});

test('a short run is not sampled', () => {
  expect(followed({ a: station({}) }).sampled).toBeUndefined();
});

test.each([
  [100, 1000],
  [1000, 200],
])('after a warm-up with %i operations, about %i of the next 1,000 are chosen', (inWarmUp, chosen) => {
  const sampler = new Sampler();
  const period = {
    ...createGrid({ warmUp: 1 * SECOND, duration: 11 * SECOND }),
    from: 1 * SECOND,
    to: 11 * SECOND,
  };
  for (let i = 0; i < inWarmUp; i++) sampler.skip();
  const weights = Array.from({ length: 1000 }, (_, i) => sampler.weigh('a', 'read', period.from + i, period));
  expect(weights.filter((weight) => weight > 0).length / chosen).toBeCloseTo(1, 1);
  expect(sumOf(weights) / 1000).toBeCloseTo(1, 1);
});

test('every cell has a small sample without a period, and a rare operation is always chosen', () => {
  const sampler = new Sampler();
  const period = { ...createGrid({ warmUp: 0, duration: 60 * SECOND }), from: 0, to: 60 * SECOND };
  for (let second = 0; second < 60; second++) {
    const weights = Array.from({ length: COMPLETE_UNTIL }, (_, i) =>
      sampler.weigh('a', 'read', second * SECOND + i, period),
    );
    expect(sampler.weigh('a', 'rare', (second + 0.5) * SECOND, period)).toBe(1);
    if (second === 0) continue;
    expect(weights.filter((weight) => weight > 0).length).toBeLessThan(55);
    // About 25 of the even operations are chosen. Independent draws would have a standard error of 20 %.
    expect(Math.abs(sumOf(weights.filter((_, i) => i % 2 === 0)) / 1000 - 1)).toBeLessThan(0.2);
  }
});

test.each([
  ['queue', { model: 'messaging/queue', params: { consumers: 'w', prefetch: 100 } }, service(['wait 5ms'])],
  [
    'log',
    { model: 'streaming/log', params: { partitions: 16 } },
    { model: 'streaming/consumer', count: 16, params: { log: 'q', operations: ['wait 5ms'] } },
  ],
])('a sampled action is followed through a %s to its end', (kind, q, w) => {
  const rest = {
    warmUp: '5s',
    duration: '15s',
    expect: [`p99(${kind === 'log' ? 'w' : 'q'}.end-to-end) < 1s`],
  };
  const client = { arrivals: 'constant(400/s)', operations: { write: '100%' }, keys: 'uniform(1000)' };
  const { sampled, paths } = follow(
    scenarioWith({ a: service(['publish q']), q, w }, client, rest),
    'system',
  );
  expect([sampled, paths[0]!.isEndToEnd]).toEqual([true, true]);
  expect(paths[0]!.operations / 4000).toBeCloseTo(1, 1);
  expect(paths[0]!.hops.find(({ hop }) => hop === 'work at w')!.mean_ms).toBeCloseTo(5);
});

test('a failure has the same paths with and without a report, in whichever thread it ran', () => {
  const pathsOf = (bound: string, isHere: boolean, mode?: 'system' | 'spans') => {
    const nodes = { a: station({ service: 'exponential(1ms)' }) };
    const own = scenarioWith(nodes, { arrivals: 'poisson(600/s)' }, { expect: [`p50(users) < ${bound}`] });
    const experiment = createExperiment(own, models, {
      seeds: ['1'],
      version: '0',
      file: 'a.yaml',
      follow: mode,
    });
    experiment.add(
      isHere ? evaluateRecord(own, models, experiment.simulate('1'), {}) : runOne(own, models, '1'),
    );
    return experiment.conclude().result.system!.paths;
  };
  const reported = pathsOf('1ms', true, 'system');
  expect(reported).toHaveLength(2);
  for (const isHere of [true, false]) {
    expect(pathsOf('1ms', isHere)).toEqual(reported);
    expect(pathsOf('1s', isHere)).toEqual([]);
  }
  expect(pathsOf('1ms', true, 'spans')).toEqual(reported);
});
