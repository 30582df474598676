/** Full-text search over names and descriptions, for error hints, `foretell models` and the MCP server. */
import MiniSearch from 'minisearch';

const STOP_WORDS = new Set(
  'a add an and are can do does for how i in is it my of on or the to use what when with'.split(' '),
);

/** Splits text and identifiers into stemmed words, so that `rateLimiter` and "rate limits" have the same terms. */
export const termsOf = (text: string): string[] =>
  text
    .replace(/([a-z])([A-Z][a-z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z0-9]+/)
    .filter((word) => word !== '' && !STOP_WORDS.has(word))
    .map(stemOf);

const stemOf = (word: string): string =>
  word
    .replace(/ie[sd]$/, 'y')
    .replace(/(?<=..[^s])s$/, '')
    .replace(/(?<=.{4})(ing|ed|er|ly|e)$/, '')
    .replace(/(?<=.{4})ency$/, 'ent')
    .replace(/^(max|min)imum$/, '$1');

/** Indexes these fields of the documents, each of which has a unique `id`. */
export function searchIndex<T>(documents: readonly T[], fields: (keyof T & string)[]): MiniSearch<T> {
  const index = new MiniSearch<T>({ fields, tokenize: termsOf });
  index.addAll(documents);
  return index;
}
