/** Puts into words what the experiments at the ends of the measured inputs have shown. */

import { formatCount, formatRatio } from '../src/analysis/format.js';
import type { Search } from '../src/analysis/results/sweep.js';
import type { MovedInput, SearchUncertainty } from '../src/analysis/results/uncertainty.js';

interface Tested {
  readonly inputs: readonly MovedInput[];
}

/** An input is named alone if it has this share of the variance. */
const DOMINANT = 0.8;

/** For example, `if db wait is at the high end of what was measured`. */
export function conditionText({ inputs: [first] }: Tested): string {
  const { label, share, end } = first!;
  return share >= DOMINANT
    ? `if ${label} is at the ${end} end of what was measured`
    : `if ${label} and other inputs are at the unfavourable end of what was measured`;
}

export const allInputsText = ({ inputs: { length } }: Tested): string =>
  length === 1 ? 'the measured input' : `the ${formatCount(length, 'measured input')}`;

/** Names the input to measure better, and how far it has moved. */
export function decisiveInputText({ inputs: [first] }: Tested): string {
  const { label, samples, end, factor } = first!;
  const change = factor === undefined ? '' : ` ${formatRatio(Math.abs(factor - 1))}`;
  return `The input that matters most is ${label}: with only ${formatCount(samples, 'sample')}, its ${factor === undefined ? 'share' : 'mean'} may be${change} ${end === 'high' ? 'higher' : 'lower'}`;
}

/** The clause that follows the answer of a search, or an empty text if the answer holds. */
export function otherAnswerText(
  uncertainty: SearchUncertainty | undefined,
  format: (value: NonNullable<SearchUncertainty['unfavourable']>) => string,
): string {
  if (uncertainty === undefined || uncertainty.holds) return '';
  const { unfavourable } = uncertainty;
  return `; ${unfavourable === null ? 'no tested value passes' : format(unfavourable)} ${conditionText(uncertainty)}`;
}

const AT_END = { pass: 'also passes', fail: 'fails', inconclusive: 'is not shown to pass' } as const;

/** The finding of a search about its measured inputs. */
export function searchInputsText({ uncertainty }: Pick<Search, 'uncertainty'>): string | undefined {
  if (uncertainty === undefined) return undefined;
  const { holds, verdict } = uncertainty;
  const lead = `At the unfavourable end of ${allInputsText(uncertainty)}, the answer`;
  if (holds)
    return `${lead} ${verdict === 'pass' ? AT_END.pass : 'is the same within the precision of the search'}`;
  return `${verdict ? `${lead} ${AT_END[verdict]}. ` : ''}${decisiveInputText(uncertainty)}`;
}
