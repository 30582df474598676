/** Formats numbers, seeds and operations for charts and pages. */

import { currencyOf, formatCost, WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import {
  formatBitRate,
  formatCount,
  formatDuration,
  formatNines,
  formatNumber,
  formatRatio,
  trimZeros,
  withLowerBound,
} from '../../src/analysis/format.js';
import { isSteps } from '../../src/analysis/history/transaction.js';
import type { OperationRow } from '../../src/analysis/results/result.js';
import type { Provenance } from '../../src/analysis/results/sweep.js';
import type { Json } from '../../src/kernel/json.js';
import { short } from '../../src/kernel/text.js';

/** Formatters for counts (`20 runs`), quantile names (`p99.9`) and percentages (`4.2 %`). */
export {
  formatCount as counted,
  formatQuantile as quantileName,
  formatShare as percent,
} from '../../src/analysis/format.js';
export { listed, short } from '../../src/kernel/text.js';

/** Three significant digits with thousands separators: `0.0123`, `41.2`, `1,230`. */
export function number(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  const size = Math.abs(value);
  if (size >= 1e15 || (size > 0 && size < 1e-6)) return value.toExponential(2);
  return trimZeros(formatNumber(value));
}

/** Durations of at least this many milliseconds are shown in larger units. */
const LONG_MS = 60_000;

/** A value with its unit: `41.2 ms`, `15.8 h`, `99.4 %`, `197 per s`. Ratios become percent with two decimals. */
export function quantity(value: number | null, unit: string): string {
  if (value === null) return '–';
  if (unit === 'ratio') return trimZeros(ratioText(value));
  if (unit === 'ms' && Math.abs(value) >= LONG_MS) return formatDuration(value * 1e6);
  if (unit === '1/s') return `${number(value)} per s`;
  if (unit === 'bytes/s') return formatBitRate(value);
  // Amounts of CPU and memory are settings, so they keep all digits.
  if (unit === 'cores')
    return Number.isInteger(value) ? formatCount(value, 'core') : `${Math.round(1000 * value)}m`;
  if (unit === 'MiB' && Number.isInteger(value)) return `${formatCount(value)} MiB`;
  const currency = currencyOf(unit);
  if (currency !== undefined) return formatCost(currency)(value);
  return unit === 'count' ? number(value) : `${number(value)} ${unit}`;
}

/** Shares close to 0 or 100 % keep the digits that count nines. */
function ratioText(value: number): string {
  if (value > 0.999 && value < 1) return formatNines(value);
  return Math.abs(value) < 0.0001
    ? formatRatio(Number(value.toFixed(7)), 2)
    : formatRatio(value < 0.1 ? Number(value.toFixed(4)) : value, 4);
}

/** Like `quantity`, but durations of a second or more are in seconds. */
export const brief = (value: number | null, unit: string): string =>
  unit === 'ms' && value !== null && value >= 1000 && value < LONG_MS
    ? `${number(value / 1000)} s`
    : quantity(value, unit);

/** Like `brief`, for the value of a metric, which may be only a lower bound. */
export const briefValue = (
  of: { readonly value: number | null; readonly isLowerBound?: true },
  unit: string,
): string => (of.value === null ? brief(null, unit) : withLowerBound(brief(of.value, unit), of));

/** A unit as it is written on an axis. */
export const unitText = (unit: string): string => (unit === 'ratio' ? '%' : unit === '1/s' ? 'per s' : unit);

/** The title of an axis on which ratios are drawn in percent: `lag(worker) (ms)`. */
export const withUnit = (name: string, unit: string): string =>
  unit === 'count' ? name : `${name} (${unitText(unit)})`;

/** Whether the name of a row's metric contains its group, as `lag(worker)` does. */
export const namesGroup = ({ metric, of }: { readonly metric: string; readonly of: string }): boolean =>
  of === WHOLE_SYSTEM || metric.includes(`(${of}`);

/** Formats a range with its unit, such as `49 to 53.1 ms`. */
export const range = (low: number, high: number, unit: string): string =>
  joinedRange((high >= LONG_MS ? brief : quantity)(low, unit), quantity(high, unit));

/** A range of two formatted values; a common unit is written once. */
export function joinedRange(low: string, high: string): string {
  const unit = / .*|\/month$/.exec(high)?.[0] ?? '';
  return `${unit !== '' && low.endsWith(unit) ? low.slice(0, -unit.length) : low} to ${high}`;
}

/** Seconds with only the necessary digits, at most `digits`: `10 s`, `10.35 s`, `10.4131 s`. */
export function seconds(value: number, digits = 3): string {
  return `${Number(value.toFixed(digits))} s`;
}

/** Summarises seeds, as in `seed 7`, `seeds 1–20 (20 runs)` or `seeds a, b, c, … (9 runs)`. */
export function seedsText(seeds: readonly string[]): string {
  if (seeds.length === 0) return 'no runs';
  if (seeds.length === 1) return `seed ${short(seeds[0]!, 40)}`;
  const first = Number(seeds[0]);
  const inOrder = Number.isInteger(first) && seeds.every((seed, i) => seed === String(first + i));
  const shown = seeds.slice(0, 3).map((seed) => short(seed, 24));
  const list = inOrder ? `${first}–${seeds.at(-1)}` : `${shown.join(', ')}${seeds.length > 3 ? ', …' : ''}`;
  return `seeds ${list} (${seeds.length} runs)`;
}

/** The scenario, seeds and version, shown on every chart. */
export function source({ scenario, seeds, version }: Source): string {
  return `${scenario} · ${typeof seeds === 'string' ? seeds : seedsText(seeds)} · foretell ${version}`;
}

/** Seeds as a list, or as text if there are too many. */
export type Source = Pick<Provenance, 'scenario' | 'version'> & {
  readonly seeds: readonly string[] | string;
};

/**
 * Shortens names to `length` characters by cutting out the middle, because names usually differ at the ends. Names that
 * would become equal are left unchanged.
 */
export function shortNames(names: readonly string[], length: number): string[] {
  const tail = Math.floor((length - 1) / 2);
  const cut = names.map((name) =>
    name.length <= length ? name : `${name.slice(0, length - 1 - tail)}…${name.slice(-tail)}`,
  );
  return cut.map((name, i) => (cut.indexOf(name) === cut.lastIndexOf(name) ? name : names[i]!));
}

/** Wraps lines to `width` characters; breaks longer words. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(/\s+/).filter((part) => part !== '')) {
    let rest = word;
    if (line !== '' && line.length + 1 + rest.length > width) {
      lines.push(line);
      line = '';
    }
    for (; rest.length > width; rest = rest.slice(width)) lines.push(rest.slice(0, width));
    line = line === '' ? rest : `${line} ${rest}`;
  }
  return line === '' ? lines : [...lines, line];
}

/** Formats a JSON value in at most 40 characters. Strings are shown without quotes. */
export function value(json: Json): string {
  return short(typeof json === 'string' ? json : JSON.stringify(json), 40);
}

/**
 * How an operation ended for its client. `no` is a valid negative result, such as a failed compare-and-set. Only `fail`
 * and `info` count as errors.
 */
export const endingOf = ({ outcome, no, degraded, restarted }: OperationRow) =>
  no ? 'no' : degraded ? 'fallback' : restarted ? 'restarted' : outcome;

/** Formats an operation, as in `write 3 := 471`, `read 3 → 471` or `cas 3 [1,2] → fail`. */
export function operationText(row: OperationRow): string {
  const steps = row.output ?? row.input;
  if (row.key === null && isSteps(steps)) {
    const text = short(steps.map(([f, ...rest]) => `${f}(${rest.map(value).join(', ')})`).join(' '), 80);
    return row.outcome === 'ok' ? text : `${text} → ${endingOf(row)}`;
  }
  const key = row.key === null ? '' : ` ${value(row.key)}`;
  const input = row.input === null ? '' : ` ${row.key === null ? '' : ':= '}${value(row.input)}`;
  const same = JSON.stringify(row.output) === JSON.stringify(row.input);
  const outputText =
    row.output !== null && !same ? ` → ${value(row.output)}` : row.input === null ? ' → nil' : '';
  const end = row.outcome === 'ok' ? outputText : ` → ${endingOf(row)}`;
  return `${row.operation}${key}${input}${end}`;
}

/** Names the client process of an operation, such as `app#7`. The `#` distinguishes it from a node such as `app/7`. */
export function processName(row: { readonly client: string; readonly process: number }): string {
  return `${row.client}#${row.process}`;
}

export const capital = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;

/** Selects at most `max` items, preferring those in `first`, and keeps their original order. */
export function atMost<T>(all: readonly T[], max: number, first: readonly T[]): readonly T[] {
  if (all.length <= max) return all;
  const known = new Set(all);
  const chosen = new Set([...new Set([...first.filter((each) => known.has(each)), ...all])].slice(0, max));
  return all.filter((each) => chosen.has(each));
}

export const MAXIMUM_REPORTED =
  'The metric is the worst case within a run. The value is met in 9 runs of 10, or in every run for a safety property.';
