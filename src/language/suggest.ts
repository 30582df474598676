/** "Did you mean": finds the most similar known word by edit distance. */
import { listed } from '../kernel/text.js';

/** Maximum length of a word to compare, because the cost grows with the product of the lengths. */
const LONGEST = 64;

/** Returns the most similar known word, or `undefined` if the edit distance exceeds a third of the word's length. */
export function nearest(word: string, known: Iterable<string>): string | undefined {
  if (word.length > LONGEST) return undefined;
  const limit = Math.max(1, Math.floor(word.length / 3));
  let best: string | undefined;
  let least = limit + 1;
  for (const candidate of known) {
    const tooFar = Math.abs(candidate.length - word.length) >= least;
    if (candidate.length > LONGEST || tooFar) continue;
    const distance = editDistance(word.toLowerCase(), candidate.toLowerCase());
    // At least one letter must match.
    if (distance < least && distance < Math.max(word.length, candidate.length)) {
      best = candidate;
      least = distance;
    }
  }
  return best;
}

/** `did you mean "x"?`, or `undefined` if no word is similar. */
export function didYouMean(word: string, known: Iterable<string>): string | undefined {
  const meant = nearest(word, known);
  return meant === undefined ? undefined : `did you mean ${meant}?`;
}

/**
 * Optimal string alignment distance: insertions, deletions, replacements and swaps of neighbours (Damerau 1964,
 * computed as in Wagner & Fischer 1974).
 */
export function editDistance(a: string, b: string): number {
  let beforeLast: number[] = [];
  let last = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const same = a[i - 1] === b[j - 1];
      let cost = Math.min((row[j - 1] ?? 0) + 1, (last[j] ?? 0) + 1, (last[j - 1] ?? 0) + (same ? 0 : 1));
      const swapped = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      if (swapped) cost = Math.min(cost, (beforeLast[j - 2] ?? 0) + 1);
      row.push(cost);
    }
    beforeLast = last;
    last = row;
  }
  return last[b.length] ?? 0;
}

/**
 * Joins words as `a, b or c`. After `most` words, it gives the number of remaining words, unless that is 1, and says
 * `where` to find them. The defaults suit names from the user's input.
 */
export function oneOf(words: Iterable<string>, most = 50, where = 'see the input file'): string {
  const all = [...words];
  if (all.length > most + 1) return `${listed(all, most, 'or')} (${where})`;
  return all.length === 0 ? 'nothing' : listed(all, Infinity, 'or');
}

/** Joins the first words of a list that a command or a page shows in full. */
export const someOf = (words: Iterable<string>, where: string): string => oneOf(words, 19, where);
