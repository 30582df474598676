/** Queries the record of one run for the table of phases. */

import type { Period } from '../../analysis/record/grid.js';
import type { Series } from '../../analysis/record/query.js';
import { factorOf } from '../../analysis/record/scale.js';
import { FLOW_NAMES, type Population, populationsOf, seriesOf } from '../../analysis/record/series.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import type { Phases, RunEvent, SeriesRow, SeriesValue } from '../../analysis/results/phases.js';
import type { ExpectationResult } from '../../analysis/results/result.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { columnsOf } from './phases/columns.js';
import { MARKED_CHANGE, rankedSeries } from './phases/ranking.js';
import { quantilesOf, subjectsOf } from './phases/subjects.js';

type Run = Pick<RunRecord, 'seed' | 'timeSeries'>;

/** `results` are those of the scenario's expectations, in order. They decide which expectation leads. `violatedAt` is the time of a violation of correctness. */
export function phasesOf(
  scenario: Scenario,
  { seed, timeSeries }: Run,
  results: readonly Pick<ExpectationResult, 'verdict'>[],
  violatedAt?: number,
): Phases {
  const all = seriesOf(timeSeries, quantilesOf(scenario));
  const subjects = subjectsOf(scenario, results, all);
  const columns = columnsOf(scenario, timeSeries, subjects, violatedAt);
  // Another statistic of a bounded measure would add little.
  const isShown = (other: Series) =>
    subjects.some(
      ({ series }) =>
        series === other ||
        (other.signal === 'measure' && series.of === other.of && series.name === other.name),
    );
  const others = all.filter((each) => !isShown(each));
  const rows = [
    ...subjects.map(({ series, expectation }) => ({
      ...rowOf(series, columns),
      ...(expectation && { expectation: expectation.text }),
    })),
    ...rankedSeries(others, columns).map((series) => rowOf(series, columns)),
  ];
  return {
    seed,
    columns: columns.map(({ kind, from, to }) => ({ kind, from_s: from / SECOND, to_s: to / SECOND })),
    rows: rows.filter((row) =>
      row.values.some((each) => (row.expectation ? each.population > 0 : isNonZero(each))),
    ),
    events: eventsOf(timeSeries),
    failures: failuresOf(timeSeries),
  };
}

const isNonZero = ({ value, population }: SeriesValue): boolean => value !== 0 && population > 0;

export const rowOf = ({ valueIn, ...identity }: Series, periods: readonly Period[]): SeriesRow => ({
  ...identity,
  values: periods.map((period) => {
    const { value, population, idlest, isLowerBound } = valueIn(period) ?? {
      value: Number.NaN,
      population: 0,
    };
    return {
      value: Number.isFinite(value) ? value : null,
      population,
      ...(idlest !== undefined && { idlest }),
      ...(isLowerBound && { isLowerBound }),
    };
  }),
});

const eventsOf = ({ events, end }: TimeSeries): RunEvent[] =>
  events.map(({ at, until, ...rest }) => ({
    time_s: at / SECOND,
    ...(until !== undefined && { until_s: Math.min(until, end) / SECOND }),
    ...rest,
  }));

function failuresOf(record: TimeSeries): Phases['failures'] {
  const period = { from: record.grid.warmUp, to: record.end };
  const all = populationsOf(record);
  const whole = (count: number) => Math.round(factorOf(record.scale) * count);
  const shareOf = ({ cellsIn }: Population) =>
    sumOf(cellsIn(period), ({ failed }) => failed) / sumOf(cellsIn(period), ({ due }) => due);
  // An operation or a class of keys has its own entry if it fails markedly more often than its client group.
  const standsOut = (part: Population) =>
    part.kind === 'client' &&
    1 - shareOf(all.find(({ of }) => of === part.group)!) / shareOf(part) >= MARKED_CHANGE;
  const places = all
    .filter((each) => !each.isPart || standsOut(each))
    .map(({ kind, of, cellsIn }) => {
      const cells = cellsIn(period);
      const byReason = Map.groupBy(
        cells.flatMap(({ reasons = [] }) => [...reasons]),
        ([reason]) => reason,
      );
      const reasons = Array.from(byReason, ([reason, own]) => ({
        reason,
        count: whole(sumOf(own, ([, count]) => count)),
      }));
      return {
        of,
        name: kind === 'edge' ? ('attempts' as const) : FLOW_NAMES[kind],
        failed: sumOf(reasons, ({ count }) => count),
        population: whole(sumOf(cells, (cell) => (kind === 'edge' ? cell.attempts : cell.due))),
        reasons: reasons.sort((a, b) => b.count - a.count),
      };
    });
  const rank = ({ name, failed, population }: (typeof places)[number]) =>
    name === 'operations' ? 2 : failed / population;
  return places.filter(({ failed }) => failed > 0).sort((a, b) => rank(b) - rank(a));
}
