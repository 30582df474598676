/** Collects the warnings about the runs of a scenario. */

import type { Warning } from '../../analysis/warnings.js';
import type { Scenario } from '../../scenario/scenario.js';
import { modelWarnings } from '../run/model-warnings.js';
import type { Evaluator } from '../verdict/evaluator.js';
import { drainWarnings } from '../verdict/hazards/drains.js';
import { lostWorkWarnings } from '../verdict/hazards/lost-work.js';
import { messageLossWarnings } from '../verdict/hazards/message-loss.js';

export function warningsOf(scenario: Scenario, evaluator: Evaluator): Warning[] {
  const { runs } = evaluator;
  const isComplete = runs.length > 0 && runs.every(({ aborted }) => aborted === undefined);
  const ofModels = [
    ...modelWarnings(scenario, { runs }),
    ...(runs[0]?.episodes?.episodes.flatMap(({ warnings }) => warnings) ?? []),
  ];
  return [
    ...new Map(ofModels.map((each) => [JSON.stringify(each), each])).values(),
    ...(isComplete ? lostWorkWarnings(scenario, runs) : []),
    ...messageLossWarnings(scenario, runs),
    ...drainWarnings(scenario),
  ];
}
