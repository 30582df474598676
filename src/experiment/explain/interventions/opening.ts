/**
 * Tries variants on the opening of a run first, if a constant system misses its bounds all the time.
 *
 * Most variants miss them there about as much, and need no more time. No pass rests on the opening: a variant that comes near
 * the bounds gets the whole run.
 */

import type { ExpectationResult } from '../../../analysis/results/result.js';
import { roundUp } from '../../../analysis/stats/round-up.js';
import { windowsOf } from '../../../scenario/timing.js';
import { mayResize } from '../../run/constant-load.js';
import { withTimes } from '../../run/other-times.js';
import { changesOf, longestCycle, regularWork } from '../../run/stated-changes.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { CLEAR_FACTOR, GROWTH, RUN_OVERHEAD } from '../../verdict/constants.js';
import type { Excerpt } from './excerpt.js';
import type { Observation } from './observation.js';
import { type Clues, hasOwnTrials } from './priority.js';
import type { Score } from './score.js';
import type { Screen } from './search.js';

/** The longest opening with its warm-up, as a share of the whole run. */
const LENGTH_MAX = 1 / 2;
/** A failure that uses less of a bound cannot be told from a pass in a short run. */
const USED_MIN = 1.3;
/** The misses are spread over the run if their share in the opening is at most this multiple of that in the whole. */
const CONCENTRATION_MAX = 1.25;

/** There is no opening if anything changes during the run, if the miss is narrow, or if it would save little. */
export function openingOf(
  failure: Observation,
  { scenario, failed, isOfSafety }: Clues,
): Excerpt | undefined {
  const { warmUp, events, expectations } = failure;
  const length = roundUp(Math.ceil((scenario.duration - warmUp) / GROWTH));
  const isConstant =
    changesOf(scenario).length + regularWork(scenario).length + longestCycle(scenario) === 0 &&
    !mayResize(scenario) &&
    !hasOwnTrials(scenario);
  const isClear =
    !isOfSafety && failed.length > 0 && failed.every((i) => usedBy(expectations[i]!) >= USED_MIN);
  const saves = events >= GROWTH * RUN_OVERHEAD && warmUp + length <= LENGTH_MAX * scenario.duration;
  return isConstant && isClear && saves && windowsOf(scenario).every((window) => window <= length)
    ? (variant) => withTimes(variant, { warmUp, duration: warmUp + length })
    : undefined;
}

/** A backlog grows during the whole run, so the opening may miss the bounds by less. */
export const showsFailure = (opening: Observation, whole: Observation, { failed }: Clues): boolean =>
  opening.missed <= CONCENTRATION_MAX * whole.missed &&
  failed.every((i) => {
    const used = usedBy(opening.expectations[i]!);
    return used >= USED_MIN && used <= CONCENTRATION_MAX * usedBy(whole.expectations[i]!);
  });

/**
 * Scores variants on the opening, and then on the whole run unless they clearly fail.
 *
 * @param rerun scores variants on the whole run, after their opening
 */
export function inStages(opening: Screen, whole: Screen, rerun: Screen['score'], { failed }: Clues): Screen {
  const { observation: failure } = opening.base;
  // A change that takes time to adapt has all of its misses in the opening.
  const mayPass = ({ isDropped, observation: { expectations, missed } }: Score) =>
    !isDropped &&
    (missed < failure.missed / 2 || failed.every((i) => isNear(expectations[i]!, failure.expectations[i]!)));
  return {
    ...opening,
    async score(variants, extent) {
      if (extent === 'whole') return whole.score(variants);
      const first = await opening.score(variants, extent);
      const open = first.flatMap((each, i) => (each && mayPass(each) ? i : []));
      if (open.length === 0) return first;
      const again = await rerun(open.map((i) => variants[i]!));
      return first.map((each, i) => {
        const own = again[open.indexOf(i)];
        // The gain of a variant that fails is relative to the opening of the failure.
        return open.includes(i) ? own && (own.isMet ? own : { ...own, distance: each!.distance }) : each;
      });
    },
  };
}

/** Whether a variant has come at least halfway to the bound, and does not miss it clearly. */
const isNear = (own: ExpectationResult, failure: ExpectationResult): boolean =>
  (own.verdict === 'inconclusive' && own.metric?.value == null && own.metric?.at_least_ms === undefined) ||
  usedBy(own) <= Math.min(CLEAR_FACTOR, (1 + usedBy(failure)) / 2);
