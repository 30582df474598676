/** Collects the warnings about the runs of a scenario. */

import type { Warning } from '../../analysis/warnings.js';
import { gcWarnings } from '../../scenario/gc-notes.js';
import { unreceivedWarnings } from '../../scenario/received.js';
import type { RunFindings, Scenario } from '../../scenario/scenario.js';
import { placementChoices } from '../run/hazards/choices.js';
import { drainWarnings } from '../run/hazards/drains.js';
import { memoryWarnings } from '../run/hazards/memory.js';
import { unfinishedPlans } from '../run/plans.js';
import type { Evaluator } from './evaluator.js';
import { lostWorkWarnings } from './lost-work.js';
import { seedsFor } from './stopping.js';
import { unmeasuredWarnings } from './unmeasured.js';

export function warningsOf(scenario: Scenario, evaluator: Evaluator): Warning[] {
  const { runs, merged } = evaluator;
  const isComplete = runs.length > 0 && runs.every(({ aborted }) => aborted === undefined);
  const ofModels = [
    ...modelWarnings(scenario, { runs }),
    ...(runs[0]?.episodes?.episodes.flatMap(({ warnings }) => warnings) ?? []),
  ];
  return [
    ...new Map(ofModels.map((each) => [JSON.stringify(each), each])).values(),
    ...(isComplete ? [...unmeasuredWarnings(scenario, merged), ...lostWorkWarnings(scenario, runs)] : []),
    ...memoryWarnings(scenario, runs),
    ...drainWarnings(scenario),
    ...placementWarnings(scenario, evaluator),
  ];
}

/** The warnings about models and their settings. */
export const modelWarnings = (scenario: Scenario, found: RunFindings): Warning[] => [
  ...scenario.families.flatMap(({ warnings }) => warnings.flatMap((check) => check(scenario, found))),
  ...unfinishedPlans(scenario, found.runs).map(
    ({ name, group }): Warning => ({ kind: 'unfinished plan', plan: name, group }),
  ),
  ...gcWarnings(scenario),
  ...unreceivedWarnings(scenario),
];

function placementWarnings(scenario: Scenario, evaluator: Evaluator): readonly Warning[] {
  const needed = seedsFor(placementChoices(scenario, evaluator.merged));
  if (evaluator.runs.length >= needed) return [];
  const results = evaluator.expectations();
  return results.some(({ metric }) => metric) && results.every(({ verdict }) => verdict === 'pass')
    ? [{ kind: 'lucky placement', runs: evaluator.runs.length, runsNeeded: needed }]
    : [];
}
