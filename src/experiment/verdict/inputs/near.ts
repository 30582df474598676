/** Finds the unstated facts that are used enough to be worth a run. */

import type { ExpectationResult } from '../../../analysis/results/result.js';
import { MILLISECOND } from '../../../kernel/time.js';
import { isFact, longestJobAt, occupies, type UnstatedFact } from '../../../scenario/defaults/facts.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { type FactUse, greaterUse } from '../../run/fact-use.js';
import type { RunSummary } from '../../run/summary.js';
import { usedBy } from '../bounds/strain.js';
import { INPUTS } from '../constants.js';
import { fewOf } from './bench.js';

type Run = Pick<RunSummary, 'facts'>;

export interface NearFact {
  readonly fact: UnstatedFact;
  /** Whether the few runs of a comparison may lack its use, such as that by a nightly job or a rare operation. */
  readonly isUsedElsewhere: boolean;
}

/**
 * The most used fact comes first.
 *
 * @param results the expectations on which the verdict rests
 * @param others the further runs of the verdict
 */
export function nearFacts(
  scenario: Scenario,
  results: readonly ExpectationResult[],
  shown: readonly Run[],
  others: readonly Run[],
): readonly NearFact[] {
  const { unstated = [], timing, expect, clients } = scenario;
  // The trials within a run have other loads or faults, and their use is not recorded.
  const hasTrials = timing?.recurring !== undefined || expect.some(({ kind }) => kind === 'stable');
  const margin = Math.min(1, ...results.map((each) => Math.abs(1 - usedBy(each))));
  const slack = Math.min(
    ...results.map(({ metric }) =>
      metric?.unit === 'ms' && metric.value !== null
        ? Math.abs(metric.bound - metric.value) * MILLISECOND
        : Infinity,
    ),
    ...(timing?.timers ?? []).flatMap(({ kind, length, path }) =>
      kind === 'work' || path.includes('.disk.') ? [] : length,
    ),
    ...clients.map(({ timeout, deadline }) => Math.min(timeout, deadline)),
  );
  const isFar = ({ load, delay }: FactUse) => load <= INPUTS.far * margin && delay <= INPUTS.far * slack;
  const uses = unstated.filter(isFact).map((fact, i) => {
    const useIn = (runs: readonly Run[]) =>
      runs.reduce((most, { facts }) => greaterUse(most, facts?.[i] ?? most), { load: 0, delay: 0 });
    const all = useIn([...shown, ...others]);
    // A single long job hardly adds to the load of a window, but all other work may wait for it.
    const canBlock = all.load > 0 && longestJobAt(fact, scenario) > slack;
    const isUsedElsewhere = canBlock || all.load > 2 * useIn(shown.slice(0, fewOf(shown))).load;
    return { fact, all, canBlock, isUsedElsewhere };
  });
  const near = uses.filter(({ all, canBlock }) => hasTrials || canBlock || !isFar(all));
  return uses
    .filter((each) => near.includes(each) || near.some(({ fact }) => occupies(fact, each.fact)))
    .sort((a, b) => b.all.load - a.all.load || 0);
}
