/**
 * `estimate` gives each resource and each line of the cost within 10 % of what runs measure, or lists it as ignored.
 * `npm run campaign -- agreement` tests every design and 100 generated systems. `compare.ts` states the rules.
 */
import { afterAll, describe, expect, test } from 'vitest';
import type { EstimateResult } from '../../../src/analysis/results/estimate.js';
import { put } from '../../../src/kernel/collect.js';
import { estimated } from '../../generator/estimated.js';
import { effort } from '../../support/effort.js';
import { expectRightOrKnown } from '../../support/known.mjs';
import { SIZES } from '../sizes.mjs';
import { type Case, designs, generated, moderate, read } from './cases.js';
import { type Comparison, compare, type Reading, readingsOf } from './compare.js';

/** It has a log, consumers, a storage engine and a cost that is listed as ignored. */
const SAMPLE = 'designs/metrics-pipeline.yaml: through a log';
/** These systems have consensus in three zones, a busy batcher, slots, pushes, handshakes with a schedule, and an outbox. */
const numbers = effort([10, 13, 16, 17, 23, 33], [...Array(SIZES.agreement).keys()]);

const runs = new Map<string, readonly Reading[]>();

function compared({ title, text, settings }: Case, estimate = estimated(text, settings)) {
  const { scenario } = read(text, settings);
  const run = (seed: number) =>
    runs.get(`${title} ${seed}`) ?? put(runs, `${title} ${seed}`, readingsOf(scenario, seed));
  return compare(estimate, scenario, run);
}

const isMiss = ({ outcome }: Comparison) => outcome === 'disagrees' || outcome === 'absent';

const all: Comparison[] = [];

function expectAgreement(id: string | number, system: Case): void {
  const items = compared(system);
  all.push(...items);
  const misses = items.filter(isMiss);
  if (misses.length > 0) console.log(system.title, misses);
  expectRightOrKnown(
    `agreement/${id}`,
    misses
      .map(({ group, name, outcome }) => `${group} ${name}${outcome === 'absent' ? ' is absent' : ''}`)
      .join(', '),
  );
}

test.each(designs().filter(({ title }) => effort(title === SAMPLE, true)))('$title', (design) =>
  expectAgreement(design.title, moderate(design)),
);

test.each(numbers)('generated system %i agrees', (number) => expectAgreement(number, generated(number)));

test('at most a fifth of the items are listed as ignored', () => {
  expect(all.filter(({ outcome }) => outcome === 'ignored').length).toBeLessThan(all.length / 5);
});

afterAll(() => {
  for (const kind of effort([], ['resource', 'cost'])) {
    const count = (holds: (each: Comparison) => boolean) =>
      all.filter((each) => each.kind === kind && holds(each)).length;
    const ignored = count(({ outcome }) => outcome === 'ignored');
    const within = count(({ outcome, isWithin }) => outcome === 'ignored' && isWithin);
    process.stdout.write(
      `${kind}: ${count(() => true)} compared, ${ignored} ignored (${within} of them within the tolerance), ${count(isMiss)} disagree\n`,
    );
  }
});

describe('negative controls', () => {
  const design = moderate(designs().find(({ title }) => title === SAMPLE)!);
  const estimate = estimated(design.text, design.settings);
  const missesOf = (wrong: EstimateResult) =>
    compared(design, wrong)
      .filter(isMiss)
      .map(({ outcome, group, name }) => [outcome, group, name]);

  test('records that are a quarter larger in the estimate than in the run disagree', () => {
    const larger = estimated(design.text, { ...design.settings, 'nodes.kafka.params.recordSize': '62KB' });
    expect(missesOf(larger)).toContainEqual(['disagrees', 'kafka', 'transfer']);
  });

  test('a resource that the estimate lacks is found, however small its utilisation is', () => {
    const resources = estimate.resources.filter(
      ({ group, resource }) => group !== 'kafka' || resource !== 'disk',
    );
    expect(missesOf({ ...estimate, resources })).toEqual([['absent', 'kafka', 'disk']]);
  });

  test('an item that is off and not listed as ignored disagrees', () => {
    expect(missesOf({ ...estimate, omitted: [] })).toEqual([['disagrees', 'kafka', 'execution']]);
  });
});
