/**
 * Measures causes and remedies from outside the search. `npm run campaign -- advice` runs all cases; otherwise there are
 * two. `PART` and `-t` select cases.
 *
 * A part has too few cases to test a rate. The newest result of each case is therefore kept in `out/advice`, and the
 * rates are tested on all results in that folder.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Factor } from '../../../src/analysis/results/advice.js';
import { decoyedOf, type Suspect } from '../../generator/decoys.js';
import { countMaxOf } from '../../support/binomial.mjs';
import { effort } from '../../support/effort.js';
import { partOf } from '../../support/part.mjs';
import { ROOT } from '../../support/repository.js';
import { designCases, generatedCases } from './cases.js';
import { FAILURES } from './designs.js';
import { type Measured, measure, namedBy } from './measure.js';

const GENERATED = 30;
/** Cases with cheap runs: one with an irrelevant fault, and one with a busy resource as the decoy. */
const CHEAPEST = [3, 5];

const OUT = `${ROOT}out/advice`;
const isCampaign = effort(false, true);

test('every design has three valid sets of overrides', async () => {
  const covered = Object.entries(FAILURES).filter(([, ways]) => Object.keys(ways).length === 3);
  const files = readdirSync(`${ROOT}scenarios/designs`).filter((file) => file.endsWith('.yaml'));
  expect(covered.map(([design]) => `${design}.yaml`).sort()).toEqual(files.sort());
  for (const { open, settings } of designCases)
    await open().load(Object.entries(settings).map(([path, value]) => ({ path, value })));
});

test('a decoy, an irrelevant fault and one of two bottlenecks do not count as the planted cause', () => {
  const coresOf = ({ site }: Suspect): Factor => ({ subject: 'cores', role: 'hardware', group: site });
  const busy = decoyedOf(0);
  const two = decoyedOf(2);
  const right = busy.causes.map(coresOf);
  expect(namedBy([right], [], busy)).toBe('planted');
  expect(namedBy([right, busy.decoys.map(coresOf)], [], busy)).toBe('decoy');
  expect(namedBy([right], ['crash spare'], busy)).toBe('decoy');
  expect(namedBy([two.causes.slice(1).map(coresOf)], [], two)).toBe('other');
});

test.skipIf(isCampaign).each(generatedCases(GENERATED).filter((_, number) => CHEAPEST.includes(number)))(
  'the planted cause is named, and the first remedy passes with fresh seeds: $name',
  async (each) => {
    expect(await measure(each)).toMatchObject({
      verdict: 'fail',
      control: 'pass',
      named: 'planted',
      pasted: 'pass',
    });
  },
);

const cases = isCampaign ? [...generatedCases(GENERATED), ...designCases] : [];
const fileOf = ({ name }: { name: string }) => `${OUT}/${name.replace(/\W+/g, '-').slice(0, 200)}.json`;

for (const each of partOf(cases))
  test(`${each.name} fails, and no decoy is named`, async () => {
    const measured = await measure(each);
    mkdirSync(OUT, { recursive: true });
    writeFileSync(fileOf(each), JSON.stringify(measured));
    console.log(lineOf(measured));
    expect(isValid(measured), lineOf(measured)).toBe(true);
    expect(measured.named).not.toBe('decoy');
  });

test.runIf(isCampaign)('most failures get a remedy that passes, in few runs', () => {
  const all = cases
    .map(fileOf)
    .filter(existsSync)
    .map((file): Measured => JSON.parse(readFileSync(file, 'utf8')))
    .filter(isValid);
  console.log(summaryOf(all));
  expect(all).not.toHaveLength(0);
  expect(missedTargetsOf(all)).toEqual([]);
});

test('negative control: frequent misses fail each target, and rare ones do not', () => {
  const good = { advice: [{ verdict: 'pass' }], pasted: 'pass', runsToFirst: 15, runs: 60 };
  const bad = { advice: [{ verdict: 'inconclusive' }], pasted: 'fail', runs: 61 };
  const missed = (count: number) => missedTargetsOf(Array(87).fill(good).fill(bad, 0, count)).length;
  expect([5, 15, 30, 60].map(missed)).toEqual([0, 1, 2, 4]);
});

/** Each target limits the share of cases that miss it. The share 0.5 bounds a median. */
function missedTargetsOf(all: readonly Measured[]): string[] {
  const advised = all.filter(({ advice }) => advice.length > 0);
  const targets: [string, number, boolean[]][] = [
    ['no remedy passes', 0.15, all.map(({ advice }) => advice.every(({ verdict }) => verdict !== 'pass'))],
    ['the pasted remedy does not pass', 0.05, advised.map(({ pasted }) => pasted !== 'pass')],
    ['over 15 runs to the first pass', 0.5, all.map(({ runsToFirst = Infinity }) => runsToFirst > 15)],
    ['over 60 runs in a search', 0.5, all.map(({ runs }) => runs > 60)],
  ];
  return targets.flatMap(([name, share, misses]) => {
    const count = misses.filter(Boolean).length;
    return count > countMaxOf(misses.length, share, targets.length)
      ? `${name}: ${count} of ${misses.length}`
      : [];
  });
}

/** A case must fail, and must pass without its planted cause. */
const isValid = ({ verdict, control = 'pass' }: Measured) => verdict === 'fail' && control === 'pass';

function lineOf(measured: Measured): string {
  const { name, verdict, control, advice, pasted, named, runsToFirst, runs, cpuSeconds } = measured;
  if (!isValid(measured)) return `${name} | invalid: verdict ${verdict}, control ${control}`;
  const remedy = advice[0] ? `${advice[0].label}: ${pasted}` : 'no remedy';
  const cost = `${runsToFirst ?? '-'} of ${runs} runs, ${cpuSeconds.toFixed(1)} s`;
  return [name, remedy, ...(named ? [`names ${named}`] : []), cost].join(' | ');
}

/** A search in which nothing passes counts as infinitely many runs to the first pass. */
function summaryOf(all: readonly Measured[]) {
  const count = (holds: (each: Measured) => boolean) => all.filter(holds).length;
  const median = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)];
  const kinds = ['planted', 'other', 'nothing', 'decoy'];
  return {
    cases: all.length,
    shareWithRemedy: count(({ advice }) => advice.some(({ verdict }) => verdict === 'pass')) / all.length,
    sharePassingPasted: count(({ pasted }) => pasted === 'pass') / count(({ advice }) => advice.length > 0),
    runsToFirstMedian: median(all.map(({ runsToFirst = Infinity }) => runsToFirst)),
    runsMedian: median(all.map(({ runs }) => runs)),
    named: Object.fromEntries(kinds.map((kind) => [kind, count(({ named }) => named === kind)])),
  };
}
