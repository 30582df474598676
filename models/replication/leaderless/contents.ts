/**
 * Lists the keys of a replica with their current values, so that replicas can be compared.
 *
 * The result is `undefined` unless every node stores every key, because contents otherwise differ by design.
 */
import type { Entries, Json } from '../../../src/model/index.js';
import { lookUp } from './store.js';
import type { State } from './types.js';
import { liveValues } from './versions.js';

export function contents(state: State): readonly (readonly [Json, readonly Json[]])[] | undefined {
  if (!state.holdsAll) return undefined;
  return [...state.entries]
    .map(([slot, versions]) => [slot, liveValues(versions)] as const)
    .filter(([, values]) => values.length > 0)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([slot, values]) => [JSON.parse(slot) as Json, values]);
}

/** A node also serves the hints that it keeps for others. */
export const entries: Entries<State> = {
  get: (state, key) => ({ value: liveValues(lookUp(state, JSON.stringify(key))) }),
  count: (state) => state.entries.size + state.hints.size,
};
