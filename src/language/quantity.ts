/**
 * Parses quantities (`20ms`, `500/s`, `1%`, `64KiB`, `10MiB/s`) into one unit per kind. It also reads them as Foretell
 * prints them (`1,200/s`, `99.9 %`) and as they are spoken (`1000 rps`, `1h30m`).
 *
 * Returns a number or a problem; the caller adds the position in the file.
 */
import { END_OF_TIME } from '../kernel/time.js';
import { GROUPED } from './large-number.js';

/** What a quantity measures. Units of the values: ns, ratio 0..1, per second, bytes, bytes per second. */
export type QuantityKind = 'duration' | 'ratio' | 'rate' | 'size' | 'bandwidth';

/** The kinds of quantity that can be parsed. Unlike a `duration`, a `time` may be fractional and exceed 104 days. */
export type ReadKind = QuantityKind | 'time';

/** What is wrong with a text, as the parts of an error message. */
export interface QuantityProblem {
  readonly expected: string;
  readonly received: string;
  readonly hint: string | undefined;
  /** Set if the language does not have the name. A search for it may then replace the hint. */
  readonly unknown?: UnknownName | undefined;
  /** Set if the value is valid, but other settings leave it without effect. */
  readonly hasNoEffect?: boolean | undefined;
}

export interface UnknownName {
  readonly kind: 'key' | 'keyword' | 'step' | 'expectation' | 'fault' | 'model';
  readonly name: string;
}

export type QuantityResult =
  { readonly ok: true; readonly value: number } | { readonly ok: false; readonly problem: QuantityProblem };

/** A unit: the number written is multiplied by a power of ten and a factor. */
interface Unit {
  /**
   * A decimal exponent. It is applied to the number's text rather than by multiplication, so that 99.9% is exactly
   * 0.999.
   */
  readonly ten?: number;
  readonly times?: number;
  readonly over?: number;
}

interface Kind {
  readonly expected: string;
  readonly units: ReadonlyMap<string, Unit>;
  /** Units to suggest when none is given. */
  readonly suggest: readonly string[];
  /** Whether the value is rounded to a whole number. */
  readonly whole: boolean;
  readonly max: number;
  readonly tooLarge: string;
}

const DURATION_UNITS = new Map<string, Unit>([
  ['ns', {}],
  ['us', { ten: 3 }],
  ['µs', { ten: 3 }],
  ['μs', { ten: 3 }],
  ['ms', { ten: 6 }],
  ['s', { ten: 9 }],
  ['m', { times: 60e9 }],
  ['min', { times: 60e9 }],
  ['h', { times: 3600e9 }],
  ['d', { times: 86_400e9 }],
]);

const SIZE_UNITS = new Map<string, Unit>([
  ['B', {}],
  ['kB', { ten: 3 }],
  ['KB', { ten: 3 }],
  ['MB', { ten: 6 }],
  ['GB', { ten: 9 }],
  ['TB', { ten: 12 }],
  ['PB', { ten: 15 }],
  ['KiB', { times: 1024 }],
  ['MiB', { times: 1024 * 1024 }],
  ['GiB', { times: 1024 * 1024 * 1024 }],
  ['TiB', { times: 1024 * 1024 * 1024 * 1024 }],
  ['PiB', { times: 1024 * 1024 * 1024 * 1024 * 1024 }],
]);

const RATE_UNITS = new Map<string, Unit>([
  ['/s', {}],
  ['k/s', { ten: 3 }],
  ['M/s', { ten: 6 }],
  ['/ms', { ten: 3 }],
  ['/min', { over: 60 }],
  ['/m', { over: 60 }],
  ['/h', { over: 3600 }],
  ['/d', { over: 86_400 }],
]);

const BANDWIDTH_UNITS = new Map<string, Unit>([
  ...[...SIZE_UNITS].map(([name, unit]) => [`${name}/s`, unit] as const),
  ['bit/s', { over: 8 }],
  ['kbit/s', { times: 125 }],
  ['Mbit/s', { times: 125e3 }],
  ['Gbit/s', { times: 125e6 }],
  ['Tbit/s', { times: 125e9 }],
  ['kbps', { times: 125 }],
  ['Mbps', { times: 125e3 }],
  ['Gbps', { times: 125e6 }],
]);

const RATIO_UNITS = new Map<string, Unit>([
  ['', {}],
  ['%', { ten: -2 }],
  ['ppm', { ten: -6 }],
]);

