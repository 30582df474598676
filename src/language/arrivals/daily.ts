/**
 * Daily traffic: Poisson arrivals at a rate that rises to one peak per day.
 *
 * The rate follows a wrapped Cauchy density (Mardia and Jupp, Directional Statistics, 2000, §3.5.7). Its mean, its
 * maximum (mean × peak) and its minimum (mean / peak) are exact, and its integral can be inverted in closed form.
 */
import { atan2, cos, log1p, sin } from '../../kernel/math.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { andThen, bind, type Call, numberOf, quantityOf, wholeOf } from '../arguments.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import { durationNotation, notation } from '../quantity-format.js';
import { readValue } from '../read-value.js';
import type { ArrivalProcess, NextArrival } from './process.js';

export const DAY: Duration = 86_400 * SECOND;

export interface Daily {
  readonly kind: 'daily';
  /** Operations per second, averaged over a day. */
  readonly mean: number;
  /** Present if the mean was stated as daily users and the requests of each. */
  readonly users?: { readonly count: number; readonly requests: number };
  /** The highest rate divided by the mean. */
  readonly peak: number;
  /** The time of day of the peak, since midnight. */
  readonly at: Duration;
  /** The simulated time that one day takes. The parser of scenarios gives all client groups the same value. */
  readonly day?: Duration;
  /** The time of day at which the run starts. The parser of scenarios gives all client groups the same value. */
  readonly start?: Duration;
}

const EXAMPLE = 'daily(2000/s, peak=3, at=20:00)';
const BY_USERS = 'daily(users=2M, requests=50, peak=3)';
const NOON = DAY / 2;
const PEAK_MAX = 1000;
const USERS_MAX = 10_000_000_000;

export const daily: ArrivalProcess<Daily> = {
  name: 'daily',
  about:
    'Poisson arrivals with a daily cycle. The first argument is the mean rate over a day. In its place, users=2M, requests=50 states the daily users and the requests of each user per day. The rate rises to peak times the mean at the given time of day (default 12:00), and falls to the mean divided by peak twelve hours later. A run shorter than a day is centred on the peak, unless start=08:00 sets the time of day at which it starts. With day=10min, a whole day passes in ten simulated minutes.',
  example: EXAMPLE,
  read,
  print: ({ mean, users, peak, at, day = DAY, start }) =>
    `daily(${[
      users === undefined ? notation('rate', mean) : `users=${users.count}, requests=${users.requests}`,
      `peak=${peak}`,
      `at=${timeNotation(at)}`,
      ...(day === DAY ? [] : [`day=${durationNotation(day)}`]),
      ...(start === undefined ? [] : [`start=${timeNotation(start)}`]),
    ].join(', ')})`,
  next,
};

/** States the load as a mean rate, which can then be changed. */
export const withoutUsers = ({ users: _, ...arrivals }: Daily): Daily => arrivals;

/** The rate at an instant of the run, in operations per second. */
export function dailyRate(arrivals: Daily, at: Instant): number {
  return rateAfterPeak(daysAfterPeak(arrivals, at), arrivals.peak, arrivals.mean);
}

function rateAfterPeak(days: number, peak: number, mean = 1): number {
  const sine = sin(Math.PI * (days - Math.round(days)));
  return (mean * peak) / (1 + (peak * peak - 1) * sine * sine);
}

/** The first instant from `from` on at which the rate is at its peak. */
export function nextPeak(arrivals: Daily, from: Instant): Instant {
  const days = daysAfterPeak(arrivals, from);
  return from + Math.round((Math.ceil(days) - days) * (arrivals.day ?? DAY));
}

const daysAfterPeak = ({ at: peakAt, day = DAY, start = peakAt }: Daily, at: Instant): number =>
  (start - peakAt) / DAY + at / day;

/**
 * The integral of the rate from a peak until `days` later, in units of one day's traffic. With `1 / peak` in place of
 * `peak`, the function is its own inverse.
 */
function trafficUntil(days: number, peak: number): number {
  const whole = Math.round(days);
  const angle = Math.PI * (days - whole);
  return whole + atan2(peak * sin(angle), cos(angle)) / Math.PI;
}

/** The pieces of a day's traffic for each unit of `peak`. With this many, the error of an arrival is below a nanosecond. */
const PIECES = 4096;

/**
 * The inverse of {@link trafficUntil}, by cubic Hermite interpolation. The closed form would take a tenth of the time of a request.
 * The fields describe the latest piece.
 */
