/**
 * Short depth-first attempts to find a valid order without an exhaustive search. They often succeed, because a correct
 * history usually has many valid orders. If an attempt fails, the exhaustive search continues.
 */
import type { Configuration } from './configuration.js';
import { createDepthFirstSearch, type DepthFirstSearch } from './depth-first.js';
import type { Schedule } from './schedule.js';
import type { Space } from './space.js';

export interface Attempts {
  /**
   * Continues the current attempt or, if worthwhile, starts a new attempt at event `at` from the configurations in
   * `front`. A failed attempt leaves the search space as it found it.
   */
  run(at: number, front: readonly Configuration[]): 'none' | 'running' | 'found' | 'failed';
  /** The event that the present attempt has reached. */
  reached(): number | undefined;
  entries(): number;
}

const STEPS_PER_SLICE = 1000;
/** An attempt fails if it averages more steps per event than this. */
const STEPS_PER_EVENT = 16;
/** Maximum number of events over which an attempt backtracks. */
const EVENTS_BACK = 1024;
/** A new attempt starts only while attempts have used less than this share of all steps. */
const SHARE_MAX = 0.2;

/** Creates the attempts of one search. An attempt starts only if the search has more than `from` candidates. */
export function createAttempts(space: Space, schedule: Schedule, from: number): Attempts {
  let depthFirst: DepthFirstSearch | undefined;
  /** Steps used by the current attempt, and by all attempts. */
  let own = 0;
  let total = 0;
  // Attempts run only if states are single values, which are few and small enough for the full search to keep.
  const shouldAttempt = (front: readonly Configuration[]) =>
    space.values !== undefined && front.length > from && total <= SHARE_MAX * space.states.steps();
  return {
    run(at, front) {
      if (depthFirst === undefined) {
        if (!shouldAttempt(front)) return 'none';
        depthFirst = createDepthFirstSearch(space, schedule, at, front, false);
        own = 0;
      }
      const before = space.states.steps();
      const outcome = depthFirst.run(STEPS_PER_SLICE);
      const steps = space.states.steps() - before;
      own += steps;
      total += steps;
      if (outcome === 'found') return 'found';
      const reached = depthFirst.deepest().at;
      if (outcome === 'exhausted' || own > STEPS_PER_SLICE + STEPS_PER_EVENT * (reached - depthFirst.since)) {
        depthFirst.leave();
        depthFirst = undefined;
        return 'failed';
      }
      depthFirst.forget(reached - EVENTS_BACK);
      return 'running';
    },
    reached: () => depthFirst?.deepest().at,
    entries: () => depthFirst?.entries() ?? 0,
  };
}
