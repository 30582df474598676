/** Reads measurements of concurrency and throughput from a CSV file with a header line. */

import type { Measurement } from '../../../analysis/stats/theory/usl.js';
import { didYouMean } from '../../../language/suggest.js';
import { TableError } from '../../../language/table/error.js';
import { linesOf } from '../../../language/table/lines.js';
import { numberOf } from '../../../language/table/numbers.js';
import { checkWidth, layoutOf, Rows } from '../../../language/table/table.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import { UsageError } from '../exit.js';

const POINTS_MIN = 3;
const COLUMNS = ['concurrency', 'throughput'] as const;

export function readMeasurements(path: string): readonly Measurement[] {
  const lines = linesOf(readText(path, BYTES_MAX.data));
  const layout = layoutOf(lines, (titles) => COLUMNS.some((column) => titles.includes(column)));
  const names = layout.titles ?? layout.first;
  const [concurrencyAt, throughputAt] = COLUMNS.map((column) => {
    const at = names.indexOf(column);
    if (at !== -1) return at;
    const meant = didYouMean(column, names);
    throw new UsageError(
      `${path}: no column "${column}" in the first line${meant === undefined ? '' : `; ${meant}`}`,
    );
  }) as [number, number];
  const rows = new Rows(layout);
  const positive = (field: string, column: string): number => {
    const value = numberOf(field, layout.mark);
    if (Number.isFinite(value) && value > 0) return value;
    throw new TableError(`expected a ${column} above zero, found "${field}"`);
  };
  const points: Measurement[] = [];
  try {
    for (const line of lines) {
      const fields = rows.add(line);
      if (fields === undefined) continue;
      const concurrency = positive(fields[concurrencyAt] ?? '', 'concurrency');
      points.push({ concurrency, throughput: positive(fields[throughputAt] ?? '', 'throughput') });
      checkWidth(fields, layout.width);
    }
    rows.end();
  } catch (error) {
    throw error instanceof TableError ? new UsageError(`${path}:${rows.lines}: ${error.message}`) : error;
  }
  const distinct = new Set(points.map(({ concurrency }) => concurrency)).size;
  if (distinct >= POINTS_MIN) return points;
  throw new UsageError(
    `${path}: fitting three coefficients needs at least three different concurrency levels, found ${distinct}`,
  );
}
