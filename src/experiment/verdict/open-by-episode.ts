/** Finds the bounds that a few runs miss only because they have had a rare episode by chance. Its forced runs decide these sooner than more seeds. */

import type { PlannedScenario } from '../run/run-plan.js';
import type { RunSummary } from '../run/summary.js';

type Run = Pick<RunSummary, 'evaluations' | 'implied'>;

/** @param index that of an expectation */
export function isOpenByEpisode(
  { timing, faults }: PlannedScenario,
  runs: readonly Run[],
  index: number,
): boolean {
  // A fault may bring an episode about, as a crash does the removal of its node.
  if (timing?.isContinued !== true || faults.length > 0) return false;
  const missing = runs.filter(({ evaluations }) => evaluations[index]!.verdict === 'fail');
  const having = Map.groupBy(
    runs.flatMap(
      (run) =>
        run.implied?.flatMap(({ group, name, seen }) => (seen > 0 ? { run, key: `${group} ${name}` } : [])) ??
        [],
    ),
    ({ key }) => key,
  );
  const explained = [...having.values()].flatMap((own) =>
    2 * own.length < runs.length ? own.map(({ run }) => run) : [],
  );
  return missing.length > 0 && missing.every((run) => explained.includes(run));
}