const KINDS: Readonly<Record<ReadKind, Kind>> = {
  duration: {
    expected: 'a duration such as 20ms, 1.5s or 2min',
    units: DURATION_UNITS,
    suggest: ['ms', 's'],
    whole: true,
    max: END_OF_TIME,
    tooLarge: 'virtual time ends after 104 days',
  },
  time: {
    expected: 'a duration such as 20ms, 1.5s or 2min',
    units: new Map([...DURATION_UNITS, ['w', { times: 7 * 86_400e9 }], ['y', { times: 365 * 86_400e9 }]]),
    suggest: ['ms', 's'],
    whole: false,
    max: 1e30,
    tooLarge: 'the longest time is 1e21 s',
  },
  ratio: {
    expected: 'a share between 0 and 1, such as 1% or 0.01',
    units: RATIO_UNITS,
    suggest: ['%'],
    whole: false,
    max: 1,
    tooLarge: 'a share cannot be more than 100%',
  },
  rate: {
    expected: 'a rate such as 500/s or 30/min',
    units: RATE_UNITS,
    suggest: ['/s', '/min'],
    whole: false,
    max: 1e12,
    tooLarge: 'the largest rate is 1e12/s',
  },
  size: {
    expected: 'a size such as 100B, 64KiB or 1MB',
    units: SIZE_UNITS,
    suggest: ['B', 'KiB'],
    whole: true,
    max: Number.MAX_SAFE_INTEGER,
    tooLarge: 'the largest size is 2^53 bytes',
  },
  bandwidth: {
    expected: 'a bandwidth such as 10MiB/s or 1Gbit/s',
    units: BANDWIDTH_UNITS,
    suggest: ['MB/s', 'Mbit/s'],
    whole: false,
    max: 1e18,
    tooLarge: 'the largest bandwidth is 1e18B/s; write unlimited for no limit',
  },
};

/** The other spellings of each unit. */
const SPELLINGS: Readonly<Record<string, readonly string[]>> = {
  ms: ['msec', 'millis', 'millisecond', 'milliseconds'],
  s: ['sec', 'secs', 'second', 'seconds'],
  min: ['mins', 'minute', 'minutes'],
  h: ['hr', 'hour', 'hours'],
  d: ['day', 'days'],
  w: ['week', 'weeks'],
  y: ['year', 'years'],
  '%': ['percent'],
  B: ['byte', 'bytes'],
  '/s': ['/sec', '/second', 'req/s', 'ops/s', 'rps', 'RPS', 'qps', 'QPS', 'tps', 'TPS'],
  '/min': ['/minute', 'req/min', 'rpm', 'RPM'],
  '/h': ['/hour'],
  '/d': ['/day'],
};

const STANDARD: ReadonlyMap<string, string> = new Map([
  ...Object.entries(SPELLINGS).flatMap(([unit, others]) => others.map((other) => [other, unit] as const)),
  ...['k', 'M'].flatMap((prefix) =>
    SPELLINGS['/s']!.map((other) => [prefix + other, `${prefix}/s`] as const),
  ),
]);

/** The standard spelling of a unit: `k/s` for `k rps`. */
export function standardUnit(written: string): string {
  const unit = written.replace(/^([kM])\s(?=.*(?:\/|ps$))/i, '$1');
  return STANDARD.get(unit) ?? unit;
}

/** Regular expression for all spellings of the units of these kinds. The longest come first. */
export function unitPattern(...kinds: readonly ReadKind[]): string {
  const units = kinds.flatMap(unitsOf).filter(Boolean);
  const others = [...STANDARD].flatMap(([other, unit]) => (units.includes(unit) ? [other] : []));
  return [...new Set([...units, ...others])].sort((a, b) => b.length - a.length).join('|');
}

const NUMBER = new RegExp(
  String.raw`^([+-]?(?:(?:${GROUPED}(?!\d)|\d+)(?:\.\d*)?|\.\d+))(?:[eE]([+-]?\d{1,4}))?\s*(.*)$`,
);
/** A duration of several parts, such as `1h30m`, and one of its parts. */
const SUM = /^(?:\d+(?:\.\d+)? ?[a-zµμ]+ ?){2,}$/;
const PART = /([\d.]+) ?([a-zµμ]+)/g;
/** The maximum length of a quantity's text. The limit keeps error messages short. */
const LONGEST = 60;

/** What an error message expects for this kind: `a duration such as 20ms, 1.5s or 2min`. */
export const expectedQuantity = (kind: ReadKind): string => KINDS[kind].expected;

/** The units of a kind, as written. */
export const unitsOf = (kind: ReadKind): readonly string[] => [...KINDS[kind].units.keys()];

/**
 * Parses a quantity. Durations and sizes are rounded to whole ns and bytes. A unit is required, except for zero and for
 * ratios. Negative values are rejected unless `signed` is set. A signed ratio, such as a clock drift, may also exceed 1.
 * So may a ratio with a `max`, such as a CPU usage of several cores.
 */
