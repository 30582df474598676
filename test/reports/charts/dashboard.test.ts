/** The dashboard draws each value over its own period, and series.csv has the same values. */
import { expect, test } from 'vitest';
import { drawPanel } from '../../../reports/charts/dashboard/panel.js';
import { dashboard } from '../../../reports/charts/dashboard.js';
import { eventsCsv, seriesCsv } from '../../../src/experiment/explain/series-csv.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { chartNames, concluded, stepsOf } from '../../support/charts.js';
import { models } from '../../support/small-scenario.js';
import { dashboardWith } from '../pages/fixture-dashboard.js';
import { rowsIn } from './contract.js';

/** One thread serves 50 requests per second, and 20 arrive. */
const under = (fault: object) =>
  scenarioWith(
    { a: service(['wait 20ms'], {}, { threads: 1 }) },
    { arrivals: 'constant(20/s)', timeout: '20s' },
    { duration: '40s', warmUp: '0s', faults: [fault], expect: ['p90(users) < 10s in every 10s'] },
  );
const PAUSE = { at: '15.44s', for: '4s', pause: 'a' };

test('latency rises at the instant of the fault, although the bound has longer windows', () => {
  const { report } = concluded(under(PAUSE));
  expect(report.dashboard!.panels[0]!.series.map(({ statistic }) => statistic)).toEqual([
    'p90',
    'p50',
    'p99',
  ]);
  expect(stepsOf(report, 'users', 'p90').find(({ value }) => value! > 30)!.from_s).toBe(15.44);
  expect(rowsIn<{ what: string }>(dashboard.spec(report), 'what')[1]!.what).toMatch(
    /^1–2 s\nusers: p90 22 ms/,
  );
});

test('goodput falls to 0 in a pause, and then reaches the capacity without exceeding it', () => {
  const values = stepsOf(concluded(under(PAUSE)).report, 'users', 'goodput').map(({ value }) => value!);
  expect([Math.min(...values), Math.max(...values)]).toEqual([0, 50]);
});

test('a fault of a millisecond has no step of its own, in which one request would be 1,000 per second', () => {
  const { report } = concluded(under({ at: '15.05s', for: '1ms', crash: 'a' }));
  expect(report.dashboard!.borders_s.slice(14, 17)).toEqual([14, 15.05, 16]);
});

test('a line ends where nothing was measured, and only failures and lower bounds are marked', () => {
  const { panels, borders_s } = dashboardWith(4, []);
  expect(
    drawPanel(panels[0]!, { top: 0, bottom: 50, borders_s, faults: [], xOf: (time) => time }),
  ).toMatchObject({
    lines: [
      { x: [0, 1], y: [44, 44] },
      { x: [3, 4], y: [20, 20] },
    ],
    failures: [{ x: 1, x2: 2 }],
    lowerBounds: [{ x: 3.5 }],
    bounds: [{ x: 0, x2: 4, y: 0 }],
  });
});

test('without a report, there is no dashboard, and the result is the same', () => {
  const { report, result } = concluded(under(PAUSE), false);
  expect(report.dashboard).toBeUndefined();
  expect(result).toEqual(concluded(under(PAUSE)).result);
});

test('the CSV files have a line for each measured value and for each event', () => {
  const scenario = under({ at: '15s', for: '2s', crash: 'a' });
  const { timeSeries, result } = concluded(scenario);
  const csv = [...seriesCsv(scenario, timeSeries, '1')].join('');
  expect(csv).toMatch(/^seed,from_s,to_s,source,of,name,statistic,unit,value,population,isLowerBound\n/);
  expect(csv).toContain('\n1,5,6,client,users,operations,mean,ms,22,20,\n');
  expect(csv).toContain('\n1,15,16,client,users,operations,p99,ms,Inf,20,\n');
  expect(csv).not.toMatch(/NaN|,15,16,client,users,operations,mean/);
  expect(eventsCsv(result.phases!)).toContain('\n1,15,17,fault,a/1,crash,');
});

test('the name of a former chart gets a hint', () => {
  const read = parseScenario('report: [ latency-over-time ]', { file: 'a.yaml', models, charts: chartNames });
  expect(JSON.stringify(read)).toContain('write dashboard');
});
