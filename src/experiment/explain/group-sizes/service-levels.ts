/** Measures load and service level in time windows, for comparison with the size of a group. */
import { countAbove, countOf, maxOf, meanOf } from '../../../analysis/metrics/histogram.js';
import { type Metrics, windowsOf } from '../../../analysis/metrics/metrics.js';
import { resourcesIn } from '../../../analysis/metrics/resource.js';
import { windowCount } from '../../../analysis/metrics/windows.js';
import type { SizeCourse } from '../../../analysis/results/sizes.js';
import { greatest, joined, sumOf } from '../../../kernel/collect.js';
import { SECOND } from '../../../kernel/time.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { type Expectation, withoutWindow } from '../../../scenario/expectations/index.js';
import { withoutBound } from '../../../scenario/expectations/keyword.js';
import { UNITS, unitOf } from '../../../scenario/expectations/units.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { boundSeriesOf } from './bound-series.js';

type Panel = SizeCourse['metrics'][number];
/** A bound on a client group. `stated` is the text of its expectation, if the bound applies at all times. */
type Shown = Bound & { readonly stated: string | undefined };

/** The load and the service level over time, without the sizes of groups. */
export const courseOf = (
  scenario: Scenario,
  expectations: readonly Expectation[],
  merged: Metrics,
): SizeCourse => ({
  step_s: merged.step / SECOND,
  duration_s: scenario.duration / SECOND,
  load: loadOf(scenario.clients, merged).map((each) => each && (each.count * SECOND) / each.time),
  groups: [],
  ...serviceLevelOf(scenario, expectations, merged),
});

/** For each window, the operations that clients started and the measured time over all runs; `null` in the warm-up. */
export function loadOf(clients: Scenario['clients'], metrics: Metrics) {
  const { step, duration, warmUp, runs } = metrics;
  const all = clients.map(({ name }) => windowsOf(metrics, name, undefined));
  return Array.from({ length: windowCount(metrics) }, (_, i) => {
    const time = runs * (Math.min((i + 1) * step, duration) - Math.max(i * step, warmUp));
    return time > 0 ? { time, count: sumOf(all, (each) => (each[i] ? countOf(each[i].latency) : 0)) } : null;
  });
}

/**
 * The latency and the error rate of clients, each with the first of `expectations` that bounds it. If the first bound
 * on a duration is not about clients (queue lag, for example), the longest queue is shown instead of the latency.
 */
function serviceLevelOf(
  { clients }: Scenario,
  expectations: readonly Expectation[],
  merged: Metrics,
): Pick<SizeCourse, 'metrics' | 'missed'> {
  const bounds = expectations.flatMap((each): Shown[] => {
    const bound = withoutWindow(each);
    if (bound.kind !== 'bound' || bound.station !== undefined) return [];
    const isGoal = bound.comparison.startsWith(bound.metric.kind === 'availability' ? '>' : '<');
    return [{ ...bound, stated: isGoal && bound.during === 'always' ? each.text : undefined }];
  });
  const slow = expectations.find((each) => boundedBy(each)?.unit === 'duration');
  const client = bounds.find(isOfErrors)?.of ?? clients[0]?.name;
  const latency =
    slow === undefined
      ? client === undefined
        ? undefined
        : percentileOf(client, 99)
      : bounds.find((each) => unitOf(each) === 'duration' && each.text === withoutWindow(slow).text);
  const metrics = [
    ...(latency === undefined
      ? queuePanels(merged)
      : slow === undefined
        ? percentilePanels(latency, merged)
        : boundedPanels(latency, merged)),
    ...errorPanels(bounds[0] ?? latency, bounds, clients.length > 1, merged),
  ];
  const { step, duration } = merged;
  const missed = [
    ...(latency?.stated ? slowWindows(latency, metrics[0]!, merged) : []),
    ...metrics.flatMap(({ unit, values, bound = Infinity }) =>
      values.flatMap((value, i) => (unit === 'ratio' && (value ?? 0) > bound ? i : [])),
    ),
  ];
  const periods = joined(
    missed.sort((a, b) => a - b).map((i) => ({ from: i * step, to: Math.min(duration, (i + 1) * step) })),
  );
  return { metrics, missed: periods.map(({ from, to }) => ({ from_s: from / SECOND, to_s: to / SECOND })) };
}

/**
 * The indices of the windows in which a latency exceeds its bound. The panel may use longer windows, to get enough
 * operations for a percentile. A short window is ignored if the panel's longer window meets the bound.
 */
