/** The chart of latency against load: what its title says, what is drawn, and where the knee is. */
import { expect, test } from 'vitest';
import { kneeOf } from '../../../reports/charts/knee.js';
import { dodged } from '../../../reports/charts/pixels.js';
import { latencyAgainstLoad } from '../../../reports/charts/sweep-charts.js';
import { sweepOverview } from '../../../reports/pages/sweep-page.js';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { GROWING } from '../../support/reasons.js';
import {
  curve,
  grid,
  hockeyStick,
  numbers,
  point,
  pooling,
  row,
  seedsUpTo,
  sweepOf,
} from '../pages/fixture-sweeps.js';
import { subtitleOf, texts, titleOf } from './contract.js';

const small = () => hockeyStick({ loads: [50, 80, 95], upTo: (load) => (load < 60 ? 0.99 : 1) });

const title = (result: SweepResult) => titleOf(latencyAgainstLoad.spec(result));

test('the title says at which load the latency doubles and how high it gets', () => {
  expect(
    title(
      curve([
        [10, 50],
        [20, 60],
        [30, 140],
        [40, 500],
      ]),
    ),
  ).toBe('The p99 latency of users doubles at arrivals ≈ 25 per s and reaches 500 ms at 40 per s');
});

test('with the number of servers on the axis, the knee is in the opposite direction', () => {
  expect(
    title(
      curve(
        [
          [1, 900],
          [2, 400],
          [3, 60],
          [4, 50],
        ],
        'count',
      ),
    ),
  ).toBe('The p99 latency of users has doubled at servers = 2 and reaches 900 ms at 1');
});

test('no knee is interpolated between two whole numbers', () => {
  const ends = [
    [1, 400],
    [3, 120],
  ] as const;
  expect(title(curve(ends, 'count'))).toBe(
    'The p99 latency of users rises from 120 ms at servers = 3 to 400 ms at 1',
  );
  expect(title(curve(ends))).toContain('doubles at arrivals ≈ 2.1 per s');
});

test('a growing backlog is the finding, even if the latency has a value there', () => {
  const sweep = curve(
    [
      [1, 400],
      [3, 120],
    ],
    'count',
  );
  const [first, second] = sweep.points;
  const points = [{ ...first!, steadiness: GROWING }, second!];
  const spec = latencyAgainstLoad.spec({ ...sweep, points });
  expect(titleOf(spec)).toBe('A backlog grows without bound at servers = 1');
  expect(texts(spec)).not.toContain('p99 has doubled');
  expect(texts(latencyAgainstLoad.spec(sweep))).toContain('p99 has doubled');
});

test('a latency that never doubles is described as steady, and a single point by its value', () => {
  const flat = [
    [10, 50],
    [20, 60],
  ] as const;
  expect(title(curve(flat))).toBe(
    'The p99 latency of users stays within 50 to 60 ms up to arrivals = 20 per s',
  );
  expect(title(curve(flat.slice(0, 1)))).toBe('The p99 latency of users is 50 ms at arrivals = 10 per s');
});

test('two designs are compared at a load at which neither is saturated', () => {
  expect(title(pooling())).toMatch(
    /^At users arrivals = 360 per s, the p99 response time of desk is [\d,]+ ms with queues “one for all” and [\d,]+ ms with queues “one each”$/,
  );
});

test('omitted data is mentioned', () => {
  const spec = latencyAgainstLoad.spec(grid());
  expect(subtitleOf(spec)).toContain('1 run produced no result. Not run: 1 of 72 points.');
  expect(subtitleOf(spec)).toContain('Hollow points have saturated servers.');
  const few = latencyAgainstLoad.spec(
    hockeyStick({ loads: [50, 80], upTo: (load) => (load < 60 ? 0.9 : 1) }),
  );
  expect(texts(few)).toContain('too few samples');
  const calm = subtitleOf(
    latencyAgainstLoad.spec(
      curve([
        [1, 5],
        [2, 6],
      ]),
    ),
  );
  expect(calm).toBe('A curve · seeds 1–3 (3 runs) · foretell 0.2.0');
});

test('widely spread latencies get a logarithmic scale, unless one of them is 0', () => {
  const isLog = (first: number) =>
    texts(
      latencyAgainstLoad.spec(
        curve([
          [1, first],
          [2, 1],
          [3, 100],
        ]),
      ),
    ).includes('log');
  expect([isLog(0.5), isLog(0)]).toEqual([true, false]);
});

test('a line never connects across points without a value', () => {
  const spec = latencyAgainstLoad.spec(
    curve([
      [1, 5],
      [2, null],
      [3, 6],
    ]),
  );
  const drawn = spec.layer as {
    layer?: { mark: { type: string } }[];
    data: { values: { value: number }[] };
  }[];
  const lines = drawn.find(({ layer }) => layer?.some(({ mark }) => mark.type === 'line'));
  expect(lines!.data.values.map(({ value }) => value)).toEqual([5, null, 6]);
});

test('theory is drawn only where it exists', () => {
  expect(subtitleOf(latencyAgainstLoad.spec(small()))).toContain('dashed curves show what theory');
  const without = latencyAgainstLoad.spec(hockeyStick({ theory: false }));
  expect(texts(without).join(' ')).not.toContain('dashed curves');
});

test('the knee is where a metric has doubled from its minimum, regardless of other points', () => {
  const at = (ys: readonly number[]) => kneeOf(ys.map((y, x) => ({ x, y })));
  expect(at([10, 10, 30])).toMatchObject({ x: 1.5, y: 20, lowest: 10 });
  expect(at([30, 10, 10])).toMatchObject({ x: 0.5, y: 20 });
  expect(at([12, 10, 19])).toBeUndefined();
  expect(at([5])).toBeUndefined();
  expect(at([0, 5])).toBeUndefined();
  // The metric has already doubled at the second point, and the first crossing is the knee.
  expect(at([10, 20, 15, 40])).toMatchObject({ x: 1 });
});

