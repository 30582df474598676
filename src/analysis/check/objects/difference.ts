/** Describes how a result differs from the expected state, for objects with many values. */
import type { Json } from '../../history/history.js';
import { jsonKey, showJson, showList } from './value.js';

export interface Difference {
  /** Number of values that differ. */
  readonly size: number;
  /** Description of the difference, such as `lacks 3 and 7`. */
  readonly text: string;
}

/** Describes the difference between two lists, or between two sets if `ordered` is false. */
export function differenceOf(
  state: readonly Json[],
  response: readonly Json[],
  ordered: boolean,
): Difference {
  const held = new Set(state.map(jsonKey));
  const shown = new Set(response.map(jsonKey));
  const lacking = state.filter((value) => !shown.has(jsonKey(value)));
  const unexpected = response.filter((value) => !held.has(jsonKey(value)));
  const parts = [
    ...(lacking.length > 0 ? [`lacks ${showList(lacking)}`] : []),
    ...(unexpected.length > 0 ? [`also contains ${showList(unexpected)}`] : []),
  ];
  const size = lacking.length + unexpected.length;
  if (size > 0 || !ordered) return { size, text: parts.join(' and ') };
  const at = response.findIndex((value, i) => state[i] === undefined || jsonKey(value) !== jsonKey(state[i]));
  if (at === -1) return { size: 1, text: 'is shorter' };
  const instead = state[at] === undefined ? 'the end' : showJson(state[at]);
  return { size: 1, text: `has ${showJson(response[at]!)} in place of ${instead}` };
}
