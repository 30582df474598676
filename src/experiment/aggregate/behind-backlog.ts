/** Stops a time bound from passing while a backlog that it depends on is growing, even if it held during the runs. */
import { boundedBy, isLowerBetter } from '../../scenario/expectations/bounded.js';
import { type Expectation, groupOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { reachedFrom } from '../hunt/called-groups.js';
import type { Steadiness } from '../steadiness.js';
import type { Pooled } from './pool.js';

/**
 * Corrects the verdict on a model's measure or a keyword expectation when a backlog grows. (`long-run.ts` corrects the
 * verdicts on clients and stations.) An expectation about a group that feeds or drains the backlog fails. A bound on a
 * measure of that group is inconclusive, because the model does not declare whether the measure includes the wait in
 * that queue.
 */
export function behindBacklog(
  expectation: Expectation,
  pooled: Pooled,
  found: Steadiness,
  { nodes }: Pick<Scenario, 'nodes'>,
): Pooled {
  if (found.kind !== 'growing' || expectation.kind === 'bound' || pooled.result.verdict !== 'pass')
    return pooled;
  const metric = boundedBy(expectation);
  if (metric?.unit !== 'duration' || !isLowerBetter(metric)) return pooled;
  const group = groupOf(expectation);
  const isMeasure = expectation.kind === 'measured';
  const isConnected = reachedFrom(nodes, group).has(found.of) || reachedFrom(nodes, found.of).has(group);
  if (isMeasure ? group !== found.of : !isConnected) return pooled;
  const { observed } = pooled.result;
  return {
    result: {
      ...pooled.result,
      verdict: isMeasure ? 'inconclusive' : 'fail',
      observed: `${observed} so far`,
    },
    reason: `observed ${observed} so far, but the backlog of ${found.of} grows without bound`,
  };
}