/** Adds a bound on the p99 latency to each point. */
function bounded(sweep: SweepResult, bound: number): SweepResult {
  const points = sweep.points.map((each) => {
    const p99 = each.rows.find(({ metric, quantile }) => metric === 'latency' && quantile === 0.99)!;
    const metric = {
      ...p99,
      name: 'p99(users)',
      better: 'lower',
      bound,
      maximum: false,
      population: 1,
      row: p99,
    } as const;
    const verdict = (p99.value ?? Infinity) < bound ? 'pass' : 'fail';
    const text = `p99(users) < ${bound}ms`;
    return {
      ...each,
      expectations: [{ text, verdict, observed: '', checked: 1, seeds: [], metric } as const],
    };
  });
  return { ...sweep, points };
}

test('a finding that restates the answer of a sweep is omitted', () => {
  const rising = curve([
    [10, 80],
    [20, 90],
    [30, 155],
  ]);
  const overviewOf = (bound: number, chart = latencyAgainstLoad) =>
    sweepOverview(bounded(rising, bound), [chart], { text: '', reasons: [], doubt: undefined });
  expect(overviewOf(150).findings).toEqual([]);
  // Negative control: the chart does not declare what it restates.
  expect(overviewOf(150, { ...latencyAgainstLoad, restates: () => undefined }).findings).toHaveLength(1);
});

test('the bound of an expectation is drawn, and the title says where it fails', () => {
  const rising = curve([
    [10, 80],
    [20, 90],
    [30, 155],
  ]);
  const spec = latencyAgainstLoad.spec(bounded(rising, 150));
  expect(titleOf(spec)).toBe('p99(users) < 150ms fails at arrivals = 30 per s');
  expect(texts(spec)).toContain('p99(users) < 150ms');
  expect(texts(latencyAgainstLoad.spec(rising))).not.toContain('p99(users) < 150ms');
  expect(title(bounded(rising, 85))).toBe('p99(users) < 85ms fails at arrivals ≥ 20 per s');
  // A bound far above the data is drawn too.
  const far = latencyAgainstLoad.spec(bounded(rising, 10_000));
  expect(titleOf(far)).not.toContain('fails');
  expect(texts(far)).toContain('p99(users) < 10000ms');
});

test('if a percentile has a lower and an upper bound, the upper one is drawn', () => {
  const sweep = bounded(
    curve([
      [10, 80],
      [20, 90],
    ]),
    150,
  );
  const points = sweep.points.map((each) => {
    const [upper] = each.expectations!;
    const metric = { ...upper!.metric!, better: 'higher', bound: 5 } as const;
    return { ...each, expectations: [{ ...upper!, text: 'p99(users) > 5ms', metric }, upper!] };
  });
  const labels = texts(latencyAgainstLoad.spec({ ...sweep, points })).filter((text) =>
    text.startsWith('p99('),
  );
  expect(new Set(labels)).toEqual(new Set(['p99(users) < 150ms']));
});

test('with several variants, the title compares the loads up to which the bound holds', () => {
  expect(title(bounded(grid([40, 80, 120], [1, 2]), 150))).toMatch(
    /holds up to users arrivals = 80 per s with desk servers = 2, but only up to 40 per s with desk servers = 1$/,
  );
});

test('points whose runs are too short may hide a knee', () => {
  const { points, ...result } = curve([
    [10, 80],
    [20, 90],
    [30, null],
  ]);
  const short = points.map((each) => ({
    ...each,
    rows: each.rows.map((row) => (row.value === null ? { ...row, missing: 'too short' as const } : row)),
  }));
  const spec = latencyAgainstLoad.spec({ ...result, points: short });
  expect(titleOf(spec)).toMatch(/up to arrivals = 20 per s$/);
  expect(texts(spec)).toContain('run too short');
});

test('stations that queue are drawn, and resources without a limit are not', () => {
  const at = (load: number, i: number) => {
    const stations = ['front', 'front cores', 'cache', 'names', 'locks', 'shards', 'shards waits'];
    const limited = ['front', 'cache', 'names', 'locks', 'shards'];
    return point(
      [i],
      stations.flatMap((of) => [
        row({ metric: 'sojourn', of, unit: 'ms', quantile: 0.99 }, load, 0.1, 3),
        row({ metric: 'queue length', of, unit: 'count' }, of === 'shards' ? load : 0, 0.1, 3),
        ...(limited.includes(of) ? [row({ metric: 'utilisation', of, unit: 'ratio' }, 0.5, 0.1, 3)] : []),
      ]),
      seedsUpTo(3),
    );
  };
  const loads = [10, 20];
  const swept = sweepOf('Stations', '', [numbers('a.b', 'load', '1/s', loads)], loads.map(at));
  const labels = texts(latencyAgainstLoad.spec(swept)).filter((text) => text.startsWith('Response time '));
  expect(new Set(labels)).toEqual(
    new Set(['front', 'cache', 'names', 'shards'].map((name) => `Response time of ${name}`)),
  );
});

test('each curve is named beside its end, and the names do not overlap', () => {
  const labels = dodged([{ y: 100 }, { y: 99 }, { y: 98 }, { y: 10 }], 100);
  expect(labels.map(({ y }) => y)).toEqual([10, 72, 86, 100]);
  const spec = JSON.stringify(latencyAgainstLoad.spec(pooling()));
  expect(spec).toContain('"text":"one for all"');
  expect(spec).not.toContain('"legend":{"title"');
});
