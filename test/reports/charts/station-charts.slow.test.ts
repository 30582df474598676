/** Charts of runs with stations: distribution with theory. */
import { beforeAll, describe, expect, test } from 'vitest';
import { latencyDistribution } from '../../../reports/charts/latency-distribution.js';
import { latencyPercentiles } from '../../../reports/charts/latency-percentiles.js';
import { createRenderer, type Renderer } from '../../../reports/pages/render.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { fastRun, stationRun } from '../pages/fixture-stations.js';
import { healthyRun } from '../pages/fixtures.js';
import { layoutProblems, texts, titleOf, vegaLite } from './contract.js';

const drawn = [latencyDistribution, latencyPercentiles];
const fixtures: readonly (readonly [string, ReportData])[] = [
  ['one station', stationRun()],
  ['a fast station without theory', fastRun()],
];

describe('edge cases', () => {
  let renderer: Renderer;
  beforeAll(async () => {
    renderer = await createRenderer();
  });
  for (const chart of drawn) {
    for (const [name, data] of fixtures) {
      test(`${chart.name} of ${name}`, async () => {
        expect(chart.applies(data)).toBe(true);
        const spec = chart.spec(data);
        expect(vegaLite.safeParse(spec).error?.issues[0] ?? 'pass').toBe('pass');
        expect(JSON.parse(JSON.stringify(spec))).toStrictEqual(spec);
        const svg = await renderer.svg(chart.name, spec);
        expect(layoutProblems(spec, svg)).toEqual([]);
        expect(svg).not.toMatch(/NaN|Infinity|undefined|\[object/);
        expect(`${titleOf(spec)} ${chart.howToRead(data)}`).not.toMatch(/NaN|Infinity|undefined|null/);
      });
    }
  }
});

describe('latency distribution', () => {
  test('gives the median and the tail latency', () => {
    expect(titleOf(latencyDistribution.spec(stationRun()))).toMatch(
      /^50 % of requests of \S+ succeed within 34\.\d ms, and 99 % within 2\d\d ms$/,
    );
  });

  test('draws theory only where it exists', () => {
    expect(texts(latencyDistribution.spec(stationRun())).join(' ')).toContain(
      'Dashed: the value that theory',
    );
    expect(texts(latencyDistribution.spec(healthyRun())).join(' ')).not.toContain('Dashed');
    expect(latencyDistribution.howToRead(healthyRun())).not.toContain('theory');
  });

  test('percentiles are also shown with their theory', () => {
    expect(texts(latencyPercentiles.spec(stationRun())).join(' ')).toContain('Dashed: the value that theory');
    expect(texts(latencyPercentiles.spec(healthyRun())).join(' ')).not.toContain('Dashed');
  });

  test('draws a single operation once', () => {
    const run = stationRun();
    const again = run.latencyPercentiles.map((row) => ({ ...row, operation: 'visit' }));
    const both = { ...run, latencyPercentiles: [...run.latencyPercentiles, ...again] };
    expect(JSON.stringify(latencyDistribution.spec(both))).toBe(
      JSON.stringify(latencyDistribution.spec(run)),
    );
    const third = run.latencyPercentiles.map((row) => ({ ...row, operation: 'other' }));
    const three = { ...run, latencyPercentiles: [...both.latencyPercentiles, ...third] };
    const { client } = run.latencyPercentiles[0]!;
    expect(texts(latencyDistribution.spec(three))).toEqual(
      expect.arrayContaining([`${client}.visit`, `${client}.other`]),
    );
  });

  test('a single quantile is not drawn as a distribution', () => {
    const run = stationRun();
    expect(
      latencyDistribution.applies({ ...run, latencyPercentiles: run.latencyPercentiles.slice(0, 1) }),
    ).toBe(false);
  });
});
