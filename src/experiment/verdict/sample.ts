/** Completes the runs of the measured period: up to the floor, and to the length that their checks need. */

import type { Reason } from '../../analysis/results/reason.js';
import { roundUp } from '../../analysis/stats/round-up.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { changeOf } from '../run/constant-load.js';
import { continuing } from '../run/earlier-runs.js';
import { withTimes } from '../run/other-times.js';
import type { PlannedScenario } from '../run/run-plan.js';
import { seedsOf } from '../run/simulate.js';
import { changesOf } from '../run/stated-changes.js';
import { ALLOWANCE, FLOOR, GROWTH, LENGTHENINGS_MAX, SEEDS } from './constants.js';
import { bySeedOf } from './evaluator.js';
import { isAboutLater, isAwaited, isFailure } from './reasons.js';
import {
  awaitsEpisode,
  durationFor,
  type Inquiry,
  isComplete,
  isGrowing,
  type Procedure,
  reasonsOf,
  seedsForPass,
  type Trial,
  trialOf,
} from './trials.js';

export function* sample(first: Trial, inquiry: Inquiry, mayLengthen: boolean): Procedure<Trial> {
  const { hasFixedRuns, stopping, sampleWork = Infinity } = inquiry;
  const wanted = Math.min(stopping?.runsMax ?? Infinity, seedsForPass(first));
  const isThin = !inquiry.isScreening && first.evaluator.runs.length < wanted && !isGrowing(first);
  const full =
    isThin && reasonsOf(first, inquiry).every(isAboutLater)
      ? yield* repeated(first, first.scenario, inquiry)
      : first;
  let trial = full;
  for (let i = 0; mayLengthen && i < LENGTHENINGS_MAX && !awaitsEpisode(trial); i++) {
    const { scenario, evaluator } = trial;
    const duration = durationToDecide(reasonsOf(trial, inquiry), trial);
    const workLeft = Math.min(inquiry.workLeft, sampleWork / ALLOWANCE.sample);
    const seeds = hasFixedRuns ? evaluator.runs.length : SEEDS.min;
    if (duration <= scenario.duration || duration > durationFor((ALLOWANCE.sample * workLeft) / seeds, trial))
      break;
    const longer = continuing(trial, withTimes(scenario, { duration }, { isChosen: undefined }));
    const next = yield* repeated(trial, longer, { ...inquiry, workLeft });
    if (!isComplete(next)) break;
    trial = next;
  }
  // If more time has not helped, as with writes that never stop, the reason refers to the stated run.
  return reasonsOf(trial, inquiry).some((each) => isFailure(each) && durationWanted(each, trial) > 0)
    ? full
    : trial;
}

/** Runs a variant of a trial from the same first seed. */
export function repeated(
  { evaluator: { runs } }: Trial,
  scenario: PlannedScenario,
  { models, hasFixedRuns, stopping, isScreening, workLeft }: Inquiry,
): Procedure<Trial> {
  const seeds = hasFixedRuns ? runs.map(({ seed }) => seed) : seedsOf(runs[0]!.seed, SEEDS.max);
  return trialOf(scenario, models, seeds, hasFixedRuns ? undefined : { ...stopping, isScreening, workLeft });
}

/** The duration that the reasons ask for, or 0 if a failure stands anyway, or if quiet time would dilute a fault. */
function durationToDecide(reasons: readonly Reason[], trial: Trial): Instant {
  const wanted = reasons.filter((each) => !isAboutLater(each)).map((each) => durationWanted(each, trial));
  const mayDilute = wanted.includes(0) && changesOf(trial.scenario).length > 0;
  const hasFailed = reasons.some((each) => isFailure(each) && durationWanted(each, trial) === 0);
  return mayDilute || hasFailed ? 0 : Math.max(0, ...wanted);
}

/** The duration that would settle a reason for an inconclusive verdict or an empty check, or 0 if more time does not help. */
export function durationWanted(reason: Reason, { scenario, evaluator }: Trial): Duration {
  const { warmUp, duration, expect } = scenario;
  const longer = warmUp + GROWTH * (duration - warmUp);
  if (reason.kind === 'blocked job') return longer;
  if (
    reason.kind !== 'expectation' ||
    isAwaited(reason.expectation) ||
    (reason.expectation.verdict === 'fail' && reason.expectation.checked > 0)
  )
    return 0;
  const { reason: why, metric, text } = reason.expectation;
  if (why !== undefined && 'durationNeeded_s' in why) return why.durationNeeded_s! * SECOND;
  // All runs together have too few operations, and longer runs of a constant system measure the same thing.
  const runsNeeded = why?.kind === 'check' || why?.kind === 'too few' ? why.runsNeeded : undefined;
  if (runsNeeded && evaluator.runs.length === SEEDS.max && changeOf(scenario) === undefined)
    return roundUp(warmUp + Math.ceil(runsNeeded / FLOOR.seeds) * (duration - warmUp));
  const bySeed = bySeedOf(
    evaluator.runs,
    'evaluations',
    expect.findIndex((each) => each.text === text),
  );
  const needed = Math.max(...bySeed.map(({ evaluation }) => evaluation.durationNeeded ?? 0));
  if (needed > duration) return Math.ceil(needed / SECOND) * SECOND;
  if (reason.expectation.verdict === 'fail') return 0;
  const isCutOff = bySeed.some(({ evaluation }) => evaluation.idle === 'too short');
  return why?.kind === 'too short' || metric?.isLowerBound || isCutOff ? longer : 0;
}
