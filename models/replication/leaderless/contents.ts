/**
 * Lists the keys of a replica with their current values, so that replicas can be compared.
 *
 * The result is `undefined` unless every node stores every key, because contents otherwise differ by design.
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
