import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { casRegister, register } from '../../../src/analysis/check/objects/register.js';
import { fitsInZones } from '../../../src/analysis/check/zones.js';
import type { Operation } from '../../../src/analysis/history/history.js';
import { runDetailsOf } from '../../support/run-details.js';
import { atomicHistory, randomFrom, withOneResponseChanged } from './atomic.js';
import { atomicRegister } from './atomic-objects.js';
import { isLinearizable } from './oracle.js';

type Checker = (operations: readonly Operation[]) => boolean;

/** A short history without failed operations, either correct or with changed results. */
function tinyHistory(seed: number, withCas: boolean, infoPercent: number): readonly Operation[] {
  const random = randomFrom(seed);
  const shape = { clients: 2 + random(4), operations: 7, infoPercent };
  const object = atomicRegister(withCas, true);
  let history: readonly Operation[] = atomicHistory(shape, random, object);
  for (let changes = random(3); changes > 0; changes--)
    history = withOneResponseChanged(history, random, object());
  return history.filter(({ outcome }) => outcome !== 'fail');
}

const isRight: Checker = (history) => isLinearizable(history, casRegister(), null);
const fits: Checker = (history) => fitsInZones(casRegister(), null, history);

/** Fails if the checker and the definition disagree. */
const agrees = (evaluate: Checker, withCas: boolean, infoPercent: number) =>
  runDetailsOf(
    fc.property(fc.integer(), (seed) => {
      const history = tinyHistory(seed, withCas, infoPercent);
      return evaluate(history) === isRight(history);
    }),
    { numRuns: 1500, seed: 1 },
  );

describe('registers whose values are written once', () => {
  it('get the same verdict as from the definition', () => {
    expect(agrees(fits, false, 0).failed).toBe(false);
    expect(agrees(fits, false, 30).failed).toBe(false);
    expect(agrees(fits, true, 0).failed).toBe(false);
    expect(agrees(fits, true, 30).failed).toBe(false);
  });

  it('include both passing and failing histories in these tests', () => {
    const right = Array.from({ length: 300 }, (_, seed) => isRight(tinyHistory(seed, true, 30)));
    expect(right.filter((is) => is).length).toBeGreaterThan(100);
    expect(right.filter((is) => !is).length).toBeGreaterThan(50);
  });

  it('a checker that ignores real time is caught', () => {
    const timeless: Checker = (history) => fits(history.map((one) => ({ ...one, start: 0, end: 1 })));
    expect(agrees(timeless, false, 0).failed).toBe(true);
    expect(agrees(timeless, true, 0).failed).toBe(true);
  });
});

describe('the zone algorithm cannot decide if', () => {
  const op = (f: string, value: number, start: number, end: number): Operation => ({
    id: start,
    process: start,
    f,
    key: undefined,
    input: value,
    output: value,
    outcome: 'ok',
    start,
    end,
    invokedAt: start,
    completedAt: end,
  });

  it('a value is written twice', () => {
    const history = [op('write', 1, 0, 1), op('write', 2, 2, 3), op('write', 1, 4, 5), op('read', 1, 6, 7)];
    expect(fitsInZones(register(), null, history)).toBe(false);
    expect(fitsInZones(register(), 1, history.slice(0, 2))).toBe(false);
    expect(fitsInZones(register(), null, history.slice(0, 2))).toBe(true);
  });

  it('a compare-and-set was refused', () => {
    const refused: Operation = { ...op('cas', 0, 2, 3), input: [1, 2], outcome: 'fail' };
    expect(fitsInZones(casRegister(), null, [op('write', 1, 0, 1), refused])).toBe(false);
  });
});
