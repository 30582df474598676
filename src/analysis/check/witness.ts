/**
 * Completes the operations that a failure lists, so that they fail on their own. A checker names the operations that
 * contradict each other, and may miss those that fix their order, such as a read that shows that a write took effect.
 */
import { byStart } from '../../kernel/collect.js';
import type { Operation } from '../history/history.js';
import type { Explanation } from './evaluation.js';

/** How a part of a history fares: it has the `same` failure, an `other` one, or `none`. */
export type Outcome = 'same' | 'other' | 'none';

/** If the listed operations fail in another way, at most this many are added to make it the same. */
const ADDED_MAX = 32;
/** The work is the number of operations in all parts that are checked. If it runs out, the list may stay incomplete or long. */
const WORK = { least: 2000, perOperation: 20, most: 200_000 };

/**
 * Returns the operations of `all` that `listed` lacks. They are found by doubling, and reduced by delta debugging.
 *
 * @param outcomeOf checks a part of the history, which is sorted by invocation
 */
export function missingFrom<T extends Pick<Operation, 'id' | 'start'>>(
  listed: readonly T[],
  all: readonly T[],
  outcomeOf: (part: readonly T[]) => Outcome,
): readonly T[] {
  const alone = listed.length === 0 ? 'same' : outcomeOf(listed.toSorted(byStart));
  if (alone === 'same') return [];
  let work = Math.min(WORK.most, WORK.least + WORK.perOperation * all.length);
  const suffices = (added: readonly T[]) => {
    work -= listed.length + added.length;
    return work >= 0 && outcomeOf([...listed, ...added].sort(byStart)) === 'same';
  };
  const others = byDistance(listed, all).slice(0, alone === 'other' ? ADDED_MAX : WORK.most);
  let count = 1;
  for (; !suffices(others.slice(0, count)); count *= 2) if (count >= others.length) return [];
  let added = others.slice(0, count);
  for (let size = added.length >> 1; size >= 1; size >>= 1)
    for (let end = added.length; end > 0 && work > 0; end -= size) {
      const rest = added.toSpliced(Math.max(0, end - size), Math.min(size, end));
      if (suffices(rest)) added = rest;
    }
  return added.sort(byStart);
}

/** The other operations, those first that begin near the last listed one or near the end of the history. */
function byDistance<T extends Pick<Operation, 'id' | 'start'>>(listed: readonly T[], all: readonly T[]): T[] {
  const ids = new Set(listed.map(({ id }) => id));
  const last = all.findLastIndex(({ id }) => ids.has(id));
  const distanceOf = (i: number) => Math.min(Math.abs(i - last), all.length - i);
  return [...all.keys()]
    .filter((i) => !ids.has(all[i]!.id))
    .sort((a, b) => distanceOf(a) - distanceOf(b))
    .map((i) => all[i]!);
}

/**
 * Completes the operations of a failure. A part of the history has the same failure if that lists them too.
 *
 * @param failuresOf checks a part of the history
 */
export function completed<F extends Explanation>(
  failure: F,
  all: readonly Operation[],
  failuresOf: (part: readonly Operation[]) => readonly Explanation[],
): F {
  const { window } = failure;
  const added = missingFrom(window, all, (part) => {
    const failures = failuresOf(part);
    const isAlone = part.length === window.length;
    const listsAll = (other: Explanation) => new Set(window).isSubsetOf(new Set(other.window));
    return failures.some((other) => isAlone || listsAll(other)) ? 'same' : 'none';
  });
  return added.length === 0 ? failure : { ...failure, window: [...window, ...added].sort(byStart) };
}

/** Runs a checker that reports at most one failure, and completes that. */
export function withWitness<R extends { readonly failure?: Explanation }>(
  operations: readonly Operation[],
  check: (part: readonly Operation[]) => R,
): R {
  const result = check(operations);
  const failuresOf = (part: readonly Operation[]) => [check(part).failure ?? []].flat();
  return result.failure ? { ...result, failure: completed(result.failure, operations, failuresOf) } : result;
}
