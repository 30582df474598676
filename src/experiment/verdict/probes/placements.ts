/** Withholds a pass that has too few seeds to meet an unlucky placement of lasting connections, if that could break a bound. */

import { ERRORS_MIN } from '../../../analysis/stats/drift.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { isBounded } from '../../../scenario/expectations/bounded.js';
import { DEFERRED } from '../constants.js';
import { placementsIn } from '../hazards/index.js';
import { seedsFor } from '../stopping.js';
import type { Trial } from '../trials.js';
import { distanceTakenBy } from './added-load.js';
import { firmReasonsOf, type Probe } from './findings.js';

export const luckyPlacements: Probe = {
  applies: (measured) => seedsNeeded(measured) > measured.evaluator.runs.length,
  // biome-ignore lint/correctness/useYield: the floor has these seeds, unless the file, the command or the budget allows no more
  *run(found, inquiry) {
    const { measured } = found;
    const runs = measured.evaluator.runs.length;
    const runsNeeded = seedsNeeded(measured);
    if (inquiry.stopping?.isScreening || runs >= runsNeeded) return found;
    const reasons = [
      ...firmReasonsOf(found, inquiry),
      { kind: 'lucky placement', runs, runsNeeded } as const,
    ];
    return { ...found, end: { shown: measured, reasons } };
  },
};

function seedsNeeded(measured: Trial): number {
  const { scenario, evaluator } = measured;
  if (!scenario.expect.some(isBounded)) return 0;
  const threats = placementsIn(scenario, evaluator.merged).filter(({ group, choices, connections }) => {
    if (connections === undefined) return true;
    // The connections of a node are binomial. One node has at most all of them.
    const excess = Math.min(choices - 1, ERRORS_MIN * Math.sqrt((choices - 1) / connections));
    const reached = reachedFrom(scenario.nodes, group);
    return distanceTakenBy((name) => (reached.has(name) ? excess : 0), measured) > DEFERRED.threat;
  });
  return seedsFor(Math.max(0, ...threats.map(({ choices }) => choices)));
}
