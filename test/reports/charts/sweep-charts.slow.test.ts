/** Charts of sweeps: specifications, edge cases, and the words of their titles. */

import { expect, test } from 'vitest';
import { moves } from '../../../models/partitioning/plugin/moves.js';
import { tVisibility } from '../../../models/replication/plugin/t-visibility.js';
import { guarantees } from '../../../reports/charts/guarantees.js';
import { heatMap } from '../../../reports/charts/heat-map.js';
import { scalability } from '../../../reports/charts/scalability.js';
import { latencyAgainstLoad, latencyByVariant } from '../../../reports/charts/sweep-charts.js';
import type { Row } from '../../../src/analysis/results/result.js';
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { sweepCharts } from '../../support/charts.js';
import { coldCache } from '../pages/fixture-cache.js';
import { evaluatedSweep, guaranteesSweep } from '../pages/fixture-informational.js';
import { changes } from '../pages/fixture-moves.js';
import { placement } from '../pages/fixture-placement.js';
import { policies } from '../pages/fixture-policies.js';
import { quorums } from '../pages/fixture-quorums.js';
import {
  curve,
  grid,
  hockeyStick,
  manyVariants,
  numbers,
  point,
  pooling,
  range,
  row,
  seedsUpTo,
  sweepOf,
  threads,
  variability,
} from '../pages/fixture-sweeps.js';
import { keepsContract, subtitleOf, texts, titleOf } from './contract.js';

const small = () => hockeyStick({ loads: [50, 80, 95], upTo: (load) => (load < 60 ? 0.99 : 1) });

function overTime(sweep = variability()): typeof sweep {
  const throughputOverTime = (['ok', 'fail'] as const).map((outcome, time_s) => ({
    client: 'users',
    time_s,
    outcome,
    rate_per_s: 30 - 20 * time_s,
  }));
  return {
    ...sweep,
    points: sweep.points.map((point) => ({ ...point, throughputOverTime, cacheOverTime: coldCache() })),
  };
}

/** The same latencies for transactions. None abort at the first point, and more abort at each later one. */
function withAborts(sweep: SweepResult): SweepResult {
  const points = sweep.points.map((point, i) => {
    const p99 = point.rows.find(({ quantile }) => quantile === 0.99)!;
    const { quantile: _, ...row } = p99;
    const aborted: Row = {
      ...row,
      metric: 'aborted',
      unit: 'ratio',
      value: i / 100,
      ciLow: null,
      ciHigh: null,
    };
    return {
      ...point,
      rows: [...point.rows.filter((each) => each !== p99), { ...p99, metric: 'latency' }, aborted],
    };
  });
  return { ...sweep, points };
}

function timedOut(sweep: SweepResult): SweepResult {
  const points = sweep.points.map((point) => ({
    ...point,
    rows: point.rows.map(
      (row): Row => (row.unit === 'ms' ? { ...row, value: null, missing: 'timeout' } : row),
    ),
  }));
  return { ...sweep, points };
}

function leases(): SweepResult {
  const seconds = [2, 5, 10];
  const points = seconds.map((lease, i) => {
    const of = 'workers';
    const rows = [
      row({ metric: 'failover time', of, unit: 'ms', measured: 'failover' }, 800 * lease, 0.1, 3),
      row({ metric: 'false failovers', of, unit: 'count', measured: 'false-failovers' }, 10 / lease, 0.1, 3),
    ];
    return point([i], rows, seedsUpTo(3));
  });
  const lease = numbers(
    'nodes.locks.params.lease',
    'lease',
    'ms',
    seconds.map((each) => 1000 * each),
  );
  return sweepOf('Leases', 'How long should the lease be?', [lease], points);
}

function probeIntervals(): SweepResult {
  const ms = [250, 500, 1000];
  const points = ms.map((interval, i) => {
    const measured = (name: string, unit: 'ms' | 'count', value: number) =>
      row({ metric: name, of: 'cluster', unit, measured: name }, value, 0.1, 3);
    const rows = [
      measured('false-positives', 'count', 2000 / interval),
      measured('detection', 'ms', 6 * interval),
      measured('dissemination', 'ms', 200),
      measured('message-rate', 'count', 2000 / interval),
    ];
    return point([i], rows, seedsUpTo(3));
  });
  const interval = numbers('nodes.cluster.params.probeInterval', 'probe interval', 'ms', ms);
  return sweepOf('Probes', 'How often should members probe?', [interval], points);
}

