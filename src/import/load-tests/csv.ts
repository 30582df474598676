/** Passes the rows of a table to the reader of a load test, which asks for fields by their titles. */
import { MILLISECOND } from '../../kernel/time.js';
import { type DecimalMark, numberOf } from '../../language/table/numbers.js';
import {
  checkWidth,
  type Fields,
  isTotalRow,
  keyOf,
  type Layout,
  layoutOf,
  Rows,
} from '../../language/table/table.js';
import { calendarUnitOf, secondsOf } from '../../language/table/times.js';
import type { Reader } from '../found.js';

export interface Row {
  /** The field under a title, or `undefined` if the file has no such column. */
  text(title: string): string | undefined;
  /** NaN if the field is absent or no number. */
  number(title: string): number;
  /** A time in seconds, or NaN. Without a `unit` in ns, a number is a Unix time, or else in milliseconds. */
  seconds(title: string, unit?: number): number;
}

export const rowOf = (text: Row['text'], mark: DecimalMark): Row => ({
  text,
  number: (title) => numberOf(text(title) ?? '', mark),
  seconds: (title, unit) =>
    secondsOf(text(title) ?? '', mark, (time) => unit ?? calendarUnitOf(time) ?? MILLISECOND),
});

/** Detects the layout from the start of a file. */
export const layoutIn = (head: string, isHeader: (titles: Fields) => boolean): Layout =>
  layoutOf(head.split('\n'), isHeader);

/** Whether a header has one of these titles. */
export const hasTitle = (titles: Fields, ...wanted: readonly string[]): boolean =>
  wanted.some((title) => titles.map(keyOf).includes(keyOf(title)));

export function csvReader(layout: Layout, reader: Required<Reader<Row>>): Reader<string> {
  const { titles = [], mark } = layout;
  const columns = new Map<string, number | undefined>(titles.map((title, i) => [keyOf(title), i]));
  const columnOf = (title: string) => columns.getOrInsertComputed(title, () => columns.get(keyOf(title)));
  const width = titles.findLastIndex(Boolean) + 1;
  const rows = new Rows({ ...layout, hasComments: false });
  return {
    add(line) {
      const fields = rows.add(line);
      if (fields === undefined) return;
      if (isTotalRow(fields)) throw new Error('the row is a total, so it is left out');
      checkWidth(fields, Math.max(width, Math.min(fields.length, titles.length)));
      // A name is the same with a no-break space, or with its accents as separate characters.
      reader.add(rowOf((title) => fields[columnOf(title) ?? -1]?.normalize('NFKC'), mark));
    },
    end() {
      reader.end();
      rows.end();
    },
  };
}
