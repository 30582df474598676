/** Compares the checkers for sequential and causal consistency with brute-force versions of their definitions. */
import { describe, expect, test } from 'vitest';
import { checkCausal } from '../../../../src/analysis/check/causal.js';
import { checkSequential } from '../../../../src/analysis/check/sequential.js';
import type { Operation } from '../../../../src/analysis/history/history.js';
import { effort } from '../../../support/effort.js';
import { atomicHistory, type Random, randomFrom, withOneResponseChanged } from '../atomic.js';
import { atomicList } from '../atomic-objects.js';
import { randomHistory } from '../sessions/random.js';
import { isCausal, isSequential } from './oracle.js';

/** Generates a history that has one legal order of all operations, but does not respect real time. */
function sequentialHistory(random: Random, isList: boolean): Operation[] {
  const state = new Map<number, readonly number[]>();
  const order = Array.from({ length: 4 + random(5) }, (_, id): Operation => {
    const key = random(2);
    const held = state.get(key) ?? [];
    const f = random(2) === 0 ? 'read' : isList ? 'append' : random(3) === 0 ? 'cas' : 'write';
    const input = f === 'read' ? null : f === 'cas' ? [held.at(-1) ?? null, id + 1] : id + 1;
    if (f !== 'read') state.set(key, [...held, id + 1]);
    const output = f !== 'read' ? input : isList ? held : (held.at(-1) ?? null);
    const outcome = random(8) === 0 ? 'info' : 'ok';
    return {
      id,
      process: random(3),
      f,
      key,
      input,
      outcome,
      output: outcome === 'ok' ? output : null,
      start: 2 * id,
      end: outcome === 'ok' ? 2 * id + 1 : Infinity,
      invokedAt: id,
      completedAt: undefined,
    };
  });
  // Sessions run one after another, so an operation that is early in the order may be late in real time.
  return order
    .sort((a, b) => Number(a.process) - Number(b.process) || a.id - b.id)
    .map((each, i) => ({ ...each, id: i, start: 2 * i, end: each.end === Infinity ? Infinity : 2 * i + 1 }));
}

const verdicts = { sequential: checkSequential, causal: checkCausal } as const;
const definitions = { sequential: isSequential, causal: isCausal } as const;

describe.each([
  ['registers', 'cas-register', false],
  ['lists', 'list-append', true],
] as const)('%s', (_, object, isList) => {
  test.each([
    ['sequential', randomHistory],
    ['causal', randomHistory],
    ['sequential', sequentialHistory],
    ['causal', sequentialHistory],
  ] as const)('the %s checker agrees with the definition (%o)', (guarantee, create) => {
    const counts = { pass: 0, fail: 0 };
    const wrong: number[] = [];
    for (let seed = 0; seed < effort(600, 1500); seed++) {
      const operations = create(randomFrom(seed), isList);
      const expected = definitions[guarantee](operations, isList) ? 'pass' : 'fail';
      counts[expected]++;
      if (verdicts[guarantee](operations, { object }).verdict !== expected) wrong.push(seed);
    }
    expect(wrong).toEqual([]);
    expect(counts.pass).toBeGreaterThan(100);
    if (create === randomHistory) expect(counts.fail).toBeGreaterThan(100);
    else expect(counts.fail).toBe(0);
  });

  test('sequential consistency implies causal consistency, but not the reverse', () => {
    let weaker = 0;
    for (let seed = 0; seed < 1500; seed++) {
      const operations = randomHistory(randomFrom(seed), isList);
      const sequential = checkSequential(operations, { object }).verdict;
      const causal = checkCausal(operations, { object }).verdict;
      if (sequential === 'pass') expect({ seed, causal }).toEqual({ seed, causal: 'pass' });
      else if (causal === 'pass') weaker++;
    }
    expect(weaker).toBeGreaterThan(20);
  });
});

describe('linearizable histories', () => {
  const shape = { clients: 4, operations: 80, infoPercent: 10, keys: 3 };

  test('are sequential and causal; with one result changed, some are neither', () => {
    const broken = { sequential: 0, causal: 0 };
    for (let seed = 0; seed < 150; seed++) {
      const random = randomFrom(seed);
      const operations = atomicHistory(shape, random, atomicList);
      const changed = withOneResponseChanged(operations, random, atomicList());
      for (const guarantee of ['sequential', 'causal'] as const) {
        const check = (history: readonly Operation[]) =>
          verdicts[guarantee](history, { object: 'list-append' }).verdict;
        expect({ seed, guarantee, verdict: check(operations) }).toEqual({
          seed,
          guarantee,
          verdict: 'pass',
        });
        if (check(changed) === 'fail') broken[guarantee]++;
      }
    }
    expect(broken.sequential).toBeGreaterThan(20);
    expect(broken.causal).toBeGreaterThan(20);
  });
});
