/** Evaluates a bound on a time series in one run. The value of the run is that of its worst period. */
import { type Evaluation, evaluation, nothingChecked } from '../../analysis/check/evaluation.js';
import { formatBeside, formatCount, formatInstant } from '../../analysis/format.js';
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { tooFewText } from '../../analysis/metrics/measure.js';
import type { Share } from '../../analysis/metrics/metrics.js';
import type { Grid, Period } from '../../analysis/record/grid.js';
import type { Series, Value } from '../../analysis/record/query.js';
import { seriesOf } from '../../analysis/record/series.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import { greatest, joined, numbersFrom, sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import { oneOf } from '../../language/suggest.js';
import { SUCCEEDED_MIN } from './bound.js';
import { type Compared, holds } from './holds.js';
import type { Evidence, ExpectationData } from './keyword.js';
import { UNITS } from './units.js';

export interface SeriesBound extends ExpectationData, Compared, Pick<Series, 'of' | 'name' | 'statistic'> {
  readonly kind: 'series';
  readonly unit: 'duration' | 'ratio' | 'rate' | 'count' | 'memory';
  /** Set if the statistic is a percentile. */
  readonly quantile?: number;
  readonly during: Share;
  readonly window?: Duration;
}

/** How often a window may fit into the measured period. Each adds cells to every series of the run. */
export const SERIES_WINDOWS_MAX = 300;
/** If none of n items is affected, the share is below 3 / n with 95 % confidence (Hanley and Lippman-Hand, 1983). */
const RULE_OF_THREE = 3;

export function evaluateSeries(bound: SeriesBound, { record: { timeSeries } }: Evidence): Evaluation {
  const { of, name, statistic, quantile } = bound;
  const { unit, scale, format } = UNITS[bound.unit];
  const all = seriesOf(timeSeries, quantile === undefined ? [] : [quantile]);
  const related = all.filter((each) => each.of === of && each.name === name);
  const series = related.find((each) => each.statistic === statistic);
  if (series === undefined) return nothingChecked(missingText(bound, all));
  if (series.unit !== unit)
    return nothingChecked(`the series has the unit ${series.unit}, but the bound has ${unit}`);
  const periods = periodsOf(bound, timeSeries);
  const borders = new Set([...timeSeries.grid.borders, timeSeries.end]);
  if (!periods.every(({ from, to }) => borders.has(from) && borders.has(to)))
    return undecided(
      'the faults are too many, or their times are not known before the run; use "in every"',
      0,
    );
  const values = periods.flatMap((period) => {
    const found = valueIn(period, series, related);
    return found === undefined ? [] : { ...period, ...found, value: found.value * scale };
  });
  if (values.length === 0 || !related.some((each) => hasRecorded(each, timeSeries)))
    return nothingChecked(`no ${name} of ${of} were recorded in the period of the bound`);

  const isUpper = bound.comparison.startsWith('<');
  const isSparse = ({ value, population }: Value) =>
    quantile !== undefined && value < Infinity && population < valuesNeeded(quantile);
  const sparse = values.find(isSparse);
  const worst = greatest(
    values.filter((each) => !isSparse(each)),
    ({ value }) => (isUpper ? value : -value),
  );
  if (sparse !== undefined && (worst === undefined || holds(bound, worst.value)))
    return undecided(tooFewText('samples', sparse.population, quantile!), sparse.population);
  const { value, population, from, to } = worst!;
  const when = periods.length > 1 ? ` from ${formatInstant(from)} to ${formatInstant(to)}` : '';
  const observed =
    (value < Infinity ? formatBeside(value, bound.bound, format) : `no ${statistic}, as too many failed`) +
    when;
  // Runs are weighted by this number, and every run measures a rate for the same time.
  const checked = bound.unit === 'rate' ? 1 : population;
  if (!holds(bound, value))
    return evaluation('fail', observed, checked, { value, reason: `observed ${observed}` });
  // Windows overlap, so they are joined to count each sample once.
  const totals = joined(periods).flatMap((period) => series.valueIn(period) ?? []);
  if (quantile !== undefined && !holds(bound, Infinity) && totals.some((each) => each.isLowerBound)) {
    const reason = 'the percentile depends on work that had not ended with the run';
    return evaluation('inconclusive', observed, checked, { value, reason, idle: 'too short' });
  }
  const reason = whyUnproven(bound, series, totals);
  return evaluation(reason === undefined ? 'pass' : 'inconclusive', observed, checked, { value, reason });
}

