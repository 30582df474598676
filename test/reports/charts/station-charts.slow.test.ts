/** Charts of runs with stations: queues over time, distribution with theory. */
import { beforeAll, describe, expect, test } from 'vitest';
import { latencyDistribution } from '../../../reports/charts/latency-distribution.js';
import { latencyPercentiles } from '../../../reports/charts/latency-percentiles.js';
import { stationsOverTime } from '../../../reports/charts/stations-over-time.js';
import { createRenderer, type Renderer } from '../../../reports/pages/render.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { fastRun, idleStations, manyStations, stationRun } from '../pages/fixture-stations.js';
import { healthyRun } from '../pages/fixtures.js';
import { layoutProblems, subtitleOf, texts, titleOf, vegaLite } from './contract.js';

const drawn = [latencyDistribution, latencyPercentiles, stationsOverTime];
const fixtures: readonly (readonly [string, ReportData])[] = [
  ['one station', stationRun()],
  ['a fast station without theory', fastRun()],
  ['sixty stations with long names', manyStations()],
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

describe('stations over time', () => {
  test('says which station had the longest queue, and when; faults are shaded', () => {
    const spec = stationsOverTime.spec(stationRun());
    expect(titleOf(spec)).toMatch(
      /^Utilisation of server is \d\d % on average, and the mean queue length reaches 301 at 30 s$/,
    );
    expect(texts(spec)).toContain('server is 3× slower');
    expect(spec.vconcat).toHaveLength(2);
  });

  test('an unlimited station has no utilisation, so it is only in the panel of queues', () => {
    const run = stationRun();
    const unlimited = run.stationsOverTime.map((row) =>
      row.station === 'front desk' ? { ...row, waiting: 2, utilisation: null } : row,
    );
    const { vconcat: panels } = stationsOverTime.spec({ ...run, stationsOverTime: unlimited }) as {
      vconcat: unknown[];
    };
    expect(panels).toHaveLength(2);
    const drawn = panels.map((panel) => JSON.stringify(panel).match(/"series":"[^"]+"/g)!);
    expect(drawn.map((series) => [...new Set(series)])).toEqual([
      ['"series":"server"'],
      ['"series":"front desk"', '"series":"server"'],
    ]);
  });

  test('an overloaded node does not disappear in the mean of its group', () => {
    const title = (node: string | null) =>
      titleOf(
        stationsOverTime.spec({
          ...stationRun(),
          busiestNodes: [{ station: 'server', node, utilisation: 1 }],
        }),
      );
    expect(title('server/1')).toMatch(
      /^Utilisation of server is \d\d % on average \(server\/1: 100 %\), and the mean queue length reaches 301 at 30 s$/,
    );
    expect(title(null)).toContain('(its busiest node: 100 %)');
  });

  test('with many stations, those with the longest queues are drawn', () => {
    const spec = stationsOverTime.spec(manyStations());
    expect(subtitleOf(spec)).toContain('Not shown: 55 less busy resources.');
    expect(JSON.stringify(spec)).toContain('…ame-2 threads');
  });

  test('the chart does not apply if all resources are idle', () => {
    expect(stationsOverTime.applies(idleStations())).toBe(false);
  });

  test('a line breaks where a window is missing', () => {
    const run = stationRun();
    const gap = run.stationsOverTime.filter(({ time_s }) => time_s !== 12);
    expect(JSON.stringify(stationsOverTime.spec({ ...run, stationsOverTime: gap }))).toContain(
      '"time_s":12.5,"value":null',
    );
    expect(JSON.stringify(stationsOverTime.spec(run))).not.toContain('"value":null');
  });
});
