/** The numbers in the answer of a search. Its sentences and the marks of its chart both take them from here. */

import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { Search } from '../../src/analysis/results/sweep.js';
import { counted, number } from './text.js';

type Crossing = NonNullable<Search['crossing']>;

/** Formats a load, such as `700/s` or `40 clients`. */
export const loadText = ({ load }: Partial<Pick<LimitResult, 'load'>>, value: number): string =>
  load?.unit === 'count' ? counted(Math.round(value), 'client') : `${number(value)}/s`;

/** The interval of the answer. It holds only for the inputs as written, so it is left out if they can change the answer. */
export const crossingOf = ({ crossing, uncertainty, unstated }: Search): Crossing | undefined =>
  unstated || uncertainty?.holds === false ? undefined : crossing;

/** The estimate of the crossing, if it lies inside its interval. */
export const estimateIn = ({ low, high, estimate }: Crossing): number | undefined =>
  estimate !== null && estimate > low && estimate < high ? estimate : undefined;

/** The interval of the answer, such as `between 140/s and 150/s, at about 146/s`. */
export function crossingText(crossing: Crossing, format: (value: number) => string): string {
  const estimate = estimateIn(crossing);
  return `between ${format(crossing.low)} and ${format(crossing.high)}${estimate === undefined ? '' : `, at about ${format(estimate)}`}`;
}
