/**
 * Quick dives, in the hope of an order that is found without looking at all configurations: of a history that is right there are
 * mostly many. They take little time and memory, and where they fail nothing is lost: the walk goes on.
 */
import type { Configuration } from './configuration.js';
import { createDive, type Dive } from './dive.js';
import type { Schedule } from './schedule.js';
import type { Space } from './space.js';

export interface Attempts {
  /**
   * Goes on with an attempt, or begins one at event `at` with the configurations just before it if that is worth it. Unless it is
   * `running` or has `found` an order, the tables of the space are where they were.
   */
  run(at: number, front: readonly Configuration[]): 'none' | 'running' | 'found' | 'failed';
  /** The event that the present attempt has reached. */
  reached(): number | undefined;
  entries(): number;
}

const STEPS_AT_ONCE = 1000;
/** An attempt fails when it takes more steps than this for an event, on the average. */
const STEPS_PER_EVENT = 16;
/** It does not go back over more events than this. */
const EVENTS_BACK = 1024;
/** There is another one when all so far took less than this part of all steps. */
const SHARE_MAX = 0.2;

/** `from`: begins only where more configurations than this are possible. */
export function createAttempts(space: Space, schedule: Schedule, from: number): Attempts {
  let dive: Dive | undefined;
  /** Steps of this attempt, and of all. */
  let own = 0;
  let total = 0;
  // Where states are values they are few and small, so that all can be kept.
  const isWorthIt = (front: readonly Configuration[]) =>
    space.values !== undefined && front.length > from && total <= SHARE_MAX * space.states.steps();
  return {
    run(at, front) {
      if (dive === undefined) {
        if (!isWorthIt(front)) return 'none';
        dive = createDive(space, schedule, at, front, false);
        own = 0;
      }
      const before = space.states.steps();
      const outcome = dive.run(STEPS_AT_ONCE);
      const steps = space.states.steps() - before;
      own += steps;
      total += steps;
      if (outcome === 'found') return 'found';
      const reached = dive.deepest().at;
      if (outcome === 'exhausted' || own > STEPS_AT_ONCE + STEPS_PER_EVENT * (reached - dive.since)) {
        dive.leave();
        dive = undefined;
        return 'failed';
      }
      dive.forget(reached - EVENTS_BACK);
      return 'running';
    },
    reached: () => dive?.deepest().at,
    entries: () => dive?.entries() ?? 0,
  };
}
