/**
 * Converts recorded times to nanoseconds. A time may be a number or text, may count from 1970 or from the start of a
 * test, and may be in seconds, milliseconds, microseconds or nanoseconds.
 *
 * If the unit is not stated, it is inferred. A Unix timestamp and its unit can be recognised by their magnitude.
 * Times since the start of a test are assumed to be nanoseconds, as in Jepsen, or seconds if they are fractional.
 */
import { dateOf } from '../../language/table/times.js';
import { formatDuration } from '../format.js';
import type { HistoryEvent, Json } from './history.js';

export const TIME_UNITS = ['s', 'ms', 'us', 'ns'] as const;
export type TimeUnit = (typeof TIME_UNITS)[number];

const PER_SECOND: { readonly [unit in TimeUnit]: number } = { s: 1, ms: 1e3, us: 1e6, ns: 1e9 };
const NAMES: { readonly [unit in TimeUnit]: string } = {
  s: 'seconds',
  ms: 'milliseconds',
  us: 'microseconds',
  ns: 'nanoseconds',
};

/** A recorded time, with its digits if a double cannot hold them all. */
export interface RawTime {
  readonly value: number;
  readonly digits?: string;
  /** The unit, if the name of the field or the notation states it. */
  readonly unit?: TimeUnit;
}

export interface Times {
  /** The times in nanoseconds, with 0 for a missing time. Times since 1970 are made relative to the first time. */
  readonly at: readonly number[];
  readonly notes: readonly string[];
  /** A warning that the inferred unit may be wrong. */
  readonly warning?: string;
}

/** Extracts an event's time. Returns `none` if the event has no time, and `undefined` if the time is invalid. */
export function timeIn(fields: { readonly [name: string]: Json }): RawTime | 'none' | undefined {
  const named = fields.time === undefined ? TIME_UNITS.find((unit) => `time_${unit}` in fields) : undefined;
  const time = (named === undefined ? fields.time : fields[`time_${named}`]) ?? null;
  const unit = named === undefined ? {} : { unit: named };
  if (time === null) return 'none';
  if (typeof time === 'number') return { value: time, ...unit };
  if (typeof time !== 'string') return undefined;
  if (/^-?\d+(\.\d+)?$/.test(time)) return { value: Number(time), digits: time, ...unit };
  return instantOf(time);
}

/** Parses `2026-12-18T17:35:24.123456Z`, or with an offset. Without a zone the time is ambiguous. */
function instantOf(text: string): RawTime | undefined {
  const { seconds = -1, nanoseconds, hasZone } = dateOf(text) ?? {};
  if (!hasZone || seconds < 0) return undefined;
  return { value: seconds * 1e9, digits: `${seconds}${String(nanoseconds).padStart(9, '0')}`, unit: 'ns' };
}

/** The range of plausible Unix timestamps in seconds, from 2008 to 2036. */
const EPOCH = { from: 1.2e9, to: 2.1e9 };
/** For each unit, the longest plausible test in seconds. Times that span more are not treated as Unix timestamps. */
const TEST_SECONDS: { readonly [unit in TimeUnit]: number } = { s: 1e5, ms: 3e6, us: 3e7, ns: 3e7 };

const isEpoch = (seconds: number): boolean => seconds >= EPOCH.from && seconds < EPOCH.to;
/** Whether the value is a date or a Unix time, unlike a logical timestamp. */
export function isDate(value: Json | undefined): boolean {
  const time = timeIn({ time: value ?? null });
  return typeof time === 'object' && epochUnitOf(time.value) !== undefined;
}

const epochUnitOf = (value: number): TimeUnit | undefined =>
  TIME_UNITS.find((unit) => isEpoch(value / PER_SECOND[unit]));

/** @param stated the unit of all numeric times, if the user specified it */
export function readTimes(raws: readonly (RawTime | undefined)[], stated: TimeUnit | undefined): Times {
  const open = raws.filter((raw) => raw !== undefined && raw.unit === undefined && stated === undefined);
  const since1970 = areSince1970(open as readonly RawTime[]);
  const fractions = open.some((raw) => !Number.isInteger(raw!.value));
  const relative = fractions ? 's' : 'ns';
  const unitOf = (raw: RawTime) =>
    raw.unit ?? stated ?? (since1970 ? (epochUnitOf(raw.value) ?? relative) : relative);
  const instants = raws.map((raw) => (raw === undefined ? undefined : split(raw, unitOf(raw))));
  let first = Infinity;
  let last = -Infinity;
  for (const instant of instants) {
    if (instant === undefined) continue;
    first = Math.min(first, instant.seconds);
    last = Math.max(last, instant.seconds);
  }
  if (isEpoch(last) && !isEpoch(first)) {
    const why = 'some times are Unix timestamps and others are not, so all times were ignored';
    return { at: raws.map(() => 0), notes: [why], warning: why };
  }
  const start = isEpoch(first) ? first : 0;
  const at = instants.map((one) => (one === undefined ? 0 : (one.seconds - start) * 1e9 + one.nanoseconds));
  if (open.length === 0) return { at, notes: [] };
  if (since1970) {
    const units = TIME_UNITS.filter((unit) => open.some((raw) => epochUnitOf(raw!.value) === unit));
    return {
      at,
      notes: [`times were interpreted as ${units.map((unit) => NAMES[unit]).join(' and ')} since 1970`],
    };
  }
  return fractions ? { at, ...guessed('seconds, because they have fractional parts') } : { at, notes: [] };
}

const guessed = (what: string) => {
  const warning = `times were interpreted as ${what}; if that is wrong, set --time-unit`;
  return { notes: [warning], warning };
};

function areSince1970(raws: readonly RawTime[]): boolean {
  let first = Infinity;
  let last = -Infinity;
  let longest = Infinity;
  for (const { value } of raws) {
    const unit = epochUnitOf(value);
    if (unit === undefined) return false;
    const seconds = value / PER_SECOND[unit];
    first = Math.min(first, seconds);
    last = Math.max(last, seconds);
    longest = Math.min(longest, TEST_SECONDS[unit]);
  }
  return last > first && last - first <= longest;
}

/** Whole seconds and the remaining nanoseconds, to keep the precision of times since 1970. */
function split({ value, digits }: RawTime, unit: TimeUnit): { seconds: number; nanoseconds: number } {
  if (digits !== undefined && unit === 'ns' && /^\d{10,}$/.test(digits))
    return { seconds: Number(digits.slice(0, -9)), nanoseconds: Number(digits.slice(-9)) };
  const seconds = Math.floor(value / PER_SECOND[unit]);
  return {
    seconds,
    nanoseconds: Math.round((value - seconds * PER_SECOND[unit]) * (1e9 / PER_SECOND[unit])),
  };
}

/** Minimum latency over a network, in ns. */
const LATENCY_MIN = 2000;

/** Warns if reading the times as nanoseconds makes the median latency implausibly short. */
export function warnOfNanoseconds(events: readonly HistoryEvent[]): Pick<Times, 'notes' | 'warning'> {
  const invoked = new Map<number | string, number>();
  const took: number[] = [];
  for (const { process, type, time } of events) {
    if (type === 'invoke') invoked.set(process, time);
    else if (type === 'ok' && invoked.has(process)) took.push(time - invoked.get(process)!);
  }
  const median = took.sort((a, b) => a - b)[took.length >> 1];
  if (median === undefined || median >= LATENCY_MIN || took.at(-1) === 0) return { notes: [] };
  return guessed(`nanoseconds, which makes the median latency only ${formatDuration(median)}`);
}
