/** Sizing of simulated queues rejects values whose backlog grows, and does not rely on runs that end before steady state. */

import { describe, expect, test } from 'vitest';
import { seedsOf } from '../../../../src/experiment/run/simulate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { findSize, type SizingOptions } from '../../../../src/experiment/search/size/find.js';
import type { SizingOutcome } from '../../../../src/experiment/search/size/outcome.js';
import { models, parsed, type QueueText, queueText } from '../../../support/queues.js';
import { valuesOf } from '../../../support/runner.js';

interface SearchInput {
  /** The scenario for a given value. */
  readonly at: (number: number) => QueueText;
  readonly range: readonly [from: number, to: number];
  readonly slo: string;
  /** Whether utilisation is calculated from the scenario. Otherwise it is measured. */
  readonly stated?: boolean;
  readonly runs?: number;
  readonly goal?: SizingOptions['goal'];
}

function size({
  at,
  range,
  slo,
  stated = true,
  runs = 20,
  goal = undefined,
}: SearchInput): Promise<SizingOutcome> {
  return findSize({
    range: { from: range[0], to: range[1], whole: true, precision: 0.01, open: false },
    goal,
    goalByDefault: 'smallest',
    seeds: seedsOf('1', runs),
    confidence: 0.95,
    describe: (number) => ({ text: String(number), number }),
    ...(!stated && { loads: new Map() }),
    ...valuesOf(
      models,
      (number) => {
        const text = { ...at(number), warmUp: '0s', duration: '5s' };
        return parsed(queueText({ ...text, more: `expect: [ "${slo}" ]` }));
      },
      (scenario, seed) => runOne(scenario, models, seed, { histories: 'needed' }),
    ),
  });
}

const servers = (rate: number) => (count: number) => ({
  arrivals: `poisson(${rate}/s)`,
  station: `service: exponential(10ms), servers: ${count}`,
});
const at = ({ variants: steps }: SizingOutcome, number: number) =>
  steps.find((step) => step.number === number);

describe('a value whose backlog grows', () => {
  // In five seconds no request exceeds the allowed wait, although arrivals exceed the capacity.
  test.each([true, false])('is rejected, however long the allowed wait (load stated: %s)', async (stated) => {
    const found = await size({ at: servers(345), range: [2, 6], slo: 'mean(users) < 10s', stated });
    expect([found.answer?.number, found.nextCheaper?.number]).toEqual([4, 3]);
    expect(found.nextCheaper).toMatchObject({
      verdict: 'fail',
      value: null,
      missing: 'growing',
    });
    expect(found.nextCheaper!.load).toBeGreaterThan(1.05);
    expect(found.nextCheaper!.reasons[0]).toMatchObject({
      expectation: { reason: { kind: 'backlog', backlog: { group: 'server' } } },
    });
  });

  test('is detected in two runs under heavy and under slight overload', async () => {
    const found = await size({ at: servers(345), range: [1, 4], slo: 'mean(users) < 10s', stated: false });
    expect([1, 3].map((count) => at(found, count)!.runs)).toEqual([2, 2]);
  });

  test('also fails an expectation on another metric, whose value is reported', async () => {
    const found = await size({ at: servers(345), range: [3, 4], slo: 'availability(users) > 90%' });
    expect(found.answer?.number).toBe(4);
    expect(at(found, 3)).toMatchObject({ verdict: 'fail', value: 1 });
    expect(at(found, 3)!.reasons).toMatchObject([{ kind: 'growing backlog', backlog: { group: 'server' } }]);
  });

  test('is distinguished from a busy but stable queue', async () => {
    for (const stated of [true, false]) {
      const found = await size({ at: servers(285), range: [3, 4], slo: 'mean(users) < 10s', stated });
      expect(found.answer).toMatchObject({ number: 3, verdict: 'pass' });
      expect(Math.abs(found.answer!.load! - 0.95)).toBeLessThan(0.02);
    }
  });
});

describe('runs that end before queues have settled', () => {
  const rates = (rate: number) => servers(rate)(1);
  // At 97 % utilisation the mean is 333 ms, but in the first five seconds it is only about half of that.
  test('are lengthened, and a note reports it', async () => {
    const found = await size({ at: rates, range: [96, 98], slo: 'mean(users) < 300ms', goal: 'largest' });
    expect(found.answer?.number).toBe(96);
    expect(at(found, 98)).toMatchObject({ verdict: 'fail' });
    expect(found.answer!.duration_s).toBeGreaterThan(50);
    expect(found.notes?.at(-1)).toMatch(/5\.00 s end before .* lengthened .*value \d\d\)$/);
  });

  test('are not lengthened if queues are short, and no note is printed', async () => {
    const found = await size({ at: rates, range: [20, 50], slo: 'mean(users) < 300ms', goal: 'largest' });
    expect(found).toMatchObject({ answer: { number: 50 }, notes: [] });
    expect(found.variants.every((step) => !('duration_s' in step))).toBe(true);
  });

  test('leave a value undecided if the required run would take too long', async () => {
    const found = await size({ at: () => rates(99.9), range: [1, 2], slo: 'mean(users) < 100s' });
    expect(found).toMatchObject({ answer: null, undecided: true });
    expect(found.variants[0]).toMatchObject({
      verdict: 'inconclusive',
      expectations: [{ metric: { isRough: true } }],
    });
    expect(found.variants[0]!.reasons.at(-1)).toMatchObject({
      expectation: { reason: { kind: 'too short' } },
    });
  });
});
