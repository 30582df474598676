/** Compares the inputs of runs by their content. */

type Fields = Readonly<Record<string, unknown>>;

/**
 * Whether two values have the same content in the same order. The order of keys counts, because it can change a run.
 * Functions and instances of classes may have hidden state, so they are equal only to themselves.
 */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const prototype = Object.getPrototypeOf(a);
  if (prototype !== Object.getPrototypeOf(b)) return false;
  if (Array.isArray(a)) return areSameItems(a, b as unknown[]);
  if (prototype === Object.prototype || prototype === null) return haveSameFields(a as Fields, b as Fields);
  const isCollection =
    Symbol.iterator in a && (a instanceof Map || a instanceof Set || ArrayBuffer.isView(a));
  return isCollection && areSameItems([...(a as Iterable<unknown>)], [...(b as Iterable<unknown>)]);
}

const areSameItems = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item, i) => isSameData(item, b[i]));

function haveSameFields(a: Fields, b: Fields): boolean {
  const keys = Object.keys(a);
  const others = Object.keys(b);
  return (
    keys.length === others.length && keys.every((key, i) => key === others[i] && isSameData(a[key], b[key]))
  );
}
