/** Arrivals at given instants, such as those of a log. */
import type { Instant } from '../../kernel/time.js';
import { andThen } from '../arguments.js';
import { type FieldReader, quantityIn, valuesOf } from '../data-file.js';
import { fail, ok } from '../expression.js';
import { durationNotation } from '../quantity-format.js';
import { TableError } from '../table/error.js';
import { calendarUnitOf, secondsOf } from '../table/times.js';
import type { ArrivalProcess } from './process.js';

export interface Trace {
  readonly kind: 'trace';
  readonly at: readonly Instant[];
}

const TIME_TITLE = /^@?(time|date|start|ts$)|(^|_)at$/;

export const trace: ArrivalProcess<Trace> = {
  name: 'trace',
  about:
    'Arrivals at recorded times, from a table or from a list such as [1s, 2s]. Dates and Unix times count from the first one. If other numbers have no unit, add one, as in unit=ms. If the table has several columns, choose one, as in column=time.',
  example: 'trace("arrivals.txt")',
  read: (call, { readFile }) =>
    andThen(valuesOf(call, 'duration', readFile, { usual: TIME_TITLE, readField: instantReader() }), (at) => {
      const fall = at.findIndex((value, index) => index > 0 && value < at[index - 1]!);
      return fall < 0
        ? ok({ kind: 'trace', at })
        : fail(call, 'instants in ascending order', `value ${fall + 1} is before value ${fall}`);
    }),
  print: ({ at }) => `trace([${at.map(durationNotation).join(', ')}])`,
  // Instants before the clients start are skipped.
  next({ at }) {
    const inOrder = at.toSorted((a, b) => a - b);
    let i = 0;
    return (previous) => {
      while (i < inOrder.length && inOrder[i]! < previous) i++;
      return inOrder[i++];
    };
  },
};

/**
 * Reads times since the start, or times on a calendar if the first one is. Those count from the first, to the microsecond.
 * A time on a calendar lies beyond the end of virtual time, so no time since the start is taken for one.
 */
function instantReader(): FieldReader {
  /** The first time in seconds since 1970, or NaN if the times count from the start. */
  let origin: number | undefined;
  return (field, notation) => {
    const { unit, mark } = notation;
    const unitOf = (time: number): number => {
      const inferred = calendarUnitOf(time) ?? Number.NaN;
      return unit === undefined || quantityIn('1', 'duration', notation) === inferred ? inferred : Number.NaN;
    };
    origin ??= secondsOf(field, mark, unitOf);
    if (Number.isNaN(origin) && /\d[:/-]\d/.test(field))
      throw new TableError(`"${field}" is not a date that begins with the year, as in 2026-01-31T12:00:00Z`);
    if (Number.isNaN(origin)) return quantityIn(field, 'duration', notation);
    const micros = Math.round((secondsOf(field, mark, unitOf) - origin) * 1e6);
    if (Number.isNaN(micros))
      throw new TableError(`"${field}" is not a date or a Unix time, as the first one is`);
    if (micros < 0) throw new TableError(`"${field}" is before the first time; sort the rows by time`);
    return quantityIn(String(micros), 'duration', { unit: 'us', mark });
  };
}
