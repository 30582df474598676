/** Helpers for lists: search, grouping, sums. */

/** Uses binary search to find the first index for which the predicate is false. Returns `length` if there is none. */
export function countHolding(length: number, holds: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Creates an empty array of objects for hot code. V8 creates `[]` as an array of integers and converts it when the
 * first object is added. Code that has seen both kinds is recompiled and no longer inlines `push` (see the rows `raft`
 * and `hunt` of `bench/beside.ts`).
 */
export const objectList = <T>(): T[] => NO_OBJECTS.slice();
const NO_OBJECTS = [undefined].slice(1) as never[];

/**
 * `map` and `filter` for code that runs once per seed. Once V8 optimises the built-in methods, they return arrays
 * of a different elements kind, which forces it to recompile all code that reads them (see `hunt` in `bench/beside.ts`).
 */
export function mapped<T, R>(items: readonly T[], convert: (item: T, index: number) => R): R[] {
  const results = objectList<R>();
  for (let i = 0; i < items.length; i++) results.push(convert(items[i]!, i));
  return results;
}

/** See {@link mapped}. */
export function filtered<T>(items: readonly T[], holds: (item: T) => boolean): T[] {
  const results = objectList<T>();
  for (let i = 0; i < items.length; i++) if (holds(items[i]!)) results.push(items[i]!);
  return results;
}

/**
 * Makes a shallow copy that has the same V8 hidden class in every run. With a spread the class varies, and V8
 * recompiles the code that reads the copy.
 */
export const copyOf = <T extends object>(object: T): T => Object.assign({}, object);

/** The same as `{ ...record, [key]: value }`, which V8 handles in its slow runtime. */
export function withField<T>(
  record: Readonly<Record<string, T>> | undefined,
  key: string,
  value: T,
): Record<string, T> {
  const copy: Record<string, T> = {};
  if (record !== undefined) for (const each in record) copy[each] = record[each]!;
  copy[key] = value;
  return copy;
}

/** Returns the same text as the one copy that V8 keeps of it, which compares as fast as a literal. */
export const interned = (text: string): string => Object.keys({ [text]: 0 })[0]!;

/** Calls a function that each run creates anew. For a plain call, V8 compiles the caller in the first run, and again in the second. */
export const callOfRun = (run: () => void): void => Reflect.apply(run, undefined, []);

/** `count` consecutive whole numbers. */
export function numbersFrom(first: number, count: number): number[] {
  const numbers: number[] = [];
  for (let i = 0; i < count; i++) numbers.push(first + i);
  return numbers;
}

/** Appends an item to the list with that name, creating it if necessary. */
export function pushTo<K, T>(lists: Map<K, T[]>, name: K, item: T): void {
  const known = lists.get(name);
  if (known === undefined) lists.set(name, [item]);
  else known.push(item);
}

/** Compares numbers, including infinite ones, or texts without regard to the locale. */
export const ascending = <T extends number | string>(a: T, b: T): number => (a < b ? -1 : a > b ? 1 : 0);

/** Compares operations or spans by start. */
export const byStart = (a: { readonly start: number }, b: { readonly start: number }): number =>
  a.start - b.start;

/** The first item with the largest `sizeOf`; `undefined` if there are no items. */
export function greatest<T>(items: Iterable<T>, sizeOf: (item: T) => number): T | undefined {
  let best: T | undefined;
  let most = -Infinity;
  for (const item of items) {
    const size = sizeOf(item);
    if (best !== undefined && size <= most) continue;
    best = item;
    most = size;
  }
  return best;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Merges spans that overlap or touch. The spans must be sorted by start. */
export function joined(
  spans: Iterable<Span>,
  meets = (to: number, from: number): boolean => from <= to,
): readonly Span[] {
  const apart: { from: number; to: number }[] = [];
  for (const { from, to } of spans) {
    const last = apart.at(-1);
    if (last !== undefined && meets(last.to, from)) last.to = Math.max(last.to, to);
    else apart.push({ from, to });
  }
  return apart;
}

/** Adds numbers, or a metric of each item, in the given order. */
export function sumOf(values: readonly number[]): number;
export function sumOf<T>(items: readonly T[], metric: (item: T) => number): number;
export function sumOf<T>(items: readonly T[], metric?: (item: T) => number): number {
  if (metric !== undefined) return items.reduce((sum, item) => sum + metric(item), 0);
  let sum = 0;
  for (let i = 0; i < items.length; i++) sum += (items[i] as number | undefined) ?? 0;
  return sum;
}

/** The middle value, or the upper of the two middle values; 0 without values. */
export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

/** Stores a value and returns it: `map.get(key) ?? put(map, key, create())`. */
export function put<K, V>(map: Map<K, V>, key: K, value: V): V {
  map.set(key, value);
  return value;
}
