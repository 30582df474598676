/**
 * Tenants, tablets and secondary indexes in simulated runs: their impact against theory, and rules that
 * can be broken.
 *
 * Shares over 8 runs with fixed seeds, at 4 standard errors: below 1e-4 each.
 */

import { describe, expect, test } from 'vitest';
import { anySlow } from '../../../models/partitioning/secondary-index.js';
import { newTablet, tabletOf } from '../../../models/partitioning/tablets/types.js';
import { tablets } from '../../../models/partitioning/tablets.js';
import { measureAffected, oddsOf, type TenantStats } from '../../../models/partitioning/tenants/harm.js';
import { sampleMean } from '../../../src/analysis/metrics/sample.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings, scenarioOf } from '../../support/small-scenario.js';
import { watched } from '../../support/watched.js';

const FOLDER = 'partitioning';
const mean = (values: readonly number[]) => values.reduce((sum, value) => sum + value, 0) / values.length;

/** The means of a metric over several runs, and its theoretical value. */
function metrics(file: string, name: string, settings: Settings, runs = 8) {
  const scenario = scenarioOf(`${FOLDER}/${file}.yaml`, settings);
  const records = Array.from(
    { length: runs },
    (_, seed) => simulate(scenario, models, { seed: `${seed + 1}` }).record,
  );
  const found = records.map((record) => record.measures.find((measure) => measure.name === name)!);
  return { values: found.map(({ values }) => mean(values)), theory: found[0]!.theory, records };
}

/** The distance between the mean over runs and the expected value, in standard errors. */
function apart(values: readonly number[], expected: number): number {
  const centre = mean(values);
  const variance =
    values.reduce((sum, value) => sum + (value - centre) * (value - centre), 0) / (values.length - 1);
  return Math.abs(centre - expected) / Math.sqrt(variance / values.length + 1e-9);
}

describe('tenants', () => {
  const hurt = (isolation: string, name: string, file = 'shuffle-sharding') =>
    metrics(file, name, { 'nodes.router.params.sharding': isolation });

  test.each([
    ['cells', 1 / 4],
    ['shuffle', 1 / 28],
  ])(
    'a poisonous tenant cuts off the tenants with the same workers: %s',
    { timeout: 30_000 },
    (isolation, odds) => {
      const { values, theory } = hurt(isolation, 'tenants for which most requests failed');
      expect(theory).toBeCloseTo(odds, 12);
      expect(apart(values, odds)).toBeLessThan(4);
      // Control: neither result matches the other's theory.
      expect(apart(values, isolation === 'cells' ? 1 / 28 : 1 / 4)).toBeGreaterThan(4);
    },
  );

  test('13 of 28 tenants share a worker with the poisonous tenant', { timeout: 30_000 }, () => {
    const { values, theory } = hurt('shuffle', 'tenants that lost at least one worker');
    expect(theory).toBeCloseTo(13 / 28, 12);
    expect(apart(values, 13 / 28)).toBeLessThan(4);
  });

  test('without isolation every tenant is cut off', { timeout: 30_000 }, () => {
    expect(Math.min(...hurt('none', 'tenants for which most requests failed').values)).toBeGreaterThan(0.8);
  });

  test('a rack failure cuts off one cell in 6, or one shuffle shard in 66', { timeout: 30_000 }, () => {
    expect(
      apart(hurt('cells', 'tenants for which most requests failed', 'cell-failure').values, 1 / 6),
    ).toBeLessThan(4);
    expect(
      apart(hurt('shuffle', 'tenants for which most requests failed', 'cell-failure').values, 1 / 66),
    ).toBeLessThan(4);
  });

  test('the poisonous tenant and tenants without requests do not count as affected', () => {
    const harm = (parts: Partial<TenantStats>): TenantStats => ({
      requests: 9,
      retried: 0,
      failed: 0,
      turn: 0,
      poisonous: false,
      ...parts,
    });
    const all = [
      harm({}),
      harm({ failed: 9, retried: 18 }),
      harm({ poisonous: true, failed: 9 }),
      harm({ requests: 0 }),
    ];
    const cutOff: boolean[] = [];
    measureAffected(all, oddsOf('shuffle', 8, 2), (measure, value) => {
      if (measure === 'cut-off') cutOff.push(value);
    });
    expect(cutOff).toEqual([false, true]);
  });
});

