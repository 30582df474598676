/** Finds acknowledged writes that a read missed. */

/** Acknowledged writes of one key, by ascending version. */
export type Acknowledged = { readonly version: number; readonly at: number }[];

/**
 * The maximum number of acknowledged writes that are remembered per key. The staleness of a read that is even further
 * behind is measured from the oldest remembered write.
 */
const ACKNOWLEDGED_MAX = 500;

export function noteWrite(all: Map<string, Acknowledged>, key: string, version: number, at: number): void {
  const known = all.get(key) ?? [];
  all.set(key, known);
  let place = known.length;
  while (place > 0 && known[place - 1]!.version > version) place--;
  known.splice(place, 0, { version, at });
  if (known.length > ACKNOWLEDGED_MAX) known.shift();
}

/**
 * Returns the acknowledgement time of the first write that a read missed, or `undefined` if it missed no write. The
 * read began at `since` and returned `version`.
 */
export function firstMissed(known: Acknowledged, version: number, since: number): number | undefined {
  let first: number | undefined;
  for (let i = known.length - 1; i >= 0 && known[i]!.version > version; i--) {
    const { at } = known[i]!;
    if (at <= since && at < (first ?? Infinity)) first = at;
  }
  return first;
}
