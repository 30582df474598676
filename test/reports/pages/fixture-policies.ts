/** A sweep of hit ratios by policy and capacity. No simulation behind it. */
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { numbers, point, row, seedsUpTo, sweepOf, words } from './fixture-sweeps.js';

export function policies(): SweepResult {
  const parameters = [
    words('nodes.cache.params.eviction', 'policy', ['lru', 'sieve']),
    numbers('nodes.cache.params.capacity', 'capacity', 'count', [100, 200]),
  ];
  const hit = {
    metric: 'reads answered from the cache',
    of: 'cache',
    unit: 'ratio',
    measured: 'hit',
  } as const;
  const points = [0, 1].flatMap((i) =>
    [0, 1].map((j) => point([i, j], [row(hit, 0.5 + i / 8 + j / 4, 0.02, 3)], seedsUpTo(3))),
  );
  return sweepOf('Policies', 'Which hits most?', parameters, points);
}
