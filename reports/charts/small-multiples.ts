/** Draws a grid of small panels, for sweeps that have more curves than there are colours. */

import type { Spec } from '../../src/analysis/results/chart.js';
import { highest, metricsUpTo, valueScale, withReadableTimes } from './axes.js';
import { curves, group, metricsIn } from './marks.js';
import type { MetricPanel } from './metric-panel.js';
import { shortNames } from './text.js';
import { INK, OKABE_ITO } from './theme.js';
import { isForPhone, plotWidth } from './width.js';

const GAP = 14;
const TICKS_MAX = 3;
const NAME_LENGTH = 23;

/**
 * One small panel per curve, with all others in grey behind it on the same scales: E. Tufte, "The Visual Display of
 * Quantitative Information", 1983.
 */
export function smallMultiples(panel: MetricPanel): Spec {
  const { rows, names, title, heading, xs, x, limits = [] } = panel;
  const metrics = [...metricsIn(rows), ...limits.map((limit) => limit.y)];
  const y = withReadableTimes(
    panel.log ? valueScale(metrics, title, true) : metricsUpTo(highest(metrics), title),
  );
  const columns = isForPhone() ? 2 : 4;
  const { title: unit } = y.axis as Spec;
  // A series without a value has no panel.
  const drawn = names.filter((name) => rows.some(({ series, value }) => series === name && value !== null));
  const labels = shortNames(drawn, NAME_LENGTH);
  // Ticks that fit into a small panel, including the last.
  const step = Math.max(1, Math.ceil((xs.length - 1) / (TICKS_MAX - 1)));
  const values = xs.filter((_, i) => (xs.length - 1 - i) % step === 0);
  const cell = (name: string, place: number): Spec => {
    const first = place % columns === 0;
    const last = place + columns >= drawn.length;
    const encoding = {
      x: small(x, last, {
        values,
        ...(!(first && last) && { title: null }),
      }),
      y: small(y, first, { title: null }),
    };
    const [own, others] = [true, false].map((is) => rows.filter(({ series }) => (series === name) === is));
    const grey = { type: 'line', strokeWidth: 1, color: INK.line, opacity: 0.35 };
    return {
      title: { text: labels[place]!, fontWeight: 'normal', offset: 3, limit: plotWidth() / columns - 4 },
      width: Math.floor((plotWidth() - (columns - 1) * GAP) / columns),
      height: 64,
      layer: [
        ...group(others!, encoding, [
          { mark: grey, encoding: { y: { field: 'value' }, detail: { field: 'series', type: 'nominal' } } },
        ]),
        ...group(limits, { y: { ...encoding.y, field: 'y' } }, [{ mark: { type: 'rule', style: 'bound' } }]),
        ...curves(own!, { ...encoding, color: { value: OKABE_ITO.blue } }, { mark: { point: { size: 22 } } }),
      ],
    };
  };
  return {
    title: { text: heading === undefined ? `${unit}` : unit ? `${heading} (${unit})` : heading, offset: 10 },
    columns,
    // Ignores the size of axis labels, so that panels are aligned.
    bounds: 'flush',
    // Leaves space between rows for panel names and axis labels.
    spacing: { column: GAP, row: 28 },
    concat: drawn.map(cell),
  };
}

/** The axis of a small panel. Its labels are omitted if a neighbouring panel already shows them. */
const small = (encoding: Spec, labels: boolean, axis: Spec): Spec => ({
  ...encoding,
  axis: { ...(encoding.axis as Spec), ...axis, labels, ticks: labels },
});
