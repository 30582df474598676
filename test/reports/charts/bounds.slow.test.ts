/** Every run with a bound has a first chart that states the verdict and draws the bound. */

import { expect, test } from 'vitest';
import { chooseCharts, type Spec } from '../../../reports/charts/index.js';
import { leadership } from '../../../reports/charts/leadership.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { boundSeriesOf } from '../../../src/experiment/explain/group-sizes/bound-series.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { MS } from '../../analysis/operations.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { concluded } from '../../support/charts.js';
import { bound, content, many, record, scenario } from '../../support/runs.js';
import { smallRun } from '../pages/fixture-edges.js';
import { layoutProblems, rowsIn, titleOf, vegaLite } from './contract.js';

const renderer = await createRenderer();

/** Operations take 4 ms. They fail during the fault. */
const scenarioFor = (expectation: string, hasFault: boolean) =>
  scenarioWith(
    { a: service(['wait 2ms']) },
    { arrivals: 'constant(1000/s)' },
    {
      duration: '5s',
      warmUp: '0s',
      faults: hasFault ? [{ at: '2s', for: '1s', crash: 'a' }] : [],
      expect: [expectation],
    },
  );

test.each([
  [
    'p90(users) < 5ms',
    true,
    5,
    /^p90 latency of users misses the bound of 5 ms: over 10 % of requests fail$/,
  ],
  [
    'p90(users) < 5ms outside faults',
    true,
    5,
    /^p90 latency of users outside faults is 4 ms, within the bound of 5 ms$/,
  ],
  ['mean(users) < 1ms', false, 1, /^Mean latency of users is 4 ms, above the bound of 1 ms$/],
  ['availability(users) > 87.5%', true, 0.125, /^Availability of users is [\d.]+ %, .* minimum of 87.5 %$/],
  [
    'throughput(users) > 100/s',
    false,
    100,
    /^Throughput of users is .* which meets the minimum of 100 per s$/,
  ],
  ['degraded(users) < 10%', false, 0.1, /^degraded.users. is 0 %, within the bound of 10 %$/],
])('the dashboard leads with %s', async (text, hasFault, value, title) => {
  const { report } = concluded(scenarioFor(text, hasFault));
  const { name, spec: specOf } = chooseCharts(report, undefined, []).drawn[0]!;
  const spec = specOf(report);
  expect([name, titleOf(spec)]).toEqual(['dashboard', expect.stringMatching(title)]);
  expect(report.dashboard!.panels[0]!.bounds).toMatchObject([{ text, value }]);
  const rules = (spec.layer as { mark: Spec }[]).filter(({ mark }) => mark.style === 'bound');
  expect(rowsIn<{ y: number }>(rules, 'y')).toHaveLength(text.endsWith('outside faults') ? 2 : 1);
  expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  const svg = await renderer.svg(name, spec);
  expect(layoutProblems(spec, svg)).toEqual([]);
  expect(svg).toContain('<title>1–1.1 s');
});

test('the percentiles lead if nothing happens over time', () => {
  const { report } = concluded(scenarioFor('p90(users) < 5ms', false));
  expect(
    chooseCharts(report, undefined, [])
      .drawn.slice(0, 2)
      .map(({ name }) => name),
  ).toEqual(['latency-percentiles', 'dashboard']);
});

test('windows are merged until they have enough operations for the percentile, but the error rate keeps its windows', () => {
  const operations = many(9000, (i) => ({ took: 2, ...(i >= 4000 && i < 6000 && { outcome: 'fail' }) }));
  const { metrics } = summarise(scenario([]), record('1', operations), content);
  const seriesOf = (quantile: number) =>
    boundSeriesOf(bound('p(app) < 5ms', { kind: 'quantile', quantile }, '<', 5 * MS), metrics);
  const median = seriesOf(0.5);
  const tail = seriesOf(0.99);
  expect([median.step_s, tail.step_s]).toEqual([0.02, 0.1]);
  const unanswered = tail.windows.filter(({ isUnanswered }) => isUnanswered);
  expect(unanswered).toMatchObject([
    { time_s: 0.4, value: null },
    { time_s: 0.5, value: null },
  ]);
  expect(tail.errors.filter(({ value }) => value === 1)).toHaveLength(10);
});

test('node states that never change are not drawn', () => {
  const run = smallRun();
  const series = run.detail.series.map((row) => ({ ...row, value: 'follower' }));
  expect(leadership.applies(run)).toBe(true);
  expect(leadership.applies({ ...run, detail: { ...run.detail, series } })).toBe(false);
});
