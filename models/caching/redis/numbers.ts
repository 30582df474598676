/** Numbers as Redis parses, adds and prints them. */
import { refuse } from './errors.js';

const NOT_AN_INTEGER = 'ERR value is not an integer or out of range';
const NOT_A_FLOAT = 'ERR value is not a valid float';
export const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)\.?(\d*)(?:e([+-]?\d+))?$/i;
const INFINITE = /^[+-]?inf(inity)?$/i;

export const isInt64 = (value: bigint): boolean => BigInt.asIntN(64, value) === value;
export const isInteger = (text: string): boolean => /^(0|-?[1-9]\d*)$/.test(text) && isInt64(BigInt(text));
export const int64 = (text: string, problem = NOT_AN_INTEGER): bigint =>
  isInteger(text) ? BigInt(text) : refuse(problem);
export const integer = (text: string, problem?: string): number => Number(int64(text, problem));

export function natural(text: string): number {
  const problem = 'ERR value is out of range, must be positive';
  return integer(text, problem) < 0 ? refuse(problem) : Number(text);
}

export const addIntegers = (a: bigint, b: bigint): bigint =>
  isInt64(a + b) ? a + b : refuse('ERR increment or decrement would overflow');

export function float(text: string, problem = NOT_A_FLOAT): number {
  if (INFINITE.test(text)) return text[0] === '-' ? -Infinity : Infinity;
  return DECIMAL.test(text) && Number.isFinite(Number(text)) ? Number(text) : refuse(problem);
}

/** Formats as `%.<precision>g` does in C. */
export function formatDouble(value: number, precision: number): string {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'nan' : value > 0 ? 'inf' : '-inf';
  if (value < 0 || Object.is(value, -0)) return `-${formatDouble(-value, precision)}`;
  if (Number.isSafeInteger(value) && String(value).length <= precision) return String(value);
  const exact = value.toExponential(precision + 30);
  const isTieToEven = /^[02468]50+e/.test(exact.replace('.', '').slice(precision - 1));
  const [mantissa, power] = (isTieToEven ? exact : value.toExponential(precision - 1)).split('e');
  const digits = mantissa!.replace('.', '').slice(0, precision);
  const exponent = Number(power);
  if (exponent < -4 || exponent >= precision)
    return `${withPoint(digits, 1)}e${power![0]}${power!.slice(1).padStart(2, '0')}`;
  return exponent < 0 ? withPoint('0'.repeat(-exponent) + digits, 1) : withPoint(digits, exponent + 1);
}

const withPoint = (digits: string, at: number): string =>
  `${digits.slice(0, at)}.${digits.slice(at)}`.replace(/\.?0*$/, '');

/** Long doubles are held as fixed-point numbers with this many binary places. */
const PLACES = 256n;
const powerOfTen = (exponent: number): bigint => BigInt(`1${'0'.repeat(Math.max(0, exponent))}`);

/** Adds as INCRBYFLOAT does on x86-64: with a mantissa of 64 bits, printed with at most 17 decimal places. */
export function addFloats(a: string, b: string): string {
  if (!Number.isFinite(float(a) + float(b))) refuse('ERR increment would produce NaN or Infinity');
  const sum = toMantissa(longDouble(a) + longDouble(b));
  const digits = String(rounded((sum < 0n ? -sum : sum) * powerOfTen(17), PLACES)).padStart(18, '0');
  const text = withPoint(digits, digits.length - 17);
  return sum < 0n && text !== '0' ? `-${text}` : text;
}

function longDouble(text: string): bigint {
  if (Number(text) === 0) return 0n;
  const [, sign, whole, fraction, power = '0'] = DECIMAL.exec(text)!;
  const exponent = Number(power) - fraction!.length;
  const scaled = (BigInt(`${sign}${whole}${fraction}`) << PLACES) * powerOfTen(exponent);
  return toMantissa(scaled / powerOfTen(-exponent));
}

function toMantissa(value: bigint): bigint {
  if (value < 0n) return -toMantissa(-value);
  const excess = BigInt(value.toString(2).length - 64);
  return excess > 0n ? rounded(value, excess) << excess : value;
}

/** Drops the last bits, and rounds half to even. */
const rounded = (value: bigint, bits: bigint): bigint =>
  (value + (1n << (bits - 1n)) - 1n + ((value >> bits) & 1n)) >> bits;
