/** Lets several tests share one result. */

/** Calls `compute` once for each list of arguments, compared as JSON. Tests must not change the result. */
export function once<Args extends readonly unknown[], T>(
  compute: (...args: Args) => T,
): (...args: Args) => T {
  const results = new Map<string, T>();
  return (...args) => {
    const key = JSON.stringify(args);
    if (!results.has(key)) results.set(key, compute(...args));
    return results.get(key)!;
  };
}
