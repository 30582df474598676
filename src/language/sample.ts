/** Sample sizes of measured inputs, as in `71.8% of 1769`. Intervals include their sampling error. */
import { fail, ok } from './expression.js';
import type { Read } from './problem.js';
import { parseQuantity } from './quantity.js';
import { notation } from './quantity-format.js';

/** A share, and the number of observations from which it was estimated, if that is known. */
export interface Share {
  readonly share: number;
  readonly samples?: number;
}

/** Parses `71.8%` or `71.8% of 1769`. */
export function parseShare(text: string): Read<Share> {
  const [, ratio = text, size] = /^(.*?)\s+of\b\s*(.*)$/.exec(text) ?? [];
  const share = parseQuantity('ratio', ratio);
  if (!share.ok) return { ok: false, problem: { ...share.problem, offset: 0 } };
  if (size === undefined) return ok({ share: share.value });
  if (/^[1-9]\d{0,14}$/.test(size)) return ok({ share: share.value, samples: Number(size) });
  const at = { offset: text.length - size.length };
  return fail(at, 'a sample size of at least 1, as in 2% of 366', size || 'nothing');
}

export const printShare = ({ share, samples }: Share): string =>
  `${notation('ratio', share)}${samples === undefined ? '' : ` of ${samples}`}`;

/** Whether a number that follows this text is a sample size. A sample size is not a property of the system. */
export const precedesSampleSize = (before: string): boolean =>
  /[\d%]\s+of\s+$/.test(before) || (/\bmeasured\(/.test(before) && /,\s*n\s*=\s*$/.test(before));
