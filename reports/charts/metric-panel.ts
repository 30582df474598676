/**
 * The panel that draws a metric over a value, for sweeps and searches: simulated points with their intervals, dashed
 * theoretical curves, and bounds. Each curve is labelled at its end, unless the names are so long that they need a legend.
 */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { Row as ResultRow } from '../../src/analysis/results/result.js';
import { highest, spreadsWidely, tidy, valueScale, withReadableTimes } from './axes.js';
import { byName } from './frame.js';
import { curves, dots, group, metricsIn, type Row } from './marks.js';
import { type Labelled, type Plot, panelLabels } from './panel-labels.js';
import { dodged, outlinedTextsAt, pixelOn } from './pixels.js';
import { LABEL_SIZE, OKABE_ITO, SERIES, textWidth, widestOf } from './theme.js';
import { bandLabelBoxes, type Place, unmeasuredBands } from './unmeasured.js';
import { plotWidth } from './width.js';

export type PanelRow = Row & {
  readonly series: string;
  readonly x: number;
  readonly missing?: NonNullable<Place['missing']>;
  readonly value: number | null;
  /** Whether the point is drawn hollow, which indicates that servers were saturated. */
  readonly hollow?: boolean;
};

export type Estimate = Pick<ResultRow, 'value' | 'ciLow' | 'ciHigh' | 'missing' | 'theory'>;

/** Shares are drawn in percent. */
export const asDrawn = (value: number, unit: string): number => (unit === 'ratio' ? 100 * value : value);

/** The point of a curve at `x`. Without a value, it is a gap. */
export function panelRow(
  series: string,
  x: number,
  estimate?: Estimate & { readonly unit: string },
): PanelRow {
  const drawn = (each?: number | null) =>
    estimate?.value == null || each == null ? null : asDrawn(each, estimate.unit);
  const { value, ciLow, ciHigh, theory, missing } = estimate ?? {};
  return {
    series,
    x,
    value: drawn(value),
    low: drawn(ciLow),
    high: drawn(ciHigh),
    theory: drawn(theory),
    ...(missing && { missing }),
  };
}

export interface MetricPanel extends Labelled {
  readonly rows: readonly PanelRow[];
  /** Names of the series, in the order of colours. */
  readonly names: readonly string[];
  readonly colors?: readonly string[];
  /** The title of the legend, which names the parameter that distinguishes the series. */
  readonly legend: string | null;
  /** Title of the vertical axis, with the unit. */
  readonly title: string;
  readonly log?: boolean;
  /** Set if the values are shares, which have 100 % as their natural end. */
  readonly isShare?: boolean;
  /** Heading of the panel, if there are several. */
  readonly heading?: string;
  readonly height: number;
  /** The default leaves room for the labels of the curves. */
  readonly width?: number;
  /** Set for additional panels that repeat the same curves and therefore need no labels. */
  readonly isUnlabelled?: boolean;
  /** Set if the panel is too narrow for labels beside its curves. */
  readonly hasLegend?: boolean;
  /** Set if no line joins the points. */
  readonly isScattered?: boolean;
  /** The swept values of all panels, in ascending order. */
  readonly xs: readonly number[];
  /** The axis of these values. */
  readonly x: Spec;
  /** A range of these values to shade: the interval of a search's answer. */
  readonly shaded?: Span | undefined;
  /** Values outside this range are off the scale. */
  readonly range?: Span;
  /** The series whose missing values are shaded and explained. */
  readonly lead?: string | undefined;
  /** Draws the caller's own marks, above the curves and below the labels. */
  readonly marks?: (plot: Plot) => Spec[];
}

const SHAPES = ['circle', 'square', 'triangle-up', 'diamond', 'cross', 'triangle-down', 'triangle-right'];
/** Labels that take a larger share of the width would leave too little room for the curves. */
const LABEL_SHARE_MAX = 180 / 610;

/** A name that is only a number needs the name of its parameter. */
const labelOf = (name: string, legend: string | null): string =>
  legend !== null && /^[\d.]+\S*$/.test(name) ? `${legend} ${name}` : name;

/** The room on the right of a panel for the labels of its curves, or 0 if they have none. */
function labelRoom(names: readonly string[], legend: string | null): number {
  const widest = highest(names.map((name) => textWidth(labelOf(name, legend), LABEL_SIZE, 'bold')));
  return names.length < 2 || widest > LABEL_SHARE_MAX * plotWidth() ? 0 : Math.ceil(widest);
}

export const curveWidth = (names: readonly string[], legend: string | null): number =>
  plotWidth() - labelRoom(names, legend);

