/**
 * Finds the first completion at which a history stops being linearizable.
 *
 * The search looks ahead at later events, so it may fail long before the contradiction shows. This module cuts the
 * history at the point of failure and then bisects, to find the shortest prefix that no order explains.
 */
import type { Operation } from '../../history/history.js';
import type { Specification, State } from '../objects/specification.js';
import type { Stuck } from './prefix.js';
import { createSearch, openAt, type Search } from './search.js';
import type { SearchOptions } from './walk.js';

/** Finds the earliest illegal completion. After about `stepsMax` steps, it returns the best result so far. */
export function earliestStuck(
  spec: Specification,
  initial: State,
  operations: readonly Operation[],
  first: Stuck,
  options: SearchOptions,
  stepsMax: number,
): Stuck {
  const ends = operations
    .filter(({ end }) => end >= first.operation.end && end !== Infinity)
    .sort((a, b) => a.end - b.end);
  let left = stepsMax;
  let explained: Search | undefined;
  // The history up to `low` has a valid order, and the history up to `high` does not.
  let low = -1;
  let high = ends.length - 1;
  const isSettledAt = (index: number): boolean => {
    if (index <= low || index >= high) return true;
    const known = cutAt(operations, ends[index]!.end);
    // Disable depth-first attempts, because they do not record the orders that the explanation shows.
    const search = createSearch(spec, initial, known, { ...options, attemptFrom: Infinity });
    const outcome = search.run(left);
    left -= search.steps();
    if (outcome === 'found') {
      low = index;
      explained = search;
    } else if (outcome === 'exhausted') high = index;
    return outcome !== 'running';
  };
  narrow();
  // If bisection found a valid prefix, report its orders and the operations in progress at the next completion.
  if (explained === undefined) return first;
  const operation = ends[high]!;
  return { ...first, operation, ...explained.prefixes(), open: openAt(operations, operation.end) };

  /** Bisects between `low` and `high`, as long as there are steps left. */
  function narrow(): void {
    for (let index = 0, distance = 1; index < high; index += distance, distance *= 4) {
      // Probe at growing distances, because the illegal completion is probably near the point where the search failed.
      if (!isSettledAt(index)) return;
      if (first.suspects.length > 0) break;
    }
    const suspects = first.suspects.map(({ id }) => ends.findIndex((one) => one.id === id));
    for (let from = 0, to = suspects.length; from < to;) {
      const middle = (from + to) >> 1;
      const index = suspects[middle]!;
      if (!isSettledAt(index)) return;
      if (index <= low) from = middle + 1;
      else to = middle;
    }
    if (suspects.includes(high) && !isSettledAt(high - 1)) return;
    while (high - low > 1) if (!isSettledAt((low + high) >> 1)) return;
  }
}

/** Truncates the history at a position. Operations that complete later become incomplete. */
export function cutAt(operations: readonly Operation[], position: number): Operation[] {
  const known: Operation[] = [];
  for (const operation of operations) {
    if (operation.start > position) break;
    if (operation.end <= position || operation.outcome === 'info') known.push(operation);
    // This operation ends after the cut. If it succeeds, keep it with an unknown outcome. If it fails, omit it.
    else if (operation.outcome === 'ok') {
      known.push({ ...operation, outcome: 'info', output: null, end: Infinity });
    }
  }
  return known;
}
