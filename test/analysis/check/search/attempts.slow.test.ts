import { describe, expect, it } from 'vitest';
import { checkLinearizable } from '../../../../src/analysis/check/linearizability.js';
import { casRegister } from '../../../../src/analysis/check/objects/register.js';
import { SEARCH_DEFAULTS } from '../../../../src/analysis/check/search/search.js';
import type { Operation } from '../../../../src/analysis/history/history.js';
import { atomicHistory, randomFrom, withOneResponseChanged } from '../atomic.js';
import { atomicRegister } from '../atomic-objects.js';

/** Generates a history that is long enough for a quick attempt to discard its earliest states. */
function history(seed: number, changes: number): readonly Operation[] {
  const random = randomFrom(seed);
  const object = atomicRegister(seed % 2 === 0);
  const shape = { clients: 12, operations: 1500, infoPercent: seed % 3 === 0 ? 1 : 0 };
  let operations: readonly Operation[] = atomicHistory(shape, random, object);
  for (let i = 0; i < changes; i++) operations = withOneResponseChanged(operations, random, object());
  return operations;
}

function evaluate(operations: readonly Operation[], attemptFrom: number) {
  const search = { ...SEARCH_DEFAULTS, attemptFrom };
  const { verdict, failure, steps } = checkLinearizable(operations, casRegister(), { search });
  return { result: { verdict, failure }, steps };
}

describe('attempts to find an order quickly', () => {
  it('save steps on a correct history', () => {
    for (let seed = 0; seed < 6; seed++) {
      const operations = history(seed, 0);
      const quick = evaluate(operations, 4);
      const plain = evaluate(operations, Infinity);
      expect(quick.result).toEqual({ verdict: 'pass', failure: undefined });
      expect(plain.result).toEqual(quick.result);
      expect(quick.steps).toBeLessThan(plain.steps);
    }
  });

  it('do not change the explanation of an incorrect history, and cost little', () => {
    let wrong = 0;
    for (let seed = 0; seed < 12; seed++) {
      const operations = history(seed, 8);
      const quick = evaluate(operations, 4);
      const plain = evaluate(operations, Infinity);
      expect(quick.result).toEqual(plain.result);
      if (plain.result.verdict !== 'fail') continue;
      wrong++;
      expect(quick.steps).toBeLessThan(1.5 * plain.steps + 5000);
    }
    expect(wrong).toBeGreaterThan(5);
  });
});