const PINNED = new Map([
  ['aborts', () => withAborts(small())],
  ['throughput-by-variant', () => overTime(variability({ count: 2 }))],
  ['stampedes', () => overTime(variability({ count: 2 }))],
  ['cache-by-variant', () => overTime(variability({ count: 2 }))],
  ['guarantees', () => guaranteesSweep()],
  ['heat-map', () => grid([80, 120], [1, 2])],
  ['scalability', () => threads()],
  ['latency-by-variant', () => variability()],
  ['measures-by-value', () => placement()],
  ['t-visibility', () => quorums()],
  ['hit-ratio', () => policies()],
  ['failovers', leases],
  ['failure-detectors', probeIntervals],
  ['moves', () => changes()],
]);

keepsContract({
  charts: sweepCharts,
  pinned: (name) => PINNED.get(name)?.() ?? small(),
  fixtures: [
    ['the hockey stick', hockeyStick()],
    ['two designs', pooling()],
    ['a grid with cells that are missing', grid()],
    ['observed expectations', guaranteesSweep()],
    [
      'an expectation that always passes',
      evaluatedSweep(['one'], ['always'], ['linearizable(app)'], () => 'pass'),
    ],
    ['sixty designs, twelve conditions, nine expectations', manyEvaluated()],
    ['one point', hockeyStick({ loads: [50] })],
    ['too few samples at every point', hockeyStick({ upTo: () => 0 })],
    ['one run without intervals', hockeyStick({ runs: 1, theory: false })],
    ['two hundred points', hockeyStick({ loads: range(0.5, 0.49, 200) })],
    ['sixty variants with long names', manyVariants()],
    ['sixty variants whose requests all fail', timedOut(manyVariants())],
    ['variants alone', variability()],
    ['many variants alone, one run', variability({ runs: 1, count: 60 })],
    ['outcomes over time', overTime()],
    ['policies of a cache', policies()],
    ['aborts over the load', withAborts(pooling())],
    ['aborts of variants alone', withAborts(variability())],
    ['leases', leases()],
    ['probe intervals', probeIntervals()],
    ['quorums', quorums()],
    [
      'quorums of seven, one run, no theory, no costs',
      quorums({ sizes: [1, 2, 3, 4, 5, 6, 7], runs: 1, theory: false, costs: false }),
    ],
    ['quorums that all overlap', quorums({ sizes: [2, 3] })],
    ['quorums at two late times', quorums({ times: [3, 400] })],
    ['a node that joins', changes()],
    ['a node that joins, one run', changes({ runs: 1 })],
    [
      'sixty ways to place keys',
      changes({ designs: range(0, 1, 60).map((i) => `a way to place keys, number ${i}`) }),
    ],
    ['throughput', threads()],
    ['throughput without a peak, one run', threads({ kappa: 0, runs: 1 })],
    ['throughput whose peak was not reached', threads({ kappa: 1e-5 })],
    ['model metrics, one run', placement({ runs: 1 })],
    [
      'model metrics of many variants',
      placement({ algorithms: range(1, 1, 40).map((n) => `algorithm ${n}`) }),
    ],
    ['model metrics without a numeric parameter', placement({ points: [100] })],
    ['a large grid', grid(range(10, 10, 50), range(1, 1, 20))],
    ['a grid of one line', grid([40, 80, 120], [2])],
    ['a grid in which every cell is saturated', grid([700, 800], [1, 2])],
    [
      'zero and very large values',
      curve([
        [0, 0],
        [1, 0.001],
        [2, 1e6],
      ]),
    ],
    [
      'only zeros',
      curve([
        [0, 0],
        [1, 0],
      ]),
    ],
    [
      'negative settings',
      curve([
        [-5, 3],
        [5, 4],
      ]),
    ],
    ['no points', sweepOf('None', '', [numbers('a.b', 'arrivals', '1/s', [1, 2])], [])],
  ],
});

