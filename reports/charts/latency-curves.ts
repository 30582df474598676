/** Prepares the latency percentile curves of a run, with one curve per client group and operation. */
import type { ReportData } from '../../src/analysis/results/result.js';
import type { Row } from './marks.js';
import { quantity, shortNames } from './text.js';
import { SERIES } from './theme.js';
import { type BoundedSeries, boundsOn, populationOf } from './verdicts.js';

/** Maximum number of points per curve. */
const POINTS_MAX = 500;
const CURVES_MAX = 6;

export type LatencyRow = Row & {
  readonly series: string;
  readonly quantile: number;
  readonly latency_ms: number;
};

export type CurveBound = BoundedSeries & { readonly quantile: number };

export interface Curve {
  readonly name: string;
  readonly color: string;
  /** The measured points, sorted by quantile, with their confidence intervals. */
  readonly rows: readonly LatencyRow[];
  /** If the curve ends because the higher percentiles fall on failed requests, this sentence says so. */
  readonly ending: string | false;
  /** The bounds on percentiles of this curve's operations. */
  readonly bounds: readonly CurveBound[];
}

/** Whether a bound covers the same operations as its curve, and not only those of a window or of the faults. */
export const isOfCurve = ({ series, metric }: BoundedSeries): boolean =>
  series.during === 'always' && !series.isWindowed && metric.period === undefined;

/**
 * Selects the curves to draw, those with the most important bounds first. `left` counts the omitted curves. A client
 * group with bounds has only the curves that they apply to, which others could hide. Any other group has a curve for each
 * kind of operation.
 */
export function latencyCurves(data: ReportData): { curves: readonly Curve[]; left: number } {
  // Quantiles 0 and 1 (the minimum and maximum) cannot be drawn on the logarithmic axes of these charts.
  const all = asPrinted(data).filter(({ quantile }) => quantile > 0 && quantile < 1);
  const groups = Map.groupBy(all, ({ client, operation }) => populationOf({ of: client, operation }));
  const bounds = boundsOn(data, ({ measuredAt }) => measuredAt !== 'wait').flatMap((bound) =>
    bound.series.statistic.kind === 'quantile'
      ? [{ ...bound, quantile: bound.series.statistic.quantile }]
      : [],
  );
  const bounded = bounds.map(({ series }) => populationOf(series)).filter((name) => groups.has(name));
  const partsOf = (client: string) =>
    new Set(all.filter((row) => row.client === client && row.operation !== 'all').map((row) => row.operation))
      .size;
  const useful = [...groups].flatMap(([name, [first]]) =>
    (first!.operation === 'all') === partsOf(first!.client) < 2 || !groups.has(first!.client) ? [name] : [],
  );
  const hasPoints = (name: string) => groups.get(name)!.some(({ missing }) => missing === undefined);
  const clientOf = (name: string) => groups.get(name)![0]!.client;
  const boundedClients = new Set(bounded.filter(hasPoints).map(clientOf));
  const others = useful.filter((name) => !boundedClients.has(clientOf(name)));
  const names = [...new Set([...bounded, ...others])].filter(hasPoints);
  const drawn = names.slice(0, CURVES_MAX);
  const curves = shortNames(drawn, 26).map((series, i): Curve => {
    const sorted = groups.get(drawn[i]!)!.toSorted((a, b) => a.quantile - b.quantile);
    const open = sorted.find(({ missing }) => missing !== undefined);
    const own = bounds.filter((bound) => populationOf(bound.series) === drawn[i]);
    const rows = sorted
      .filter(({ missing }) => missing === undefined)
      .slice(-POINTS_MAX)
      .map(({ quantile, latency_ms, ciLow_ms: low, ciHigh_ms: high, theory_ms: theory = null }) => ({
        series,
        quantile,
        latency_ms,
        theory,
        low,
        high,
      }));
    return {
      name: series,
      color: SERIES[i]!,
      rows: extended(rows, own.filter(isOfCurve)),
      ending:
        open !== undefined &&
        `The curve of ${series} ends early, because over ${quantity(1 - open.quantile, 'ratio')} of its requests fail.`,
      bounds: own,
    };
  });
  return { curves, left: names.length - drawn.length };
}

/** A result prints the value of a bounded percentile even if it withholds those around it, so the curve goes on to it. */
function extended(rows: readonly LatencyRow[], bounds: readonly CurveBound[]): LatencyRow[] {
  const all = [...rows];
  for (const { quantile, metric } of bounds.toSorted((a, b) => a.quantile - b.quantile)) {
    const last = all.at(-1)!;
    const { value, ciLow: low, ciHigh: high, isLowerBound } = metric;
    if (value !== null && !isLowerBound && quantile > last.quantile && value >= last.latency_ms)
      all.push({ series: last.series, quantile, latency_ms: value, theory: null, low, high });
  }
  return all;
}

/**
 * The points of the curves. Where the result has a row, the point is that row, whose interval is wider if it has decided
 * when the runs stop. A curve ends below a row that has no value.
 */
function asPrinted({ latencyPercentiles, result }: ReportData): ReportData['latencyPercentiles'] {
  const rows = Map.groupBy(
    result.rows.filter(
      ({ metric, quantile }) => ['latency', 'sojourn'].includes(metric) && quantile !== undefined,
    ),
    populationOf,
  );
  return latencyPercentiles.flatMap((point) => {
    if (point.missing !== undefined) return point;
    const own = rows.get(populationOf({ ...point, of: point.client })) ?? [];
    if (own.some(({ quantile, value }) => value === null && quantile! <= point.quantile)) return [];
    const row = own.find(({ quantile }) => quantile === point.quantile);
    return row ? { ...point, latency_ms: row.value!, ciLow_ms: row.ciLow, ciHigh_ms: row.ciHigh } : point;
  });
}
