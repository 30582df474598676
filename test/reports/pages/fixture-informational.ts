/** Synthetic sweeps with observations at every point. No simulation is run. */
import type { Finding, InformationalResult, Row } from '../../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../../src/analysis/results/sweep.js';
import { point, row, seedsUpTo, sweepOf, words } from './fixture-sweeps.js';

/** Guarantees of designs under conditions, with results given by `finding`. Seed 3 is the example. */
export function evaluatedSweep(
  designs: readonly string[],
  conditions: readonly string[],
  expectations: readonly string[],
  finding: (design: number, condition: number, expectation: number) => Finding,
): SweepResult {
  const points = designs.flatMap((_, d) =>
    conditions.map((_name, c): SweepPoint => {
      const time = (operation: string, quantile: number, value: number): Row =>
        row({ metric: 'latency', of: 'app', unit: 'ms', operation, quantile }, value, 0.1, 5);
      const rows = [
        time('all', 0.99, 20 + d + c),
        time('read', 0.99, 10 + d + c),
        time('write', 0.99, 30 + d + c),
        row({ metric: 'availability', of: 'app', unit: 'ratio' }, 1 - 0.1 * c, 0, 5),
      ];
      const informational = expectations.map((text, i) => evaluatedAs(text, finding(d, c, i)));
      return { ...point([d, c], rows, seedsUpTo(5)), informational };
    }),
  );
  return sweepOf(
    'What designs promise',
    'Which design keeps which guarantee, and when?',
    [words('mode', 'mode', designs), words('condition', 'condition', conditions)],
    points,
  );
}

function evaluatedAs(text: string, finding: Finding): InformationalResult {
  const runs = { text, finding, observed: 'in 1 of 5 runs', checked: finding === 'not checked' ? 0 : 100 };
  if (finding !== 'fail') return { ...runs, seeds: [] };
  return { ...runs, seeds: ['3'], replay: "foretell run x.yaml --seed 3 --runs 1 --set 'mode=a b'" };
}

/** Three designs under two conditions, with every finding. */
export const guaranteesSweep = (): SweepResult =>
  evaluatedSweep(
    ['consensus', 'reads anywhere', 'quorum'],
    ['healthy', 'partition'],
    ['linearizable(app)', 'read-your-writes(app)', 'converges(db) within 2s'],
    (design, condition, expectation) => {
      if (design === 1 && expectation < 2) return expectation === 0 || condition === 1 ? 'fail' : 'pass';
      return design === 2 && expectation === 2 ? (condition === 0 ? 'not checked' : 'inconclusive') : 'pass';
    },
  );
