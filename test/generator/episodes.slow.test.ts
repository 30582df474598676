/** In a random system, the extrapolated cost of a long failure equals that of a run with the whole failure. */

import { expect, test } from 'vitest';
import { startsOf } from '../../src/scenario/timing.js';
import { SIZES } from '../campaigns/sizes.mjs';
import { budgetOf } from '../experiment/episodes/budget.js';
import { advised } from '../support/advice.js';
import { effort } from '../support/effort.js';
import { parsed } from '../support/evaluated.js';
import { partOf } from '../support/part.mjs';
import { drawsOf, systemOf } from './systems.js';

const REPAIR_S = 400;

/** The difference as a share of the repair. In the direct run, the failure lasts `length_s`. */
async function errorOf(number: number, length_s: number, target?: string): Promise<number> {
  const { scenario, groups } = systemOf(number, 0.4);
  const crash = target ?? `${drawsOf(`episode ${number}`).oneOf(groups)}/1`;
  const design = { ...scenario, continue: false, expect: ['availability(users) > 99%'] };
  const rare = {
    ...design,
    duration: '30d',
    faults: [{ crash, mtbf: '30d', mttr: `constant(${REPAIR_S}s)` }],
  };
  const direct = {
    ...design,
    duration: `${2 * REPAIR_S}s`,
    faults: [{ crash, at: '20s', for: `${length_s}s`, pinned: true }],
  };
  const { minutes, episodes } = (await budgetOf(JSON.stringify(rare), 1)).causes.find(
    ({ failures }) => failures === 1,
  )!;
  const { result } = await advised(JSON.stringify(direct), {}, { advice: false, runs: 1 });
  return (
    Math.abs((60 * minutes.value) / episodes - (result.expectations[0]!.metric!.outage_s ?? 0)) / REPAIR_S
  );
}

/** A file with rates cannot have a release or a migration. */
const steady = [...Array(effort(8, SIZES.generator)).keys()].filter((number) => {
  const read = parsed(JSON.stringify(systemOf(number, 0.4).scenario));
  return read.ok && startsOf(read.scenario.timing!.plans).length === 0;
});

test.each(partOf(steady))('system %i', async (number) => {
  expect(await errorOf(number, REPAIR_S)).toBeLessThan(0.05);
});

test('negative control: a failure of half the length costs less', async () => {
  expect(await errorOf(steady[0]!, REPAIR_S / 2, 'random(all, 100%)')).toBeGreaterThan(0.05);
});
