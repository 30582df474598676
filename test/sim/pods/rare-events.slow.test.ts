/** Short runs do not pass because a heap is still filling, or because they have missed a rare pause, kill or leak. */

import { describe, expect, test } from 'vitest';
import { circumstances } from '../../../src/experiment/explain/detail/circumstances.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { createEvaluator } from '../../../src/experiment/verdict/evaluator.js';
import { decided } from '../../support/decided.js';
import { evaluated } from '../../support/evaluated.js';
import { S } from '../../support/scenario.js';
import { models, type Settings } from '../../support/small-scenario.js';

const MI = 2 ** 20;

/** The old generation has room for 41 MiB of garbage, and 0.2 MiB are promoted per second. */
const HEAP = `
duration: 10s
warmUp: 1s
nodes:
  api:
    model: service
    resources: { limits: { cpu: 250m, memory: 1Gi } }
    runtime:
      memory: { base: 300Mi }
      gc: { like: jvm-serial@17, heap: 512Mi, allocation: 5Mi, kept: 2% }
    params: { cores: 1, operations: [ compute 1ms ] }
clients:
  users: { target: api, arrivals: constant(2/s), timeout: 10s, history: false }
`;

/** The node holds 10 requests on average. */
const REQUESTS = `
duration: 10s
warmUp: 1s
nodes:
  api:
    model: service
    resources: { limits: { memory: 128Mi } }
    runtime: { memory: { base: 100Mi, perRequest: 1Mi } }
    params: { operations: [ wait 500ms ] }
clients:
  users: { target: api, arrivals: poisson(20/s), history: false }
expect: [ "restarts(api) <= 0" ]
`;
const LIMIT = 'nodes.api.resources.limits.memory';

const podOf = (text: string, settings: Settings = {}) => evaluated(text, settings).record.pods![0]!;

function afterRuns(runs: number, text: string, settings: Settings = {}) {
  const { scenario } = evaluated(text, settings);
  const evaluator = createEvaluator(scenario);
  for (let seed = 1; seed <= runs; seed++) evaluator.add(runOne(scenario, models, String(seed)));
  return evaluator.expectations()[0]!;
}

describe('a heap that exists when the run begins', () => {
  test.each(['jvm-serial@17', 'jvm-g1@17', 'node@20'])(
    'of %s has the resident size of a long run',
    (like) => {
      const peakOf = (settings: Settings) =>
        podOf(HEAP, { 'nodes.api.runtime.gc.like': like, ...settings }).memory!.peak_bytes;
      const restarted = { faults: '[ { at: 1ms, for: 1ms, crash: api } ]' };
      const short = peakOf({ duration: '2s' });
      const long = peakOf({ ...restarted, duration: '20min' });
      expect(short / long).toBeCloseTo(1, 1);
      expect(peakOf({ ...restarted, duration: '2s' }) / long).toBeLessThan(0.85);
    },
  );

  test('is killed after the warm-up if that size exceeds the limit', () => {
    expect(podOf(HEAP, { [LIMIT]: '500Mi' }).restarts).toBe(1);
    expect(podOf(HEAP, { [LIMIT]: '530Mi' }).restarts).toBe(0);
  });

  test('is at a random point of the cycle that the run forecasts', () => {
    const { record } = evaluated(HEAP, {
      duration: '55s',
      'nodes.api.count': '40',
      'clients.users.arrivals': 'constant(80/s)',
      'clients.users.balance': 'round-robin',
    });
    const { pause_s, every_s } = record.pods![0]!.memory!.heap!.longestPause!;
    const full = record.measures.find(({ key }) => key === 'gc-full-pause')!.values;
    expect(every_s / 218).toBeCloseTo(1, 1);
    expect(full[0]! / S / pause_s).toBeCloseTo(1, 1);
    // A quarter of the nodes have one. The range is 2.5 standard deviations.
    expect(Math.abs(full.length - 10)).toBeLessThan(7);
  });
});

describe('a full collection that the runs lack', () => {
  const bounded = (bound: string) => decided(evaluated(HEAP, { expect: `[ "${bound}" ]` }).scenario, 40);

  test('fails a bound that it breaks', () => {
    const { verdict, followUp } = decided(evaluated(HEAP, { expect: '[ "max(users) < 1s" ]' }).scenario, 3);
    const episode = { name: 'longest garbage collection', every_s: expect.closeTo(218, -2) };
    expect([verdict, followUp.episodes]).toMatchObject(['fail', [episode]]);
  });

  test.each(['max(users) < 5s', 'p50(users) < 100ms'])('does not affect %s', (bound) => {
    expect(bounded(bound).verdict).toBe('pass');
  });
});

describe('three runs without a kill', () => {
  test('do not pass if the peaks are close to the limit', () => {
    const near = { verdict: 'inconclusive', reason: { kind: 'near limit', of: 'memory' } };
    expect(afterRuns(3, REQUESTS, { [LIMIT]: '124Mi' })).toMatchObject(near);
  });

  test('do not pass if the live data is close to the heap limit', () => {
    const gc = {
      'nodes.api.runtime.gc': '{ like: jvm-g1@17, heap: 124Mi, allocation: 1Ki }',
      [LIMIT]: '1Gi',
    };
    expect(afterRuns(3, REQUESTS, gc).reason).toMatchObject({ kind: 'near limit', of: 'heap' });
  });

  test.each<[string, Settings]>([
    ['there is room', { [LIMIT]: '160Mi' }],
    ['the peaks do not vary', { [LIMIT]: '112Mi', 'clients.users.arrivals': 'constant(20/s)' }],
  ])('pass if %s', (_, settings) => {
    expect(afterRuns(3, REQUESTS, settings)).toMatchObject({ verdict: 'pass' });
  });
});

test.each(['{}', 'null'])('a crash does not hide a leak, with the lifecycle %s', (lifecycle) => {
  const crashed = { faults: '[ { at: 9s, crash: api } ]', 'nodes.api.lifecycle': lifecycle, [LIMIT]: '1Gi' };
  const { leak } = podOf(REQUESTS, { ...crashed, 'nodes.api.runtime.memory.leak': '1Mi/s' }).memory!;
  expect(leak!.bytes_per_s).toBeCloseTo(MI, 3);
  expect(podOf(REQUESTS, crashed).memory!.leak).toBeUndefined();
});

test('the context of a failure names a pause that has just ended, and no earlier one', () => {
  const { record } = evaluated(HEAP, { duration: '30s' });
  const { to } = record.pauses![0]!;
  expect(circumstances(record, to + 1, undefined)).toContain('Garbage collection stopped api');
  expect(circumstances(record, to + 5 * S, undefined)).toBe('');
});
