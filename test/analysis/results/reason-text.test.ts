/** The sentence of a reason states its fields. The tests of the experiments that produce reasons assert on the fields. */
import { expect, test } from 'vitest';
import { huntReasonText, reasonText } from '../../../reports/reason-text.js';
import type { ExpectationReason } from '../../../src/analysis/results/expectation-reason.js';
import type { Reason } from '../../../src/analysis/results/reason.js';
import type { MetricResult } from '../../../src/analysis/results/result.js';
import { BACKLOG, unmet } from '../../support/reasons.js';

const seeds = ['2', '3'];

test.each<[Reason, RegExp]>([
  [
    { kind: 'violation', group: 'db', rule: 'order', node: 'db/2', at_s: 0.25, explanation: 'why', seeds },
    /^db\.order .*db\/2 .*0\.25 s \(seeds 2, 3\): why$/,
  ],
  [{ kind: 'idle fault', fault: 'crash db/1', seeds }, /"crash db\/1" affected nothing \(seeds 2, 3\)$/],
  [
    { kind: 'no success', client: 'app', failed: 0, timeouts: { count: 499, shortest_s: 0.05 } },
    /app .* all 499 .*timed out .*50\.0 ms$/,
  ],
  [{ kind: 'no success', client: 'app', failed: 499, error: 'why' }, /app .* all 499 .*failed \(why\)$/],
  [{ kind: 'growing backlog', backlog: { ...BACKLOG, queueLimit: 5000 } }, /limit of 5,000/],
  [
    { kind: 'growing backlog', backlog: { ...BACKLOG, growth_per_s: 0, isCertain: false } },
    /does not drain$/,
  ],
  [
    { kind: 'drift', group: 'b', resource: 'threads', isQueue: true, level: 300, rise_per_s: 2, at_s: 240 },
    /threads.* 300/,
  ],
  [{ kind: 'warm-up', isLate: true }, /MSER-5.* middle .* longer run/],
  [{ kind: 'lost', why: 'why', seeds }, /^lost: why \(seeds 2, 3\)$/],
  [{ kind: 'interrupted', done: 7, requested: 5000, passed: true }, /7 of 5,000 runs.* passed$/],
  [{ kind: 'shortened', covered_s: 90, duration_s: 360_000 }, /preliminary .* 90 of 360,000 s$/],
  [{ kind: 'other version', version: '0.4.0' }, /Foretell 0\.4\.0 recorded did not recur/],
  [{ kind: 'other version', version: null }, /an earlier version recorded did not recur/],
])('the sentence of a reason states its fields: %j', (reason, facts) => {
  expect(reasonText(reason)).toMatch(facts);
});

test.each<[ExpectationReason, RegExp]>([
  [{ kind: 'check', explanation: 'why', runsNeeded: 5 }, /^the bound: why\..* use --runs 5$/],
  [
    { kind: 'runs', runs: 9, seeds, seed: '2', explanation: 'why' },
    /2 of 9 runs \(seeds 2, 3\); seed 2: why$/,
  ],
  [{ kind: 'too short', low: 0.2, high: 0.4 }, /too short.* 20 % to 40 %$/],
  [{ kind: 'too few', limit: 0.03, needed: 3000, runsNeeded: 30 }, /3,000 is needed: use --runs 30$/],
  [
    { kind: 'too few', limit: 0.03, needed: 3000, runsNeeded: 30, durationNeeded_s: 300 },
    /--set duration=300s or --runs 30$/,
  ],
])('the sentence of an expectation states its reason: %j', (reason, facts) => {
  const { expectation } = unmet('the bound', '0 %');
  const metric = { unit: 'ratio', bound: 0.001 } as MetricResult;
  expect(reasonText({ kind: 'expectation', expectation: { ...expectation, metric, reason } })).toMatch(facts);
});

test('the sentence of an operation that never succeeded in a hunt has the seed and the error', () => {
  const text = huntReasonText({ kind: 'never succeeded', operation: 'app.read', seed: '1', error: 'why' });
  expect(text).toMatch(/^app\.read never succeeded .*seed 1: why/);
});
