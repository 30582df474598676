/** Sweep grids, their labels, and the combined verdict of their points. */
import { describe, expect, test } from 'vitest';
import type { SweepPoint } from '../../../src/analysis/results/sweep.js';
import type { RunOutcome } from '../../../src/experiment/run/job.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { indexOf, listedPoints, placeOf } from '../../../src/experiment/search/sweep/grid.js';
import { createPointRuns } from '../../../src/experiment/search/sweep/point.js';
import { describePoint, labelsOf, parametersOf, sweepResult } from '../../../src/experiment/search/sweep.js';
import { sweepSummary } from '../../../src/host/builtin.js';
import { unmet } from '../../support/reasons.js';
import { bound, content, many, record, scenario } from '../../support/runs.js';

describe('labels', () => {
  test.each([
    [['nodes.server.params.servers'], ['servers']],
    [['nodes.db.params.electionTimeout'], ['election timeout']],
    [['nodes.server.count'], ['server count']],
    [['clients.users.arrivals'], ['users arrivals']],
    [
      ['network.latency', 'duration'],
      ['network latency', 'duration'],
    ],
    [
      ['faults.0.for', 'faults[1].for'],
      ['fault 1 for', 'fault 2 for'],
    ],
    [
      ['nodes.a.params.servers', 'nodes.b.params.servers'],
      ['a servers', 'b servers'],
    ],
    [
      ['nodes.a.params.servers', 'nodes.a.params.queue'],
      ['servers', 'queue'],
    ],
    [
      ['nodes.a.count', 'clients.a.count'],
      ['nodes.a.count', 'clients.a.count'],
    ], // shorter labels would be ambiguous
  ])('%j', (paths, labels) => {
    expect(labelsOf(paths)).toEqual(labels);
  });

  test('a label names the group if another group has the same model', () => {
    const groups = Object.entries({ api: 'service', db: 'service', cache: 'cache' }).map(([name, model]) => ({
      name,
      model,
    }));
    expect(labelsOf(['nodes.db.params.cores', 'nodes.cache.params.capacity'], groups)).toEqual([
      'db cores',
      'capacity',
    ]);
  });
});

const parameters = parametersOf([
  { path: 'nodes.server.params.servers', values: ['1', '2'] },
  { path: 'clients.users.arrivals', values: ['poisson(1/s)', 'poisson(2/s)', 'poisson(3/s)'] },
  { path: 'duration', values: ['5s'] },
]);

test('the last parameter of a grid changes fastest', () => {
  const grid = listedPoints(parameters).map((index) => placeOf(parameters, index));
  expect(grid.map((at) => at.join(''))).toEqual(['000', '010', '020', '100', '110', '120']);
  expect(describePoint(parameters, grid[4]!)).toBe('servers 2, users arrivals poisson(2/s)');
  expect(parameters.map(({ label, unit }) => [label, unit])).toEqual([
    ['servers', 'count'],
    ['users arrivals', '1/s'],
    ['duration', 'ms'],
  ]);
});

const point = (
  at: readonly number[],
  verdict: SweepPoint['verdict'],
  seeds: readonly string[],
): SweepPoint => ({
  at,
  verdict,
  reasons: [],
  digest: at.join('').padEnd(16, '0'),
  seeds,
  text: at.join(),
  runs: seeds.length,
  expectations: [],
  lost: [],
  informational: [],
  rows: [],
});

test('unfinished points make the verdict inconclusive at best', () => {
  const parts = { scenario: 's', question: '?', version: '0', file: 's.yaml', rerun: '', parameters };
  const seeds = ['1', '2', '3'];
  const grid = listedPoints(parameters).map((index) => placeOf(parameters, index));
  const all = grid.map((at, i) => point(at, 'pass', i === 0 ? ['1', '2'] : ['1']));
  const whole = sweepResult({ ...parts, seeds, points: all });
  expect(whole).toMatchObject({ verdict: 'pass', pointsAll: 6, points: all, seeds: ['1', '2'] });
  expect(() => sweepResult({ ...parts, seeds, points: all.toReversed() })).toThrow(/order/);
  expect(sweepResult({ ...parts, seeds, points: all.slice(1) }).verdict).toBe('inconclusive');
  const bad = [point([0, 0, 0], 'fail', []), ...all.slice(1)];
  expect(sweepResult({ ...parts, seeds, points: bad }).verdict).toBe('fail');
  expect(sweepResult({ ...parts, seeds, points: bad }).digest).toBe(whole.digest);
});

