/** Parses the end of the warm-up: `5s`, `1000 operations`, `mser-5`. */
import type { Instant } from '../../kernel/time.js';
import { expandSuffix } from '../../language/large-number.js';
import type { Read } from '../../language/problem.js';
import { parseQuantity } from '../../language/quantity.js';
import { didYouMean } from '../../language/suggest.js';

/** How the end of the warm-up is determined. It is either a fixed time or found by pilot runs. */
export type WarmUpBy =
  | { readonly kind: 'time' }
  /** The warm-up ends after `count` client operations in total. Without clients, jobs at all resources are counted. */
  | { readonly kind: 'operations'; readonly count: number; readonly found: WarmUpFound }
  /**
   * The warm-up ends at the MSER-5 truncation point of the latencies. Without clients, response times at resources are
   * used.
   */
  | { readonly kind: 'mser-5'; readonly found: WarmUpFound };

/** The outcome of the pilot runs. `late` means that the warm-up ends in the second half of the run, or never. */
export type WarmUpFound = 'not yet' | 'found' | 'late' | 'too few';

export interface WarmUp {
  /** The end of the warm-up, or 0 if pilot runs determine it. */
  readonly at: Instant;
  readonly by: WarmUpBy;
}

const EXPECTED = 'a duration such as 5s, a number of operations such as 1000 operations, or mser-5';

export function parseWarmUp(text: string): Read<WarmUp> {
  const trimmed = text.trim();
  if (trimmed.toLowerCase() === 'mser-5')
    return { ok: true, value: { at: 0, by: { kind: 'mser-5', found: 'not yet' } } };
  const words = /^(\d{1,15}|[\d.]{1,9}[kM]) operations?$/.exec(trimmed);
  const count = Number(expandSuffix(words?.[1]));
  if (Number.isSafeInteger(count))
    return {
      ok: true,
      value: { at: 0, by: { kind: 'operations', count, found: 'not yet' } },
    };
  const read = parseQuantity('duration', trimmed);
  if (read.ok) return { ok: true, value: { at: read.value, by: { kind: 'time' } } };
  const hint = /^\d+$/.test(trimmed)
    ? `did you mean ${trimmed} operations or ${trimmed}s?`
    : (didYouMean(trimmed.toLowerCase(), ['mser-5']) ?? read.problem.hint);
  return { ok: false, problem: { expected: EXPECTED, received: trimmed, hint, offset: 0 } };
}
