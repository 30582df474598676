/** A synthetic sweep of a model's measure: the imbalance of a ring, with its theory. No simulation is run. */
import type { SweepResult } from '../../../src/analysis/results/sweep.js';
import { numbers, point, row, seedsUpTo, sweepOf, words } from './fixture-sweeps.js';

export interface PlacementOptions {
  readonly points?: readonly number[];
  readonly algorithms?: readonly string[];
  readonly runs?: number;
}

/** The imbalance of a ring with its theory, and a multiple of it without a theory. */
export function placement({
  points = [1, 10, 100],
  algorithms = ['ring', 'jump'],
  runs = 3,
}: PlacementOptions = {}): SweepResult {
  const parameters = [
    words('nodes.keys.params.partitioner', 'algorithm', algorithms),
    numbers('nodes.keys.params.virtualNodes', 'points', 'count', points),
  ];
  const all = algorithms.flatMap((_, i) =>
    points.map((count, j) => {
      const error = i === 0 ? 1 / Math.sqrt(count) : 0.01 * i;
      const rows = [
        {
          ...row(
            { metric: 'standard error of the loads', of: 'keys', unit: 'ratio', measured: 'error' },
            error,
            0.1,
            runs,
          ),
          theory: error,
        },
        row(
          {
            metric: 'keys on the fullest member relative to the mean',
            of: 'keys',
            unit: 'count',
            measured: 'fullest',
          },
          1 + error,
          0.05,
          runs,
        ),
        row({ metric: 'members', of: 'keys', unit: 'count', measured: 'members' }, 10, 0, runs),
        row({ metric: 'time', of: 'keys', unit: 'ms', measured: 'time', quantile: 0.5 }, 3, 0, runs),
      ];
      return point([i, j], rows, seedsUpTo(runs));
    }),
  );
  return sweepOf('How many virtual nodes', 'How even is a ring?', parameters, all);
}
