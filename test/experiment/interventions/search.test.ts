/** The search for remedies, with a screen that simulates nothing. */
import { expect, test } from 'vitest';
import type { Candidate } from '../../../src/experiment/explain/interventions/candidate.js';
import type { Score } from '../../../src/experiment/explain/interventions/score.js';
import { createSearch, extended, settingsOf } from '../../../src/experiment/explain/interventions/search.js';
import type { Setting } from '../../../src/scenario/settings.js';
import { scenarioOf } from '../collapse/designs.js';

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

test.each([
  ['the largest valid size', (size: number) => size % 2 === 1 && size < 7, ['5'], 8],
  ['nothing, after three tries,', () => false, undefined, 3],
])('a change gets %s up to the generous one', (_, isValid, sizes, triesMax) => {
  const tried = new Set<string>();
  const accepts = ([setting]: readonly Setting[]) =>
    tried.add(setting!.value) && isValid(Number(setting!.value));
  const moves = extended([], limitOf('nodes', [2, 3, 4, 5, 6, 7, 8, 9]), { accepts }, 8);
  expect(moves && settingsOf(moves).map(({ value }) => value)).toEqual(sizes);
  expect(tried.size).toBeLessThanOrEqual(triesMax);
});
