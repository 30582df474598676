/** Bounds on the measures of models: syntax, verdicts for one run and for several runs, and errors. */

import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../../models/index.js';
import { emptyMetrics } from '../../../src/analysis/metrics/metrics.js';
import { findMeasured } from '../../../src/experiment/verdict/bounds/pooled.js';
import { expectationResultOf } from '../../../src/experiment/verdict/bounds/result.js';
import { createShares } from '../../../src/experiment/verdict/statistics/shares.js';
import { createTails } from '../../../src/experiment/verdict/statistics/tails.js';
import { ANY_LENGTH } from '../../../src/experiment/verdict/steadiness.js';
import { standardOf } from '../../../src/experiment/verdict/stopping.js';
import { parseScenario } from '../../../src/host/builtin.js';
import type { AnyModel } from '../../../src/model/index.js';
import { evaluateMeasured, type Measured } from '../../../src/scenario/expectations/measured.js';
import { MS, S, scenario } from '../../support/scenario.js';

const evaluateValues = (
  bound: Measured,
  values: readonly number[],
  interval?: Parameters<typeof evaluateMeasured>[2],
) => evaluateMeasured(bound, { values }, interval);

const models = new Map<string, AnyModel>(builtinModels.map((model) => [model.name, model]));

const text = (expectation: string) => `name: measured
duration: 10s
nodes:
  db: { model: replication/leaderless, count: 3 }
  leader: { model: replication/leader-follower, count: 3 }
  server: { model: queueing/station }
clients:
  app: { target: db, arrivals: poisson(1/s), operations: { read: 50%, write: 50% } }
expect:
  - ${expectation}
`;

