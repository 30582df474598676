/**
 * Tests the bounds with the leader in each of its places.
 *
 * The places take turns over the seeds, so a statistic of all runs is a mixture of them. A real leader keeps its place for months.
 */

import { isStatistical } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { withTimes } from '../../run/other-times.js';
import { MOVES } from '../constants.js';
import { type Leader, leadersOf } from '../hazards/index.js';
import {
  checking,
  confirm,
  type Inquiry,
  isComplete,
  isMissed,
  missesOf,
  type Procedure,
  requirementsOf,
  suspicionsOf,
  type Trial,
  trialOf,
} from '../trials.js';
import { type Findings, firmReasonsOf, missedIn, type Probe } from './findings.js';

export const leaderPlaces: Probe = {
  applies: (measured) => leadersOf(measured.scenario).length > 0 && suspectSeedOf(measured) !== undefined,
  run: placeLeaders,
};

function* placeLeaders(found: Findings, inquiry: Inquiry): Procedure<Findings> {
  const { scenario } = found.measured;
  const seed = suspectSeedOf(found.measured)!;
  const bounded = checking(withTimes(scenario, {}), boundsOf(scenario));
  const suspects: { readonly trial: Trial; readonly leader: Leader; readonly size: number }[] = [];
  for (const leader of leadersOf(scenario)) {
    const nodes = scenario.nodes.map((each) =>
      each.name === leader.group ? { ...each, leader: leader.place } : each,
    );
    const trial = yield* trialOf({ ...bounded, nodes }, inquiry.models, [seed]);
    const size = isComplete(trial) ? suspicionsOf(trial).size : 0;
    if (size > 0) suspects.push({ trial, leader, size });
  }
  for (const { trial, leader } of suspects.sort((a, b) => b.size - a.size).slice(0, MOVES.confirmed)) {
    const missed = yield* confirm(trial, inquiry);
    // An open bound in all places matters more than one in a single place.
    if (
      isMissed(missed) &&
      (missesOf(missed).verdict === 'fail' || firmReasonsOf(found, inquiry).length === 0)
    )
      return missedIn(missed, found, { leader });
  }
  return found;
}

/** Any other expectation fails if a single run violates it. */
const boundsOf = (scenario: Scenario): Scenario['expect'] => requirementsOf(scenario).filter(isStatistical);

/** The seed of a run that misses a bound on its own. Without such a run, any seed serves if some place has had no turn. */
function suspectSeedOf({ scenario, evaluator: { runs } }: Trial): string | undefined {
  const bounds = boundsOf(scenario);
  const suspect = runs.find(({ evaluations }) =>
    evaluations.some(
      ({ verdict, checked }, i) => verdict !== 'pass' && checked > 0 && bounds.includes(scenario.expect[i]!),
    ),
  );
  const hasGaps = bounds.length > 0 && runs.length < leadersOf(scenario).length;
  return (suspect ?? (hasGaps ? runs[0] : undefined))?.seed;
}