class Inverse {
  private readonly pieces: number;
  private piece = Number.NaN;
  private start = Number.NaN;
  private slope = Number.NaN;
  private square = Number.NaN;
  private cube = Number.NaN;

  constructor(private readonly peak: number) {
    this.pieces = PIECES * Math.ceil(peak);
  }

  daysFor(traffic: number): number {
    const place = traffic * this.pieces;
    if (Math.floor(place) !== this.piece) this.fit(Math.floor(place));
    const x = place - this.piece;
    return this.start + x * (this.slope + x * (this.square + x * this.cube));
  }

  private fit(piece: number): void {
    const { pieces, peak } = this;
    const endSlope = rateAfterPeak((piece + 1) / pieces, 1 / peak) / pieces;
    this.piece = piece;
    this.start = trafficUntil(piece / pieces, 1 / peak);
    this.slope = rateAfterPeak(piece / pieces, 1 / peak) / pieces;
    const rise = trafficUntil((piece + 1) / pieces, 1 / peak) - this.start;
    this.square = 3 * rise - 2 * this.slope - endSlope;
    this.cube = this.slope + endSlope - 2 * rise;
  }
}

/** Inverts the integral of the rate (Law, Simulation Modeling and Analysis, 5th ed., §8.6.2). */
function next(arrivals: Daily, draw: Stream): NextArrival {
  const { mean, peak, day = DAY } = arrivals;
  const perDay = (mean * day) / SECOND;
  const origin = daysAfterPeak(arrivals, 0);
  const inverse = new Inverse(peak);
  let traffic: number | undefined;
  return (previous) => {
    traffic ??= trafficUntil(daysAfterPeak(arrivals, previous), peak);
    traffic -= log1p(-draw()) / perDay;
    return Math.max(previous, Math.round((inverse.daysFor(traffic) - origin) * day));
  };
}

function read(call: Call): Read<Daily> {
  const hasUsers = call.args.some(({ name }) => name === 'users' || name === 'requests');
  const required = hasUsers ? ['users', 'requests', 'peak'] : ['mean', 'peak'];
  const names = [...required, 'at', 'day', 'start'];
  return andThen(bind(call, names, required.length, hasUsers ? BY_USERS : EXAMPLE), (bound) => {
    const values: Record<string, number> = { at: NOON };
    for (const [name, given] of bound) {
      const value = READERS[name]!(given);
      if (!value.ok) return value;
      values[name] = value.value;
    }
    const { users: count, requests, ...rest } = values;
    const byUsers = hasUsers && { mean: (count! * requests! * SECOND) / DAY, users: { count, requests } };
    return ok({ kind: 'daily', ...byUsers, ...rest } as Daily);
  });
}

const READERS: Readonly<Record<string, (given: Expression) => Read<number>>> = {
  mean: (given) => quantityOf(given, 'rate', { positive: true }),
  users: (given) => wholeOf(given, 'a number of daily users', 1, USERS_MAX),
  requests: (given) => numberOf(given, 'a number of requests per user and day', 0),
  peak: readPeak,
  at: readTimeOfDay,
  day: (given) => quantityOf(given, 'duration', { positive: true }),
  start: readTimeOfDay,
};

function readPeak(given: Expression): Read<number> {
  const peak = readValue(given, { kind: 'number', min: 1, max: PEAK_MAX }, { name: 'peak' });
  const hint = 'peak is the highest rate divided by the mean rate, as in peak=3';
  return peak.ok ? peak : fail(given, `a peak factor from 1 to ${PEAK_MAX}`, show(given), hint);
}

/** Parses `20:00`, `19:59:30`, or a time since midnight such as `20h`. */
function readTimeOfDay(given: Expression): Read<Duration> {
  const clock = /^(\d{1,2}):([0-5]\d)(?::([0-5]\d))?$/.exec(show(given).replaceAll('"', ''));
  const [hours, minutes, seconds] = [1, 2, 3].map((i) => Number(clock?.[i] ?? 0));
  const time = clock
    ? ok(((hours! * 60 + minutes!) * 60 + seconds!) * SECOND)
    : quantityOf(given, 'duration');
  if (time.ok && time.value <= DAY) return ok(time.value % DAY);
  return fail(given, 'a time of day from 00:00 to 24:00', show(given), 'write 8 pm as 20:00 or 20h');
}

/** Formats a time of day exactly. */
export function timeNotation(time: Duration): string {
  if (time % SECOND !== 0) return durationNotation(time);
  const seconds = time / SECOND;
  const parts = [seconds / 3600, (seconds / 60) % 60, ...(seconds % 60 === 0 ? [] : [seconds % 60])];
  return parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
}