describe('a secondary index', () => {
  const slow = (index: string, shards: number) =>
    metrics('secondary-index', 'slow queries', {
      'nodes.router.params.index': index,
      'nodes.shard.count': `${shards}`,
    });

  test.each([5, 50])(
    'that is local to %i shards is slow with 1 - (1 - p)^n',
    { timeout: 30_000 },
    (shards) => {
      const { values, records } = slow('local', shards);
      expect(apart(values, anySlow(0.01, shards))).toBeLessThan(4);
      expect(apart(values, 0.01)).toBeGreaterThan(4);
      // Each run is compared with the theory for its own shards.
      for (const { measures: own } of records) {
        const { theory } = own.find(({ name }) => name === 'slow queries')!;
        const p = sampleMean(own.find(({ name }) => name === 'slow responses of individual shards')!);
        expect(theory).toBeCloseTo(anySlow(p, shards), 12);
      }
    },
  );

  test('that is global is as slow as one shard', { timeout: 30_000 }, () => {
    expect(apart(slow('global', 50).values, 0.01)).toBeLessThan(4);
  });
});

describe('tablets', () => {
  const BUSIEST = 'load of the busiest server relative to the mean';
  const uneven = (settings: Settings) => metrics('timestamp-keys', BUSIEST, settings, 1);
  const keyed = (by: string, splitAbove: string) =>
    uneven({ 'nodes.router.params.keyedBy': by, 'nodes.router.params.splitAbove': splitAbove }).values[0]!;

  test('timestamp-prefixed keys overload one server, and splitting only moves the hot spot', () => {
    expect(keyed('time', 'none')).toBe(8);
    expect(keyed('time', '500')).toBeGreaterThan(6);
    expect(keyed('hash', 'none')).toBeLessThan(1.4);
    expect(keyed('prefix', 'none')).toBeLessThan(1.4);
  });

  test('a hot range splits until every server has a share, and merges when it cools', {
    timeout: 30_000,
  }, () => {
    const record = (settings: Settings) =>
      simulate(scenarioOf(`${FOLDER}/hot-ranges.yaml`, settings), models, { seed: '1' }).record;
    const { measures: own, counters, violations } = record({});
    const [load, count] = [BUSIEST, 'number of tablets'].map(
      (name) => own.find((each) => each.name === name)!.values,
    );
    expect(load![0]).toBe(8);
    expect(load![10]).toBeLessThan(2);
    expect(count![10]).toBeGreaterThan(8);
    expect(count!.at(-1)).toBeLessThan(count![10]! / 2);
    expect(counters.map(({ name }) => name)).toEqual(
      expect.arrayContaining(['tablets split', 'tablets merged']),
    );
    expect(violations).toEqual([]);
    const still = record({
      'nodes.router.params.splitAbove': 'none',
      'nodes.router.params.mergeBelow': '0',
    });
    expect(still.measures.find(({ name }) => name === BUSIEST)!.values[10]).toBe(8);
  });

  test('a key belongs to the last tablet that begins at or before it', () => {
    const all = ['', 'g', 'p'].map((from, i) => newTablet(from, i, 0));
    expect(['', 'f', 'g', 'gz', 'p', 'zz'].map((key) => tabletOf(all, key).server)).toEqual([
      0, 0, 1, 1, 2, 2,
    ]);
  });

  test('gaps and overlaps are reported', () => {
    const evaluate = (...froms: string[]) =>
      tablets.monitor!(watched(tablets).group).after(
        0,
        { tablets: froms.map((from) => newTablet(from, 1, 0)) },
        0,
      )?.rule;
    expect(evaluate('', 'g', 'p')).toBeUndefined();
    for (const wrong of [['a', 'g'], ['', 'g', 'g'], ['', 'p', 'g'], []])
      expect(evaluate(...wrong)).toBe('every-key-has-one-tablet');
  });
});

test('with bounded loads, the fullest member exceeds the mean by at most maxImbalance', () => {
  const fullest = (maxImbalance: string) => {
    const { record } = evaluated(`
duration: 1s
nodes:
  keys:
    model: partitioning/placement
    params: { partitioner: bounded, virtualNodes: 1, keys: 1000, metrics: balance, maxImbalance: ${maxImbalance} }`);
    return record.measures.find(({ key }) => key === 'fullest')!.values[0]!;
  };
  expect(fullest('10%')).toBeCloseTo(1.1, 1);
  expect(fullest('50%')).toBeCloseTo(1.5, 1);
});
