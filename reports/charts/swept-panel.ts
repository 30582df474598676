/**
 * Draws a panel of curves over a swept numeric parameter: simulated points with their intervals, dashed theoretical
 * curves, and knees. If there are more curves than colours, it draws a grid of small panels instead.
 */

import type { Spec } from '../../src/analysis/results/chart.js';
import { highest, metricsUpTo, spreadsWidely, sweptAxis, valueScale } from './axes.js';
import { byName } from './frame.js';
import { curves, dots, group, metricsIn, type Row } from './marks.js';
import { capital } from './text.js';
import { INK, OKABE_ITO, WIDTH } from './theme.js';

export interface SweptRow extends Row {
  readonly series: string;
  readonly x: number;
  readonly value: number | null;
  /** Whether the point is drawn hollow, which indicates that servers were saturated. */
  readonly hollow?: boolean;
}

export interface SweptPanel {
  readonly rows: readonly SweptRow[];
  /** Names of the series, in the order of colours. */
  readonly names: readonly string[];
  readonly colors?: readonly string[];
  /** Title of the legend. */
  readonly legend: string | null;
  /** Title of the vertical axis, with the unit. */
  readonly title: string;
  readonly log?: boolean;
  /** Heading of the panel, if there are several. */
  readonly heading?: string;
  readonly height: number;
  /** The swept values of all panels, in ascending order. */
  readonly xs: readonly number[];
  readonly xTitle: string | null;
  readonly xUnit: string | null;
  readonly knees?: readonly { readonly x: number; readonly y: number }[];
  /** A limit to draw as a horizontal line. It is omitted if it is far above all values, unless `isRequired` is set. */
  readonly limit?: { readonly y: number; readonly label: string; readonly isRequired?: true };
  /** The label of the knee. It is drawn only if exactly one curve has a knee. */
  readonly kneeLabel?: string;
}

export const SHAPES = [
  'circle',
  'square',
  'triangle-up',
  'diamond',
  'cross',
  'triangle-down',
  'triangle-right',
];

/** A limit that exceeds all values by more than this factor is not drawn, because it would flatten the curves. */
const LIMIT_MAX = 4;

export function curvePanel(panel: SweptPanel): Spec {
  const { rows, names, legend, xs, heading, height, knees = [] } = panel;
  const x = sweptAxis(xs, panel.xTitle, panel.xUnit);
  const values = metricsIn(rows);
  const limits = [panel.limit ?? []]
    .flat()
    .filter((limit) => limit.isRequired || limit.y <= LIMIT_MAX * highest(values));
  const metrics = [...values, ...limits.map((limit) => limit.y)];
  const y = valueScale(metrics, panel.title, panel.log ?? spreadsWidely(metrics));
  const color = byName('series', names, legend, panel.colors);
  const encoding = { x, y, color, shape: byName('series', names, legend, SHAPES) };
  const size = xs.length > 60 ? 14 : 44;
  const hollow = rows.filter((row) => row.hollow === true && row.missing === undefined && row.value !== null);
  const layer = [
    ...kneeRule(panel, x),
    ...group(limits, { y: { ...y, field: 'y' } }, [
      { mark: { type: 'rule', strokeDash: [5, 4], strokeWidth: 1.5, color: INK.text } },
      {
        mark: { type: 'text', align: 'left', baseline: 'bottom', dy: -3 },
        encoding: { x: { value: 4 }, text: { field: 'label' } },
      },
    ]),
    // Use dots if there is only one x value, because a line would be invisible.
    ...(xs.length === 1
      ? dots(rows, encoding, { along: 'y', mark: { size } })
      : curves(rows, encoding, { mark: { point: { size } } })),
    ...group(hollow, { x, y: { ...y, field: 'value' } }, [
      { mark: { type: 'point', size: size / 4, color: 'white' } },
    ]),
    ...group(knees, { x, y: { ...y, field: 'y' } }, [{ mark: { type: 'point', style: 'ring' } }]),
  ];
  return { ...(heading !== undefined && { title: heading }), width: WIDTH, height, layer };
}

/** A vertical line with its label, if exactly one curve has a knee. */
function kneeRule({ knees = [], kneeLabel: label, xs }: SweptPanel, x: Spec): Spec[] {
  const [knee] = knees;
  if (label === undefined || knee === undefined || knees.length > 1) return [];
  return ruleAt(knee.x, label, x, knee.x > (xs[0]! + xs.at(-1)!) / 2 ? 'right' : 'left');
}

/** A vertical line with a label above the panel. */
export const ruleAt = (at: number, label: string, x: Spec, align: 'left' | 'right'): Spec[] =>
  group([{ x: at, label }], { x }, [
    { mark: { type: 'rule', style: 'helper' } },
    {
      mark: { type: 'text', align, baseline: 'bottom', color: INK.soft },
      encoding: { y: { value: -4 }, text: { field: 'label' } },
    },
  ]);

const COLUMNS = 5;
const GAP = 14;
const TICKS_MAX = 4;

/**
 * One small panel per curve, with all others in grey behind it on the same scales: E. Tufte, "The Visual Display of
 * Quantitative Information", 1983.
 */
export function smallMultiples({ rows, names, title, heading, xs, xTitle, xUnit }: SweptPanel): Spec {
  const metrics = metricsIn(rows);
  const y = spreadsWidely(metrics) ? valueScale(metrics, title) : metricsUpTo(highest(metrics), title);
  const { title: unit } = y.axis as Spec;
  // A series without a value has no panel.
  const drawn = names.filter((name) => rows.some(({ series, value }) => series === name && value !== null));
  // Ticks that fit into a small panel, including the last.
  const step = Math.max(1, Math.ceil((xs.length - 1) / (TICKS_MAX - 1)));
  const values = xs.filter((_, i) => (xs.length - 1 - i) % step === 0);
  const cell = (name: string, place: number): Spec => {
    const [first, last] = [place % COLUMNS === 0, place + COLUMNS >= drawn.length];
    const encoding = {
      x: small(sweptAxis(xs, first && last ? xTitle : null, xUnit), last, { values }),
      y: small(y, first, { title: null }),
    };
    const [own, others] = [true, false].map((is) => rows.filter(({ series }) => (series === name) === is));
    const grey = { type: 'line', strokeWidth: 1, color: INK.line, opacity: 0.35 };
    return {
      title: { text: name, fontSize: 11, fontWeight: 'normal', offset: 3 },
      width: Math.floor((WIDTH - (COLUMNS - 1) * GAP) / COLUMNS),
      height: 80,
      layer: [
        ...group(others!, encoding, [
          { mark: grey, encoding: { y: { field: 'value' }, detail: { field: 'series', type: 'nominal' } } },
        ]),
        ...curves(own!, { ...encoding, color: { value: OKABE_ITO.blue } }, { mark: { point: { size: 22 } } }),
      ],
    };
  };
  return {
    title: { text: heading === undefined ? capital(`${unit}`) : `${heading} (${unit})`, offset: 10 },
    columns: COLUMNS,
    // Ignores the size of axis labels, so that panels are aligned.
    bounds: 'flush',
    // Leaves space between rows for panel names and axis labels.
    spacing: { column: GAP, row: 38 },
    concat: drawn.map(cell),
  };
}

/** The axis of a small panel. Its labels are omitted if a neighbouring panel already shows them. */
const small = (encoding: Spec, labels: boolean, axis: Spec): Spec => ({
  ...encoding,
  axis: { ...(encoding.axis as Spec), ...axis, labels, ticks: labels, labelFontSize: 10, titleFontSize: 10 },
});
