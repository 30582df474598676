/** Judges the outcome of a case by the list of known failures. */
import { KNOWN_FAILURES } from '../known-failures.mjs';

/**
 * Describes what is new about an outcome. Returns `undefined` if an unlisted case passes, or a listed one fails as listed.
 *
 * @param {string} id
 * @param {string | undefined} failure how the case failed; empty or `undefined` if it passed
 */
export function surpriseOf(id, failure, list = KNOWN_FAILURES) {
  const known = list.find((each) => each.id === id);
  if (known === undefined) return failure ? `${id} fails: ${failure}` : undefined;
  if (!failure) return `${id} passes now, so remove it from the list in test/known-failures.mjs`;
  const { today, right } = known;
  if (typeof today === 'string' ? today === failure : today.test(failure)) return undefined;
  return `${id} fails in a new way: ${failure}\nListed: ${today}\nRight: ${right}`;
}

/** Throws the result of {@link surpriseOf}, if there is one. */
export function expectRightOrKnown(id, failure) {
  const surprise = surpriseOf(id, failure);
  if (surprise !== undefined) throw new Error(surprise);
}