/** A sweep with more variants and expectations than fit on a page. */
function manyEvaluated(): SweepResult {
  const designs = range(0, 1, 60).map((i) => `a design with a name that is rather long, number ${i}`);
  const conditions = range(0, 1, 12).map((i) => `condition ${i}`);
  const expectations = [
    'a-b',
    'c-d',
    'a-b-c',
    'max(app) < 3ms',
    'p99(app) < 2ms',
    'x',
    'y',
    'z',
    'u-v-w',
  ].map((name) => (/</.test(name) ? name : `${name}(app)`));
  return evaluatedSweep(designs, conditions, expectations, (d, c, i) =>
    (d + c + i) % 3 === 0 ? 'fail' : 'pass',
  );
}

test('guarantees: the title counts the variants for which all of them hold, and cells name a seed', () => {
  const spec = guarantees.spec(guaranteesSweep());
  expect(titleOf(spec)).toBe('All 3 guarantees hold for 1 of 3 variants for every condition: consensus');
  const labels = texts(spec);
  expect(labels.filter((text) => text === '✗ seed 3').length).toBe(3);
  expect(labels).toEqual(expect.arrayContaining(['healthy', 'partition', '✓', '?', '–', 'read-your-writes']));
  expect(guarantees.howToRead(guaranteesSweep())).toContain('not a proof');
  // Control: a variant with a violation is not counted.
  const none = evaluatedSweep(['a'], ['b'], ['linearizable(app)'], () => 'fail');
  expect(titleOf(guarantees.spec(none))).toBe('linearizable holds for 0 of 1 variant');
});

test('the heat map marks saturated cells, and shows why cells are empty', () => {
  const spec = heatMap.spec(grid());
  expect(titleOf(spec)).toBe('27 of 72 combinations are saturated');
  expect(subtitleOf(spec)).toContain(
    'Grey cells have no value. Reasons: too few (2 cells), lost (1 cell) and not run (1 cell).',
  );
  const written = texts(spec);
  for (const text of ['too few', 'lost', 'not run']) expect(written).toContain(text);
});

