/** Recognises tables in which another column says that a row is not one event or one sample. */
import { TableError } from './error.js';
import { numberOf } from './numbers.js';
import { type Fields, keyOf, type Layout } from './table.js';

/** The titles of a column that gives each row a weight, as in a histogram or in counts per second. */
const WEIGHT =
  /^(total|num|request|sample)?(count|requests|hits|calls|samples|frequency|weight|rate|rps|qps|percentile|quantile)((per|\/)\w+)?$/;
/** The titles of a column that says what each row measures. */
const METRIC = /^metric(name)?$/;

/** Returns a check that throws {@link TableError} unless each row is one value of the same quantity. */
export function singleValueCheck({ titles = [], mark }: Layout, column: number): (fields: Fields) => void {
  const titled = (pattern: RegExp) =>
    titles.flatMap((title, i) => (i !== column && pattern.test(keyOf(title)) ? i : []));
  const weights = titled(WEIGHT);
  const metrics = titled(METRIC);
  let first: Fields | undefined;
  return (fields) => {
    first ??= fields;
    for (const i of weights)
      if (![1, Number.NaN].includes(numberOf(fields[i]!.replace(/^p|\s*%$/, ''), mark)))
        throw new TableError(
          `${titles[i]} is ${fields[i]}, so the row is a summary, but it would count as one value; use a file with a row for each request, or remove the column ${titles[i]} if it means something else`,
        );
    for (const i of metrics)
      if (fields[i] !== first[i])
        throw new TableError(
          `the column ${titles[i]} mixes ${first[i]} and ${fields[i]}; keep only the rows of one metric`,
        );
  };
}
