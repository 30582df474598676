/**
 * The readable data of a replica: keys with their current values, in the same order on every node.
 *
 * It is defined only if every node stores every key; otherwise contents differ by design.
 */
import type { Json } from '../../../src/model/index.js';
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
