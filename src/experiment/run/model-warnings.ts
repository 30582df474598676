/** The warnings about models and their settings. */

import type { Warning } from '../../analysis/warnings.js';
import type { RunFindings, Scenario } from '../../scenario/scenario.js';
import { unfinishedPlans } from './model-plans.js';

export const modelWarnings = (scenario: Scenario, found: RunFindings): Warning[] => [
  ...scenario.families.flatMap(({ warnings }) => warnings.flatMap((check) => check(scenario, found))),
  ...unfinishedPlans(scenario, found.runs).map(
    ({ name, group }): Warning => ({ kind: 'unfinished plan', plan: name, group }),
  ),
];
