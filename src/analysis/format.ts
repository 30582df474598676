/** Formats values for display with three significant digits and a unit, as in `31.2 ms`, `97.3 %`, `1,640`. */

import { DIGITS, DIGITS_MAX, formatDuration, formatNumber, formatRatio } from '../kernel/format.js';
import { firstFew, inPercent, inThousands } from '../kernel/text.js';
import type { Instant } from '../kernel/time.js';

export { formatDuration, formatNumber, formatRatio };

/** A sum of shares that is this close to 1 counts as 100 %. */
const ROUNDING_ERROR = 1e-9;

/** Removes trailing decimal zeros from a formatted value, for labels and names: `1.50 s` becomes `1.5 s`. */
export const trimZeros = (metric: string): string => metric.replace(/\.0+(?!\d)|(?<=\.\d*[1-9])0+(?!\d)/, '');

/** Formats an instant in seconds, as on the charts' time axis, to the microsecond: `12.345 s`. */
export function formatInstant(at: Instant): string {
  return `${Number((at / 1e9).toFixed(6))} s`;
}

/** Formats a share for a label, with two digits: `4.2 %`, `50 %`, `99.4 %`. Never rounds to `0 %` or `100 %`. */
export function formatShare(share: number): string {
  if (share > 0 && share < 0.001) return '< 0.1 %';
  if (share > 0.999 && share < 1 - ROUNDING_ERROR) return '> 99.9 %';
  const digits = share > 0.99 && share < 1 ? 3 : 2;
  return trimZeros(formatRatio(Number(share.toPrecision(digits))));
}

/** Formats a rate per second: `198/s`. */
export function formatRate(perS: number, digits: number = DIGITS): string {
  return `${formatNumber(perS, digits)}/s`;
}

/** Formats a size: `512 B`, `1.5 GiB`. Uses decimal units if the size is round only in those: `10 MB`. */
export function formatBytes(bytes: number): string {
  const base =
    bytes % 1000 === 0 && bytes % 2 ** 20 !== 0 && Number(bytes.toPrecision(DIGITS)) === bytes ? 1000 : 1024;
  let value = bytes;
  let power = 0;
  for (; value >= base && power < 5; power++) value /= base;
  const prefix = power === 0 ? '' : base === 1000 ? 'kMGTP'[power - 1] : `${'KMGTP'[power - 1]}i`;
  return `${trimZeros(formatNumber(value))} ${prefix}B`;
}

/** Formats bytes per second as network cards are rated: `960 Mbit/s`. */
export function formatBitRate(bytesPerSecond: number): string {
  let value = 8 * bytesPerSecond;
  let power = 0;
  for (; value >= 1000 && power < 4; power++) value /= 1000;
  return `${trimZeros(formatNumber(value))} ${['', 'k', 'M', 'G', 'T'][power]}bit/s`;
}

export const MEBIBYTE = 1024 * 1024;

/** Formats bytes in the unit in which results state memory: `412 MiB`. */
export const formatMebibytes = (bytes: number, digits: number = DIGITS): string =>
  `${formatNumber(bytes / MEBIBYTE, digits)} MiB`;

/** Formats a count, optionally with a noun: `4,820`, `1 run`, `20 runs`. */
export function formatCount(count: number, noun?: string): string {
  const number = Number.isSafeInteger(count)
    ? inThousands(String(count))
    : formatNumber(count, DIGITS_MAX).replace(/\.0+$/, '');
  return noun === undefined ? number : `${number} ${count === 1 ? noun : `${noun}s`}`;
}

/** Formats a count with a plural phrase, which is made singular for 1: `3 nodes crashed`, `1 node crashed`. */
export const formatPlural = (count: number, many: string): string =>
  `${formatCount(count)} ${count === 1 ? many.replaceAll(/s\b/g, '') : many}`;

/** Formats a quantile: `p99.9` for 0.999. */
export function formatQuantile(q: number): string {
  return `p${inPercent(q)}`;
}

/** Describes the accuracy of a theory: `exact`, `the limit of infinitely many servers`, `an approximation`. */
export const formatExactness = ({
  exact,
  limit,
}: {
  readonly exact: boolean;
  readonly limit?: string;
}): string => (limit !== undefined ? `the limit ${limit}` : exact ? 'exact' : 'an approximation');

/**
 * Formats `value` with enough digits to distinguish it from `bound`, so that a value just above 50 ms is not shown as
 * `50.0 ms`.
 */
export function formatBeside(
  value: number,
  bound: number,
  format: (value: number, digits: number) => string,
): string {
  let digits = DIGITS;
  while (value !== bound && digits < DIGITS_MAX && format(value, digits) === format(bound, digits)) digits++;
  return format(value, digits);
}

/**
 * The text shown in place of a missing value, such as `too few` or `over 1.00 s (timeout)`. With `little room`, returns
 * a short form such as `> 1.00 s`.
 */
export function formatMissing(
  { missing, at_least_ms: atLeast = 0 }: { readonly missing?: string; readonly at_least_ms?: number },
  room: 'little room' | 'room' = 'room',
): string | undefined {
  if (missing === 'timeout') {
    const least = formatDuration(atLeast * 1e6);
    return room === 'room' ? `over ${least} (timeout)` : `> ${least}`;
  }
  return missing;
}

/** Marks a formatted value that was still growing when a run ended, as in `at least 39.6 s`. */
export const withLowerBound = (
  text: string,
  { isLowerBound }: { readonly isLowerBound?: boolean | undefined },
): string => (isLowerBound ? `at least ${text}` : text);

/** A condition as named in scenarios: `db: a snapshot is installed`. */
export const conditionName = (of: { readonly group: string; readonly condition: string }): string =>
  `${of.group}: ${of.condition}`;

/** The name of the calls from one group to another: `shop → payments`. */
export const edgeName = ({ from, to }: { readonly from: string; readonly to: string }): string =>
  `${from} → ${to}`;

/** Formats the time of a step in a causal chain. All times have four decimals, so that they line up. */
export const formatStepTime = (seconds: number): string => `${seconds.toFixed(4)} s`;

/** Maximum number of seeds listed in a sentence; the rest are counted. */
const SEEDS_NAMED_MAX = 5;

/** Formats seeds for a sentence: `seed 4`, `seeds 1, 4, 7`, `seeds 1, 2, 3, 4, 5 and 15 more`. */
export function seedList(seeds: readonly string[]): string {
  return `${seeds.length === 1 ? 'seed' : 'seeds'} ${firstFew(seeds, SEEDS_NAMED_MAX)}`;
}

/** Formats a share so that its distance from 100 % has two significant digits. */
export function formatNines(share: number): string {
  const zeros = -Number((1 - share).toExponential(1).split('e')[1]);
  return share >= 1 ? '100 %' : `${(100 * share).toFixed(Math.min(7, Math.max(1, zeros - 1)))} %`;
}

const YEAR_S = 365.25 * 86_400;

/** Formats a time with two significant digits. */
export function roughTime(seconds: number): string {
  const years = Number((seconds / YEAR_S).toPrecision(2));
  const rounded = seconds < 100 ? seconds : Number(seconds.toPrecision(2));
  return trimZeros(years < 2 ? formatDuration(rounded * 1e9, 2) : `${formatNumber(years, 2)} years`);
}
