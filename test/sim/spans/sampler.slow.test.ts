/** A long run breaks down time for a sample of its requests. The estimates agree with an analysis of every request. */
import { expect, test } from 'vitest';
import type { System } from '../../../src/analysis/results/system.js';
import { simulateAndFollow } from '../../../src/experiment/run/follow.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import { COMPLETE_UNTIL, Sampler } from '../../../src/sim/spans/sampler.js';
import { models } from '../../support/small-scenario.js';
import { followed, scenarioWith, service, station } from './followed.js';

/** The run has 80,000 operations. Its fault comes long after sampling has begun, and lasts less than two windows. */
const scenario = scenarioWith(
  {
    a: service(['compute 1ms', { 'by chance': { '20%': ['call b'], '80%': [] } }, 'fail 1%'], { count: 2 }),
    b: station({ service: 'exponential(5ms)', servers: 4 }),
  },
  { arrivals: 'poisson(2000/s)', balance: 'round-robin' },
  { duration: '40s', faults: [{ at: '30s', for: '300ms', pause: 'b' }] },
);

/** Runs the scenario with each weight of the sampler replaced by `changed(weight)`. */
function run(changed: (weight: number) => number) {
  const { weigh } = Sampler.prototype;
  Sampler.prototype.weigh = function (span, isNeeded) {
    return changed(weigh.call(this, span, isNeeded));
  };
  try {
    return simulateAndFollow(scenario, models, { seed: '1' }, 'system').system!;
  } finally {
    Sampler.prototype.weigh = weigh;
  }
}

const PARTS = ['waiting_ms', 'working_ms', 'calling_ms', 'network_ms'] as const;

/** Returns the share of the mean duration that each part of an edge or a node, and each hop of a path, takes. */
const sharesOf = ({ edges, nodes, paths }: System) =>
  new Map([
    ...[...edges, ...nodes, ...nodes.flatMap(({ members }) => members)].flatMap((each, i) =>
      PARTS.map((part) => [`${i} ${part}`, each[part] / each.mean_ms] as const),
    ),
    ...paths.flatMap(({ among, mean_ms, hops }) =>
      hops.map((hop) => [`${among} ${hop.hop}`, hop.mean_ms / mean_ms] as const),
    ),
  ]);

function largestError(estimate: System, truth: System): number {
  const shares = sharesOf(estimate);
  return Math.max(...[...sharesOf(truth)].map(([name, share]) => Math.abs((shares.get(name) ?? 0) - share)));
}

const exactPartsOf = (system: System) =>
  JSON.parse(JSON.stringify(system), (key, value) =>
    [...PARTS, 'hops', 'text'].includes(key)
      ? undefined
      : typeof value === 'number'
        ? Number(value.toPrecision(10))
        : value,
  );

test('a sample gives the same counts, latencies, traces and events, and shares within one percentage point', () => {
  const sampled = run((weight) => weight);
  const complete = run(() => 1);
  expect(sampled.sampled).toBe(true);
  expect(exactPartsOf(sampled)).toEqual(exactPartsOf(complete));
  expect(sampled.timeline.map(({ kind }) => kind)).toContain('delayed');
  // The estimates rest on more than 20,000 requests. One percentage point is three standard errors of a share of 50 %.
  expect(largestError(sampled, complete)).toBeGreaterThan(0);
  expect(largestError(sampled, complete)).toBeLessThan(0.01);
  const unweighted = run((weight) => Math.min(1, weight));
  expect(largestError(unweighted, complete)).toBeGreaterThan(0.03);
});

test('a short run is not sampled', () => {
  expect(followed({ a: station({}) }).sampled).toBeUndefined();
});

test('every window has a small sample that represents it, even if long and short spans alternate', () => {
  const sampler = new Sampler({ warmUp: 0, duration: 240 * SECOND });
  const windows = Array.from({ length: 240 }, (_, second) =>
    Array.from({ length: 4000 }, (_, i) => {
      const to = (second + i / 4000) * SECOND;
      return sampler.weigh({ from: to - (i % 2 === 0 ? 1e6 : 9e6), to });
    }),
  );
  for (const weights of windows.slice(Math.ceil(COMPLETE_UNTIL / 4000))) {
    expect(weights.filter((weight) => weight > 0).length).toBeLessThanOrEqual(128);
    const ofShortSpans = sumOf(
      weights.filter((_, i) => i % 2 === 0),
      (weight) => weight,
    );
    // About 32 short spans are chosen. Independent draws would have a standard error of 18 %.
    expect(Math.abs(ofShortSpans / 2000 - 1)).toBeLessThan(0.18);
  }
});
