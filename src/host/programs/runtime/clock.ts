/** Clocks, and a time zone and locale that do not depend on the machine: UTC and en-US. */
/// <reference lib="esnext.temporal" />
import { countCall, define, defineLazy, stub, system, unsupported } from './border.js';

const RealDate = Date;
const { parse: realParse, UTC } = RealDate;

function now(): number {
  countCall();
  return system.now();
}

const ISO_LOCAL = /^[+-]?\d{4,6}-\d\d-\d\dT[\d:.]+$/;
const HAS_ZONE = /^[+-]?\d{4,6}(-\d\d){0,2}$|\dZ$|\b(UTC?|GMT|[ECMP][SD]T)\b|:\d\d(\.\d+)?\s*[+-]\d\d/i;

/** A text without a zone is in local time, which is UTC here. */
function parse(given: unknown): number {
  const text = String(given).trim();
  return realParse(HAS_ZONE.test(text) ? text : ISO_LOCAL.test(text) ? `${text}Z` : `${text} UTC`);
}

function SimulatedDate(...args: unknown[]): Date | string {
  if (new.target === undefined) return new RealDate(now()).toString();
  const [first] = args;
  const time =
    args.length === 0
      ? now()
      : args.length > 1
        ? UTC(...(args as [number]))
        : typeof first === 'string'
          ? parse(first)
          : first;
  return Reflect.construct(RealDate, [time], new.target);
}

const FIELDS = ['FullYear', 'Month', 'Date', 'Hours', 'Minutes', 'Seconds', 'Milliseconds'];
const LOCALE = 'en-US';

/** An empty list also means the default locale. */
const orDefault = (locale: unknown) =>
  locale === undefined || (Array.isArray(locale) && locale.length === 0) ? LOCALE : locale;

/** An option that is `undefined` also means the default time zone. */
const withZone = (options: unknown) => ({
  ...(options as object),
  timeZone: (options as Intl.DateTimeFormatOptions | undefined)?.timeZone ?? 'UTC',
});

/** Returns the date and the time in the format of `Date.prototype.toString`. */
function textsOf(date: Date): readonly string[] {
  const [weekday = '', day, month, year, time] = date.toUTCString().split(' ');
  if (time === undefined) return ['Invalid Date'];
  return [`${weekday.slice(0, 3)} ${month} ${day} ${year}`, `${time} GMT+0000 (Coordinated Universal Time)`];
}

/** Supplies the default locale to a method whose argument at `index` is the locale. */
function localise(prototype: object, name: string, index: number, inUtc = false): void {
  const real = Reflect.get(prototype, name);
  Reflect.set(prototype, name, function (this: unknown, ...args: unknown[]) {
    args[index] = orDefault(args[index]);
    if (inUtc) args[1] = withZone(args[1]);
    return Reflect.apply(real, this, args);
  });
}

function localisedIntl(intl: typeof Intl): typeof Intl {
  const { DateTimeFormat } = intl;
  const { formatToParts } = DateTimeFormat.prototype;
  const format = Object.getOwnPropertyDescriptor(DateTimeFormat.prototype, 'format')!.get!;
  Object.defineProperty(DateTimeFormat.prototype, 'format', {
    get() {
      return (date: unknown = now()) => format.call(this)(date);
    },
  });
  DateTimeFormat.prototype.formatToParts = function (date = now()) {
    return formatToParts.call(this, date);
  };
  for (const name of Object.getOwnPropertyNames(intl)) {
    const real = Reflect.get(intl, name);
    if (real.supportedLocalesOf === undefined) continue;
    const complete = ([locale, options]: unknown[]) => [
      orDefault(locale),
      real === DateTimeFormat ? withZone(options) : options,
    ];
    const wrapped = new Proxy(real, {
      apply: (target, self, args) => Reflect.apply(target, self, complete(args)),
      construct: (target, args, subclass) => Reflect.construct(target, complete(args), subclass),
    });
    define(intl, { [name]: wrapped });
  }
  return intl;
}

const TEMPORAL_TYPES = [
  'Duration',
  'Instant',
  'PlainDate',
  'PlainDateTime',
  'PlainMonthDay',
  'PlainTime',
  'PlainYearMonth',
  'ZonedDateTime',
] as const;

function installTemporal(): void {
  const instant = () => Temporal.Instant.fromEpochMilliseconds(now());
  const zoned = (zone: Temporal.TimeZoneLike = 'UTC') => instant().toZonedDateTimeISO(zone);
  define(Temporal.Now, {
    instant,
    timeZoneId: () => 'UTC',
    zonedDateTimeISO: zoned,
    plainDateTimeISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainDateTime(),
    plainDateISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainDate(),
    plainTimeISO: (zone?: Temporal.TimeZoneLike) => zoned(zone).toPlainTime(),
  });
  // A `ZonedDateTime` has its own time zone, and rejects the option.
  for (const name of TEMPORAL_TYPES)
    localise(Temporal[name].prototype, 'toLocaleString', 0, name !== 'ZonedDateTime');
}

/**
 * V8 creates `Temporal` when one of these two properties is read or redefined, which takes about half as long as
 * creating the context. Deleting them avoids that cost for the programs that do not need it.
 */
function removeTemporal(): void {
  Reflect.deleteProperty(globalThis, 'Temporal');
  Reflect.deleteProperty(RealDate.prototype, 'toTemporalInstant');
  defineLazy(globalThis, 'Temporal', () => unsupported('Temporal by a computed name'));
  define(RealDate.prototype, { toTemporalInstant: stub('toTemporalInstant by a computed name') });
}

export function installClock(): void {
  const { prototype } = RealDate;
  const methods = prototype as unknown as Record<string, unknown>;
  for (const field of FIELDS) {
    methods[`get${field}`] = methods[`getUTC${field}`];
    methods[`set${field}`] = methods[`setUTC${field}`];
  }
  Object.assign(prototype, {
    constructor: SimulatedDate,
    getDay: prototype.getUTCDay,
    getTimezoneOffset: () => 0,
    toString(this: Date) {
      return textsOf(this).join(' ');
    },
    toDateString(this: Date) {
      return textsOf(this)[0];
    },
    toTimeString(this: Date) {
      return textsOf(this).at(-1);
    },
  });
  for (const name of ['toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'])
    localise(prototype, name, 0, true);
  localise(Number.prototype, 'toLocaleString', 0);
  localise(BigInt.prototype, 'toLocaleString', 0);
  localise(String.prototype, 'localeCompare', 1);
  for (const name of ['toLocaleLowerCase', 'toLocaleUpperCase']) localise(String.prototype, name, 0);
  SimulatedDate.prototype = prototype;
  define(SimulatedDate, { name: 'Date', now, parse, UTC });
  define(globalThis, { Date: SimulatedDate });
  const intl = Intl;
  defineLazy(globalThis, 'Intl', () => localisedIntl(intl));
  if (system.namesTemporal) installTemporal();
  else removeTemporal();
}

/** Nanoseconds since the process started. */
export function uptime(): number {
  countCall();
  return system.uptime();
}