function slowWindows({ of, operation, metric, bound }: Bound, panel: Panel, merged: Metrics): number[] {
  return windowsOf(merged, of, operation).flatMap(({ latency }, i) => {
    const drawn = panel.values[Math.floor(((i + 0.5) * merged.step) / SECOND / panel.step_s)] ?? Infinity;
    const isAbove =
      metric.kind === 'quantile'
        ? countAbove(latency, bound) > (1 - metric.quantile) * countOf(latency)
        : ((metric.kind === 'max' ? maxOf : meanOf)(latency) ?? 0) > bound;
    return isAbove && drawn > panel.bound! ? i : [];
  });
}

/** The panel of a bound. If its percentile has no value in any window, a lower one follows, to which the bound does not apply. */
function boundedPanels(shown: Shown, merged: Metrics): Panel[] {
  const panel = latencyPanel(shown, merged);
  if (shown.metric.kind !== 'quantile' || panel.values.some((each) => each !== null)) return [panel];
  return [panel, ...percentilePanels(shown, merged)];
}

/** The highest percentile for which most windows have a value. There is no panel if even the median has none. */
function percentilePanels({ of, operation }: Shown, merged: Metrics): Panel[] {
  const panels = [99, 90, 50].map((percent) => latencyPanel(percentileOf(of, percent, operation), merged));
  // A window in which too many operations failed has no value to draw, so it does not count.
  const known = panels.map(({ values, step_s }) => step_s * values.filter((each) => each !== null).length);
  return panels.filter((_, i) => known[i]! > Math.max(...known) / 2).slice(0, 1);
}

const percentileOf = (of: string, percent: number, operation?: string): Shown => ({
  kind: 'bound',
  text: `p${percent}(${operation === undefined ? of : `${of}.${operation}`})`,
  metric: { kind: 'quantile', quantile: percent / 100 },
  of,
  operation,
  station: undefined,
  during: 'always',
  comparison: '<',
  bound: 0,
  stated: undefined,
});

/** Puts each point at the index of its window. */
function byWindow(
  points: readonly { time_s: number; value: number | null }[],
  step_s: number,
  merged: Metrics,
) {
  const values = Array<number | null>(Math.ceil(merged.duration / SECOND / step_s)).fill(null);
  for (const { time_s, value } of points) values[Math.round(time_s / step_s)] = value;
  return values;
}

function latencyPanel(shown: Shown, merged: Metrics): Panel {
  const { step_s, windows } = boundSeriesOf(shown, merged);
  return {
    name: withoutBound(shown.text),
    unit: 'ms',
    step_s,
    values: byWindow(windows, step_s, merged),
    unanswered: windows.flatMap(({ time_s, isUnanswered }) =>
      isUnanswered ? Math.round(time_s / step_s) : [],
    ),
    ...(shown.stated && { bound: shown.bound / UNITS.duration.scale, expectation: shown.stated }),
  };
}

const isOfErrors = ({ metric }: Shown): boolean => metric.kind === 'availability' || metric.kind === 'errors';

/**
 * The error rate of the clients that `lead` is about, if it has a bound or is above 0. The first bound on the errors of
 * other clients is shown if there is no such panel, or if some window exceeds it.
 */
function errorPanels(
  lead: Shown | undefined,
  bounds: readonly Shown[],
  isNamed: boolean,
  merged: Metrics,
): Panel[] {
  if (lead === undefined) return [];
  const panelsOf = (shown: Shown | undefined) =>
    (shown ? [{ ...errorPanel(shown, merged), ...(isNamed && { of: shown.of }) }] : []).filter(
      ({ values, bound }) => bound !== undefined || values.some(Boolean),
    );
  const ofErrors = bounds.filter(isOfErrors);
  const own = panelsOf(ofErrors.find(({ of }) => of === lead.of) ?? { ...lead, stated: undefined });
  const other = panelsOf(ofErrors.find(({ of }) => of !== lead.of)).filter(
    ({ values, bound = 0 }) => own.length === 0 || values.some((value) => (value ?? 0) > bound),
  );
  return [...own, ...other];
}

function errorPanel(shown: Shown, merged: Metrics): Panel {
  const { errors } = boundSeriesOf(shown, merged);
  const step_s = merged.step / SECOND;
  const bound = shown.metric.kind === 'errors' ? shown.bound : 1 - shown.bound;
  return {
    name: 'error rate',
    unit: 'ratio',
    step_s,
    values: byWindow(errors, step_s, merged),
    unanswered: [],
    ...(shown.stated && { bound, expectation: shown.stated }),
  };
}

function queuePanels(merged: Metrics): Panel[] {
  const { step, duration, runs } = merged;
  const longest = greatest(resourcesIn(merged), ({ waiting }) => waiting);
  if (longest === undefined) return [];
  const values = longest.windows.map(
    ({ waiting }, i) => waiting / runs / Math.min(step, duration - i * step),
  );
  return [
    { name: `queue of ${longest.group}`, unit: 'count', step_s: step / SECOND, values, unanswered: [] },
  ];
}
