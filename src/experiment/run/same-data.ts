/** Compares the inputs of runs by their content. */

/**
 * Whether two values have the same content in the same order. The order of keys counts, because it can change a run.
 * Functions and instances of classes may have hidden state, so they are equal only to themselves.
 */
export function isSameData(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  const ofA = itemsOf(a);
  const ofB = itemsOf(b);
  if (ofA === undefined || ofA.length !== ofB?.length) return false;
  return ofA.every((item, i) => isSameData(item, ofB[i]));
}

function itemsOf(data: object): readonly unknown[] | undefined {
  if (Symbol.iterator in data && (data instanceof Map || data instanceof Set || ArrayBuffer.isView(data)))
    return [...(data as Iterable<unknown>)];
  if (Array.isArray(data)) return data;
  return [Object.prototype, null].includes(Object.getPrototypeOf(data)) ? Object.entries(data) : undefined;
}
