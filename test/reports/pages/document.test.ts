/** What a design document says to readers who do not run the commands. */

import { expect, test } from 'vitest';
import { withCheckTable } from '../../../reports/pages/check-table.js';
import { comparisonOverview } from '../../../reports/pages/comparison-page.js';
import { writeDocument } from '../../../reports/pages/document.js';
import { hinted, signOf } from '../../../reports/pages/overview.js';
import { blocksOf, type ChartBlock } from '../../../reports/pages/page.js';
import { runOverview } from '../../../reports/pages/run-overview.js';
import { limitOverview, sizingOverview } from '../../../reports/pages/search-pages.js';
import { type StudyOverview, studyPage } from '../../../reports/pages/study-page.js';
import type { ExpectationResult } from '../../../src/analysis/results/result.js';
import { resourcesOf } from '../../../src/experiment/explain/utilisation.js';
import { settingText } from '../../../src/experiment/search/sweep.js';
import { advised } from '../../support/advice.js';
import { evaluated } from '../../support/evaluated.js';
import { comparison, sizing } from './fixture-decisions.js';

const pageOf = (overview: StudyOverview) => studyPage(sizing(), overview, { charts: [], missing: [] }, {});

test('a document keeps the fact of a warning, and omits its advice on options', () => {
  const search = { ...sizing(), kind: 'limit', load: null, resources: [] } as const;
  const page = pageOf({
    ...limitOverview(search),
    warnings: [hinted('The file has faults', 'Use --set faults=[] to omit them')],
    steps: [{ label: 'Next', text: 'Add a node.', options: '--set nodes.api.count=4' }],
  });
  const [warning] = blocksOf(page.blocks, 'remark');
  const part = { ...page, version: '1', scenarios: [], overrides: [], assumptions: [] };
  expect(warning!.text).toContain('--set');
  for (const text of writeDocument('Title', [part], () => undefined).values()) {
    expect(text).toContain(warning!.fact);
    expect(text).toContain('Add a node.');
    expect(text).not.toContain('--set');
  }
});

test.each([
  ['nodes.lb.params.attempts', '2', 'lb attempts = 2'],
  ['faults', '[]', 'no faults'],
])('a heading gives the setting %s in words', (path, value, text) => {
  expect(settingText({ path, value })).toBe(text);
});

test.each([
  ['fail', 'pass', '≠'],
  ['fail', 'fail', '✗'],
] as const)('a comparison gives each design its own verdict: %s and %s', (a, b, sign) => {
  const base = comparison();
  const side = (verdict: string) => ({
    ...base.a,
    expectations: [{ text: 'e', verdict } as ExpectationResult],
  });
  const overview = comparisonOverview({ ...base, a: side(a), b: side(b) });
  const [checks] = blocksOf(withCheckTable(pageOf(overview).blocks), 'table');
  expect(checks!.rows[0]!.map(({ verdict }) => verdict)).toEqual([undefined, a, b]);
  expect(signOf(overview.checks![0]!)).toBe(sign);
});

test('a search has a column for each bounded metric, and for the cost if there are prices', () => {
  const base = sizing();
  const bound = (text: string, name: string, value: number) =>
    ({ text, metric: { name, value, unit: 'ms' } }) as ExpectationResult;
  const expectations = [
    bound('lag < 3s', 'lag', 12),
    bound(base.slo, 'p99', 50),
    bound('p99 < 1s', 'p99', 50),
  ];
  const steps = base.variants.map((step) => ({ ...step, expectations, cost: 100 * step.number }));
  const { columns, rows } = sizingOverview({ ...base, variants: steps, costUnit: '$/month' }).numbers!.table;
  expect(columns.slice(2, -1).map(({ title }) => title)).toEqual(['lag < 3s', 'Cost']);
  expect(rows[0]!.slice(2, -1).map(({ text }) => text)).toEqual(['12.0 ms', '$200/month']);
  expect(sizingOverview(base).numbers!.table.columns).toHaveLength(3);
});

test('the utilisation at the peak is that during a fault', () => {
  const { scenario, metrics } = evaluated(`
duration: 20s
warmUp: 1s
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 4ms ] } }
clients:
  users: { target: api, operations: { get: 100% }, arrivals: constant(50/s) }
faults: [ { at: 8s, slow: api, by: 4, for: 3s } ]`);
  const utilisation = (isAtPeak: boolean) =>
    resourcesOf(scenario, metrics, [], undefined, isAtPeak)[0]!.utilisation;
  expect(utilisation(true)).toBeCloseTo(0.8, 1);
  expect(utilisation(false)).toBeCloseTo(0.3, 1);
});

const documentOf = (overview: StudyOverview): string =>
  writeDocument(
    'Title',
    [{ ...pageOf(overview), version: '1', scenarios: [], overrides: [], assumptions: [] }],
    () => undefined,
  ).get('report.md')!;

test('a document has the latency breakdown of a failed latency bound, and the table of phases', async () => {
  const data = await advised(
    `duration: 10s
runs: 2
nodes:
  api: { model: service, params: { operations: [ call db ] } }
  db: { model: service, params: { operations: [ wait exponential(7ms) ] } }
clients:
  a: { target: api, arrivals: constant(100/s) }
  b: { target: api, arrivals: constant(100/s) }
expect: [ p50(a) < 1ms ]`,
    {},
    { advice: false, follow: 'system' },
  );
  const chart = (name: string): ChartBlock => ({
    kind: 'chart',
    name,
    svg: '',
    finding: name,
    question: '',
    howToRead: '',
    notes: [],
  });
  const drawn = {
    charts: [chart('expectation'), chart('dashboard')],
    system: [chart('critical-path')],
    missing: [],
  };
  const overview = runOverview(data, drawn);
  const slowest = overview.findings.find(({ isExplanation }) => isExplanation)!;
  const others = ['A', 'B', 'C', 'D', 'E'].map((label) => ({ label, text: `Finding ${label}.` }));
  const text = documentOf({ ...overview, findings: [...others, slowest] });
  expect(text.match(/(?<=charts\/1-)[\w-]+/g)).toEqual(['expectation', 'critical-path']);
  expect([slowest.label, 'Finding E'].map((each) => text.includes(each))).toEqual([true, false]);
  expect(text).toMatch(/\| a \| p50 \| [\d.]+ ms \|/);
});

test('a document gives the reason of an inconclusive design without options', () => {
  const base = comparison();
  const expectation = {
    text: 'availability > 99.9%',
    verdict: 'inconclusive',
    observed: '100 %',
    metric: { bound: 0.999, unit: 'ratio' },
    reason: { kind: 'too few', limit: 0.99, needed: 3000, runsNeeded: 30 },
  } as ExpectationResult;
  const a = { ...base.a, verdict: 'inconclusive', reasons: [{ kind: 'expectation', expectation }] } as const;
  const overview = comparisonOverview({ ...base, a });
  const reason = overview.findings.find(({ text }) => text.includes('--runs 30'))!;
  const text = documentOf({ ...overview, findings: [reason] });
  expect(text).toContain('the true share may be');
  expect(text).not.toContain('--runs 30');
});
