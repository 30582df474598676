/** Every chart is a valid Vega-Lite specification, is pure, matches its golden file, and shows its source and faults. */

import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCharts } from '../../../reports/charts/index.js';
import { createRenderer } from '../../../reports/pages/render.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { advised } from '../../support/advice.js';
import { charts as allCharts, chartNames, chooseCharts } from '../../support/charts.js';
import { charts } from '../pages/fixture-charts.js';
import { severalClients, smallRun } from '../pages/fixture-edges.js';
import { emptyRun, healthyRun, staleRead } from '../pages/fixtures.js';
import { deepFreeze, layoutProblems, subtitleOf, texts, vegaLite } from './contract.js';

const fixtures: readonly (readonly [string, ReportData])[] = [
  ['healthy', healthyRun()],
  ['failing', staleRead()],
  ['small', smallRun()],
  ['several clients', severalClients()],
];

test('chart names are unique, and the names that scenario files may use are stable', () => {
  expect(new Set(chartNames).size).toBe(chartNames.length);
  const pinned = readdirSync(new URL('../../golden/reports', import.meta.url));
  expect(pinned.length).toBeGreaterThan(20);
  expect(chartNames).toEqual(expect.arrayContaining(pinned.map((file) => file.replace('.vl.json', ''))));
});

for (const [name, data] of fixtures) {
  for (const chart of charts) {
    test(`${chart.name} of the ${name} run matches the Vega-Lite schema`, () => {
      expect(chart.applies(data)).toBe(true);
      const parsed = vegaLite.safeParse(chart.spec(data));
      expect(parsed.error?.issues[0] ?? 'pass').toBe('pass');
    });
  }
}

const renderer = await createRenderer();

for (const [name, data] of fixtures) {
  test(`every chart of the ${name} run is legible at a width of 700 px`, async () => {
    for (const chart of charts) {
      const spec = chart.spec(data);
      expect.soft(layoutProblems(spec, await renderer.svg(chart.name, spec)), chart.name).toEqual([]);
    }
  });
}

test('control: a wide chart with a long heading is reported', () => {
  const spec = { title: { text: ['a', 'b', 'c'], subtitle: ['One.', 'Cut in the'] } };
  expect(layoutProblems(spec, '<svg width="900"><text font-size="12px"/></svg>')).toHaveLength(5);
});

test('control: the schema rejects a misspelt property', () => {
  const spec = charts[0]!.spec(smallRun());
  expect(vegaLite.safeParse({ ...spec, titel: 'x' }).success).toBe(false);
});

test('charts do not modify their input, and the same data gives the same specification', () => {
  const frozen = deepFreeze(staleRead());
  const again = staleRead();
  for (const chart of charts)
    expect(JSON.stringify(chart.spec(again))).toBe(JSON.stringify(chart.spec(frozen)));
});

test('specifications are JSON: nothing is lost when they are written', () => {
  const data = healthyRun();
  for (const chart of charts) {
    const spec = chart.spec(data);
    expect(JSON.parse(JSON.stringify(spec))).toStrictEqual(spec);
  }
});

for (const chart of charts) {
  test(`${chart.name} of the small run matches its golden file`, async () => {
    const text = `${JSON.stringify(chart.spec(smallRun()), null, 1)}\n`;
    await expect(text).toMatchFileSnapshot(`../../golden/reports/${chart.name}.vl.json`);
  });
}

test('every chart names the scenario, seeds and version', () => {
  const data = healthyRun();
  for (const chart of charts) {
    const title = subtitleOf(chart.spec(data));
    for (const part of [data.result.scenario, 'seeds 1–20 (20 runs)', 'foretell 0.1.0'])
      expect(title).toContain(part);
  }
});

test('every chart over time shades the faults and names them', () => {
  const data = healthyRun();
  const timed = runCharts([]).filter(
    (chart) => chart.applies(data) && texts(chart.spec(data)).some((text) => text.endsWith('time (s)')),
  );
  expect(timed.length).toBeGreaterThanOrEqual(3);
  for (const chart of timed) {
    const label = expect.stringMatching(/^db(\/1| leader) is partitioned$/);
    expect(texts(chart.spec(data)), chart.name).toContainEqual(label);
    const calm = {
      ...data,
      detail: { ...data.detail, faults: [] },
      dashboard: { ...data.dashboard!, events: [] },
    };
    expect(texts(chart.spec(calm)), chart.name).not.toContainEqual(label);
  }
});

test('no chart applies to an empty run', () => {
  const choice = chooseCharts(emptyRun(), undefined);
  expect(choice.drawn).toEqual([]);
  expect(choice.empty).toHaveLength(allCharts.length);
});

test('a failure adds its charts and puts them first', () => {
  const names = (data: ReportData, requested?: readonly string[]) =>
    chooseCharts(data, requested).drawn.map((chart) => chart.name);
  const healthy = healthyRun();
  expect(names(staleRead(), ['dashboard'])).toEqual(['operations', 'space-time', 'dashboard']);
  expect(names(healthy, ['dashboard'])).toEqual(['dashboard']);
  expect(names(healthy).slice(-2)).toEqual(['operations', 'space-time']);
  expect(chooseCharts(healthy, ['thruput']).unknown).toEqual(['thruput']);
});

test('the error budget of random faults is valid and legible', async () => {
  const text = `
nodes: { api: { model: service, params: { operations: [ wait 5ms ] } } }
clients: { users: { target: api, arrivals: poisson(20/s) } }
faults: [ { crash: api, mtbf: 30d, mttr: 1min } ]
expect: [ availability(users) > 99.9% ]`;
  const data = await advised(text, {}, { advice: false });
  const chart = allCharts.find(({ name }) => name === 'error-budget')!;
  expect([data, smallRun()].map((each) => chart.applies(each))).toEqual([true, false]);
  const spec = chart.spec(data);
  expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
  expect(layoutProblems(spec, await renderer.svg(chart.name, spec))).toEqual([]);
});