test('the colour scale of a heat map covers only unsaturated cells, and is logarithmic only for a wide range', () => {
  const scales = (result: SweepResult) =>
    JSON.stringify(heatMap.spec(result)).match(/"scale":\{[^}]*"range":\["#ffffd9"/g) ?? [];
  expect(scales(grid())[0]).toMatch(/"domain":\[45\.\d+,24\d\.\d+\]/);
  expect(scales(grid())[0]).not.toContain('log');
  expect(scales(pooling())[0]).toContain('"type":"log"');
  // If all cells are saturated, none needs to be marked.
  const busy = grid([700, 800], [1, 2]);
  expect(titleOf(heatMap.spec(busy))).toMatch(/^The p99 latency of users ranges/);
});

test('a heat map separates the cells that meet a bound from those that exceed it', () => {
  const sweep = grid([80, 120], [1, 2]);
  const spec = heatMap.spec({ ...sweep, limits: [{ client: 'users', limit_ms: 150 }] });
  expect(titleOf(spec)).toMatch(/^The p99 latency of users is below 150 ms in [1-3] of 4 combinations$/);
  expect(texts(spec)).toEqual(expect.arrayContaining(['below 150 ms', 'rule']));
  expect(texts(heatMap.spec(sweep))).not.toContain('rule');
});

test('if cells are too small for numbers, cells without a value keep their mark', () => {
  const spec = heatMap.spec(grid(range(10, 10, 50), range(1, 1, 20)));
  expect(texts(spec)).toContain('×');
  expect(subtitleOf(spec)).toContain('Grey cells have no value');
});

test('the scalability chart states the serial fraction, the coherency cost and the peak', () => {
  const words = (result: SweepResult) => titleOf(scalability.spec(result));
  expect(words(threads())).toBe('Throughput of workers peaks near 13,804 per s, at workers ≈ 49');
  expect(words(threads({ kappa: 0 }))).toBe(
    'Throughput of workers levels off towards 31,613 per s as workers grows',
  );
  expect(words(threads({ kappa: 1e-5 }))).toBe(
    'Throughput of workers still grows at workers = 96; the fitted curve peaks at workers ≈ 311',
  );
  expect(subtitleOf(scalability.spec(threads()))).toContain(
    '3.1 % of the work is serial, and coherency adds 0.04 % per pair of clients.',
  );
  expect(scalability.applies(hockeyStick())).toBe(false);
});

test('if several stations have a theory, client latency comes first', () => {
  const one = hockeyStick({ loads: [40, 80] });
  const second = (rows: readonly Row[]) =>
    rows.filter(({ of }) => of === 'server').map((row) => ({ ...row, of: 'database' }));
  const two = { ...one, points: one.points.map((it) => ({ ...it, rows: [...it.rows, ...second(it.rows)] })) };
  const spec = latencyAgainstLoad.spec(two);
  expect(titleOf(spec)).toMatch(/^The p99 latency of users/);
  expect(texts(spec)).toEqual(
    expect.arrayContaining(['Latency of users', 'Response time of server', 'Response time of database']),
  );
});

test('if theory gives only the mean, the measured mean is drawn with it', () => {
  const meansOnly = (result: SweepResult): SweepResult => {
    const rows = (all: readonly Row[]) =>
      all.map(({ theory, ...row }) =>
        theory === undefined || row.quantile !== undefined ? row : { ...row, theory },
      );
    return { ...result, points: result.points.map((it) => ({ ...it, rows: rows(it.rows) })) };
  };
  const lines = (result: SweepResult) => texts(latencyAgainstLoad.spec(result));
  expect(lines(meansOnly(small()))).toEqual(expect.arrayContaining(['mean', 'response time of server']));
  expect(lines(small())).not.toContain('mean');
  expect(texts(latencyByVariant.spec(meansOnly(variability()))).join(' ')).toContain('Mean response');
});

test('the quorum chart states how many writes are visible immediately, and the cost of seeing all', () => {
  const spec = tVisibility.spec(quorums());
  expect(titleOf(spec)).toBe(
    '50 % of reads see a write immediately with R = 1, W = 1, and all do with R = 2, W = 2',
  );
  expect(texts(spec)).toEqual(
    expect.arrayContaining(['R = 1, W = 2', 'Seen immediately', 'p99.9 read latency', 'theory']),
  );
  const plain = tVisibility.spec(quorums({ theory: false, runs: 1, costs: false }));
  expect(texts(plain)).not.toContain('theory');
  expect(texts(plain)).not.toContain('p99.9 read latency');
  expect(titleOf(tVisibility.spec(quorums({ sizes: [2, 3] })))).toMatch(
    /fastest, and every write is visible/,
  );
  expect(titleOf(tVisibility.spec(quorums({ times: [3, 400] })))).toMatch(/see a write after 3 ms with/);
});

test('the curves of the quorum chart have times in ms, shares with intervals, and theory', () => {
  const [panel] = tVisibility.spec(quorums({ times: [0, 5] })).vconcat as unknown as {
    layer: { data: { values: Record<string, number | string>[] } }[];
  }[];
  const rows = panel!.layer[0]!.data.values.filter(({ series }) => series === 'R = 1, W = 1');
  expect(rows).toMatchObject([
    { x: 0, theory: 50 },
    { x: 5, theory: expect.closeTo(81.606) },
  ]);
  for (const { value, low, high } of rows) expect(low! < value! && value! < high!).toBe(true);
  // A single time does not make a curve, and latencies alone belong to another chart.
  expect(tVisibility.applies(quorums({ times: [0] }))).toBe(false);
  expect(tVisibility.applies(variability())).toBe(false);
});

test('moves: the title names the partitioners that move the fewest and most keys, and the chart needs moves to compare', () => {
  const spec = moves.spec(changes());
  expect(titleOf(spec)).toBe(
    'The share of keys that move ranges from 18.3 % with partitioner = ring to 83.3 % with partitioner = modulo',
  );
  expect(texts(spec)).toEqual(expect.arrayContaining(['Keys that moved', 'Duration']));
  expect(moves.applies(variability())).toBe(false);
  expect(moves.applies(changes({ designs: ['ring'] }))).toBe(false);
});
