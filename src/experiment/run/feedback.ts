/** Whether slow work can cause more work, which is what sustains a collapse. */

import { cached } from '../../kernel/cached.js';
import type { Duration } from '../../kernel/time.js';
import { delivers } from '../../model/extensions.js';
import { modelOf } from '../../scenario/model-of.js';
import { stepsOf } from '../../scenario/node-group.js';
import type { Scenario } from '../../scenario/scenario.js';
import { withProgram } from '../../sim/calls/programs.js';
import { allSteps } from '../../sim/steps/parts.js';
import { policiesIn } from './slowest-timer.js';

/**
 * The delay from which work is repeated or becomes dearer, or `Infinity` if it never does. If anything repeats failed
 * work, every timeout counts, because a retry also follows the timeout of a call further down.
 */
export const feedbackFrom = cached((scenario: Scenario): Duration => {
  const { nodes } = scenario;
  const policies = policiesIn(scenario).map((each) => ({ ...each, ...withProgram(each) }));
  const steps = nodes.flatMap((group) => stepsOf(group).flatMap((each) => [...allSteps(each.steps)]));
  if (
    steps.some(({ kind }) => kind === 'if concurrency') ||
    policies.some(({ hedge }) => hedge.kind !== 'none')
  )
    return 0;
  const isRepeated =
    policies.some(({ attempts }) => attempts > 1) ||
    nodes.some((group) => delivers.of(modelOf(scenario, group)) || Number(group.params.attempts) > 1);
  const ofModels = nodes.flatMap(({ params }) =>
    Object.entries(params).flatMap(([name, value]) =>
      /timeout$/i.test(name) && typeof value === 'number' && value > 0 ? value : [],
    ),
  );
  const ofCalls = policies.flatMap(({ timeout, deadline }) => [timeout, deadline]);
  return isRepeated ? Math.min(...ofCalls, ...ofModels) : Infinity;
});
