/** Reads the numbers of tables, as programs and spreadsheets write them: `1200`, `1.2E+03`, `1,200.5`, `1 200,5`. */
import { TableError } from './error.js';

/** The decimal mark of a table, or `undefined` if the table does not show it. */
export type DecimalMark = '.' | ',' | undefined;

const WHOLE = /^\d+$/;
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
  if (WHOLE.test(field)) return Number(field);
  const point = withPoint(field);
  if (mark === '.' && !Number.isNaN(point) && !field.includes(',')) return point;
  const comma = withComma(field);
  if (Number.isNaN(point) || Number.isNaN(comma)) return Number.isNaN(point) ? comma : point;
  if (point === comma || mark === '.') return point;
  if (mark === ',') return comma;
  const [less, more] = [point, comma].sort((a, b) => Math.abs(a) - Math.abs(b));
  throw new TableError(
    `${field} can mean ${less} or ${more}; save the table with commas between fields, and without thousands separators`,
  );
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
