/** The tables of a system's edges, nodes and resources. Columns without any value are left out. */

import { edgeName } from '../../src/analysis/format.js';
import type { EdgeMetrics, NodeMetrics } from '../../src/analysis/results/system.js';
import { ms, percentileText } from '../charts/system/text.js';
import { number, percent, seconds } from '../charts/text.js';
import { type Block, type Column, capped, left, right, table } from './page.js';

const NONE = '–';

type Field<Row> = readonly [Column, (row: Row) => string];
type Served = NodeMetrics['members'][number] & Pick<NodeMetrics, 'times'>;

const some = (value: number | null | undefined, format: (value: number) => string): string =>
  value ? format(value) : NONE;

function tableOf<Row>(rows: readonly Row[], fields: readonly Field<Row>[]): Block[] {
  if (rows.length === 0) return [];
  const used = fields.filter(([, cell]) => rows.some((row) => cell(row) !== NONE));
  return capped(
    table(
      used.map(([column]) => column),
      rows.map((row) => used.map(([, cell]) => cell(row))),
    ),
  );
}

export const edgeTable = (edges: readonly EdgeMetrics[]): Block[] =>
  tableOf(edges, [
    [left('Edge'), edgeName],
    [right('per s', 9), (row) => some(row.rate_per_s, number)],
    [right('failed', 9), (row) => some(row.failed, percent)],
    [right('fell back', 7), (row) => some(row.degraded, percent)],
    [right('p50', 2), (row) => some(row.rate_per_s, () => percentileText(row.p50))],
    [right('p99', 8), (row) => some(row.rate_per_s, () => percentileText(row.p99))],
    [right('one way per s', 9, { brief: 'one way' }), (edge) => some(edge.oneWay_per_s, number)],
    [right('retries per call', 7, { brief: 'retries' }), (edge) => some(edge.retriesPerCall, number)],
    [right('hedges per call', 3, { brief: 'hedges' }), (edge) => some(edge.hedgesPerCall, number)],
    [
      right('breaker open', 4, { brief: 'open' }),
      ({ breakerOpen_s: open }) => (open === null ? NONE : seconds(open, 1)),
    ],
    [left('main error', 0), ({ errors }) => errors[0]?.error ?? NONE],
  ]);

export const nodeTable = (nodes: readonly Served[]): Block[] =>
  tableOf(
    nodes.filter(({ rate_per_s }) => rate_per_s > 0),
    [
      [left('Node'), ({ name }) => name],
      [right('per s'), ({ rate_per_s }) => number(rate_per_s)],
      [right('waiting'), ({ times }) => some(times?.waiting_ms, ms)],
      [right('working'), ({ times }) => some(times?.working_ms, ms)],
      [right('calling'), ({ times }) => some(times?.calling_ms, ms)],
      [right('wasted work'), ({ times }) => some(times?.abandoned, percent)],
    ],
  );

/** The resources of all these nodes, with names such as `api threads`. */
export const namedResources = (nodes: readonly Served[]) =>
  nodes.flatMap(({ name, resources }) =>
    resources.map((each) => ({ ...each, name: `${name} ${each.name}` })),
  );

export function resourceTable(nodes: readonly Served[]): Block[] {
  return tableOf(namedResources(nodes), [
    [left('Resource'), ({ name }) => name],
    [right('per node'), ({ size }) => some(size, number)],
    [right('utilisation, busiest node'), ({ utilisation }) => some(utilisation, percent)],
    [right('mean queue, all nodes'), ({ queue }) => number(queue)],
    [right('longest queue at a node'), ({ queueMax }) => number(queueMax)],
  ]);
}
