/** Helpers for specifications that use later operations to prune the search. */
import { countHolding } from '../../../kernel/collect.js';
import type { Operation } from '../../history/history.js';
import type { Lookahead } from './specification.js';
import type { ValueCodes } from './value.js';

/** A placeholder that stands for all states that no later operation can observe. */
export const LOST = '\uffff';

/** Index of the first operation that starts after a position; operations are sorted by start. */
export const firstAfter = (operations: readonly Operation[], position: number): number =>
  countHolding(operations.length, (i) => operations[i]!.start <= position);

/** For each operation, the latest end time of that operation and all operations before it. */
export function latestEndsOf(operations: readonly Operation[]): Float64Array {
  const ends = new Float64Array(operations.length);
  let latest = -1;
  for (const [index, { end }] of operations.entries()) {
    latest = Math.max(latest, end);
    ends[index] = latest;
  }
  return ends;
}

/** Index of the first entry of `latestEnds` that is at or after `position`. */
export const firstEndingAfter = (latestEnds: Float64Array, position: number): number =>
  countHolding(latestEnds.length, (i) => latestEnds[i]! < position);

/** For each element, encoded as two characters, the latest end of a read that contains the element. */
function seenUntil(
  responses: readonly { readonly text: string; readonly end: number }[],
): ReadonlyMap<string, number> {
  const until = new Map<string, number>();
  let longest = '';
  for (const { text, end } of [...responses].sort((a, b) => b.end - a.end)) {
    // Reads mostly share a prefix, which need not be scanned again.
    if (longest.startsWith(text)) continue;
    for (let at = 0; at < text.length; at += 2) {
      const element = text.slice(at, at + 2);
      if (!until.has(element)) until.set(element, end);
    }
    if (text.length > longest.length) longest = text;
  }
  return until;
}

/**
 * Prunes the search for objects that only grow, where every later read must contain the current contents.
 *
 * @param reads successful reads, sorted by invocation
 * @param has whether `state` can grow into `seen`, the result of a read
 */
export function lookAheadForGrowth(
  reads: readonly Operation[],
  codes: ValueCodes,
  responseOf: (read: Operation) => string,
  has: (seen: string, state: string) => boolean,
): Required<Pick<Lookahead<string>, 'viable' | 'fade' | 'matters'>> {
  const until = seenUntil(reads.map((read) => ({ text: responseOf(read), end: read.end })));
  const latestEnds = latestEndsOf(reads);
  return {
    viable(state, position) {
      const next = reads[firstAfter(reads, position)];
      return next === undefined || has(responseOf(next), state);
    },
    fade(state, position) {
      if (firstAfter(reads, position) < reads.length) return state;
      for (let index = firstEndingAfter(latestEnds, position); index < reads.length; index++) {
        if (has(responseOf(reads[index]!), state)) return state;
      }
      return LOST;
    },
    matters: (call) => until.get(codes.code(call.input)) ?? -1,
  };
}
