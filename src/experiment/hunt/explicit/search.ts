/** The state of the search for a smaller explicit case, and delta debugging on it. */

import { sumOf } from '../../../kernel/collect.js';
import { isAltered, type Steered } from './steered-case.js';

export interface Search {
  /** The smallest failing case so far, with the messages of its own run. */
  readonly best: Steered;
  /** The number of chunks into which a list may be divided. It grows from round to round, so that cheap steps come first. */
  readonly parts: number;
  /** Whether the budget is used up. No candidate is accepted after that. */
  readonly isOver: boolean;
  /** Runs a candidate, and makes it the best case if it fails and has fewer operations or faults. */
  smaller(candidate: Steered): boolean;
  /** Like `smaller`, for a candidate that is simpler in another respect. It may have as many faults as the best. */
  simpler(candidate: Steered): boolean;
}

export const operationsIn = ({ scenario }: Steered): number =>
  sumOf(scenario.clients, ({ schedule }) => schedule?.length ?? 0);

export const faultsIn = ({ scenario, messages }: Steered): number =>
  scenario.faults.length +
  sumOf(messages.filter(isAltered), ({ until, copyUntil }) => (until !== undefined && copyUntil ? 2 : 1));

/**
 * Offers ever smaller chunks of a list for removal, down to single items if `parts` allows it. It works from the end of the list, because
 * a removal changes the run only from that time on.
 *
 * @param items returns the current list, in the order of time
 */
export function removeChunks<T>(
  search: Search,
  items: () => readonly T[],
  remove: (chunk: readonly T[]) => void,
): void {
  for (
    let size = items().length;
    size >= 1 && size * search.parts >= items().length;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  )
    for (let end = items().length; end > 0 && !search.isOver; end = Math.min(end - size, items().length))
      remove(items().slice(Math.max(0, end - size), end));
}
