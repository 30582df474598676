/** The table of every study: one row for each variant. A study only chooses the columns. */

import type { Variant } from '../../src/analysis/results/study.js';
import { quantity, short } from '../charts/text.js';
import { type Measured, measuredCell } from './metric-cells.js';
import { type Cell, type Column, left, right, type Table, table, verdictCell } from './page.js';

export interface StudyColumn<V> {
  readonly head: Column;
  readonly cellOf: (variant: V, index: number) => Cell | string;
}

export const studyTable = <V>(variants: readonly V[], columns: readonly StudyColumn<NoInfer<V>>[]): Table =>
  table(
    columns.map(({ head }) => head),
    variants.map((variant, i) => columns.map(({ cellOf }) => cellOf(variant, i))),
  );

export const column = <V>(head: Column, cellOf: StudyColumn<V>['cellOf']): StudyColumn<V> => ({
  head,
  cellOf,
});

export const variableColumn = (title: string) => column<Variant>(left(title), ({ text }) => text);

/** A metric with its interval. `metricOf` may return a text that says why there is no value. */
export const metricColumn = <V>(
  title: string,
  metricOf: (variant: V) => Measured | string | undefined,
  weight = 10,
) =>
  column<V>(right(title, weight, { interval: '95 % interval' }), (variant) => {
    const metric = metricOf(variant);
    return typeof metric === 'string' ? metric : measuredCell(metric);
  });

export const costColumn = (unit: string, weight = 8) =>
  column<Variant & { readonly cost?: number }>(right('Cost', weight), ({ cost }) =>
    cost === undefined ? '–' : quantity(cost, unit),
  );

export const runsColumn = (head = right('Runs', 3)) => column<Variant>(head, ({ runs }) => String(runs));

/** The verdict, with its reason in a few words. */
export const verdictColumn = <V extends Variant>(
  reasonOf?: (variant: V) => string | undefined,
  head = left('Verdict', 9),
) =>
  column<V>(head, (variant) => {
    const reason = reasonOf?.(variant);
    return verdictCell(variant.verdict, reason === undefined ? {} : { small: `(${short(reason, 40)})` });
  });
