/**
 * Chooses the panels of the dashboard, and reads them from the record of one run.
 *
 * The first panels are the first rows of the table of phases. Further series follow if they changed and repeat no
 * panel: levels such as node counts, the table's measures, its remaining rows, and other measures. A series with a single
 * value has no panel.
 */

import type { Period } from '../../analysis/record/grid.js';
import type { Series } from '../../analysis/record/query.js';
import { seriesOf } from '../../analysis/record/series.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import type { Dashboard, Panel, PanelBound } from '../../analysis/results/dashboard.js';
import type { Phases, SeriesIdentity } from '../../analysis/results/phases.js';
import { SECOND } from '../../kernel/time.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import { withoutWindow } from '../../scenario/expectations/index.js';
import { UNITS } from '../../scenario/expectations/units.js';
import type { Scenario } from '../../scenario/scenario.js';
import { boundedSeries, quantilesOf } from './phases/subjects.js';
import { rowOf } from './phases.js';

/** So many panels fit on a page of a document. */
const PANELS_MAX = 10;
const SERIES_MAX = 4;
const ROWS_FIRST = 8;

/** For a statistic, the statistics of the same population that share its panel. */
const COMPANIONS: Readonly<Record<string, readonly string[]>> = {
  rate: ['throughput'],
  throughput: ['rate', 'offered'],
  rejected: ['offered'],
};
const PERCENTILES = ['p99', 'p50'];

export function dashboardOf(scenario: Scenario, record: TimeSeries, phases: Phases): Dashboard {
  const all = seriesOf(record, quantilesOf(scenario));
  const steps = stepsOf(record);
  const rows = phases.rows.flatMap((row) =>
    all.filter((each) => isSamePopulation(each, row) && each.statistic === row.statistic),
  );
  const measured = steps.filter(({ to }) => to > record.grid.warmUp);
  const first = rows.slice(0, ROWS_FIRST);
  const bounds = boundsOf(scenario, record, all);
  const taken = new Set<Series>();
  const drawn = new Set<string>();
  const panels: Panel[] = [];
  const measures = [...rows, ...all].filter(({ signal }) => signal === 'measure');
  const further = [
    ...all.filter(isLevel),
    ...rows.filter((each) => measures.includes(each)),
    ...rows,
    ...measures,
  ];
  for (const [rank, main] of [...first, ...further].entries()) {
    if (taken.has(main) || panels.length === PANELS_MAX) continue;
    const values = measured.flatMap((step) => main.valueIn(step)?.value.toPrecision(2) ?? []);
    const isNew = new Set(values).size > 1 && !drawn.has(values.join());
    if (values.length < 2 || (rank >= first.length && !isNew)) continue;
    drawn.add(values.join());
    const companions = all.filter((each) => each !== main && !taken.has(each) && accompanies(each, main));
    const own = [main, ...companions].slice(0, SERIES_MAX);
    for (const each of own) taken.add(each);
    panels.push({
      series: own
        .map((each) => rowOf(each, steps))
        .filter(({ values }, i) => i === 0 || values.some((each) => each.population > 0 && each.value !== 0)),
      bounds: own.flatMap((each) => bounds.filter(([series]) => series === each).map(([, bound]) => bound)),
    });
  }
  return {
    seed: phases.seed,
    warmUp_s: record.grid.warmUp / SECOND,
    borders_s: [0, ...steps.map(({ to }) => to / SECOND)],
    panels,
    events: phases.events,
  };
}

/**
 * The cells of the grid, except that a sliver joins a neighbour: one request in a cell of 1 ms would be drawn as 1,000
 * per second. The start of a phase remains a border, so that no effect is drawn before its cause.
 */
function stepsOf({ grid: { borders, step }, end, events }: TimeSeries): Period[] {
  const starts = new Set(events.flatMap(({ at, until }) => (until === undefined ? [] : at)));
  const rank = (at: number) => (starts.has(at) ? 0 : at % step > 0 ? 1 : 2);
  const kept = [0, end];
  for (const at of borders.filter((each) => each < end).sort((a, b) => rank(a) - rank(b)))
    if (kept.every((other) => Math.abs(other - at) >= step / 4)) kept.push(at);
  kept.sort((a, b) => a - b);
  return kept.slice(1).map((to, i) => ({ from: kept[i]!, to }));
}

const isSamePopulation = (a: SeriesIdentity, b: SeriesIdentity): boolean =>
  a.source === b.source && a.of === b.of && a.name === b.name;

const isLevel = ({ source, signal }: Series): boolean => source === 'resource' && signal === 'level';

/** Levels of a group share a panel if they count the same thing, as `desired nodes` and `ready nodes` do. */
function accompanies(other: Series, main: Series): boolean {
  if (other.of !== main.of || other.unit !== main.unit) return false;
  if (isLevel(other) && other.name !== main.name)
    return other.name.split(' ').at(-1) === main.name.split(' ').at(-1);
  const statistics = main.unit === 'ms' ? PERCENTILES : (COMPANIONS[main.statistic] ?? []);
  return isSamePopulation(other, main) && statistics.includes(other.statistic);
}

const boundsOf = ({ expect, warmUp }: Scenario, { events }: TimeSeries, all: readonly Series[]) =>
  expect.flatMap((expectation): [Series, PanelBound][] => {
    const inner = withoutWindow(expectation);
    const series = boundedSeries(inner, all);
    const metric = boundedBy(expectation);
    if (series === undefined || metric === undefined || UNITS[metric.unit].unit !== series.unit) return [];
    const bound = metric.bound / UNITS[metric.unit].scale;
    // Availability is drawn as the share that failed.
    const value = inner.kind === 'bound' && inner.metric.kind === 'availability' ? 1 - bound : bound;
    const { outsideFaults, within } = metric.series ?? {};
    const during = outsideFaults ? 'outside faults' : 'during' in inner ? inner.during : 'always';
    const from = within === undefined ? 0 : within + Math.max(0, ...events.map(({ until = 0 }) => until));
    return [[series, { text: expectation.text, value, during, from_s: Math.max(warmUp, from) / SECOND }]];
  });
