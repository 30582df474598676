/** What a scenario loads from outside its file: data files and the words of families. */
import { invariant } from '../kernel/invariant.js';
import type { ReadFile } from './data-file.js';
import type { Word } from './word.js';

export interface Outside {
  readonly readFile: ReadFile;
  readonly words: OwnWords;
}

/** What plugins define: kinds of words, each of which has a folder with those of the core, and whole families. */
export const WORD_KINDS = [
  'distribution',
  'arrivals',
  'keys',
  'expectation',
  'fault',
  'step',
  'family',
] as const;
export type WordKind = (typeof WORD_KINDS)[number];

export type OwnWords = Readonly<Partial<Record<WordKind, readonly Word[]>>>;

/** No files and no words: for defaults and documentation. */
export const NOTHING_OUTSIDE: Outside = { readFile: () => undefined, words: {} };

/** A user-defined word, as exported by a module. */
export type OwnWord = Word & { readonly word: WordKind };

/**
 * Replaces user-defined words by their kind and name, because functions cannot be sent between threads. {@link
 * withWords} restores them.
 */
export const withoutWords = <T>(data: T): T => replaced(data, ({ word, name }) => ({ word, name }));

export const withWords = <T>(data: T, words: OwnWords): T =>
  replaced(data, ({ word, name }) => {
    const found = words[word]?.find((each) => each.name === name);
    invariant(found !== undefined, `the ${word} ${name} is loaded before it is needed`);
    return found;
  });

export const isOwnWord = (data: unknown): data is OwnWord =>
  typeof data === 'object' &&
  data !== null &&
  'word' in data &&
  'name' in data &&
  WORD_KINDS.some((kind) => kind === data.word);

/** The data with its words replaced; the same object if there are none. */
function replaced<T>(data: T, other: (word: OwnWord) => object): T {
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) {
    const items = data.map((item) => replaced(item, other));
    return items.some((item, i) => item !== data[i]) ? (items as T) : data;
  }
  if (isOwnWord(data)) return other(data) as T;
  const entries = Object.entries(data).map(([key, value]) => [key, replaced(value, other)] as const);
  const changed = entries.some(([key, value]) => value !== (data as Record<string, unknown>)[key]);
  return changed ? (Object.fromEntries(entries) as T) : data;
}