function read(expectation: string): Measured {
  const parsed = parseScenario(text(expectation), { file: 'm.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const [first] = parsed.scenario.expect;
  if (first?.kind !== 'measured') throw new Error(`read as ${first?.kind}`);
  return first;
}

function problem(expectation: string): string {
  const parsed = parseScenario(text(expectation), { file: 'm.yaml', models });
  if (parsed.ok) return 'none';
  const [{ line, column, expected, received }] = parsed.problems as [(typeof parsed.problems)[number]];
  return `${line}:${column} ${expected}, not ${received}`;
}

describe('syntax', () => {
  test.each([
    [
      'max(leader.write-outage) < 5s',
      { group: 'leader', measure: 'write-outage', unit: 'duration', bound: 5 * S },
    ],
    [
      'p99(leader.write-outage) <= 800ms',
      { measure: 'write-outage', metric: { kind: 'quantile', quantile: 0.99 } },
    ],
    ['max(leader.lost-writes) <= 0', { measure: 'lost-writes', unit: 'count', comparison: '<=', bound: 0 }],
    ['mean(leader.lost-writes) < 2.5', { unit: 'count', bound: 2.5 }],
    ['mean(db.stale) < 1%', { measure: 'stale', unit: 'ratio', bound: 0.01 }],
    ['mean(db.within-2) > 99.9%', { measure: 'within-2', bound: 0.999 }],
    ['p90(db.staleness) < 20ms', { measure: 'staleness', unit: 'duration', bound: 20 * MS }],
  ])('%s', (expectation, parts) => expect(read(expectation)).toMatchObject(parts));

  test.each([
    ['mean(db.stal) < 1%', /^10:13 a measure of db: stale, .*, not stal$/],
    ['mean(db.stale) < 5ms', /^10:22 a share to match the unit of stale, not 5ms$/],
    ['mean(leader.write-outage) < 5%', /^10:33 a duration to match the unit of write-outage, not 5%$/],
    ['max(leader.lost-writes) < 5s', /^10:31 a number to match the unit of lost-writes, not 5s$/],
    ['p99(db.stale) < 1%', /mean\(…\) of a share, not stale$/],
    ['availability(db.stale) > 1%', /percentile of a measure, not stale$/],
    [
      'max(leader.write-outage) < 5s outside faults',
      /^10:35 the end of the expectation, not outside faults$/,
    ],
    ['mean(app.read) < 3%', /the latency of an operation, not read$/],
    ['mean(server.nix) < 3%', /^10:17 a measure of server: queueing\/station has none, not nix$/],
    ['mean(app) < 3%', /^10:17 a duration/],
  ])('%s is rejected', (expectation, pattern) => expect(problem(expectation)).toMatch(pattern));

  test('a station resource with the same name is still resolved as a resource', () => {
    const parsed = parseScenario(text('mean(server.wait) < 5ms'), {
      file: 'm.yaml',
      models,
    });
    expect(parsed.ok && parsed.scenario.expect[0]).toMatchObject({ kind: 'bound', of: 'server' });
  });
});

describe('verdicts', () => {
  const rto = (comparison: string) => read(`max(leader.write-outage) ${comparison}`);

  test('the maximum is compared with the bound, including equality', () => {
    const seconds = [1 * S, 3 * S, 2 * S];
    expect(evaluateValues(rto('< 4s'), seconds)).toMatchObject({ verdict: 'pass', checked: 3, value: 3 * S });
    expect(evaluateValues(rto('< 3s'), seconds)).toMatchObject({ verdict: 'fail' });
    expect(evaluateValues(rto('<= 3s'), seconds).verdict).toBe('pass');
    expect(evaluateValues(rto('> 3s'), seconds).observed).toBe('3.00 s (3 samples)');
  });

  test('shares are means of zeros and ones, counts are plain numbers', () => {
    const stale = read('mean(db.stale) < 1%');
    expect(evaluateValues(stale, [0, 0, 0, 1])).toMatchObject({ verdict: 'fail', value: 0.25 });
    expect(evaluateValues(stale, [0, 0, 0, 0]).verdict).toBe('pass');
    expect(evaluateValues(read('mean(leader.lost-writes) < 2'), [0, 3]).observed).toBe('1.50 (2 samples)');
  });

  test('a measure without samples does not pass, and a few samples have no p99', () => {
    expect(evaluateValues(read('max(leader.lost-writes) < 4'), [])).toMatchObject({
      verdict: 'fail',
      checked: 0,
    });
    expect(evaluateValues(rto('< 4s'), [])).toMatchObject({ verdict: 'inconclusive', checked: 0 });
    const p99 = read('p99(leader.write-outage) < 4s');
    expect(
      evaluateValues(
        p99,
        Array.from({ length: 499 }, () => 1),
      ).verdict,
    ).toBe('inconclusive');
    expect(
      evaluateValues(
        p99,
        Array.from({ length: 500 }, () => 1),
      ).verdict,
    ).toBe('pass');
  });

  test('samples of all runs are pooled, and the variation between runs gives the confidence', () => {
    const pooled = (runs: readonly (readonly number[])[]) => {
      const expectation = read('mean(db.stale) < 30%');
      const measures = runs.map((values) => [
        { group: 'db', key: 'stale', name: 'stale', unit: 'share' as const, values },
        { group: 'other', key: 'stale', name: 'stale', unit: 'share' as const, values: [1] },
      ]);
      const evaluations = runs.map((values, i) => ({
        seed: String(i),
        evaluation: evaluateValues(expectation, values),
      }));
      const all = {
        merged: emptyMetrics(scenario({})),
        tails: createTails([]),
        shares: createShares([]),
        steadiness: ANY_LENGTH,
      };
      const found = findMeasured(expectation, evaluations, measures, all);
      return expectationResultOf(expectation, found, evaluations, {
        standard: standardOf(0.95),
        statistics: [],
        steady: undefined,
      });
    };
    /** Returns 100 zeros and ones, with the ones evenly spread. */
    const stale = (ones: number) => Array.from({ length: 100 }, (_, i) => Number((i * ones) % 100 < ones));
    expect(pooled([stale(0), stale(0), stale(3)])).toMatchObject({ verdict: 'pass', checked: 300 });
    expect(pooled([stale(0), stale(0), stale(3)]).observed).toMatch(
      /^1\.00 %, between 0\.\d+ % and .* % \(300 samples\)$/,
    );
    expect(
      pooled([
        [0, 0],
        [0, 0],
        [1, 0],
      ]),
    ).toMatchObject({ verdict: 'inconclusive', checked: 6 });
    // One run exceeds the bound. It is not reported, because the pooled value meets the bound.
    expect(pooled([stale(20), stale(31), stale(20)])).toMatchObject({ verdict: 'pass', seeds: [] });
    expect(pooled([stale(45), stale(45), stale(29)])).toMatchObject({
      verdict: 'fail',
      seeds: ['0', '1'],
    });
  });
});

test.each([
  [0.03, -0.04, 0.1, ', between 0 % and 10.0 %'],
  [0.97, 0.9, 1.04, ', between 90.0 % and 100 %'],
  [0.5, 0.4, 0.6, ' ± 10.0 %'],
])('the interval of the share %f stays within 0 and 100 percent', (value, low, high, printed) => {
  expect(
    evaluateValues({ ...read('max(leader.write-outage) < 5s'), unit: 'ratio' }, [value], () => ({
      low,
      high,
    })).observed,
  ).toContain(printed);
});
