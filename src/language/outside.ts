/** What a scenario loads from outside its file: data files and the keywords of families. */
import { invariant } from '../kernel/invariant.js';
import type { Keyword } from './keyword.js';

/** Returns the text of a file, by its path in the scenario, or `undefined` if it cannot be read. */
export type ReadFile = (path: string) => string | undefined;

export interface Outside {
  readonly readFile: ReadFile;
  readonly keywords: OwnKeywords;
}

/** The kinds of things that plugins can define: keywords and whole families. */
export const KEYWORD_KINDS = [
  'distribution',
  'arrivals',
  'keys',
  'expectation',
  'fault',
  'step',
  'family',
] as const;
export type KeywordKind = (typeof KEYWORD_KINDS)[number];

export type OwnKeywords = Readonly<Partial<Record<KeywordKind, readonly Keyword[]>>>;

/** An environment without files or custom keywords, for parsing defaults and generating documentation. */
export const NOTHING_OUTSIDE: Outside = { readFile: () => undefined, keywords: {} };

/** A user-defined keyword, as exported by a module. */
export type OwnKeyword = Keyword & { readonly keyword: KeywordKind };

/**
 * Replaces user-defined keywords by their kind and name, because functions cannot be sent between threads. {@link
 * withKeywords} restores them.
 */
export const withoutKeywords = <T>(data: T): T => replaced(data, ({ keyword, name }) => ({ keyword, name }));

export const withKeywords = <T>(data: T, keywords: OwnKeywords): T =>
  replaced(data, ({ keyword, name }) => {
    const found = keywords[keyword]?.find((each) => each.name === name);
    invariant(found !== undefined, `the ${keyword} ${name} is loaded before it is needed`);
    return found;
  });

export const isOwnKeyword = (data: unknown): data is OwnKeyword =>
  typeof data === 'object' &&
  data !== null &&
  'keyword' in data &&
  'name' in data &&
  KEYWORD_KINDS.some((kind) => kind === data.keyword);

/** Returns the data with its user-defined keywords replaced, or the same object if it contains none. */
function replaced<T>(data: T, other: (keyword: OwnKeyword) => object): T {
  if (typeof data !== 'object' || data === null) return data;
  if (Array.isArray(data)) {
    const items = data.map((item) => replaced(item, other));
    return items.some((item, i) => item !== data[i]) ? (items as T) : data;
  }
  if (isOwnKeyword(data)) return other(data) as T;
  const entries = Object.entries(data).map(([key, value]) => [key, replaced(value, other)] as const);
  const changed = entries.some(([key, value]) => value !== (data as Record<string, unknown>)[key]);
  return changed ? (Object.fromEntries(entries) as T) : data;
}