/** The windows of a bound. They slide by a tenth of their length, or by up to a half if there are many. */
export function slidingWindows(
  window: Duration,
  { warmUp, duration }: Pick<Grid, 'warmUp' | 'duration'>,
): Period[] {
  const slices = Math.min(10, Math.floor((2 * SERIES_WINDOWS_MAX * window) / (duration - warmUp)));
  const last = duration - window;
  if (slices < 1 || last < warmUp) return [];
  return numbersFrom(0, Math.ceil(((last - warmUp) * slices) / window) + 1)
    .map((i) => Math.min(last, warmUp + Math.floor((i * window) / slices)))
    .map((from) => ({ from, to: from + window }));
}

function periodsOf({ window, during }: SeriesBound, { grid, end, events }: TimeSeries): Period[] {
  if (window !== undefined) return slidingWindows(window, grid).filter(({ to }) => to <= end);
  const faults = joined(events.flatMap(({ at, until = at }) => (until > at ? { from: at, to: until } : [])));
  const periods = {
    always: [{ from: 0, to: end }],
    'during faults': faults,
    'outside faults': [0, ...faults.map(({ to }) => to)].map((from, i) => ({
      from,
      to: faults[i]?.from ?? end,
    })),
  };
  return periods[during]
    .map(({ from, to }) => ({ from: Math.max(from, grid.warmUp), to: Math.min(to, end) }))
    .filter(({ from, to }) => from < to);
}

/** The mean and the maximum of a duration leave out failed work, which a bound counts as infinitely slow. */
function valueIn(period: Period, series: Series, related: readonly Series[]): Value | undefined {
  const tolerated = { mean: 1 - SUCCEEDED_MIN, max: 0 }[series.statistic] ?? 1;
  const failed = related
    .find(({ statistic }) => statistic === 'errors' || statistic === 'lost')
    ?.valueIn(period);
  return failed && failed.value > tolerated ? { ...failed, value: Infinity } : series.valueIn(period);
}

/** Groups and resources have series even if no work ever reaches them. */
function hasRecorded({ source, valueIn }: Series, { end }: TimeSeries): boolean {
  const { value = 0, population = 0 } = valueIn({ from: 0, to: end }) ?? {};
  return value !== 0 || (source === 'measure' && population > 0);
}

/** Returns why values that meet a bound do not prove it. */
function whyUnproven(bound: SeriesBound, { source }: Series, values: readonly Value[]): string | undefined {
  const share = holds(bound, 0) ? bound.bound : 1 - bound.bound;
  if (bound.unit !== 'ratio' || source === 'resource' || share === 0) return undefined;
  const count = sumOf(values, ({ population }) => population);
  const needed = Math.ceil(RULE_OF_THREE / share);
  return count < needed
    ? `a run has ${formatCount(count, 'sample')}, and this bound needs ${formatCount(needed)}`
    : undefined;
}

const undecided = (reason: string, checked: number): Evaluation =>
  evaluation('inconclusive', reason, checked, { reason });

/** Names the first column that matches no series, and the values that it can have. */
function missingText(bound: SeriesBound, all: readonly Series[]): string {
  const own = all.filter(({ of }) => of === bound.of);
  const named = own.filter(({ name }) => name === bound.name);
  const [column, known] =
    named.length > 0
      ? (['statistic', named] as const)
      : own.length > 0
        ? (['name', own] as const)
        : (['of', all] as const);
  return `the run recorded no series with "${bound[column]}" in the column "${column}"; use ${oneOf([...new Set(known.map((each) => each[column]))])}`;
}
