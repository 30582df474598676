/**
 * Compares the counting checkers with their definitions on small random histories, both correct and incorrect. Also
 * checks that they pass all histories of atomic objects.
 */
import { describe, expect, test } from 'vitest';
import { type CountingOptions, checkCounting } from '../../../../src/analysis/check/counting.js';
import type { Json } from '../../../../src/analysis/history/history.js';
import { effort } from '../../../support/effort.js';
import { type AtomicObject, atomicHistory, randomFrom, withOneResponseChanged } from '../atomic.js';
import { atomicCounter, atomicSequence, atomicSet } from '../atomic-objects.js';
import { BANK, DEFINITIONS, elementsOf, fateOf } from './definitions.js';
import { type CountingCheckerName, DRAWS, historyOf } from './random.js';

const TRIED = effort(1000, 3000);

describe('the definitions and the checkers', () => {
  test.each([...DEFINITIONS.keys()])('agree on %s', (title) => {
    const name = title.split(' ')[0] as CountingCheckerName;
    const options: CountingOptions = { linearizable: title.endsWith('linearizable'), ...BANK };
    const random = randomFrom(title.length);
    const counts = { true: 0, false: 0, unknown: 0 };
    for (let n = 0; n < TRIED; n++) {
      const history = historyOf(random, DRAWS[name]);
      const right = DEFINITIONS.get(title)!(history);
      counts[`${right}`]++;
      const expected = right === 'unknown' ? 'inconclusive' : right ? 'pass' : 'fail';
      const { verdict, failures } = checkCounting(history, name, options);
      if (verdict !== expected)
        expect.fail(`${verdict}, not ${expected}: ${JSON.stringify(history, null, 1)}`);
      expect(failures.length > 0).toBe(verdict === 'fail');
    }
    // Both verdicts are common, so a checker with a constant verdict would be detected.
    expect(Math.min(counts.true, counts.false)).toBeGreaterThan(TRIED / 50);
  });

  test('agree on the outcome of every element', () => {
    const random = randomFrom(9);
    const fates = new Map<string, number>();
    for (let n = 0; n < TRIED; n++) {
      const history = historyOf(random, DRAWS['set-full']);
      const { map } = checkCounting(history, 'set-full');
      for (const element of elementsOf(history)) {
        const fate = fateOf(element, history);
        fates.set(fate, (fates.get(fate) ?? 0) + 1);
        const has = (list: string) => (map[list] as readonly Json[]).includes(element);
        const reported = has('lost')
          ? 'lost'
          : has('never-read')
            ? 'never-read'
            : has('stale')
              ? 'stale'
              : 'stable';
        if (reported !== fate)
          expect.fail(`${element} ${reported}, not ${fate}: ${JSON.stringify(history, null, 1)}`);
      }
    }
    expect([...fates.keys()].sort()).toEqual(['lost', 'never-read', 'stable', 'stale']);
  });
});

/** The window of operations that is reported for a failure must be enough to show that failure. */
describe('the counterexample', () => {
  const alone: readonly CountingCheckerName[] = [
    'queue',
    'set',
    'set-full',
    'unique-ids',
    'long-fork',
    'causal-reverse',
  ];
  test.each(alone)('of %s fails when checked alone', (name) => {
    const random = randomFrom(3);
    let tried = 0;
    for (let n = 0; n < TRIED / 3; n++) {
      const [failure] = checkCounting(historyOf(random, DRAWS[name]), name).failures;
      if (failure === undefined) continue;
      tried++;
      const { verdict } = checkCounting(failure.window, name);
      if (verdict !== 'fail') expect.fail(`${verdict}: ${JSON.stringify(failure, null, 1)}`);
    }
    expect(tried).toBeGreaterThan(20);
  });
});

describe('atomic objects', () => {
  const objects: readonly [CountingCheckerName, () => AtomicObject, readonly string[]][] = [
    ['queue', atomicSequence('unordered-queue', false), ['enqueue', 'dequeue']],
    ['set-full', atomicSet(false), ['add', 'read']],
    ['counter', () => atomicCounter(), ['add', 'inc', 'dec', 'read']],
  ];
  test.each(objects)('never fail %s', (name, object, functions) => {
    const random = randomFrom(5);
    const shape = { clients: 4, operations: 60, infoPercent: 10 };
    let checked = 0;
    let detected = 0;
    for (let n = 0; n < 200; n++) {
      const history = atomicHistory(shape, random, object).filter(({ f }) => functions.includes(f));
      const { verdict, checked: seen } = checkCounting(history, name, { linearizable: true });
      expect(verdict).not.toBe('fail');
      checked += seen;
      const changed = withOneResponseChanged(history, random, object());
      if (checkCounting(changed, name, { linearizable: true }).verdict === 'fail') detected++;
    }
    expect(checked).toBeGreaterThan(200);
    expect(detected).toBeGreaterThan(10);
  });
});
