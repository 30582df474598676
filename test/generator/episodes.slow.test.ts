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
const START_S = 20;

/** The error is a share of the repair. In the direct run, the failure lasts `length_s`. */
async function compared(number: number, length_s: number, target?: string) {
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
    faults: [{ crash, at: `${START_S}s`, for: `${length_s}s`, pinned: true }],
  };
  const { causes, verdict } = await budgetOf(JSON.stringify(rare), 1);
  const { minutes, episodes } = causes.find(({ failures }) => failures === 1)!;
  const { result } = await advised(JSON.stringify(direct), {}, { advice: false, runs: 1 });
  const outage_s = result.expectations[0]!.metric!.outage_s ?? 0;
  return {
    verdict,
    error: Math.abs((60 * minutes.value) / episodes - outage_s) / REPAIR_S,
    staysDown: outage_s > 2 * REPAIR_S - START_S - 1,
  };
}

/** A file with rates cannot have a release or a migration. */
const steady = [...Array(effort(8, SIZES.generator)).keys()].filter((number) => {
  const read = parsed(JSON.stringify(systemOf(number, 0.4).scenario));
  return read.ok && startsOf(read.scenario.timing!.plans).length === 0;
});

test.each(partOf(steady))('system %i', async (number) => {
  const { verdict, error, staysDown } = await compared(number, REPAIR_S);
  // An outage without an end has no cost to compare. A single node without a disk is an example.
  if (staysDown) expect(verdict).not.toBe('pass');
  else expect(error).toBeLessThan(0.05);
});

test('negative control: a failure of half the length costs less', async () => {
  expect((await compared(steady[0]!, REPAIR_S / 2, 'random(all, 100%)')).error).toBeGreaterThan(0.05);
});
