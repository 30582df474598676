/** Copies data, so that later changes of the original cannot reach the copy. */

/** Copies arrays, plain objects, `Map` and `Set`. An instance of any other class is shared. */
export function deepCopy<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map(deepCopy) as T;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Map.prototype) return new Map(deepCopy([...(value as unknown as Map<T, T>)])) as T;
  if (prototype === Set.prototype) return new Set(deepCopy([...(value as unknown as Set<T>)])) as T;
  if (prototype !== Object.prototype && prototype !== null) return value;
  const copy: T = prototype === null ? Object.assign(Object.create(null), value) : { ...value };
  for (const key of Object.keys(value) as (keyof T)[]) {
    const part = copy[key];
    if (typeof part === 'object' && part !== null) copy[key] = deepCopy(part);
  }
  return copy;
}
