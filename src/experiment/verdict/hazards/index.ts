/**
 * What the simulator knows about particular kinds of system that a run does not show.
 *
 * The rest of the verdict imports only this file from the folder, so it has no rules of its own for pods or sessions.
 */

import type { ExpectationReason } from '../../../analysis/results/expectation-reason.js';
import type { Reason } from '../../../analysis/results/reason.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { CORES, CPU_LIMIT } from '../../../sim/pods/resources.js';
import type { RunSummary } from '../../run/summary.js';
import { lastingDefectFor } from './lasting-defects.js';
import { leakReasons } from './pods/memory.js';
import { killFor } from './pods/plausible-kills.js';
import { type ModelFacts, unaddressedIn, unsettledReasons } from './unfinished-work.js';
import { unpushedFor } from './unpushed-messages.js';

export { choicesIn, placementsIn } from './choices.js';
export { inexactStartsIn, unlessDueToStart } from './inexact-starts.js';
export { type Leader, leadersOf } from './leaders.js';
export {
  behindQueues,
  growsWith,
  isQueue,
  queuesBefore,
  type StageBound,
  stageBoundsOf,
} from './messages.js';
export { hasLeak } from './pods/memory.js';
export {
  type Course,
  driftReason,
  isExplained,
  isProjected,
  onlyFills,
  type Projection,
  projectionsIn,
  quotasIn,
} from './projections.js';
export { type ModelFacts, misfitsIn, unsettledReasons } from './unfinished-work.js';
export { unmeasuredReasons } from './unmeasured-clients.js';

/** What the runs leave untested. Without `isSteadyClaimed`, only that which will end in a crash matters. */
export const untestedIn = (
  scenario: Scenario,
  runs: readonly ModelFacts[],
  isSteadyClaimed: boolean,
): readonly Reason[] =>
  isSteadyClaimed
    ? [...unsettledReasons(scenario, runs), ...unaddressedIn(runs)]
    : leakReasons(scenario, runs);

/** Why a value that meets its bound may not hold up. More runs settle the doubt only if it states `runsNeeded`. */
export const doubtAbout = (
  bound: Expectation,
  { value, observed }: { readonly value: number | undefined; readonly observed: string },
  runs: readonly Pick<RunSummary, 'measures' | 'unpushed' | 'pods' | 'misfits' | 'hasTimeouts'>[],
  scenario: Scenario,
): ExpectationReason | undefined =>
  unpushedFor(bound, observed, runs) ??
  lastingDefectFor(bound, { value, observed }, runs, scenario) ??
  (value === undefined ? undefined : killFor(bound, runs, scenario));

/** The meter that may allow a resource less work than its servers could do. */
export const quotaOf = (resource: string): string | undefined => (resource === CORES ? CPU_LIMIT : undefined);
