/** Values over time, in a fixed number of windows, so that memory does not grow with the run. */
import type { Instant } from '../../kernel/time.js';

export const WINDOWS = 240;
/** Work that takes more than this share of the run's duration may be stuck. */
export const STUCK = 0.05;
/** The maximum number of distinct keys that are counted. A limit is needed because error messages are free text. */
const KEYS_MAX = 200;

/** The measured part of a run. */
export interface Period {
  readonly warmUp: Instant;
  readonly duration: Instant;
}

export const isMeasured = ({ warmUp, duration }: Period, at: Instant): boolean =>
  at >= warmUp && at < duration;

export interface Window {
  /** Number of values, or length of time. */
  weight: number;
  sum: number;
  peak: number;
  /** The time of the first value that is at least twice the mean so far. It orders events within one window. */
  onset: Instant | undefined;
  /** The earliest start of the operations that have added to the sum. */
  began: Instant;
  /** A breakdown of the sum by error or by hop, in order of first appearance. */
  causes: Map<string, number> | undefined;
}

export interface Series {
  /** Length of a window, ns. */
  readonly width: number;
  /** Windows without values are missing. */
  readonly windows: (Window | undefined)[];
  weight: number;
  sum: number;
  /** For the outcomes of client operations, the same values by the intended arrival of their operations. */
  readonly byArrival: Series | undefined;
}

export const widthOf = ({ duration }: Period): number => Math.ceil(duration / WINDOWS);

export const createSeries = (period: Period, byArrival?: Series): Series => ({
  width: widthOf(period),
  windows: [],
  weight: 0,
  sum: 0,
  byArrival,
});

/** Returns the window that contains `at`, or `undefined` if `at` is after the end of the run. */
export function windowAt({ width, windows }: Series, at: Instant): Window | undefined {
  const index = Math.floor(at / width);
  if (index >= WINDOWS) return undefined;
  windows[index] ??= { weight: 0, sum: 0, peak: 0, onset: undefined, began: Infinity, causes: undefined };
  return windows[index];
}

/** @param weight the number of values that this one represents, if it comes from a sample */
export function addValue(series: Series, at: Instant, value: number, cause?: string, weight = 1): void {
  const window = windowAt(series, at);
  if (window === undefined) return;
  if (value > 0 && value * series.weight >= 2 * series.sum) window.onset ??= at;
  window.weight += weight;
  window.sum += value * weight;
  series.weight += weight;
  series.sum += value * weight;
  if (cause !== undefined) addCause(window, cause, value * weight);
}

/** Adds the outcome of an operation that arrived at `began`, and is known at `at`. */
export function addOutcome(series: Series, began: Instant, at: Instant, value: number, cause?: string): void {
  const window = windowAt(series, at);
  if (window === undefined) return;
  if (value > 0) window.began = Math.min(window.began, began);
  addValue(series, at, value, cause);
  addValue(series.byArrival!, began, value);
}

export function addCause(window: Window | undefined, cause: string, amount: number): void {
  if (window === undefined) return;
  window.causes ??= new Map();
  addBounded(window.causes, cause, amount);
}

export function addTo<K>(sums: Map<K, number>, key: K, amount: number): void {
  sums.set(key, (sums.get(key) ?? 0) + amount);
}

export const addBounded = (sums: Map<string, number>, key: string, amount: number): void =>
  addTo(sums, sums.size < KEYS_MAX || sums.has(key) ? key : 'others', amount);

/** A quotient that is 0 if there is nothing to divide by. */
export const ratio = (part: number, whole: number): number => (whole === 0 ? 0 : part / whole);
