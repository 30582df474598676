/** Writes all series and events of one run as tidy CSV, with one value on each line. */

import { line, table } from '../../analysis/csv.js';
import { seriesOf } from '../../analysis/record/series.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import type { Phases } from '../../analysis/results/phases.js';
import { SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { quantilesOf } from './phases/subjects.js';

const IDENTITY = ['source', 'of', 'name', 'statistic', 'unit'] as const;
const EVENT = ['time_s', 'until_s', 'kind', 'of', 'name', 'value', 'omitted'] as const;
const DIGITS = 6;

/** Yields one series at a time. A cell with nothing to measure has no line, and a percentile on failures is `Inf`. */
export function* seriesCsv(scenario: Scenario, record: TimeSeries, seed: string): Iterable<string> {
  const starts = record.grid.borders.filter((at) => at < record.end);
  const cells = starts.map((from, i) => ({ from, to: starts[i + 1] ?? record.end }));
  // Numbers need no quotes, and the texts repeat on thousands of lines.
  const leads = cells.map(({ from, to }) => line([seed, from / SECOND, to / SECOND]).slice(0, -1));
  yield line(['seed', 'from_s', 'to_s', ...IDENTITY, 'value', 'population', 'isLowerBound']);
  for (const series of seriesOf(record, quantilesOf(scenario))) {
    const identity = line(IDENTITY.map((key) => series[key])).slice(0, -1);
    const lines = cells.map((cell, i) => {
      const found = series.valueIn(cell);
      if (found === undefined) return '';
      const { value, population, isLowerBound } = found;
      const text = value === Infinity ? 'Inf' : Number(value.toPrecision(DIGITS));
      return `${leads[i]},${identity},${text},${population ?? ''},${isLowerBound || ''}\n`;
    });
    yield lines.join('');
  }
}

export const eventsCsv = ({ seed, events }: Phases): string =>
  table(
    ['seed', ...EVENT],
    events.map((event) => [seed, ...EVENT.map((key) => event[key])]),
  );
