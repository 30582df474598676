/** The sentences for findings. The tests of the experiments that produce these findings assert on their fields. */

import { describe, expect, test } from 'vitest';
import { busiestText, limitFinding } from '../../reports/charts/limit-text.js';
import { nextCheaperText, sizingFinding } from '../../reports/charts/sizing.js';
import { limitOverview } from '../../reports/pages/search-pages.js';
import { reasonText } from '../../reports/reason-text.js';
import { exemptText, steadinessText } from '../../reports/steadiness-text.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { SizingStep } from '../../src/analysis/results/sweep.js';
import { BACKLOG, TOO_SHORT, unmet } from '../support/reasons.js';
import { sizing } from './pages/fixture-decisions.js';

const size = sizing();
const limit: LimitResult = {
  ...size,
  kind: 'limit',
  parameter: { path: 'load', label: 'load', unit: '1/s' },
  answer: { ...size.answer!, number: 15 },
  load: { unit: '1/s', stated: 10, held: 15 },
  resources: [{ group: 'db', resource: 'cores', size: 1, utilisation: 0.5, fullAt: 30 }],
};

describe('the finding of size', () => {
  test('does not credit a value that had no effect', () => {
    expect(sizingFinding({ ...size, identicalTo: 2 })).toMatch(
      /^The varied value had no effect: .* with 2 are identical/,
    );
  });

  test('is provisional after an interruption', () => {
    expect(nextCheaperText({ ...size, interrupted: true })).toContain('the next cheaper value tested, fails');
  });

  test('calls the next value larger if the largest is sought', () => {
    expect(nextCheaperText({ ...size, goal: 'largest' })).toContain('the next larger value, fails');
  });
});

describe('the finding of limit', () => {
  test.each<[Partial<LimitResult>, string]>([
    [{}, 'sustains 15/s'],
    [{ load: { unit: 'count', stated: 10, held: 15 } }, 'sustains 15 clients'],
    [{ burst_s: 10 }, 'absorbs a burst of 15/s for 10 s'],
    [{ answer: null }, 'No load from'],
  ])('with %j says "%s"', (fields, text) => {
    expect(limitFinding({ ...limit, ...fields })).toContain(text);
  });

  test.each([
    [84, 'sustains 80/s'],
    [95, /sustains at least 80\/s .* The limit lies between 80\/s and 95\/s$/],
  ])('is a range only if undecided loads reach far towards a failure at %d/s', (fails, text) => {
    const step = (number: number, verdict: SizingStep['verdict']) => ({ ...size.answer!, number, verdict });
    const steps = [step(80, 'pass'), step(82, 'inconclusive'), step(fails, 'fail')];
    expect(
      limitFinding({
        ...limit,
        goal: 'largest',
        crossing: { low: 80, high: fails, estimate: null },
        variants: steps,
        answer: steps[0]!,
        nextCheaper: steps[1]!,
      }),
    ).toMatch(text);
  });

  const confirmed = {
    bottleneck: [{ subject: 'the cores of db', role: 'hardware' as const }],
    relief: { at: '95/s', label: 'double the cores', runs: 2 },
  };
  test.each([
    ['the confirmed bottleneck', 95, confirmed, /^The cores of db/],
    ['the busiest resource', 95, {}, /cores of db, at 50/],
    ['the reason why there is no bottleneck', 200, {}, /the loads just above 80\/s are inconclusive/],
  ])('is followed by %s, and only then by the SLO', (_, fails, found, text) => {
    const step = (number: number, verdict: SizingStep['verdict']) => ({ ...size.answer!, number, verdict });
    const steps = [step(80, 'pass'), step(82, 'inconclusive'), step(fails, 'fail')];
    const search = { variants: steps, answer: steps[0]!, nextCheaper: steps[1]!, requirements: ['a', 'b'] };
    expect(limitOverview({ ...limit, goal: 'largest', ...search, ...found }).findings[0]!.text).toMatch(text);
  });

  test('calls a resource the busiest if no bottleneck is confirmed', () => {
    expect(busiestText(limit)).toMatch(/^Busiest: cores of db/);
  });

  test('does not call a queue without servers the busiest', () => {
    const queue = { group: 'jobs', resource: 'queue', size: null, utilisation: 1, fullAt: null };
    expect(busiestText({ ...limit, resources: [queue, ...limit.resources] })).toMatch(
      /^Busiest: cores of db.*work backs up at jobs queue$/,
    );
  });
});

describe('the sentences about queues', () => {
  test('name the queue or the change that prevents a steady state', () => {
    expect(steadinessText(TOO_SHORT)).toContain('the busiest queue (threads of b)');
    expect(
      steadinessText({ kind: 'changing', change: { kind: 'early stop', group: 'users' }, runs: 1 }),
    ).toBe('The metrics describe this run, not a steady state, because the clients users stop early.');
  });

  test('give the rate of a growing backlog, and say what it means for a bound', () => {
    const backlog = BACKLOG;
    expect(reasonText({ kind: 'growing backlog', backlog })).toMatch(
      /^the backlog of b \(threads\) grows without bound, by 20/,
    );
    expect(exemptText({ backlog })).toMatch(/^The backlog of b \(threads\) grows by 20/);
    const { expectation } = unmet('mean(users) < 1h', '3 s, and growing');
    const reason = { kind: 'backlog', backlog: BACKLOG, observed: '3 s' } as const;
    expect(reasonText({ kind: 'expectation', expectation: { ...expectation, reason } })).toMatch(
      /3 s so far, but the backlog of b grows without bound$/,
    );
  });
});
