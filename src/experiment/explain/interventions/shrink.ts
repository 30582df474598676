/**
 * Shrinks a variant that passes, as a counterexample is shrunk: changes that it does not need are taken back, and the others
 * are reduced to their smallest round size.
 */

import { findBoundary, ordinalRange, type Tested } from '../boundary-search.js';
import { relievedBy } from './observation.js';
import { compareCosts, type Score } from './score.js';
import {
  type Attempt,
  canJoin,
  extended,
  isApart,
  type Move,
  pressureIn,
  relieves,
  type Search,
} from './search.js';

/** Above this utilisation, a queue can meet a bound for the length of a run and miss it later. */
const UTILISATION_MAX = 0.9;

/** A closed loop slows down with the system, so it can keep a resource of any size busy without overloading it. */
export const losesHeadroom = (before: Score, after: Score): boolean =>
  !after.observation.isClosedLoop &&
  after.observation.pressures.some(
    ({ group, resource, utilisation }) =>
      utilisation > Math.max(UTILISATION_MAX, 0.05 + (pressureIn(before, group, resource)?.utilisation ?? 0)),
  );

/** Whether a smaller variant passes as well as the generous one, or with a clear margin. */
function suffices(smaller: Attempt | undefined, generous: Attempt): smaller is Attempt {
  if (smaller === undefined || !smaller.isMet || (smaller.isHarmful && !generous.isHarmful)) return false;
  if (smaller.observation.isUnsettled && !generous.observation.isUnsettled) return false;
  if (losesHeadroom(generous, smaller)) return false;
  return smaller.tightness <= Math.max(1, 1.02 * generous.tightness);
}

/** Takes back the moves that a variant does not need. */
export async function withoutNeedless(
  passed: Attempt,
  { attempt, attempts }: Search,
  isEnough = (smaller: Attempt): boolean => suffices(smaller, passed),
): Promise<Attempt> {
  const isPart = ({ moves }: Attempt) =>
    moves.length < passed.moves.length &&
    moves.every((move) => passed.moves.some((own) => isSameMove(own, move)));
  // A part that is known to be enough saves the runs of the other parts.
  let best = attempts.find((each) => isPart(each) && isEnough(each)) ?? passed;
  for (const move of best.moves) {
    const rest = best.moves.filter(({ candidate }) => candidate !== move.candidate);
    const smaller = rest.length === 0 ? undefined : await attempt(rest);
    if (smaller !== undefined && isEnough(smaller)) best = smaller;
  }
  return best;
}

/** Replaces the moves that cost money by other capacity of the same group, where that passes and costs less. */
export async function cheapest(passed: Attempt, { candidates, screen, attempt }: Search): Promise<Attempt> {
  let best = passed;
  for (const { candidate: bought } of passed.moves) {
    const rest = best.moves.filter(({ candidate }) => candidate !== bought);
    if (bought.factor.role !== 'hardware' || compareCosts(best, screen.base) <= 0) continue;
    const without = rest.length === 0 ? screen.base : await attempt(rest);
    const substitutes = candidates.filter(
      (each) =>
        each.factor.group === bought.factor.group &&
        canJoin(rest, each) &&
        without &&
        relieves(each, without),
    );
    for (const moves of substitutes.map((each) => extended(rest, each, screen))) {
      const other = moves && (await attempt(moves));
      if (suffices(other, passed) && compareCosts(other, best) < 0) best = other;
    }
  }
  return best;
}

/** Makes each move as small as it can be. By default, a variant is enough if it passes as well as the given one. */
export async function smallest(
  generous: Attempt,
  { attempt, attempts, screen }: Search,
  isEnough: (smaller: Attempt) => boolean = (smaller) => suffices(smaller, generous),
): Promise<Attempt> {
  let best = generous;
  for (const { candidate, step } of generous.moves) {
    const others = best.moves.filter((move) => move.candidate !== candidate);
    const test = async (own: number) => {
      const moves = best.moves.map((move) =>
        move.candidate === candidate ? { candidate, step: own } : move,
      );
      const smaller = await attempt(moves, generous.isMet ? 'whole' : undefined);
      if (smaller !== undefined && isEnough(smaller)) best = smaller;
      return smaller !== undefined && testedOf(smaller, best === smaller);
    };
    const failures = attempts.flatMap((each) => {
      const [own, ...rest] = each.moves.filter((move) => !others.some((other) => isSameMove(other, move)));
      const isSmaller =
        each.moves.length === best.moves.length &&
        rest.length === 0 &&
        own?.candidate === candidate &&
        own.step < step;
      return isSmaller && !each.isMet && !isEnough(each) ? [[own.step, testedOf(each, false)] as const] : [];
    });
    const known: (readonly [number, Tested])[] = [
      [step, testedOf(best, true)],
      [-1, others.length === 0 && testedOf(screen.base, false)],
      ...failures,
    ];
    const guess = relieves(candidate, screen.base) ? stepByLoad({ candidate, step }, best) : step;
    if (guess < step && failures.every(([failed]) => failed < guess)) known.push([guess, await test(guess)]);
    await findBoundary(ordinalRange(-1, step), 'smallest', known, test);
  }
  return best;
}

/** Queues are usually short below this utilisation. */
const UTILISATION_LIKELY = 0.75;

/** The smallest size at which the work of a generous variant would hardly wait. A metric is too flat at ample sizes to point there. */
function stepByLoad({ candidate, step }: Move, { observation }: Attempt): number {
  const { steps } = candidate;
  const utilisation = Math.max(0, ...relievedBy(candidate, observation).map((each) => each.utilisation));
  const needed = (steps[step]!.factor * utilisation) / UTILISATION_LIKELY;
  const least = steps.findIndex(({ factor }) => factor >= needed);
  return least < 0 ? step : least;
}

/** Shrinking runs one variant at a time, so the first two are shrunk side by side if they have no change in common. */
export function smallestOfBest(
  [first, second]: readonly Attempt[],
  search: Search,
): Promise<readonly Attempt[]> {
  const isPair = second?.moves.every(({ candidate }) => isApart(first!.moves, candidate));
  return search.sideBySide(isPair ? [first!, second!] : [], (each) => smallest(each, search));
}

const isSameMove = (a: Move, b: Move): boolean => a.candidate === b.candidate && a.step === b.step;

const testedOf = ({ tightness, isDropped }: Score, passes: boolean): Tested =>
  isDropped ? passes : { passes, used: tightness };
