/**
 * Checks a repeated run for a growing backlog. As in `foretell run`, such a backlog fails a bound on a duration even if
 * the run ends before the bound is exceeded.
 */

import type { Scenario } from '../../../scenario/scenario.js';
import { createEvaluator } from '../../evaluate/evaluator.js';
import { theoryOf } from '../../predict/theory.js';
import type { Models } from '../../run/simulate.js';
import type { RunSummary } from '../../run/summary.js';
import type { Findings } from './symptom.js';

/** Adds the effects of a growing backlog to the findings of a run of `scenario`. */
export function withOverload<Run extends Findings>(
  scenario: Scenario,
  models: Models,
  run: Run,
  summary: RunSummary,
): Run {
  const evaluator = createEvaluator(
    { ...scenario, observe: [] },
    { loads: theoryOf(scenario, models, []).loads },
  );
  evaluator.add({ kind: 'finished', summary: { ...summary, evaluations: run.evaluations } });
  const { kind } = evaluator.steadiness.steadiness;
  if (kind !== 'growing') return kind === 'unclear' ? { ...run, mayBeOverloaded: true } : run;
  const evaluations = evaluator.expectations().map(({ verdict }, index) => {
    const own = run.evaluations[index]!;
    return own.verdict === 'pass' && verdict === 'fail' ? { ...own, verdict } : own;
  });
  return { ...run, isOverloaded: true, evaluations };
}
