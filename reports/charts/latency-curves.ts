/** Prepares the latency percentile curves of a run, with one curve per client group and operation. */
import type { ReportData } from '../../src/analysis/results/result.js';
import { type Latency, raised, upToNoResponse } from './lower-bounds.js';
import type { Row } from './marks.js';
import { short } from './text.js';
import { SERIES } from './theme.js';

/** Maximum number of points per curve. */
const POINTS_MAX = 500;

export type LatencyRow = Row & Latency & { readonly series: string; readonly quantile: number };

export interface LatencyCurves {
  readonly names: readonly string[];
  /** The points of the curves, sorted by quantile. A curve ends at the first quantile that includes failed operations. */
  readonly rows: readonly LatencyRow[];
  /** The number of curves that are omitted because there are not enough colours. */
  readonly left: number;
}

/** Selects the curves to draw. A client with a single kind of operation gets only the curve `all`. */
export function latencyCurves({ latencyPercentiles }: ReportData): LatencyCurves {
  // Quantiles 0 and 1 (the minimum and maximum) cannot be drawn on the logarithmic axes of these charts.
  const all = latencyPercentiles.filter(({ quantile }) => quantile > 0 && quantile < 1);
  const several = new Set(all.map(({ client }) => client)).size > 1;
  const curves = new Map<string, LatencyRow[]>();
  for (const { client, operation, quantile, latency_ms, missing, ciLow_ms, ciHigh_ms, theory_ms } of all) {
    const own = new Set(all.filter((row) => row.client === client).map((row) => row.operation));
    if (own.size === 2 && own.has('all') && operation !== 'all') continue;
    const series = short(several ? `${client} ${operation}` : operation, 40);
    const metrics = { latency_ms, low: ciLow_ms, high: ciHigh_ms, theory: theory_ms ?? null };
    const row = { series, quantile, ...metrics, ...(missing && { missing }) };
    curves.set(series, [...(curves.get(series) ?? []), row]);
  }
  const names = [...curves.keys()].slice(0, SERIES.length);
  const rows = names.flatMap((name) => {
    const sorted = curves.get(name)!.toSorted((a, b) => a.quantile - b.quantile);
    return upToNoResponse(sorted).slice(-POINTS_MAX);
  });
  return { names, rows: raised(rows), left: curves.size - names.length };
}
