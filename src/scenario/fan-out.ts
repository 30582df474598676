/** Finds the node groups whose size decides how much work a request causes. */

import { forwards } from '../model/extensions.js';
import { callsOneNode } from '../model/scaling.js';
import { keywordOf } from '../sim/steps/keywords.js';
import { allSteps, groupsCalled } from '../sim/steps/parts.js';
import { groupsInSteps, groupsNamed } from './called-groups.js';
import { modelOf } from './model-of.js';
import { stepsOf } from './node-group.js';
import type { Scenario } from './scenario.js';

/** The groups of which a request may call many nodes, or nodes that its caller chooses by their number. */
export function addressedInFull(scenario: Scenario): readonly string[] {
  return scenario.nodes.flatMap((group) => {
    const model = modelOf(scenario, group);
    const isNarrow = forwards.of(model) !== undefined || callsOneNode.of(model);
    const steps = stepsOf(group).flatMap(({ steps }) => [...allSteps(steps)]);
    return [
      ...groupsCalled(steps.filter((step) => keywordOf(step).callsEveryNode)),
      ...Object.values(group.params).flatMap((each) =>
        isNarrow || groupsInSteps(each).length > 0 ? [] : groupsNamed(each),
      ),
    ];
  });
}
