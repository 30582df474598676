/**
 * Measures causes and remedies from outside the search. `npm run campaign -- advice` runs all cases; otherwise there are
 * two. The campaign reads these environment variables:
 *
 * - `ADVICE_LOG`: a file, to which one line of JSON is appended after each case
 * - `ADVICE_ONLY`: a regular expression for the names of cases, such as `^generated` or `web-stack`
 * - `ADVICE_SHARD`: a share of those cases, such as `1/2`
 * - `ADVICE_GENERATED`: the number of generated cases
 */
import { appendFileSync, readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Factor } from '../../../src/analysis/results/advice.js';
import { decoyedOf, type Suspect } from '../../generator/decoys.js';
import { effort } from '../../support/effort.js';
import { ROOT } from '../../support/repository.js';
import { designCases, generatedCases, selected } from './cases.js';
import { FAILURES } from './designs.js';
import { type Measured, measure, namedBy } from './measure.js';

const GENERATED = 30;
/** Cases with cheap runs: one with an irrelevant fault, and one with a busy resource as the decoy. */
const CHEAPEST = [3, 5];

const { ADVICE_LOG, ADVICE_ONLY, ADVICE_SHARD, ADVICE_GENERATED = GENERATED } = process.env;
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

test.runIf(isCampaign)(
  'most failures get a remedy that passes, in few runs, and no decoy is named',
  // All cases together take longer than the timeout of other tests.
  { timeout: Infinity },
  async () => {
    const cases = [...generatedCases(Number(ADVICE_GENERATED)), ...designCases];
    const all: Measured[] = [];
    for (const each of selected(cases, ADVICE_ONLY, ADVICE_SHARD)) {
      const measured = await measure(each);
      all.push(measured);
      if (ADVICE_LOG) appendFileSync(ADVICE_LOG, `${JSON.stringify(measured)}\n`);
      // The test runner holds `console.log` back until a test yields.
      process.stdout.write(`${lineOf(measured)}\n`);
    }
    const summary = summaryOf(all.filter(isValid));
    process.stdout.write(`${JSON.stringify(summary, null, 2)}\n`);
    expect.soft(all.filter((each) => !isValid(each)).map(lineOf), 'invalid cases').toEqual([]);
    expect.soft(summary.shareWithRemedy, 'share with a passing remedy').toBeGreaterThanOrEqual(0.85);
    expect.soft(summary.sharePassingPasted, 'share that passes when pasted').toBeGreaterThanOrEqual(0.95);
    expect.soft(summary.runsToFirstMedian, 'runs to the first pass').toBeLessThanOrEqual(15);
    expect.soft(summary.runsMedian, 'runs of a search').toBeLessThanOrEqual(60);
    expect.soft(summary.named.decoy, 'decoys named as a cause').toBe(0);
  },
);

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
