/**
 * Converts the series that nodes tracked into intervals for charts. With many nodes, only the most relevant are
 * included.
 *
 * Long series are thinned out.
 */

import type { RunDetail } from '../../../analysis/results/result.js';
import { IN_CHARGE } from '../../../analysis/results/roles.js';
import type { RunRecord, SeriesPoint } from '../../../analysis/run-record.js';

/** The maximum number of points per series. The shortest intervals of a longer series are dropped. */
const SERIES_POINTS_MAX = 2000;
/** Maximum number of nodes. */
const NODES_MAX = 100;
const NS_PER_S = 1e9;

type Series = Pick<RunDetail, 'series' | 'nodesTracked' | 'changes'>;
type Record = Pick<RunRecord, 'series' | 'endedAt' | 'faults' | 'violations'>;

/** Sorted by node, series and time of first appearance. */
export function seriesRows(record: Record): Series {
  const { series, endedAt } = record;
  const nodes = [...new Set(series.map(({ node }) => node))];
  const kept = new Set(mostInformative(nodes, record));
  const all = [...Map.groupBy(series, (point) => JSON.stringify([point.node, point.series])).values()];
  const rows = all.flatMap((points) => {
    if (!kept.has(points[0]!.node)) return [];
    const brief = points.length > SERIES_POINTS_MAX ? endedAt / SERIES_POINTS_MAX : 0;
    return intervalsOf(points, brief, endedAt);
  });
  const changed = all.flatMap((points) => intervalsOf(points, 0, endedAt).slice(1));
  const changes = [...Map.groupBy(changed, (row) => row.series).values()].map((own) => ({
    count: own.length,
    first: own.reduce((a, b) => (b.from_s < a.from_s ? b : a)),
  }));
  return { series: rows, nodesTracked: nodes.length, changes };
}

/** Selects all nodes if they fit. Otherwise prefers nodes that violated a rule, were leader or were hit by a fault. */
function mostInformative(
  nodes: readonly string[],
  { series, faults, violations }: Record,
): readonly string[] {
  if (nodes.length <= NODES_MAX) return nodes;
  const tracked = new Set(nodes);
  const relevant = [
    ...violations.map(({ node }) => node),
    ...series.filter(({ value }) => IN_CHARGE.includes(String(value))).map(({ node }) => node),
    // Takes a few nodes of each fault, so that one fault with thousands of nodes does not displace the others.
    ...faults.flatMap((fault) => fault.nodes.slice(0, HIT_MAX)),
  ].filter((node) => tracked.has(node));
  return [...new Set([...relevant, ...nodes])].slice(0, NODES_MAX);
}

/** Maximum number of nodes per fault that get priority. */
const HIT_MAX = 10;

function intervalsOf(points: readonly SeriesPoint[], brief: number, endedAt: number): RunDetail['series'] {
  const kept: SeriesPoint[] = [];
  points.forEach((point, i) => {
    const holds = (points[i + 1]?.at ?? endedAt) - point.at;
    const repeats = kept.at(-1)?.value === point.value;
    if (holds > brief && !repeats) kept.push(point);
  });
  return kept.map(({ node, series, value, at }, i) => ({
    node,
    series,
    value,
    from_s: at / NS_PER_S,
    to_s: (kept[i + 1]?.at ?? endedAt) / NS_PER_S,
  }));
}
