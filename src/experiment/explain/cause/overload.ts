/**
 * Checks a repeated run for a growing backlog. As in `foretell run`, such a backlog fails a bound on a duration even if
 * the run ends before the bound is exceeded.
 */
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { theoryOf } from '../../predict/theory.js';
import type { Models } from '../../run/simulate.js';
import type { RunSummary } from '../../run/summary.js';
import { createAggregate } from '../aggregate.js';
import type { Findings } from './symptom.js';

/** Adds the effects of a growing backlog to the findings of a run of `scenario`. */
export function withOverload<Run extends Findings>(
  scenario: Scenario,
  models: Models,
  run: Run,
  summary: RunSummary,
): Run {
  const bounds = scenario.expect.filter((each) => boundedBy(each)?.unit === 'duration');
  const reduced = { ...scenario, expect: bounds, observe: [] };
  const aggregate = createAggregate(reduced, '', theoryOf(reduced, models, []));
  const ofBounds = run.evaluations.filter((_, i) => bounds.includes(scenario.expect[i]!));
  aggregate.add({ ...summary, evaluations: ofBounds, informational: [] });
  const { steadiness, expectations } = aggregate.result();
  if (steadiness.kind !== 'growing') return run;
  const evaluations = run.evaluations.map((own, index) => {
    const verdict = expectations[bounds.indexOf(scenario.expect[index]!)]?.verdict;
    return own.verdict === 'pass' && verdict === 'fail' ? { ...own, verdict } : own;
  });
  return { ...run, isOverloaded: true, evaluations };
}
