/**
 * Compares the reads of each list with the longest one.
 *
 * A read that is a prefix of the longest read is identified by its last element, so it can be checked like the read of a
 * register. A read diverges if its replica merged the appends in another order. Divergent reads keep all their elements.
 */
import type { Json } from '../../history/history.js';
import { isList, sameJson } from '../objects/value.js';
import { isRead, NONE, type SessionHistory } from './history.js';

/** A read that is not a prefix of the longest read. Its elements are given as versions, or {@link NONE} if unknown. */
export interface ListRead {
  readonly operation: number;
  readonly elements: readonly number[];
}

export interface Lists {
  /** The longest read of each key. */
  readonly longest: readonly (ListRead | undefined)[];
  /** The reads that are not a prefix of the longest read, sorted by invocation. */
  readonly divergent: readonly ListRead[];
}

/** Finds the longest reads, and records the version that each other read saw. */
export function readLists(history: SessionHistory): Lists {
  const { operations, key, saw, seen } = history;
  const raw: ({ readonly operation: number; readonly list: readonly Json[] } | undefined)[] = [];
  const responses: { readonly operation: number; readonly list: readonly Json[] }[] = [];
  operations.forEach(({ f, outcome, output }, operation) => {
    if (!isRead(f) || outcome !== 'ok') return;
    const list = isList(output) ? output : [];
    responses.push({ operation, list });
    if (list.length > (raw[key[operation]!]?.list.length ?? -1)) raw[key[operation]!] = { operation, list };
  });
  const versions = (operation: number, list: readonly Json[]): ListRead => {
    const elements = list.map((value) => history.find(key[operation]!, value));
    for (const element of elements) if (element !== NONE) seen[element] = 1;
    return { operation, elements };
  };
  const longest = raw.map((each) => each && versions(each.operation, each.list));
  const divergent: ListRead[] = [];
  for (const { operation, list } of responses) {
    const k = key[operation]!;
    if (!begins(raw[k]!.list, list)) divergent.push(versions(operation, list));
    else saw[operation] = list.length === 0 ? history.first(k) : longest[k]!.elements[list.length - 1]!;
  }
  return { longest, divergent };
}

const begins = (whole: readonly Json[], part: readonly Json[]): boolean =>
  whole === part || part.every((item, i) => item === whole[i] || sameJson(item, whole[i]!));

/** Lists the versions in a read that is a prefix of its key's longest read. */
export function beginning(
  { operations, key }: SessionHistory,
  { longest }: Lists,
  response: number,
): ListRead {
  const { output } = operations[response]!;
  const length = isList(output) ? output.length : 0;
  return { operation: response, elements: longest[key[response]!]?.elements.slice(0, length) ?? [] };
}
