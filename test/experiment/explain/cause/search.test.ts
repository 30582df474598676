/** The search finds a smallest set of suspects whose removal ends the symptom, within a limited number of trials. */
import { expect, test } from 'vitest';
import { smallestRemoval, TRIALS_MAX } from '../../../../src/experiment/explain/cause/search.js';

/** The symptom occurs if all suspects of any one of these sets are present. */
async function search(count: number, ...sufficient: number[][]) {
  let trials = 0;
  const found = await smallestRemoval(count, async (removed) => {
    trials++;
    return sufficient.every((set) => set.some((each) => removed.includes(each)));
  });
  return { ...found, trials };
}

test.each([0, 1, 2])('suspect %i alone is found among three in at most four trials', async (harmful) => {
  const { trials, ...found } = await search(3, [harmful]);
  expect(found).toEqual({ removed: [harmful], alternatives: [], complete: true });
  expect(trials).toBeLessThanOrEqual(4);
});

test('two suspects that each cause the symptom must both be removed', async () => {
  expect(await search(4, [1], [3])).toMatchObject({ removed: [1, 3], complete: true });
});

test('of two suspects that are both necessary, one is removed and the other is an alternative', async () => {
  expect(await search(3, [0, 2])).toMatchObject({ removed: [0], alternatives: [2] });
});

test('a minimal set is replaced by a smaller one', async () => {
  expect(await search(5, [0, 4], [1, 4])).toMatchObject({ removed: [4], complete: true });
});

test('a symptom that needs no suspect takes one trial', async () => {
  expect(await search(5, [])).toEqual({ removed: [], alternatives: [], complete: true, trials: 1 });
});

test('a search that runs out of trials is marked incomplete, and its result still ends the symptom', async () => {
  const harmful = Array.from({ length: 20 }, (_, i) => 2 * i);
  const found = await search(40, ...harmful.map((each) => [each]));
  expect(found).toMatchObject({ complete: false, trials: TRIALS_MAX });
  expect(found.removed).toEqual(expect.arrayContaining(harmful));
});

test('an inconclusive trial rules out no suspect', async () => {
  expect(await smallestRemoval(2, async () => undefined)).toMatchObject({ removed: [], complete: false });
});
