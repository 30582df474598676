/** Shows the main metrics of a result in large type, with their intervals and the values kept for comparison. */

import { measuredCell } from '../../../../reports/pages/metric-cells.js';
import { formatQuantile } from '../../../analysis/format.js';
import type { Row } from '../../../analysis/results/result.js';
import { html } from '../dom.js';

const TILES_MAX = 8;
const OF_CLIENTS = ['throughput', 'availability', 'latency'];

export function tiles(rows: readonly Row[], kept: readonly Row[]): readonly HTMLElement[] {
  const before = new Map(mainRows(kept).map((row) => [titleOf(row), row]));
  return mainRows(rows).map((row) => {
    const { text, interval = 'no interval' } = measuredCell(row);
    const old = before.get(titleOf(row));
    return html(
      'div',
      { class: 'tile' },
      html('small', {}, titleOf(row)),
      html('b', {}, text),
      html('small', {}, interval),
      old ? keptLine(old) : '',
    );
  });
}

function keptLine(row: Row): HTMLElement {
  const { text, interval } = measuredCell(row);
  return html('small', { class: 'kept' }, `kept: ${text}${interval ? ` (${interval})` : ''}`);
}

/** Selects the clients' throughput, availability and latency. Without clients, selects the first metrics of any kind. */
function mainRows(rows: readonly Row[]): readonly Row[] {
  const whole = rows.filter(
    ({ operation, quantile }) => operation === 'all' && [undefined, 0.5, 0.99].includes(quantile),
  );
  const clients = whole.filter(({ metric }) => metric === 'availability').map(({ of }) => of);
  return whole
    .filter(({ of, metric }) => clients.length === 0 || (clients.includes(of) && OF_CLIENTS.includes(metric)))
    .slice(0, TILES_MAX);
}

const titleOf = ({ of, metric, quantile, unit }: Row): string =>
  `${of}: ${metric}${quantile === undefined ? '' : ` ${formatQuantile(quantile)}`}${unit === '1/s' ? ' per s' : ''}`;
