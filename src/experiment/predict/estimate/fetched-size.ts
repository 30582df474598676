/** The size of the largest response that a request has received so far. Its own response passes that data on. */
import { sumOf } from '../../../kernel/collect.js';

/** The mean size in bytes if the last result has a value, and if it is null. */
export interface Fetched {
  readonly found: number;
  readonly missing: number;
}

/** A position in a demand, or its outcome. `missing` is the probability that the last result is null. */
export interface Progress {
  readonly fetched?: Fetched | undefined;
  readonly missing?: number | undefined;
}

export const meanFetched = ({ fetched, missing = 0 }: Progress): number =>
  fetched === undefined ? 0 : (1 - missing) * fetched.found + missing * fetched.missing;

export const atLeast = ({ found, missing }: Fetched, bytes: number): Fetched => ({
  found: Math.max(found, bytes),
  missing: Math.max(missing, bytes),
});

/** The mean over alternative paths. What a path leaves unchanged is as it was `before`. */
export function mixed(paths: readonly (Progress & { readonly share: number })[], before: Progress): Fetched {
  const meanIf = (result: keyof Fetched) => {
    const weightOf = ({ share, missing = before.missing ?? 0 }: (typeof paths)[number]) =>
      share * (result === 'missing' ? missing : 1 - missing);
    const total = sumOf(paths, (each) => weightOf(each) * ((each.fetched ?? before.fetched)?.[result] ?? 0));
    return total > 0 ? total / sumOf(paths, weightOf) : 0;
  };
  return { found: meanIf('found'), missing: meanIf('missing') };
}
