/** The tables of a system's edges, nodes and resources. Columns without any value are left out. */

import { edgeName } from '../../src/analysis/format.js';
import type {
  EdgeMetrics,
  NodeMetrics,
  ResourceMetrics,
  SystemMetrics,
} from '../../src/analysis/results/system.js';
import { ms, percentileText } from '../charts/system/text.js';
import { number, percent, seconds } from '../charts/text.js';
import { type Block, type Column, capped, left, right, table } from './page.js';

const NONE = '–';

type Field<Row> = readonly [Column, (row: Row) => string];
type Served = NodeMetrics['members'][number];

const some = (value: number, format: (value: number) => string): string =>
  value === 0 ? NONE : format(value);

function tableOf<Row>(rows: readonly Row[], fields: readonly Field<Row>[]): Block[] {
  const used = fields.filter(([, cell]) => rows.some((row) => cell(row) !== NONE));
  return capped(
    table(
      used.map(([column]) => column),
      rows.map((row) => used.map(([, cell]) => cell(row))),
    ),
  );
}

const METRICS: readonly Field<SystemMetrics>[] = [
  [right('per s', 9), (row) => some(row.rate_per_s, number)],
  [right('failed', 9), (row) => some(row.failed, percent)],
  [right('fell back', 7), (row) => some(row.degraded, percent)],
  [right('p50', 2), (row) => some(row.rate_per_s, () => percentileText(row.p50))],
  [right('p99', 8), (row) => some(row.rate_per_s, () => percentileText(row.p99))],
  [right('waiting', 6), (row) => some(row.waiting_ms, ms)],
  [right('working', 6), (row) => some(row.working_ms, ms)],
  [right('calling', 1), (row) => some(row.calling_ms, ms)],
  [right('network', 0), (row) => some(row.network_ms, ms)],
];

const ERROR: Field<SystemMetrics> = [left('main error', 0), ({ errors }) => errors[0]?.error ?? NONE];

export const edgeTable = (edges: readonly EdgeMetrics[]): Block[] =>
  tableOf(edges, [
    [left('Edge'), edgeName],
    ...METRICS,
    [right('one way per s', 9, { brief: 'one way' }), (edge) => some(edge.oneWay_per_s, number)],
    [right('retries per call', 7, { brief: 'retries' }), (edge) => some(edge.retriesPerCall, number)],
    [right('hedges per call', 3, { brief: 'hedges' }), (edge) => some(edge.hedgesPerCall, number)],
    [
      right('breaker open', 4, { brief: 'open' }),
      ({ breakerOpen_s: open }) => (open === null ? NONE : seconds(open, 1)),
    ],
    ERROR,
  ]);

export const nodeTable = (nodes: readonly Served[]): Block[] =>
  tableOf(nodes, [
    [left('Node'), ({ name }) => name],
    ...METRICS,
    [right('wasted work'), ({ abandoned }) => some(abandoned, percent)],
    ERROR,
  ]);

export function resourceTable(nodes: readonly Served[], edges: readonly EdgeMetrics[]): Block[] {
  const named = (at: string, resource: ResourceMetrics) => ({
    ...resource,
    name: `${resource.name} of ${at}`,
  });
  const resources = [
    ...nodes.flatMap((node) => node.resources.map((resource) => named(node.name, resource))),
    ...edges.flatMap((edge) => (edge.pool === undefined ? [] : [named(edgeName(edge), edge.pool)])),
  ];
  return tableOf(resources, [
    [left('Resource'), ({ name }) => name],
    [right('per node'), ({ size }) => some(size, number)],
    [right('utilisation'), ({ utilisation }) => some(utilisation, percent)],
    [right('time saturated'), ({ saturation }) => percent(saturation)],
    [right('mean queue, all nodes'), ({ queue }) => number(queue)],
    [right('longest queue at a node'), ({ queueMax }) => number(queueMax)],
  ]);
}
