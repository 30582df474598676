/** Every run with a bound has a first chart that states the verdict, draws the bound and fits a first screen. */
import { expect, test } from 'vitest';
import { chooseCharts, type Spec } from '../../../reports/charts/index.js';
import { leadership } from '../../../reports/charts/leadership.js';
import { throughput } from '../../../reports/charts/throughput.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { detailOf } from '../../../src/experiment/explain/detail.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import type { Json } from '../../../src/kernel/json.js';
import type { Expectation } from '../../../src/scenario/expectations/index.js';
import { MS } from '../../analysis/operations.js';
import { aggregated, bound, content, fault, many, record, scenario } from '../../experiment/runs.js';
import { smallRun } from '../pages/fixture-edges.js';
import { layoutProblems, texts, titleOf, vegaLite } from './contract.js';

const renderer = await createRenderer();
const P90 = { kind: 'quantile', quantile: 0.9 } as const;

/** Operations take 2 ms. During the fault, from 400 to 600 ms, they fail if `fails` is true. */
function reportOf(expectation: Expectation, fails: boolean) {
  const isHit = (i: number) => fails && i >= 4000 && i < 6000;
  const operations = many(9000, (i) => ({ took: 2, ...(isHit(i) && { outcome: 'fail' }) }));
  const of = scenario([expectation]);
  const run = record('1', operations, { faults: [fault(1)] });
  const aggregate = aggregated(of, [run], content);
  const result = aggregate.result();
  const { evaluations, informational } = summarise(of, run, content);
  const options = { file: 'a.yaml', why: 'the first', evaluations, informational, result, window: undefined };
  return aggregate.report(result, detailOf(of, run, options));
}

/** The rows of all layers that draw a bound. */
function boundsIn(value: Json): Spec[] {
  if (typeof value !== 'object' || value === null) return [];
  const { mark, data, layer } = value as {
    mark?: Spec;
    data?: { values: Spec[] };
    layer?: { mark?: Spec }[];
  };
  const isBound = [mark, ...(layer ?? []).map((each) => each.mark)].some((each) => each?.style === 'bound');
  return [...(isBound && data ? data.values : []), ...Object.values(value).flatMap(boundsIn)];
}

test.each([
  {
    expectation: bound('p90(app) < 5ms', P90, '<', 5 * MS),
    fails: false,
    chart: 'latency-over-time',
    drawn: [{ bound: 5, from_s: 0, to_s: 1 }],
    title: 'p90 latency of app is 2 ms, within the bound of 5 ms',
  },
  {
    expectation: bound('p90(app) < 1ms', P90, '<', MS),
    fails: false,
    chart: 'latency-over-time',
    drawn: [{ bound: 1 }],
    title: 'p90 latency of app is 2 ms, above the bound of 1 ms',
  },
  {
    expectation: bound('p90(app) < 5ms', P90, '<', 5 * MS),
    fails: true,
    chart: 'latency-over-time',
    drawn: [{ bound: 5 }],
    title: 'p90 latency of app misses the bound of 5 ms: over 10 % of requests fail',
  },
  {
    expectation: bound('p90(app) < 5ms outside faults', P90, '<', 5 * MS, { during: 'outside faults' }),
    fails: true,
    chart: 'latency-over-time',
    drawn: [{ to_s: 0.4 }, { from_s: 0.6 }],
    title: 'p90 latency of app outside faults is 2 ms, within the bound of 5 ms',
  },
  {
    expectation: bound('availability(app) > 87.5%', { kind: 'availability' }, '>', 0.875),
    fails: true,
    chart: 'throughput',
    drawn: [{ bound: 0.125 }],
    title: 'Availability of app is 77.78 %, which is inconclusive for the minimum of 87.5 %',
  },
  {
    expectation: bound('throughput(app) > 100/s', { kind: 'throughput' }, '>', 100),
    fails: false,
    chart: 'throughput',
    drawn: [{ bound: 100 }],
    title: 'Throughput of app is 9,000 per s, above the minimum of 100 per s',
  },
  {
    expectation: bound('degraded(app) < 10%', { kind: 'degraded' }, '<', 0.1),
    fails: false,
    chart: 'expectation',
    drawn: [{ value: 0.1 }],
    title: 'degraded(app) is 0 %, within the bound of 10 %',
  },
])('$title', async ({ expectation, fails, chart, drawn, title }) => {
  const data = reportOf(expectation, fails);
  const [first] = chooseCharts(data, undefined, []).drawn;
  const spec = first!.spec(data);
  expect([first!.name, titleOf(spec)]).toEqual([chart, title]);
  expect(boundsIn(spec)).toMatchObject(drawn);
  expect(texts(spec).includes('error rate')).toBe(fails);
  expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  const svg = await renderer.svg(chart, spec);
  expect(layoutProblems(spec, svg)).toEqual([]);
  expect(Number(/ height="([\d.]+)"/.exec(svg)![1])).toBeLessThanOrEqual(460);
});

test('windows are merged until they have enough operations for the percentile, but the error rate keeps its windows', () => {
  const seriesOf = (quantile: number) =>
    reportOf(bound('p(app) < 5ms', { kind: 'quantile', quantile }, '<', 5 * MS), true).bounds![0]!;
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

test('the title dates a drop of the throughput to its start, and not to its lowest point', () => {
  const report = reportOf(bound('p90(app) < 5ms', P90, '<', 5 * MS), false);
  const row = report.throughputOverTime.find(({ outcome }) => outcome === 'ok')!;
  const titleWith = (rates: readonly number[]) => {
    const throughputOverTime = rates.map((rate_per_s, time_s) => ({ ...row, time_s, rate_per_s }));
    return titleOf(throughput.spec({ ...report, throughputOverTime }));
  };
  expect(titleWith([20, 20, 20, 20, 10, 15, 8, 20, 20, 20])).toBe(
    'Throughput of app drops from 20 per s at 4 s, and reaches 8 per s at 6 s',
  );
  expect(titleWith([20, 20, 20, 20, 0, 0, 0, 20, 20, 20])).toBe(
    'Throughput of app drops from 20 to 0 per s at 4 s',
  );
});
