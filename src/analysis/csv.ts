/** Formats rows as CSV (RFC 4180, with LF line ends). */

export type Field = string | number | boolean | null | undefined;

/** Creates a function that formats rows as CSV with these columns. */
export const csvOf =
  <Row extends object>(columns: readonly (keyof Row & string)[]) =>
  (rows: readonly Row[]): string =>
    table(
      columns,
      rows.map((each) => columns.map((column) => each[column] as Field)),
    );

export function table(titles: readonly string[], lines: readonly (readonly Field[])[]): string {
  return [titles, ...lines].map(line).join('');
}

export const line = (fields: readonly Field[]): string => `${fields.map(field).join(',')}\n`;

/** What a spreadsheet would evaluate, by OWASP's page on CSV injection. A signed number is no formula. */
const FORMULA = /^(?![+-][\d.]+(?:e[+-]?\d+)?$)(?:[\t\r\n]|\s*[=+\-@＝＋－＠])/;

/** A cell, quoted if necessary. An apostrophe marks text that looks like a formula. */
function field(value: Field): string {
  if (typeof value !== 'string') return String(value ?? '');
  const text = FORMULA.test(value) ? `'${value}` : value;
  return /[",\n\r]/.test(text) ? `"${text.replace(/"/g, '""')}"` : text;
}