export function metricPanel(given: MetricPanel): Spec {
  const panel = withinRange(given);
  const { rows, names, legend, xs, x, heading, height, limits = [], markers = [] } = panel;
  const width = panel.width ?? curveWidth(names, legend);
  const y = withReadableTimes(verticalAxis(panel));
  const plot = { rows, x, y, width, height };
  const places = rows.filter(({ series }) => series === panel.lead);
  const isLabelled = !panel.hasLegend && labelRoom(names, legend) > 0;
  const byNames = (range: readonly string[] | undefined) => ({
    ...byName('series', names, legend, range),
    ...(panel.markers &&
      panel.hasLegend && {
        legend: {
          title: null,
          offset: 4,
          columns: widestOf(names) > width / 4 ? 1 : 3,
          symbolSize: 60,
          labelLimit: width + 20,
        },
      }),
    ...((isLabelled || panel.isUnlabelled) && { legend: null }),
  });
  const encoding = { x, y, color: byNames(panel.colors), shape: byNames(SHAPES) };
  const size = xs.length > 60 || panel.markers ? 14 : 44;
  const hollow = rows.filter((row) => row.hollow === true && row.value !== null);
  const layer = [
    ...unmeasuredBands(places, x, width, height),
    ...group(
      panel.shaded ? [{ x: panel.shaded[0], until: panel.shaded[1] }] : [],
      { x, x2: { field: 'until' } },
      [{ mark: { type: 'rect', color: OKABE_ITO.sky, opacity: 0.18, stroke: null } }],
    ),
    ...group(
      markers.filter(({ isEstimate }) => !isEstimate),
      { x },
      [{ mark: { type: 'rule', style: 'helper' } }],
    ),
    ...group(
      markers.filter(({ isEstimate }) => isEstimate),
      { x },
      [{ mark: { type: 'rule', color: OKABE_ITO.blue } }],
    ),
    // Use dots if there is only one x value, because a line would be invisible.
    ...(xs.length === 1 || panel.isScattered
      ? dots(rows, encoding, { along: 'y', mark: { size } })
      : curves(rows, encoding, { mark: { point: { size } } })),
    ...group(hollow, { x, y: { ...y, field: 'value' } }, [
      { mark: { type: 'point', size: size / 4, color: 'white' } },
    ]),
    ...group(limits, { y: { ...y, field: 'y' } }, [{ mark: { type: 'rule', style: 'bound' } }]),
    ...(panel.marks?.(plot) ?? []),
    ...panelLabels(panel, plot, bandLabelBoxes(places, x, width, height)),
    ...(isLabelled && !panel.isUnlabelled ? curveLabels(panel, plot) : []),
  ];
  return { ...(heading !== undefined && { title: heading }), width, height, layer };
}

/** Turns the values outside the range into gaps, and cuts the intervals at its ends. */
function withinRange(panel: MetricPanel): MetricPanel {
  const { rows, range, limits = [], annotations = [] } = panel;
  if (range === undefined) return panel;
  const isWithin = (value: number | null): value is number =>
    value !== null && value >= range[0] && value <= range[1];
  // One wide interval must not flatten the curve either.
  const top = 2 * highest([...limits.map(({ y }) => y), ...rows.map(({ value }) => value).filter(isWithin)]);
  const cut = (value: number) => Math.min(range[1], top || Infinity, Math.max(range[0], value));
  const drawn = rows.map((row): PanelRow => {
    if (row.value === null) return row;
    if (!isWithin(row.value)) return { missing: 'off the scale', ...row, value: null, low: null, high: null };
    const { missing: _, ...rest } = row;
    return { ...rest, low: cut(row.low ?? row.value), high: cut(row.high ?? row.value) };
  });
  return { ...panel, rows: drawn, annotations: annotations.filter(({ y }) => isWithin(y)) };
}

function verticalAxis({ rows, limits = [], markers = [], title, log, isShare, height }: MetricPanel): Spec {
  const metrics = [...metricsIn(rows), ...limits.map(({ y }) => y)];
  const most = highest(metrics);
  // An interval that reaches 0 runs off the lower edge of a logarithmic scale.
  const placed = metricsIn(rows.map((row) => ({ ...row, low: row.low || null })));
  if ((log ?? spreadsWidely(metrics)) && most > 0)
    return valueScale([...placed, ...limits.map(({ y }) => y)], title, true);
  // The room at the top, in pixels, is for the labels of markers and bounds.
  const room = markers.some(({ label }) => label) ? 45 : limits.length > 0 ? 20 : 10;
  const isCapped = isShare && most <= 100;
  // Shares near 100 % are not drawn from 0, because they would be indistinguishable.
  const isZoomed = isCapped && limits.length > 0 && limits.every(({ y }) => y >= 90);
  const gap = highest(metrics.map((value) => 100 - value)) || 1;
  const domain = isZoomed
    ? [Math.max(0, 100 - 1.25 * gap), 100 + (room / height) * Math.min(100, 1.25 * gap)]
    : [-highest(metrics.map((value) => -value)) || 0, (1 + room / height) * most || 1];
  return {
    type: 'quantitative',
    scale: {
      domain: domain.map((end) => tidy(end, isZoomed ? 10 : 6)),
      nice: false,
      ...(isZoomed && { zero: false }),
    },
    axis: {
      title,
      tickCount: height < 120 ? 3 : 5,
      ...(isCapped && domain[1]! > 100 && { labelExpr: "datum.value > 100 ? '' : datum.label" }),
    },
  };
}

/** Names each curve beside its last point. */
function curveLabels(
  { rows, names, legend, colors = SERIES }: MetricPanel,
  { x, y, width, height }: Plot,
): Spec[] {
  const labels = names.flatMap((name, i) => {
    const last = rows.findLast(({ series, value }) => series === name && value !== null);
    if (last === undefined) return [];
    const left = pixelOn(x, last.x, width) + 8;
    const place = { x: left > width - 30 ? width + 5 : left, y: height - pixelOn(y, last.value!, height) };
    return [{ text: labelOf(name, legend), color: colors[i]!, ...place }];
  });
  const placed = [...Map.groupBy(labels, (label) => label.x).values()].flatMap((own) => dodged(own, height));
  return outlinedTextsAt(placed, { fontWeight: 'bold' });
}
