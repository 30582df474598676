/** Reads the numbers of tables, as programs and spreadsheets write them: `1200`, `1.2E+03`, `1,200.5`, `1 200,5`. */
import { TableError } from './error.js';

/** The decimal mark of a table: `none` if its format has only whole numbers, and `undefined` if the table does not show it. */
export type DecimalMark = '.' | ',' | 'none' | undefined;

const ZERO = 48;
/** A double holds every whole number of this many digits. */
const EXACT_DIGITS = 15;
/** A number with each decimal mark. Its whole part may have groups of three digits. */
const WITH_POINT = /^[+-]?(?=\.?\d)(?:[1-9]\d{0,2}(?:[,\s']\d{3})+|\d*)(?:\.\d*)?(?:e[+-]?\d+)?$/i;
const WITH_COMMA = /^[+-]?(?:[1-9]\d{0,2}(?:[.\s']\d{3})+|\d+)(?:,\d+)?(?:e[+-]?\d+)?$/i;

const withPoint = (field: string): number =>
  WITH_POINT.test(field) ? Number(field.replace(/[,\s']/g, '')) : Number.NaN;
const withComma = (field: string): number =>
  WITH_COMMA.test(field) ? Number(field.replace(/[.\s']/g, '').replace(',', '.')) : Number.NaN;

/**
 * Returns NaN if the field is no number. Throws {@link TableError} if the number depends on a decimal mark that is not
 * known, as `1.200` does.
 */
export function numberOf(field: string, mark: DecimalMark): number {
  const whole = digitsIn(field);
  if (whole >= 0) return whole;
  const point = withPoint(field);
  if (mark === '.' && !Number.isNaN(point) && !field.includes(',')) return point;
  const comma = withComma(field);
  if (Number.isNaN(point) || Number.isNaN(comma)) return Number.isNaN(point) ? comma : point;
  if (point === comma || mark === '.') return point;
  if (mark === ',') return comma;
  const [less, more] = [point, comma].sort((a, b) => Math.abs(a) - Math.abs(b));
  if (mark === 'none') return /e/i.test(field) ? less! : more!;
  throw new TableError(
    `${field} can mean ${less} or ${more}; save the table with commas between fields, and without thousands separators`,
  );
}

/** Reads the commonest field, a few digits, several times as fast as `Number` does. Returns -1 for any other field. */
function digitsIn(field: string): number {
  if (field === '' || field.length > EXACT_DIGITS) return -1;
  let whole = 0;
  for (let i = 0; i < field.length; i++) {
    const digit = field.charCodeAt(i) - ZERO;
    if (digit < 0 || digit > 9) return -1;
    whole = 10 * whole + digit;
  }
  return whole;
}

/** Splits a field such as `1,200 ms` after its last digit. */
export function splitUnit(field: string): { readonly digits: string; readonly unit: string } {
  const [, digits = '', unit = ''] = /^(.*?\d)\s*([^\d.,]*)$/.exec(field) ?? [];
  return { digits, unit };
}

/** The decimal marks that these fields prove. `12,5` proves the comma, and `1,250` nothing. */
export function marksIn(fields: readonly string[]): readonly ('.' | ',')[] {
  const proves = (mark: string, own: typeof withPoint, other: typeof withPoint): boolean =>
    fields.some((field) => field.includes(mark) && !Number.isNaN(own(field)) && Number.isNaN(other(field)));
  return [
    ...(proves('.', withPoint, withComma) ? (['.'] as const) : []),
    ...(proves(',', withComma, withPoint) ? ([','] as const) : []),
  ];
}
