/** Reads CSV (RFC 4180) whose fields are separated by commas, semicolons, tabs or vertical bars. */
import { formatCount } from '../../analysis/format.js';
import { greatest } from '../../kernel/collect.js';
import type { Reader } from '../found.js';

/** Returns the field under a title in lower case, or `undefined` if the file has no such column. */
export type Row = (title: string) => string | undefined;

const ROW_LINES_MAX = 1000;

const delimiterOf = (line: string): string => greatest(',;\t|', (each) => line.split(each).length)!;

/** The fields of the first line, in lower case. */
export function titlesOf(head: string): readonly string[] {
  const line = head.trimStart().split('\n', 1)[0]!;
  return (fieldsOf(line, delimiterOf(line)) ?? []).map((title) => title.trim().toLowerCase());
}

/** An empty or absent field is NaN. */
export const numberOf = (field: string | undefined): number => Number(field || Number.NaN);

/** Passes on each row. A header is skipped wherever it occurs, because files are often concatenated. */
export function csvReader(titles: readonly string[], rows: Required<Reader<Row>>): Reader<string> {
  const columns = new Map(titles.map((title, i) => [title, i]));
  const open: string[] = [];
  let delimiter: string | undefined;
  const unclosed = () =>
    new Error(
      `a quote is not closed, so the import leaves out ${formatCount(open.splice(0).length, 'line')}`,
    );
  return {
    add(line) {
      if (line.trim() === '') return;
      delimiter ??= delimiterOf(line);
      const mayEnd = open.push(line) === 1 || line.includes('"');
      const fields = mayEnd ? fieldsOf(open.join('\n'), delimiter) : undefined;
      if (fields === undefined && open.length === ROW_LINES_MAX) throw unclosed();
      if (fields === undefined) return;
      open.length = 0;
      if (titles.every((title, i) => title === fields[i]?.trim().toLowerCase())) return;
      rows.add((title) => {
        const column = columns.get(title);
        if (column === undefined) return undefined;
        if (column < fields.length) return fields[column]!.trim();
        throw new Error(`the row has only ${fields.length} of ${titles.length} fields`);
      });
    },
    end() {
      rows.end();
      if (open.length > 0) throw unclosed();
    },
  };
}

/** Returns `undefined` if the text ends inside a quoted field. */
function fieldsOf(text: string, delimiter: string): string[] | undefined {
  if (!text.includes('"')) return text.split(delimiter);
  const fields: string[] = [];
  for (let at = 0; at <= text.length;) {
    let quote = text[at] === '"' ? text.indexOf('"', at + 1) : at;
    while (quote > at && text[quote + 1] === '"') quote = text.indexOf('"', quote + 2);
    if (quote < 0) return undefined;
    const next = text.indexOf(delimiter, quote);
    const end = next < 0 ? text.length : next;
    fields.push(quote > at ? text.slice(at + 1, quote) : text.slice(at, end));
    at = end + 1;
  }
  return fields;
}
