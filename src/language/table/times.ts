/** Reads recorded times: dates that begin with the year, Unix times in any unit, and numbers in a given unit. */
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import { TableError } from './error.js';
import { type DecimalMark, numberOf } from './numbers.js';

const DATE =
  /^(\d{4})[-/](\d\d?)[-/](\d\d?)(?:[T ](\d\d?):(\d\d)(?::(\d\d)(?:[.,](\d+))?)? ?(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?(?: UTC)?)?$/i;
/** A spreadsheet shows and saves a long number with six digits. */
const ROUNDED = /^\d(?:[.,]\d{1,5})?e\+?\d+$/i;

export interface DateTime {
  /** Whole seconds since 1970. A date without a time zone is taken as UTC. */
  readonly seconds: number;
  readonly nanoseconds: number;
  readonly hasZone: boolean;
}

/** Reads `2026-01-31T12:00:00.5+01:00`, `2026/01/31 12:00` and the like. */
export function dateOf(text: string): DateTime | undefined {
  const match = DATE.exec(text);
  if (match === null) return undefined;
  const [, year, month = '', day = '', hour = '0', minute = '0', second = '0', fraction = '', zone] = match;
  const midnightMs = Date.UTC(Number(year), Number(month) - 1, Number(day));
  const isDay =
    +month >= 1 && +month <= 12 && +day >= 1 && midnightMs < Date.UTC(Number(year), Number(month));
  if (!isDay || +hour > 24 || +minute > 59 || +second > 60) return undefined;
  const [, sign = '+', hours = '0', minutes = '0'] = /([+-])(\d\d):?(\d\d)?/.exec(zone ?? '') ?? [];
  const offset = Number(sign + hours) * 60 + Number(sign + minutes);
  return {
    seconds: midnightMs / 1000 + (Number(hour) * 60 + Number(minute) - offset) * 60 + Number(second),
    nanoseconds: Number(fraction.padEnd(9, '0').slice(0, 9)),
    hasZone: zone !== undefined,
  };
}

/**
 * The unit of a time on a calendar in ns, by its magnitude, or `undefined` for a number that is too small for one.
 * Windows counts ticks of 100 ns from 1601, and .NET from the year 1. As Unix times in ns, these would be before 1991.
 */
export function calendarUnitOf(time: number): number | undefined {
  if ((time >= 1.16e17 && time < 1.5e17) || (time >= 6.2e17 && time < 6.6e17)) return 100;
  if (time >= 1e11) return time < 1e14 ? MILLISECOND : time < 1e17 ? 1000 : 1;
  return time >= 1e9 && time < 1e10 ? SECOND : undefined;
}

/**
 * Reads a time in seconds, or returns NaN.
 * @param unitOf gives the unit of a number in ns
 */
export function secondsOf(field: string, mark: DecimalMark, unitOf: (time: number) => number): number {
  const time = numberOf(field, mark);
  if (Number.isFinite(time)) {
    if (time >= 1e9 && ROUNDED.test(field))
      throw new TableError(`a spreadsheet has rounded the time ${field}; use the original file`);
    return time / (SECOND / unitOf(time));
  }
  const date = dateOf(field);
  return date === undefined ? Number.NaN : date.seconds + date.nanoseconds / SECOND;
}
