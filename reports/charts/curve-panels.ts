/** The small panels of `size` and `limit`: latency, goodput, utilisation and cost over the varied value. */

import { costName, WHOLE_SYSTEM } from '../../src/analysis/cost.js';
import { formatQuantile } from '../../src/analysis/format.js';
import type { Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import type { CurvePoint } from '../../src/analysis/results/study.js';
import type { Search } from '../../src/analysis/results/sweep.js';
import { greatest, sumOf } from '../../src/kernel/collect.js';
import { type Estimate, type MetricPanel, metricPanel, type PanelRow, panelRow } from './metric-panel.js';
import { unitText } from './text.js';
import { INK, LEVELS, OKABE_ITO, SERIES } from './theme.js';
import { isUnbounded } from './unmeasured.js';
import { isForPhone, plotWidth } from './width.js';

/** What the panels of one chart share. */
export type Shared = Pick<MetricPanel, 'xs' | 'x' | 'markers' | 'shaded' | 'legend' | 'isScattered'>;

/** The sizes of panels that stand in rows of two and three on a page. A phone has one panel less in a row. */
export const half = () => ({ width: isForPhone() ? plotWidth() : 272, height: 105 });
const third = () => ({ width: isForPhone() ? 140 : 150, height: 110 });
const RESOURCES_MAX = 3;

interface Line {
  readonly name: string;
  readonly color: string;
  readonly at: (point: CurvePoint) => Estimate | undefined;
}

export const inRowsOf = (columns: number, panels: readonly Spec[]): Spec[] =>
  panels.length === 0
    ? []
    : [
        {
          columns: isForPhone() ? columns - 1 : columns,
          concat: [...panels],
          spacing: 12,
          resolve: { scale: { color: 'independent', shape: 'independent' } },
        },
      ];

export function curvePanels(result: Search & Pick<LimitResult, 'hasTimedFaults'>, shared: Shared): Spec[] {
  const { curve = [], parameter, costUnit, slo, deciding = slo } = result;
  if (curve.length === 0) return [];
  const panel = (heading: string, unit: string, lines: readonly Line[], more: Partial<MetricPanel> = {}) => {
    const rows = lines.flatMap(({ name, at }) =>
      curve.map((point): PanelRow => {
        const { value = null, ciLow, ciHigh, missing } = at(point) ?? {};
        const row = panelRow(name, point.number, {
          value,
          ciLow: ciLow ?? value,
          ciHigh: ciHigh ?? value,
          unit,
        });
        return missing ? { ...row, missing: isUnbounded(missing) ? 'off the scale' : missing } : row;
      }),
    );
    const names = lines.map(({ name }) => name);
    const colors = lines.map(({ color }) => color);
    return rows.some(({ value }) => value !== null)
      ? metricPanel({
          ...shared,
          ...third(),
          x: { ...shared.x, axis: { ...(shared.x.axis as Spec), tickCount: 3 } },
          heading,
          title: unitText(unit),
          rows,
          names,
          colors,
          hasLegend: true,
          ...more,
        })
      : [];
  };
  const clients = curve[0]!.rows.flatMap(({ metric, of }) => (metric === 'throughput' ? of : []));
  const bounded = curve[0]!.expectations.find(({ text }) => text === deciding)?.metric?.row.of;
  const client = clients.find((name) => name === bounded) ?? clients[0] ?? '';
  const latencies = LEVELS.flatMap(({ level, color }) =>
    level === 0.5 || level === 0.99
      ? { name: formatQuantile(level), color, at: rowOf('latency', client, level) }
      : [],
  );
  const goodput = [
    { name: 'offered', color: INK.line, at: rowOf('offered', WHOLE_SYSTEM) },
    { name: 'succeeded', color: OKABE_ITO.blue, at: totalThroughput },
  ];
  const cost = { name: 'cost', color: OKABE_ITO.blue, at: rowOf(costName(WHOLE_SYSTEM), WHOLE_SYSTEM) };
  return [
    panel(`Latency of ${client}`, 'ms', latencies, { lead: latencies[1]!.name }),
    costUnit === undefined || parameter.path === 'load'
      ? panel('Goodput', '1/s', goodput, { log: false })
      : panel('Cost', costUnit, [cost], { log: false }),
    panel(result.hasTimedFaults ? 'Peak utilisation' : 'Utilisation', 'ratio', tightestOf(result), {
      log: false,
    }),
  ].flat();
}

const rowOf =
  (metric: string, of: string, quantile?: number): Line['at'] =>
  ({ rows }) =>
    rows.find((row) => row.metric === metric && row.of === of && row.quantile === quantile);

const totalThroughput: Line['at'] = ({ rows }) => {
  const own = rows.filter(({ metric }) => metric === 'throughput');
  return own.length <= 1
    ? own[0]
    : { value: sumOf(own, ({ value }) => value ?? 0), ciLow: null, ciHigh: null };
};

/** The busiest resources near the answer. Each point lists its resources in that order. */
function tightestOf({ curve = [], answer }: Search): Line[] {
  const nearest = greatest(curve, ({ number }) => -Math.abs(number - (answer?.number ?? number)))!;
  return nearest.rows
    .filter(({ metric }) => metric === 'utilisation')
    .slice(0, RESOURCES_MAX)
    .map(({ of }, i) => ({ name: of, color: SERIES[i]!, at: rowOf('utilisation', of) }));
}
