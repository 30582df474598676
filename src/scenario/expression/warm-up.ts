/** Parses the end of the warm-up: `5s`, `1000 operations`, `mser-5`. */
import type { Instant } from '../../kernel/time.js';
import { expandSuffix } from '../../language/large-number.js';
import type { Read } from '../../language/problem.js';
import { parseQuantity } from '../../language/quantity.js';
import { didYouMean } from '../../language/suggest.js';
import type { WarmUpBy } from '../scenario.js';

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
