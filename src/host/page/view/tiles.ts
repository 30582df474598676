/** Shows the metrics of one group in the inspector, with their intervals. */

import { capital, quantity } from '../../../../reports/charts/text.js';
import { measuredCell } from '../../../../reports/pages/metric-cells.js';
import { formatQuantile } from '../../../analysis/format.js';
import type { Row } from '../../../analysis/results/result.js';
import { html } from '../dom.js';

const OF_CLIENTS = ['throughput', 'availability', 'latency'];

/** The main metrics of a group, and of each of its key classes under its name. */
export function tiles(rows: readonly Row[]): readonly HTMLElement[] {
  const groups = [...Map.groupBy(mainRows(rows), groupOf)];
  return groups.flatMap(([name, own]) => [
    ...(groups.length > 1 ? [html('h2', {}, name)] : []),
    ...own.map(rowTile),
  ]);
}

const groupOf = ({ of, operation, isKeyClass }: Row): string => (isKeyClass ? `${of}.${operation}` : of);

export const tile = (title: string, value: string, ...more: readonly HTMLElement[]): HTMLElement =>
  html('div', { class: 'tile' }, html('small', {}, title), html('b', {}, value), ...more);

function rowTile(row: Row): HTMLElement {
  const { text, interval } = measuredCell(row);
  return tile(
    titleOf(row),
    row.unit === '1/s' && row.value !== null ? `${text}/s` : (failedText(row) ?? text),
    ...(interval === undefined ? [] : [html('small', {}, interval)]),
  );
}

/** A percentile has no value if it falls on an operation that failed or timed out. */
const failedText = ({ quantile, missing }: Row): string | undefined =>
  quantile !== undefined && (missing === 'failed' || missing === 'timeout')
    ? `> ${quantity(1 - quantile, 'ratio')} fail`
    : undefined;

/** For clients, selects throughput, availability and latency, and the availability and p99 of each key class. */
function mainRows(rows: readonly Row[]): readonly Row[] {
  const whole = rows.filter(
    ({ operation, quantile, missing }) =>
      operation === 'all' &&
      [undefined, 0.5, 0.99].includes(quantile) &&
      missing !== 'too few' &&
      missing !== 'too short',
  );
  if (!rows.some(({ metric }) => metric === 'availability')) return whole;
  return [
    ...OF_CLIENTS.flatMap((name) => whole.filter(({ metric }) => metric === name)),
    ...rows.filter(
      ({ isKeyClass, metric, quantile }) => isKeyClass && (metric === 'availability' || quantile === 0.99),
    ),
  ];
}

const titleOf = ({ metric, quantile }: Row): string =>
  `${metric.includes('(') ? metric : capital(metric)}${quantile === undefined ? '' : ` ${formatQuantile(quantile)}`}`;
