/**
 * Charts the cost of isolation: the tail latency and abort rate of each variant, against the swept parameter if it is
 * numeric.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { valueScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { frame, notDrawn } from './frame.js';
import { latencyOf, latencyText, raised } from './lower-bounds.js';
import { marksLegend, metricsIn } from './marks.js';
import { rowAt } from './sweep-times.js';
import { axisOf, parameterTitle, setting, variantsOf, variantTitle } from './sweep-variants.js';
import { curvePanel, type SweptRow } from './swept-panel.js';
import { capital, quantity } from './text.js';

const VARIANTS_MAX = 7;
const HOW_TO_READ =
  'Latency includes all restarts of a transaction. The abort rate is the share of all attempts that aborted.';

/** The abort rate of the first client group that runs transactions. */
const abortsAt = ({ rows }: SweepPoint): Row | undefined =>
  rows.find(({ metric, operation }) => metric === 'aborted' && operation === 'all');

const p99At = (point: SweepPoint): Row | undefined =>
  rowAt(point, { metric: 'latency', of: abortsAt(point)?.of ?? '' }, 0.99);

const isDrawn = (point: SweepPoint): boolean =>
  abortsAt(point)?.value != null && latencyOf(p99At(point)) !== undefined;

const drawnVariants = (result: SweepResult) =>
  variantsOf(result, axisOf(result))
    .map((variant) => ({ ...variant, points: variant.points.filter(({ point }) => isDrawn(point)) }))
    .filter(({ points }) => points.length > 0);

export const aborts: Chart<SweepResult> = {
  name: 'aborts',
  title: 'Tail latency and aborts',
  question: 'What does each isolation mechanism cost?',
  howToRead: () => HOW_TO_READ,
  needs: 'aborts, and enough transactions for a p99 at several points',
  applies: (result) =>
    result.points.some((point) => (abortsAt(point)?.value ?? 0) > 0) &&
    drawnVariants(result).flatMap(({ points }) => points).length > 1,
  finding,
  spec,
};

/** Compares the first two variants at the highest swept value that the first variant has. */
function finding(result: SweepResult): string {
  const axis = axisOf(result);
  const variants = drawnVariants(result).slice(0, 2);
  const last = variants[0]!.points.at(-1)!.x;
  const costs = variants.flatMap(({ name, points }) =>
    points
      .filter(({ x }) => x === last)
      .map(
        ({ point }) =>
          `${quantity(Number(abortsAt(point)!.value!.toPrecision(3)), 'ratio')} of attempts abort and p99 is ${latencyText(latencyOf(p99At(point))!)}${name && ` with ${name}`}`,
      ),
  );
  return capital(`${axis === undefined ? '' : `at ${setting(axis.parameter, last)}, `}${costs.join('; ')}`);
}

function spec(result: SweepResult): Spec {
  const axis = axisOf(result);
  const all = drawnVariants(result);
  const variants = all.slice(0, VARIANTS_MAX);
  const names = variants.map(({ name }) => name || 'all');
  const legend = variantTitle(result, axis);
  const rowsOf = (at: typeof abortsAt, factor: number): readonly SweptRow[] =>
    variants.flatMap(({ points }, i) =>
      points.map(({ x, point }) => {
        const row = at(point)!;
        const { latency_ms: value, ...missing } = latencyOf(row)!;
        return {
          series: names[i]!,
          x,
          value: value * factor,
          low: row.ciLow && row.ciLow * factor,
          high: row.ciHigh && row.ciHigh * factor,
          ...missing,
        };
      }),
    );
  const panel = (rows: readonly SweptRow[], title: string, log: boolean): Spec =>
    axis === undefined || axis.values.length === 1
      ? dotPanel({ rows, names, x: valueScale(metricsIn(rows), title), axis: { title: legend } })
      : curvePanel({
          rows,
          names,
          legend,
          title,
          log,
          height: 220,
          xs: axis.values,
          xTitle: parameterTitle(axis.parameter),
          xUnit: axis.parameter.unit,
        });
  const latencies = raised(rowsOf(p99At, 1), 'value');
  return frame(
    result,
    {
      title: finding(result),
      subtitle: [
        HOW_TO_READ,
        ...marksLegend(latencies, 'Dashed lines', 'Shaded, or the bar through a mark'),
        notDrawn(all.length - VARIANTS_MAX, 'more variant'),
      ],
    },
    {
      vconcat: [
        panel(latencies, 'p99 latency (ms)', true),
        panel(rowsOf(abortsAt, 100), 'aborted (%)', false),
      ],
    },
  );
}
