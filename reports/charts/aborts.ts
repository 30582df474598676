/**
 * Charts the cost of isolation: the tail latency and abort rate of each variant, against the swept parameter if it is
 * numeric.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { barMarks, barTable } from './bar-table.js';
import { frame, notDrawn, stacked } from './frame.js';
import { isReported, rowAt } from './sweep-times.js';
import { cellsOf, curveOf, errorsOf, limitsOf, type RowAt, rangeText, valuesAt } from './sweep-values.js';
import { axisOf, parameterTitle, setting, variantsOf, variantTitle } from './sweep-variants.js';
import { curvePanel } from './swept-panel.js';
import { capital } from './text.js';
import { SERIES } from './theme.js';
import { isFailure } from './unmeasured.js';

const HOW_TO_READ =
  'Latency includes all restarts of a transaction. The abort rate is a share of all attempts.';

/** The abort rate of the first client group that runs transactions. */
const abortsAt: RowAt = ({ rows }) =>
  rows.find(({ metric, operation }) => metric === 'aborted' && operation === 'all');
const p99At: RowAt = (point) => rowAt(point, { metric: 'latency', of: abortsAt(point)?.of ?? '' }, 0.99);
const errorsAt: RowAt = (point) => errorsOf(abortsAt(point)?.of ?? '')(point);

const drawnVariants = (result: SweepResult) =>
  variantsOf(result, axisOf(result))
    .map((variant) => ({
      ...variant,
      points: variant.points.filter(
        ({ point }) => abortsAt(point)?.value != null && isReported(p99At(point)),
      ),
    }))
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

/** Compares the abort rates at the highest swept value that the first variant has. */
function finding(result: SweepResult): string {
  const axis = axisOf(result);
  const variants = drawnVariants(result).slice(0, SERIES.length);
  const { x } = variants[0]!.points.at(-1)!;
  const where = axis === undefined || axis.values.length === 1 ? '' : `at ${setting(axis.parameter, x)}, `;
  return capital(`${where}the abort rate ${rangeText(valuesAt(variants, abortsAt, x), 'ratio')}`);
}

function spec(result: SweepResult): Spec {
  const axis = axisOf(result);
  const all = drawnVariants(result);
  const variants = all.slice(0, SERIES.length);
  const names = variants.map(({ name }) => name);
  const hasFailures = result.points.some((point) => isFailure(p99At(point)?.missing));
  const metrics = [
    { name: 'p99 latency', unit: 'ms', at: p99At },
    { name: 'abort rate', unit: '%', at: abortsAt },
    ...(hasFailures ? [{ name: 'error rate', unit: '%', at: errorsAt }] : []),
  ];
  const options = {
    title: finding(result),
    subtitle: [HOW_TO_READ, notDrawn(all.length - variants.length, 'more variant')],
  };
  if (axis === undefined || axis.values.length === 1) {
    const columns = metrics.map(({ name, at }) => ({ heading: name, cells: cellsOf(variants, at) }));
    return frame(result, { ...options, notes: [barMarks(columns)] }, barTable(names, columns));
  }
  const panels = metrics.map(({ name, unit, at }, i) =>
    curvePanel({
      rows: variants.flatMap((variant) => curveOf(variant, at)),
      limits: limitsOf(result.points, at),
      names,
      legend: variantTitle(result, axis),
      title: `${name} (${unit})`,
      log: false,
      height: 300 / metrics.length,
      xs: axis.values,
      xUnit: axis.parameter.unit,
      xTitle: i === metrics.length - 1 ? parameterTitle(axis.parameter) : null,
    }),
  );
  return frame(result, options, stacked(panels, 'shared'));
}
