/** Formatting that error messages, results and reports share. */

/** Adds thousands separators to the digits of a whole number. */
export const inThousands = (digits: string): string => digits.replace(/\B(?=(\d{3})+$)/g, ',');

/** A ratio in percent, without the rounding error of the multiplication: 7 for 0.07. */
export const inPercent = (ratio: number): number => Number((ratio * 100).toPrecision(12));

/** The quantile that a name such as `p50`, `p99.9` or `p999` stands for. The exponent gives exactly 0.999, unlike 99.9 / 100. */
export function quantileNamed(name: string): number | undefined {
  const percent = /^p(\d{1,2}(?:\.\d{1,6})?)$/.exec(name.replace(/^p99(?=\d+$)/, 'p99.'))?.[1];
  return Number(`${percent}e-2`) || undefined;
}

/** The hint for a name such as `p0.95`, which is a percentile below 1 but usually stands for a quantile. */
export function quantileHint(name: string): string | undefined {
  const quantile = quantileNamed(name) ?? 1;
  return quantile < 0.01
    ? `the number is in percent, so write p${inPercent(inPercent(quantile))} for the quantile ${inPercent(quantile)}`
    : undefined;
}

/**
 * Joins items for a sentence: `a, b and c`; beyond `max` items `a, b and 3 more`. Uses semicolons if the items contain
 * commas: `a, 1 s; b and c`.
 */
export function listed(items: readonly string[], max = Infinity, conjunction = 'and'): string {
  const more = items.length - max;
  const shown = more > 0 ? [...items.slice(0, max), `${inThousands(String(more))} more`] : items;
  const last = shown.at(-1) ?? '';
  const separator = shown.some((item) => item.includes(', ')) ? '; ' : ', ';
  return shown.length < 2 ? last : `${shown.slice(0, -1).join(separator)} ${conjunction} ${last}`;
}

/** Joins names or numbers with commas only: `a, b, c`; beyond `max` items `a, b and 3 more`. */
export const firstFew = (items: readonly string[], max: number): string =>
  items.length > max ? listed(items, max) : items.join(', ');

/** Cuts the text to `length` characters. */
export const short = (text: string, length: number): string =>
  text.length <= length ? text : `${text.slice(0, length - 1)}…`;

/** Quotes a word for a shell if necessary. */
export function quoted(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word) && !word.startsWith('-')) return word;
  return `'${word.replaceAll("'", "'\\''")}'`;
}

/** The beginning and the end of a long quoted argument that are kept. Its expectation then fits on a line. */
const ARGUMENT_KEPT = { head: 30, tail: 20 };

/** Shortens the long quoted arguments of the expectations in a text, such as SQL queries, and joins their lines. */
export const withShortArguments = (text: string): string =>
  text.replace(/(?<=\w\([\w-]+,\s*")(?:[^"]|"")+(?="\s*\))/g, (argument) => {
    const line = argument.replace(/\s+/g, ' ').trim();
    const { head, tail } = ARGUMENT_KEPT;
    if (line.length <= head + tail + ' … '.length) return line;
    return `${line.slice(0, head).replace(/ \S*$/, '')} … ${line.slice(-tail).replace(/^\S* /, '')}`;
  });
