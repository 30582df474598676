/** A result is one list of blocks: priorities decide what is omitted, and no value is on the first screen twice. */
import { expect, test } from 'vitest';
import { resultPage } from '../../../reports/pages/overview.js';
import {
  blocksOf,
  leadingBlocks,
  paragraph,
  remarksOf,
  SECTIONS,
  sectionsOf,
  table,
} from '../../../reports/pages/page.js';
import { fitted, upTo } from '../../../reports/pages/priority.js';
import { summary } from '../../../reports/pages/run-page.js';
import { advised } from '../../support/advice.js';

const { blocks } = resultPage(
  'Title',
  {
    topic: 'Topic?',
    question: 'Question?',
    answer: 'Answer.',
    warnings: ['first', 'second'],
    checks: [],
    numbers: { table: table(['Value'], [['a'], ['b'], ['c']]), noun: 'value', keyRows: [1] },
    findings: ['Cause', 'Impact', 'Recovery', 'Traffic'].map((label) => ({ label, text: label })),
    steps: [{ label: 'Next', text: 'Next' }],
    basis: 'seed 1',
    rerun: 'foretell run',
    files: {},
  },
  { charts: [], missing: [] },
  {
    reproduce: [paragraph('last')],
    evidence: [paragraph('first')],
    metrics: [{ kind: 'heading', text: 'Empty' }],
  },
);
const leading = leadingBlocks(blocks);

test('the least that a medium shows is the answer, the key rows, one warning and the basis', () => {
  const least = upTo(leading, 0);
  expect(least.map(({ kind }) => kind)).toEqual(['answer', 'table', 'remark', 'basis']);
  expect(blocksOf(least, 'table')[0]!.rows).toEqual([[{ text: 'b' }]]);
  expect(fitted(leading, () => false)).toEqual(least);
});

test('the last finding is the first block to go, and nothing goes while there is room', () => {
  const shown = fitted(leading, ({ length }) => length < leading.length);
  expect(remarksOf(shown, 'finding', 'step').map(({ label }) => label)).toEqual([
    'Cause',
    'Impact',
    'Recovery',
    'Next',
  ]);
  expect(fitted(leading, () => true)).toEqual(leading);
});

test('details have at most six sections in a fixed order, and none is empty', () => {
  expect(Object.keys(SECTIONS).length).toBeLessThanOrEqual(6);
  expect(sectionsOf(blocks).map(({ id }) => id)).toEqual(['evidence', 'reproduce']);
});

test.each(['100ms', '10ms'])('the value under a bound of %s is on the first screen once', async (bound) => {
  const file = `duration: 30s
warmUp: 1s
runs: 3
nodes: { api: { model: service, params: { operations: [ wait exponential(10ms) ] } } }
clients: { users: { target: api, arrivals: poisson(40/s), operations: { get: 100% } } }
expect: [ p99(users) < ${bound} ]`;
  const report = await advised(file, {}, { advice: false });
  const value = `${report.result.expectations[0]!.metric!.value!.toFixed(1)} ms`;
  const countIn = (verbose: boolean) =>
    summary(report, { width: 200, color: false, verbose }).split(value).length - 1;
  expect(countIn(false)).toBe(1);
  expect(countIn(true)).toBeGreaterThan(1); // negative control
});

const SCREEN = { width: 200, color: false, verbose: false };

test('a remedy states its own value without the change, because its seeds are not those of the answer', async () => {
  const file = `duration: 10s
runs: 2
nodes: { api: { model: service, params: { operations: [ wait 20ms ] } } }
clients: { users: { target: api, arrivals: poisson(40/s), operations: { get: 100% } } }
expect: [ p50(users) < 10ms ]`;
  const report = await advised(file, {}, { advice: false });
  const { name, unit } = report.result.expectations[0]!.metric!;
  const metric = { name, unit, before: 30, after: 5, runs: 3 };
  const advice = [{ set: {}, label: 'change it', verdict: 'pass', metric, givesUp: [], seeds: [] } as const];
  const diagnosis = { causes: [], tried: [], runs: 1, complete: true };
  const text = summary({ ...report, result: { ...report.result, advice, diagnosis } }, SCREEN);
  expect(text).toContain('falls from 30.0 ms to 5.00 ms (in a separate test of 3 runs)');
});

test('the table of phases has a row for each bound, also for that of a region', async () => {
  const statedWith = async (bounds: string) => {
    const file = `duration: 4s
runs: 2
regions: { us: { like: us-east-1 }, eu: { like: eu-west-1 } }
nodes: { db: { model: database, placement: us } }
clients:
  users: { target: db, count: 2, placement: { us: 50%, eu: 50% }, arrivals: constant(100/s), timeout: 1s }
expect: [ ${bounds} ]`;
    const { result } = await advised(file, {}, { advice: false });
    return result
      .phases!.rows.filter(({ expectation }) => expectation)
      .map(({ name, statistic }) => `${name} ${statistic}`);
  };
  expect(await statedWith('p50(users) < 1s, p50(users.eu) < 1s, availability(users.us) > 50%')).toEqual([
    'operations p50',
    'eu p50',
    'us.availability mean',
  ]);
  expect(await statedWith('p90(users.eu) < 1s')).toEqual(['eu p90']);
});
