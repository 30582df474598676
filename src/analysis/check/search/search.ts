/**
 * Searches for an order of one partition's operations that explains all results.
 *
 * The search processes the history event by event and tracks every way to linearize it so far (J. Wing and C. Gong
 * 1993; G. Lowe 2017). Its memory use therefore depends on the concurrency, not on the length of the history. If there
 * are too many candidates, it switches to depth-first search (`depth-first.ts`). It runs in slices, so that partitions
 * can share a budget.
 */
import type { Operation } from '../../history/history.js';
import type { Lookahead, Specification, State } from '../objects/specification.js';
import type { Configuration } from './configuration.js';
import { createDepthFirstSearch, type DeadEnds, type DepthFirstSearch } from './depth-first.js';
import { type Prefix, prefixesOf, type Stuck } from './prefix.js';
import { type Schedule, scheduleOf } from './schedule.js';
import { type Space, suspectsIn } from './space.js';
import { CHECKPOINT_EVERY, type Checkpoint, createWalk, type SearchOptions } from './walk.js';

export const SEARCH_DEFAULTS: SearchOptions = { frontMax: 1024, attemptFrom: 32 };

export type Progress = 'running' | 'found' | 'exhausted';

export interface Search {
  /** Continues the search for about `steps` calls to the specification's `step`. */
  run(steps: number): Progress;
  /** Number of steps so far. */
  steps(): number;
  /** The memory in use, as a number of stored search states. */
  entries(): number;
  /** Number of events explained so far and in total, and the position in the history. */
  explained(): { readonly events: number; readonly of: number; readonly position: number };
  /** The longest orders found, and the position at which they begin. */
  prefixes(): { readonly since: number; readonly prefixes: readonly Prefix[] };
  /** Describes where the search failed. Call this only after `run` has returned `exhausted`. */
  stuck(): Stuck;
}

export function createSearch(
  spec: Specification,
  initial: State,
  operations: readonly Operation[],
  options: SearchOptions = SEARCH_DEFAULTS,
): Search {
  const lookahead: Lookahead = spec.lookAhead?.(operations) ?? {};
  const mattersUntil = (operation: Operation) => lookahead.matters?.(operation) ?? Infinity;
  const relevant = operations.filter((operation) => isRelevant(spec, operation, mattersUntil));
  const schedule = scheduleOf(relevant, mattersUntil);
  const walk = createWalk(spec, relevant, schedule, lookahead, options, false);
  walk.begin({ at: 0, configurations: [{ state: initial, bits: new Int32Array(2 * walk.words) }] });
  let checkpoints: readonly [Checkpoint, Checkpoint] = [walk.checkpoint(), walk.checkpoint()];
  let depthFirst: DepthFirstSearch | undefined;
  const attempts = createAttempts(walk.space, schedule, options.attemptFrom);

  function run(slice: number): Progress {
    const until = walk.steps() + slice;
    while (depthFirst === undefined) {
      if (walk.steps() >= until) return 'running';
      const attempt = attempts.run(walk.at(), walk.front());
      if (attempt === 'found') return 'found';
      if (attempt === 'running') continue;
      const outcome = walk.advance();
      if (outcome === 'end') return 'found';
      if (outcome === 'stuck') return 'exhausted';
      if (outcome === 'crowded')
        depthFirst = createDepthFirstSearch(walk.space, schedule, walk.at(), walk.front());
      else if (walk.at() - checkpoints[1].at >= CHECKPOINT_EVERY) {
        walk.compact();
        checkpoints = [checkpoints[1], walk.checkpoint()];
      }
    }
    return depthFirst.run(until - walk.steps());
  }

  /** Repeats the search from the second-to-last checkpoint, this time recording paths. */
  function lastConfigurations(): { since: number; begins: readonly State[]; ends: DeadEnds; space: Space } {
    if (depthFirst !== undefined) {
      return {
        since: depthFirst.since,
        begins: depthFirst.begins,
        ends: depthFirst.deepest(),
        space: walk.space,
      };
    }
    const again = createWalk(spec, relevant, schedule, lookahead, options, true);
    const { at, configurations } = checkpoints[0];
    again.begin({ at, configurations });
    let outcome = again.advance();
    while (outcome === 'on') outcome = again.advance();
    const ends = outcome === 'end' ? again.front() : again.deadEnds();
    const begins = configurations.map(({ state }) => state);
    return { since: at, begins, ends: { at: again.at(), configurations: ends }, space: again.space };
  }

  function prefixes(): { since: number; prefixes: readonly Prefix[] } {
    const { since, begins, ends } = lastConfigurations();
    return {
      since: schedule.position[since] ?? 0,
      prefixes: prefixesOf(spec, relevant, begins, ends.configurations),
    };
  }

  function stuck(): Stuck {
    const { ends, space } = lastConfigurations();
    const operation = relevant[schedule.operation[ends.at]!]!;
    const suspects = suspectsIn(space, ends.configurations, schedule.position[ends.at]!);
    return { operation, suspects, ...prefixes(), open: openAt(operations, operation.end) };
  }

  return {
    run,
    steps: walk.steps,
    entries: () => walk.entries() + attempts.entries() + (depthFirst?.entries() ?? 0),
    explained() {
      const events = depthFirst?.deepest().at ?? attempts.reached() ?? walk.at();
      const position = schedule.position[Math.min(events, schedule.length - 1)] ?? 0;
      return { events, of: schedule.length, position };
    },
    prefixes,
    stuck,
  };
}

/** Operations that are open just before a position. */
export function openAt(operations: readonly Operation[], position: number): readonly Operation[] {
  return operations.filter(({ start, end }) => start <= position && end >= position);
}

/** Ignores incomplete reads, and incomplete writes that no operation can have observed. */
function isRelevant(
  spec: Specification,
  operation: Operation,
  mattersUntil: (operation: Operation) => number,
): boolean {
  if (operation.outcome !== 'info') return true;
  return spec.isRead?.(operation) !== true && mattersUntil(operation) >= operation.start;
}

interface Attempts {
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

/**
 * Short depth-first attempts to find a valid order without an exhaustive search. They often succeed, because a correct
 * history usually has many valid orders. If an attempt fails, the exhaustive search continues.
 *
 * Creates the attempts of one search. An attempt starts only if the search has more than `from` candidates.
 */
function createAttempts(space: Space, schedule: Schedule, from: number): Attempts {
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