test('a large sweep lists a coarser grid, but checks all points', () => {
  const values = Array.from({ length: 101 }, (_, i) => `${i + 1}`);
  const large = parametersOf(['a', 'b'].map((path) => ({ path, values })));
  const points = Array.from({ length: 101 * 101 }, (_, i) => point(placeOf(large, i), 'pass', ['1']));
  points[indexOf(large, [1, 2])] = { ...point([1, 2], 'fail', ['1']), reasons: [unmet('p99', 'too slow')] };
  const parts = { scenario: 's', question: '?', version: '0', file: 's.yaml', rerun: '', seeds: ['1'] };
  const result = sweepResult({ ...parts, parameters: large, points });
  expect([0, 31, 1023].map((i) => result.points[i]!.at.join())).toEqual(['0,0', '0,100', '100,100']);
  expect(result).toMatchObject({ verdict: 'fail', unlisted: { points: 10_201 - 1024, fail: 1 } });
  const text = sweepSummary(result, { width: 200, color: false });
  expect(text).toMatch(/failed at 1 point\. Completed 10,?201 of 10,201\s+points/);
  expect(text).toMatch(/too slow; at a.2, b.3/);
  expect(text).toContain('coarser grid of 1,024 points');
});

describe('a point', () => {
  const of = scenario([bound('availability(app) > 1%', { kind: 'availability' }, '>', 0.01)]);
  const outcome = (seed: string, took = 5): RunOutcome => ({
    kind: 'finished',
    seed,
    summary: summarise(
      of,
      record(
        seed,
        many(20, () => ({ took })),
      ),
      content,
    ),
    span: undefined,
  });
  const lost = (seed: string): RunOutcome => ({ kind: 'lost', seed, why: 'exit code 3, twice' });
  const pointOf = (outcomes: readonly RunOutcome[], untilCi?: number) => {
    const replay = (seed: string) => `foretell run x.yaml --seed ${seed}`;
    const runs = createPointRuns(of, { version: '0', untilCi, replay });
    for (const [done, one] of outcomes.entries()) if (done < (runs.wanted ?? Infinity)) runs.add(one);
    return runs;
  };

  test('a lost run makes the point inconclusive, and is named with its seed', () => {
    const {
      verdict,
      reasons,
      seeds,
      lost: lostRuns,
      rows,
    } = pointOf([outcome('1'), lost('2'), outcome('3')]).result({ at: [0], text: '' });
    expect({ verdict, seeds, lostRuns }).toEqual({
      verdict: 'inconclusive',
      seeds: ['1', '3'],
      lostRuns: [{ seed: '2', why: 'exit code 3, twice' }],
    });
    expect(reasons).toEqual([{ kind: 'lost', why: 'exit code 3, twice', seeds: ['2'] }]);
    expect(rows.length).toBeGreaterThan(10);
  });

  test('has no rows if every run was lost, and reports the reason', () => {
    const result = pointOf([lost('1'), lost('2')]).result({ at: [0], text: '' });
    expect(result).toMatchObject({ verdict: 'inconclusive', seeds: [], rows: [] });
    expect(result.reasons).toEqual([{ kind: 'lost', why: 'exit code 3, twice', seeds: ['1', '2'] }]);
    expect(result.digest).toMatch(/^[0-9a-f]{16}$/);
  });

  test('runs stop when the means are precise enough, or are reported as too few', () => {
    const steady = Array.from({ length: 30 }, (_, i) => outcome(String(i + 1)));
    const noisy = steady.map(({ seed }, i) => outcome(seed, i % 2 === 0 ? 1 : 9));
    expect(pointOf(steady, 0.01).result({ at: [0], text: '' }).seeds.length).toBe(10);
    expect(pointOf(steady, 0.01).precision?.met).toBe(true);
    expect(pointOf(noisy, 0.01).result({ at: [0], text: '' }).seeds.length).toBe(30);
    expect(pointOf(noisy, 0.01).precision?.met).toBe(false);
  });
});
