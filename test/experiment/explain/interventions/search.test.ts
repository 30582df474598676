/** The search for remedies, with a screen that simulates nothing. */
import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { Candidate } from '../../../../src/experiment/explain/interventions/candidate.js';
import { refutedLast } from '../../../../src/experiment/explain/interventions/remedies.js';
import type { Score } from '../../../../src/experiment/explain/interventions/score.js';
import {
  createSearch,
  extended,
  type Move,
  settingsOf,
} from '../../../../src/experiment/explain/interventions/search.js';
import type { Override } from '../../../../src/scenario/settings.js';
import { scenarioOf } from '../../collapse/designs.js';

const limitOf = (resource: string, factors: readonly number[]): Candidate => ({
  factor: { subject: resource, role: 'limit', group: 'api', resource },
  steps: factors.map((factor) => ({
    label: resource,
    factor,
    settings: [{ path: resource, value: `${factor}` }],
  })),
  against: ['overload'],
  direction: 'more',
  isStated: true,
  weight: 1,
});

test('limits that are raised together may have different numbers of sizes', async () => {
  const limits = [limitOf('streams', [2]), limitOf('threads', [2, 3, 4])];
  const pressures = limits.map(({ factor }) => ({ ...factor, value: 1 }));
  const base = { distance: 1, observation: { pressures, expectations: [], missed: 0 } } as unknown as Score;
  const search = createSearch(
    limits,
    { scenario: scenarioOf('nodes: { api: { model: service } }'), failed: [], isOfSafety: false },
    { base, accepts: () => true, score: async (variants) => variants.map(() => base) },
  );
  const [together] = (await search.advance({ priorityMin: 0 }))!;
  expect(settingsOf(together!.moves).map(({ value }) => value)).toEqual(['2', '4']);
});

test('attempts that are made side by side have the same order whichever ends first', async () => {
  const limits = [limitOf('streams', [2]), limitOf('threads', [2])];
  const base = {
    distance: 1,
    observation: { pressures: [], expectations: [], missed: 0 },
  } as unknown as Score;
  const orderIfSlow = async (slow: string) => {
    const score = async ([changes]: readonly (readonly Override[])[]) => {
      if (changes![0]!.path === slow) await setImmediate();
      return [base];
    };
    const search = createSearch(
      limits,
      { scenario: scenarioOf('nodes: { api: { model: service } }'), failed: [], isOfSafety: false },
      { base, accepts: () => true, score },
    );
    await search.sideBySide(limits, (candidate) => search.attempt([{ candidate, step: 0 }]));
    return search.attempts.map(({ moves }) => settingsOf(moves)[0]!.path);
  };
  expect(await orderIfSlow('streams')).toEqual(['streams', 'threads']);
  expect(await orderIfSlow('threads')).toEqual(['streams', 'threads']);
});

test('a variant that contains a refuted change is tested after the others', () => {
  const [lucky, inert, other] = ['timeout', 'balance', 'breaker'].map((name) => ({
    candidate: limitOf(name, [2]),
    step: 0,
  }));
  const sorted = [[lucky!], [lucky!, inert!], [other!]].map((moves) => ({ moves }));
  const orderIf = (shortfall: 'unconfirmed' | undefined) => {
    const tested: { moves: Move[]; shortfall: typeof shortfall }[] = [];
    for (const { moves } of refutedLast(sorted, tested)) tested.push({ moves, shortfall });
    return tested.map(({ moves }) => sorted.findIndex((each) => each.moves === moves));
  };
  expect(orderIf('unconfirmed')).toEqual([0, 2, 1]);
  expect(orderIf(undefined)).toEqual([0, 1, 2]);
});

test.each([
  ['the largest valid size', (size: number) => size % 2 === 1 && size < 7, ['5'], 8],
  ['nothing, after three tries,', () => false, undefined, 3],
])('a change gets %s up to the generous one', (_, isValid, sizes, triesMax) => {
  const tried = new Set<string>();
  const accepts = ([setting]: readonly Override[]) =>
    tried.add(setting!.value) && isValid(Number(setting!.value));
  const moves = extended([], limitOf('nodes', [2, 3, 4, 5, 6, 7, 8, 9]), { accepts }, 8);
  expect(moves && settingsOf(moves).map(({ value }) => value)).toEqual(sizes);
  expect(tried.size).toBeLessThanOrEqual(triesMax);
});
