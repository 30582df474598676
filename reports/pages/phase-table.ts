/** Writes what the shown run has measured and recorded: the table of phases, its events and its failures. */

import {
  formatCount,
  formatDuration,
  formatNumber,
  formatRate,
  formatRatio,
  formatShare,
  trimZeros,
} from '../../src/analysis/format.js';
import { groupOfNode } from '../../src/analysis/record/time-series.js';
import type { Phases, RunEvent, SeriesRow, SeriesValue } from '../../src/analysis/results/phases.js';
import { sumOf } from '../../src/kernel/collect.js';
import { firstFew } from '../../src/kernel/text.js';
import { MILLISECOND } from '../../src/kernel/time.js';
import { joinedRange, seconds } from '../charts/text.js';
import { type Overview, remark } from './overview.js';
import { left, type Remark, right, table } from './page.js';
import { MAIN_ROWS } from './priority.js';

/** The number of places with failures, of reasons at a place, and of events in one line. */
const LISTED_MAX = 3;
const EVENT_LINES_MAX = 4;

/** Rows of the same subject stand together. A screen that lacks room omits them by their rank. */
export function phaseTable(
  { seed, trial, columns, rows: all }: Phases,
  isViolated = false,
): Overview['numbers'] {
  // The steps of a violation need the room, and load does not explain it.
  const rows = all.filter(({ source }) => !isViolated || source === 'client');
  if (rows.length === 0) return undefined;
  const sorted = [...Map.groupBy(rows, ({ of }) => of).values()].flat();
  const titles = columns.map(({ kind, from_s, to_s }) =>
    right(kind, 9, { subtitle: joinedRange(timeText(from_s), timeText(to_s)).replace(' to ', '-') }),
  );
  return {
    table: {
      isWhole: true,
      ...table(
        [trial === undefined ? `Seed ${seed}` : 'Failed trial', left('', 10), ...titles],
        sorted.map((row) => [row.of, row.label, ...row.values.map((each) => valueText(row, each))]),
      ),
    },
    noun: 'row',
    ranks: sorted.map((row) => rows.indexOf(row) + (isViolated ? MAIN_ROWS : 0)),
  };
}

const timeText = (time_s: number): string => seconds(time_s, time_s < 10 ? 3 : 1);

const FORMATS: Readonly<Record<SeriesRow['unit'], (value: number) => string>> = {
  ms: (value) => formatDuration(value * MILLISECOND),
  ratio: formatShare,
  '1/s': (value) => trimZeros(formatRate(value, 2)),
  count: (value) => trimZeros(formatNumber(value, 2)),
  MiB: (value) => `${formatNumber(value)} MiB`,
};

/** A range leads from the idlest node to the busiest. */
function valueText(
  { unit, signal, statistic }: SeriesRow,
  { value, population, idlest, isLowerBound }: SeriesValue,
): string {
  if (value === null) return population === 0 ? '–' : 'failed';
  if (signal === 'idle') return `${value} of ${population}`;
  // An objective such as 99.99 % needs the digits of a small share of errors.
  if (statistic === 'errors') return trimZeros(formatRatio(value, 2));
  const format = signal === 'utilisation' ? (share: number) => `${Math.round(100 * share)} %` : FORMATS[unit];
  const text = format(value);
  if (isLowerBound) return `≥ ${text}`;
  return idlest === undefined || format(idlest) === text
    ? text
    : joinedRange(format(idlest), text).replace(' to ', '-');
}

/** One line for each group and kind of event, those of the table's periods first. */
export function eventRemarks({ events, columns }: Phases): Remark[] {
  const start = columns[0]?.from_s ?? 0;
  const alike = Map.groupBy(events, ({ kind, of, name }) =>
    kind === 'fault' ? '' : `${groupOfNode(of)} ${name}`,
  );
  const isOver = ({ time_s, until_s = time_s }: RunEvent) => until_s < start;
  return Array.from(alike.values(), (own) =>
    own.every(isOver) ? own.slice(-1) : own.filter((each) => !isOver(each)),
  )
    .sort((a, b) => Number(isOver(a[0]!)) - Number(isOver(b[0]!)))
    .slice(0, EVENT_LINES_MAX)
    .sort((a, b) => a[0]!.time_s - b[0]!.time_s)
    .map((own) => {
      const shown = own.slice(0, own[0]!.kind === 'kill' ? 1 : LISTED_MAX);
      const more = sumOf(own, ({ omitted = 0 }) => 1 + omitted) - shown.length;
      const texts = shown.map((each, i) => eventText(each, shown[i - 1]));
      return remark('Events', [...texts, ...(more > 0 ? [`and ${formatCount(more)} more`] : [])].join('; '));
    });
}

function eventText({ kind, time_s, of, name, value }: RunEvent, previous: RunEvent | undefined): string {
  const at = `at ${timeText(time_s)}`;
  switch (kind) {
    case 'fault':
      return of === '' || value.includes(of) ? value : `${value} (${firstFew(of.split(', '), LISTED_MAX)})`;
    case 'failover':
      return `${of} becomes ${value} ${at}`;
    case 'kill':
      return `At ${timeText(time_s)}, ${of} ${value}`;
    default:
      if (previous === undefined) return `${of} ${name}: ${value} ${at}`;
      return `${previous.of === of ? '' : `${of}: `}${value} ${at}`;
  }
}

/** Where and why work failed. */
export const failureRemarks = ({ failures }: Phases): Remark[] =>
  failures.slice(0, LISTED_MAX).map(({ of, name, failed, population, reasons }) => {
    const texts = reasons.map(({ reason, count }) =>
      count === failed ? reason : `${reason} (${formatCount(count)})`,
    );
    return remark(
      'Failed',
      `${of}, ${formatCount(failed)} of ${formatCount(population)} ${name}: ${firstFew(texts, LISTED_MAX)}`,
    );
  });
