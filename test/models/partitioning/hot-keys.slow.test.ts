/** Hot keys: their detection, and the cost and guarantees of each mitigation. */
import { describe, expect, test } from 'vitest';
import {
  type Acknowledged,
  firstMissed,
  noteWrite,
} from '../../../models/partitioning/hot-keys/staleness.js';
import { hotKeys } from '../../../models/partitioning/hot-keys.js';
import { effort } from '../../support/effort.js';
import { once } from '../../support/once.js';
import { watched } from '../../support/watched.js';
import { runHotKeys } from './hot-keys.js';

const run = once((params: string, keys?: string, seed?: string, latency?: string) =>
  runHotKeys({
    params,
    ...(keys === undefined ? {} : { keys }),
    ...(seed === undefined ? {} : { seed }),
    ...(latency === undefined ? {} : { latency }),
  }),
);

describe('guarantees', () => {
  test.each(['none', 'split'])('%s: no read misses a write, whether or not the key is hot', (mitigation) => {
    for (const seed of effort(['1'], ['1', '2', '3'])) {
      const {
        statistic: metric,
        linearizable,
        invariant,
      } = run(`mitigation: ${mitigation}`, undefined, seed);
      expect({ linearizable, invariant }).toEqual({ linearizable: 'pass', invariant: 'pass' });
      expect(metric('requests for hot keys')).toBeGreaterThan(0.2);
      expect(metric('reads that missed an acknowledged write')).toBe(0);
    }
  });

  test('copies: no read misses an acknowledged write, but reads are monotonic only if they are clean', () => {
    const verdicts = (params: string) =>
      ['4', '9', '11'].map((seed) => {
        const { statistic: metric, invariant, linearizable } = run(params, 'hot(50, 2, 60%)', seed, '3ms');
        expect(invariant).toBe('pass');
        expect(metric('reads that missed an acknowledged write')).toBe(0);
        return linearizable;
      });
    expect(verdicts('mitigation: copy')).toContain('fail');
    expect(verdicts('mitigation: copy, cleanReads: true')).toEqual(['pass', 'pass', 'pass']);
  });

  test.each([
    ['near cache', 'mitigation: near-cache, ttl: 100ms'],
    ['coalesce', 'mitigation: coalesce, processes: 1'],
    ['copies that are not waited for', 'mitigation: copy, waitForCopies: false'],
  ])('%s: some reads miss a write, and the checker reports it', (_name, params) => {
    const runs = ['1', '2', '3'].map((seed) => run(params, 'hot(50, 2, 60%)', seed, '3ms'));
    expect(runs.map(({ linearizable }) => linearizable)).toContain('fail');
    for (const { statistic: metric } of runs)
      expect(metric('reads that missed an acknowledged write')).toBeGreaterThan(0);
  });

  test('no response is older than the cache lifetime plus the network delay', () => {
    const worst = (ttl: number) =>
      run(`mitigation: near-cache, ttl: ${ttl}ms`).statistic('staleness of stale reads');
    expect(worst(20)).toBeLessThan(30);
    expect(worst(200)).toBeGreaterThan(30);
  });
});

describe('detection', () => {
  test('finds the celebrity key if there is one, and no key otherwise', () => {
    expect(run('mitigation: none', 'uniform(100)').statistic('hot keys detected')).toBe(0);
    expect(run('mitigation: none', 'hot(1000, 1, 30%)').statistic('hot keys detected')).toBe(1);
  });

  test('misses the celebrity key if Space-Saving has too few counters', () => {
    expect(run('mitigation: none, topK: 1', 'hot(1000, 1, 30%)').statistic('hot keys detected')).toBe(0);
  });

  test('finds no extra keys with a far too narrow sketch, because both sketches must agree', () => {
    expect(
      run('mitigation: none, sketchWidth: 2, sketchDepth: 1', 'uniform(100)').statistic('hot keys detected'),
    ).toBe(0);
  });
});

describe('cost of mitigations', () => {
  const cost = (mitigation: string) => run(`mitigation: ${mitigation}`, 'hot(1000, 1, 50%)');
  test('splitting and copying add shard requests but reduce the load of the busiest shard', () => {
    const none = cost('none');
    expect(none.statistic('shard requests per client request')).toBeCloseTo(1, 10);
    for (const mitigation of ['split', 'copy']) {
      const { statistic: metric } = cost(mitigation);
      expect(metric('load of the busiest shard relative to the mean')).toBeLessThan(
        none.statistic('load of the busiest shard relative to the mean') - 0.5,
      );
      expect(metric('shard requests per client request')).toBeGreaterThan(1.4);
    }
  });
  test('caching and coalescing save work', () => {
    for (const mitigation of ['near-cache', 'coalesce'])
      expect(cost(mitigation).statistic('shard requests per client request')).toBeLessThan(1);
  });
});

test('firstMissed finds the first newer write that was acknowledged before the read began', () => {
  const writes = new Map<string, Acknowledged>();
  for (const [version, at] of [
    [5, 100],
    [7, 300],
    [6, 200],
  ] as const)
    noteWrite(writes, 'k', version, at);
  const missed = (version: number, since: number) => firstMissed(writes.get('k')!, version, since);
  expect(missed(4, 50)).toBeUndefined();
  expect(missed(4, 100)).toBe(100);
  expect(missed(5, 400)).toBe(200);
  expect(missed(7, 400)).toBeUndefined();
});

test('the monitor reports a read that missed a write, unless the mitigation allows such reads', () => {
  const evaluate = (strict: number, missed: number) => {
    const { group } = watched(hotKeys);
    const state = { reads: { strict, missed }, hot: new Map([['k', {}]]) };
    return hotKeys.monitor!(group).after(0, state as never, 0);
  };
  expect(evaluate(1, 1)).toMatchObject({ rule: 'reads-see-what-was-acknowledged' });
  expect(evaluate(1, 0)).toBeUndefined();
  expect(evaluate(0, 0)).toBeUndefined();
});
