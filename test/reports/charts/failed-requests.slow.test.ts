/** How the latency charts show percentiles that fall among failed operations. */
import { describe, expect, test } from 'vitest';
import { heatMap } from '../../../reports/charts/heat-map.js';
import type { Chart } from '../../../reports/charts/index.js';
import { latencyDistribution } from '../../../reports/charts/latency-distribution.js';
import { latencyPercentiles } from '../../../reports/charts/latency-percentiles.js';
import { operations } from '../../../reports/charts/operations.js';
import { sizing as sizingChart } from '../../../reports/charts/sizing.js';
import { latencyAgainstLoad } from '../../../reports/charts/sweep-charts.js';
import type { ReportData, Row } from '../../../src/analysis/results/result.js';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { sizing } from '../pages/fixture-decisions.js';
import { smallRun } from '../pages/fixture-edges.js';
import { grid, hockeyStick } from '../pages/fixture-sweeps.js';
import { subtitleOf, texts, titleOf, vegaLite } from './contract.js';

function drawn<Data>(chart: Chart<Data>, data: Data) {
  const spec = chart.spec(data);
  expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  return { title: titleOf(spec), subtitle: subtitleOf(spec), spec };
}

/** No operation succeeded in the second from 2 s on, so percentiles from p90 up are undefined. */
function outage(missing: 'timeout' | 'failed', latency_ms: number): ReportData {
  const run = smallRun();
  const open = { latency_ms, missing, ciLow_ms: null, ciHigh_ms: null };
  return {
    ...run,
    latencyPercentiles: run.latencyPercentiles.map((row) =>
      row.quantile >= 0.9 ? { ...row, ...open } : row,
    ),
  };
}

/** From the load `from` on, percentiles above the median fall among failed operations. */
function overloaded(result: SweepResult, isOver: (at: readonly number[]) => boolean): SweepResult {
  const refused = (row: Row): Row =>
    row.quantile === undefined || row.quantile === 0.5 || row.operation !== 'all'
      ? row
      : { ...row, value: null, ciLow: null, ciHigh: null, missing: 'failed', at_least_ms: 40 };
  return {
    ...result,
    points: result.points.map((point) =>
      isOver(point.at) ? { ...point, rows: point.rows.map(refused) } : point,
    ),
  };
}

describe('charts of a run', () => {
  test('curves end before the first percentile that falls among failed operations', () => {
    const data = outage('timeout', 1234);
    const lower = data.latencyPercentiles.filter(({ quantile }) => quantile === 0.5);
    const rows = [...lower.map((row) => ({ ...row, quantile: 0.25 })), ...data.latencyPercentiles];
    for (const chart of [latencyPercentiles, latencyDistribution]) {
      const { subtitle, spec } = drawn(chart, { ...data, latencyPercentiles: rows });
      expect(subtitle).toContain('ends early, because over 10 % of its requests fail');
      expect(JSON.stringify(spec)).not.toContain('1234');
    }
  });

  test('control: nothing is marked as failed if all percentiles were measured', () => {
    for (const chart of [latencyPercentiles, latencyDistribution])
      expect(texts(drawn(chart, smallRun()).spec).join(' ')).not.toContain('requests fail');
  });

  test('a negative result that the operation allows is not shown as a failure', () => {
    const run = smallRun();
    const no = { outcome: 'fail', no: true } as const;
    const labelsFor = (rows: ReportData['detail']['operations']) =>
      texts(operations.spec({ ...run, detail: { ...run.detail, operations: rows } }));
    const all = run.detail.operations;
    expect(labelsFor(all.map((row) => ({ ...row, ...no })))).toContain('no: negative result, no effect');
    expect(labelsFor(all)).not.toContain('no: negative result, no effect');
  });
});

describe('charts of a sweep', () => {
  const loads = [10, 50, 80, 90];

  test('against load: states the load at which failures begin, and draws no latency there', () => {
    const sweep = hockeyStick({ loads });
    const { title, spec } = drawn(
      latencyAgainstLoad,
      overloaded(sweep, ([at]) => at! >= 2),
    );
    expect(title).toMatch(/^More than 1 % of the operations of \w+ fail at users arrivals ≥ 80 per s$/);
    expect(texts(spec)).toContain('requests fail');
    expect(JSON.stringify(spec)).toContain('"series":"p99","x":80,"value":null');
    expect(texts(latencyAgainstLoad.spec(sweep))).not.toContain('requests fail');
  });

  test('the chart says so if most operations fail at every load', () => {
    const all = hockeyStick({ loads });
    const points = all.points.map((point) => ({
      ...point,
      rows: point.rows.map(
        (row): Row =>
          row.quantile === undefined ? row : { ...row, value: null, missing: 'timeout', at_least_ms: 1000 },
      ),
    }));
    expect(drawn(latencyAgainstLoad, { ...all, points }).title).toMatch(
      /^More than 50 % of the operations of \w+ fail at every tested value of users arrivals$/,
    );
  });

  test('in a heat map such cells count as overloaded', () => {
    const { title, spec } = drawn(
      heatMap,
      overloaded(grid(), ([a, b]) => a === 0 && b === 0),
    );
    expect(title).toBe('28 of 72 combinations are saturated');
    expect(JSON.stringify(spec)).toContain('"value":null,"kind":"overloaded"');
  });
});

test('sizing: a value at which requests are rejected is shaded instead of marked', () => {
  const found = sizing();
  const steps = found.variants.map((step) =>
    step.verdict === 'fail'
      ? { ...step, value: null, ciLow: null, ciHigh: null, missing: 'failed' as const, at_least_ms: 3 }
      : step,
  );
  expect(texts(drawn(sizingChart, { ...found, variants: steps }).spec)).toContain('requests fail');
  expect(texts(drawn(sizingChart, found).spec)).not.toContain('requests fail');
});
