/**
 * Checks the bounds on cost apart from the rest of the SLO. More capacity improves performance but raises the cost, so a
 * search follows the other bounds, and then checks that its answer is within the budget.
 */
import { costsIn, evaluateCost } from '../../../scenario/expectations/cost.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { RunSummary } from '../../run/summary.js';

export interface Budget {
  /** The first bound that the mean cost of the runs violates, with that cost. */
  readonly violated: string | undefined;
}

/** Returns `undefined` if the scenario has no bound on cost. */
export function budgetOf({ expect }: Scenario, runs: readonly RunSummary['costs'][]): Budget | undefined {
  const bounds = expect.filter((each) => each.kind === 'cost');
  const [violated] = bounds.flatMap((bound) => {
    const { verdict, observed } = evaluateCost(bound, costsIn(runs, bound.of));
    return verdict === 'pass' ? [] : `${bound.text} is violated: ${observed}`;
  });
  return bounds.length === 0 ? undefined : { violated };
}
