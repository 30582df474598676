/**
 * A chart that compares the variants of a sweep by the data that a membership change moves, its duration, and its
 * effect on requests.
 */

import {
  barMarks,
  barTable,
  cellsOf,
  frame,
  notDrawn,
  rangeText,
  valuesAt,
  variantsAlone,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Row, Spec, SweepPoint, SweepResult } from '../../../src/plugin.js';

const VARIANTS_MAX = 30;
const MOVED = 'moved';

/** The store's measures in the order of the columns, with their headings. */
const COLUMNS = [
  [MOVED, 'Keys that moved'],
  ['change', 'Duration'],
  ['sent', 'KiB sent'],
  ['forwarded', 'Requests forwarded'],
] as const;

export const moves: Chart<SweepResult> = {
  name: 'moves',
  title: 'Cost of a membership change',
  question: 'How much data does a membership change move, and how long does it take?',
  howToRead: () =>
    'Each row is one design. Shorter bars are better: fewer keys move, the change finishes sooner, and fewer requests must be forwarded by a key’s previous owner.',
  needs: 'named variants in which the membership changes',
  applies: (result) => movedOf(result).length > 1,
  finding,
  spec,
};

const rowOf =
  (measure: string) =>
  ({ rows }: SweepPoint): Row | undefined =>
    rows.find((row) => row.measured === measure && row.quantile === undefined && row.value !== null);

const movedOf = (result: SweepResult) => valuesAt(variantsAlone(result), rowOf(MOVED));

function finding(result: SweepResult): string {
  return `The share of keys that move ${rangeText(movedOf(result), 'ratio')}`;
}

function spec(result: SweepResult): Spec {
  const all = variantsAlone(result);
  const drawn = all.slice(0, VARIANTS_MAX);
  const columns = COLUMNS.map(([measure, heading]) => ({
    heading,
    cells: cellsOf(drawn, rowOf(measure)),
  })).filter(({ cells }) => cells.some(({ value }) => value !== null));
  return frame(
    result,
    {
      title: finding(result),
      subtitle: [barMarks(columns)],
      notes: [notDrawn(all.length - drawn.length, 'more variant')],
    },
    barTable(
      drawn.map(({ name }) => name),
      columns,
    ),
  );
}