export function parseQuantity(
  kind: ReadKind,
  text: string,
  options: { readonly signed?: boolean; readonly max?: number | undefined } = {},
): QuantityResult {
  const spec = KINDS[kind];
  const written = text.trim();
  const problem = (hint: string | undefined, expected = spec.expected): QuantityResult => ({
    ok: false,
    problem: { expected, received: shown(written), hint },
  });
  if (kind === 'bandwidth' && written === 'unlimited') return { ok: true, value: Infinity };
  const match = NUMBER.exec(written);
  if (written.length > LONGEST || match === null) return problem(undefined);
  const [, grouped = '', exponent = '0', unitText = ''] = match;
  const digits = grouped.replaceAll(',', '');
  const sum = kind === 'duration' || kind === 'time' ? sumOf(written, spec) : undefined;
  if (sum !== undefined) return sum > spec.max ? problem(spec.tooLarge) : { ok: true, value: sum };
  if (kind === 'ratio' && grouped !== digits)
    return problem(`use a decimal point: ${written.replace(',', '.')}`);
  const number = Number(`${digits}e${exponent}`);
  const unit: Unit | undefined =
    number === 0 && unitText === ''
      ? {}
      : (spec.units.get(unitText) ?? spec.units.get(standardUnit(unitText)));
  if (unit === undefined)
    return problem(unitHint(spec, written.slice(0, -unitText.length || undefined).trim(), unitText));
  const { ten = 0, times = 1, over = 1 } = unit;
  const exact = (Number(`${digits}e${Number(exponent) + ten}`) * times) / over;
  const value = spec.whole ? Math.round(exact) : exact;
  const signed = options.signed === true;
  if (number < 0 && !signed) return problem(`${nameOf(kind)} cannot be negative`);
  const max = kind === 'ratio' ? options.max : undefined;
  if (max !== undefined && max > 1 && value > max)
    return problem(`the largest value is ${100 * max}%`, 'a percentage');
  if (
    kind === 'ratio' && signed ? value <= -1 || value > 1e3 : Math.abs(value) > Math.max(spec.max, max ?? 0)
  )
    return problem(kind === 'ratio' && signed ? 'a drift must be above -1' : spec.tooLarge);
  // A plain 50 is more likely to mean 50% than 5000%.
  if (max !== undefined && max > 1 && value > 1 && unitText === '')
    return problem(`did you mean ${written}%?`, 'a percentage');
  if (value === 0 && number !== 0) return problem(`${written} rounds to zero`);
  return { ok: true, value: value === 0 ? 0 : value };
}

/** Names the kind of quantity for use in a sentence, such as `a duration`. */
const nameOf = (kind: ReadKind): string => (kind === 'ratio' ? 'a share' : `a ${kind}`);

function shown(written: string): string {
  if (written === '') return 'nothing';
  return written.length > LONGEST ? `${written.slice(0, LONGEST - 1)}…` : written;
}

function unitHint(spec: Kind, number: string, unit: string): string {
  if (unit === '') return `${number} needs a unit: ${spec.suggest.map((u) => number + u).join(' or ')}?`;
  if (/^,\d/.test(unit)) return `use a decimal point: ${number}.${unit.slice(1)}`;
  const meant = meantUnits(unit).filter((each) => spec.units.has(each));
  if (meant.length > 0) return `did you mean ${meant.map((each) => number + each).join(' or ')}?`;
  const known = [...spec.units.keys()].filter((name) => name !== '' && name !== 'μs');
  return `"${shown(unit)}" is not one of the units ${known.join(', ')}`;
}

/** The units that a misspelled one may stand for. If the case of a letter leaves a doubt, there are two. */
function meantUnits(unit: string): readonly string[] {
  const [, letter = '', binary = '', b, perSecond] = /^([kmgtp]?)(i?)(b(?:it)?)?(ps|\/s)?$/i.exec(unit) ?? [];
  const prefix = binary ? `${letter.toUpperCase()}i` : letter.toUpperCase().replace('K', 'k');
  if (b !== undefined && perSecond !== undefined) {
    const bits = `${prefix}bit/s`;
    const bytes = `${prefix}B/s`;
    if (b.length > 1 || (b === 'b' && (perSecond === 'ps' || /^[A-Z]/.test(letter)))) return [bits];
    return b === 'B' && perSecond !== 'PS' ? [bytes] : [bytes, bits];
  }
  // `Mb` is a megabit, and `m/s` no million a second.
  if (/^(?:[A-Z]i?b|m\/s)$/.test(unit) || b?.length === 3) return [];
  if (letter !== '' && perSecond === undefined) return [`${prefix}B`];
  return [standardUnit(unit.toLowerCase()), standardUnit(unit.replace(/^K/, 'k'))].filter(
    (each, i, all) => all.indexOf(each) === i,
  );
}

/** Adds up a duration such as `1h30m`. Its units must become smaller. */
function sumOf(written: string, { units, whole }: Kind): number | undefined {
  if (!SUM.test(written)) return undefined;
  let sum = 0;
  let last = Infinity;
  for (const [, digits, name] of written.matchAll(PART)) {
    const unit = units.get(standardUnit(name!));
    const size = Number(`${unit?.times ?? 1}e${unit?.ten ?? 0}`);
    if (unit === undefined || size >= last) return undefined;
    sum += Number(digits) * size;
    last = size;
  }
  return whole ? Math.round(sum) : sum;
}
