/** What the only fault of a run did. All values are queries of the record. */

import { statisticOf } from '../../analysis/record/durations.js';
import { type Grid, type Period, widened } from '../../analysis/record/grid.js';
import type { Series } from '../../analysis/record/query.js';
import { populationsOf, seriesOf } from '../../analysis/record/series.js';
import { type FlowCell, groupOfNode, type TimeSeries } from '../../analysis/record/time-series.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { boundedBy, isLowerBetter } from '../../scenario/expectations/bounded.js';
import { holds } from '../../scenario/expectations/holds.js';
import { type Expectation, isMetric } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { canBeDiluted } from './disturbed-bounds.js';
import { gridOf } from './grid.js';

export interface Impact {
  /** For each client group, the operations that were due during the fault. The p99 is that of the successes, in ns. */
  readonly clients: readonly {
    readonly name: string;
    readonly errors: number;
    readonly usualErrors: number;
    /** The failures of each cell, by reason. */
    readonly reasons: readonly (readonly [string, number])[];
    readonly p99: Duration | undefined;
  }[];
  /** For consumers and closed-loop clients, the rate of completed work during the fault, as a share of that before it. Work that never begins is no error. */
  readonly goodputs: readonly { readonly name: string; readonly share: number }[];
  /** For each expectation that bounds a series, the time from the start of the fault until it holds again, or `Infinity`. */
  readonly recoveries: readonly (Duration | undefined)[];
  /** The time until the first node took over a leading role or, if none did, until a peer of a lost node changed its state, as in a rebalance. */
  readonly failover: Duration | undefined;
}

/** A bound without a window holds again if it does so for this long, and over the rest of the run. */
const WINDOW: Duration = 10 * SECOND;

/** Fewer completions do not show the usual rate. */
const COMPLETED_MIN = 30;

/** @param bounded the series of each expectation */
export function impactOf(
  { expect, faults, warmUp, clients }: Scenario,
  record: TimeSeries,
  bounded: readonly (Series | undefined)[],
): Impact {
  const { at: from, duration } = faults[0]!;
  const during = { from, to: from + duration! };
  const events = record.events.filter(({ at }) => at >= from && at < during.to);
  const lost = events.find(({ kind }) => kind === 'fault')?.of ?? '';
  const failover =
    events.find(({ kind }) => kind === 'failover') ??
    events.find(({ kind, of }) => kind === 'state' && of !== lost && groupOfNode(of) === groupOfNode(lost));
  const errorsIn = (cells: readonly FlowCell[]) =>
    sumOf(cells, ({ failed }) => failed) / sumOf(cells, ({ due }) => due) || 0;
  return {
    clients: populationsOf(record)
      .filter(({ kind, isPart }) => kind === 'client' && !isPart)
      .map(({ of, cellsIn }) => ({
        name: of,
        errors: errorsIn(cellsIn(during)),
        usualErrors: errorsIn(cellsIn({ from: warmUp, to: (warmUp + from) / 2 })),
        reasons: cellsIn(during).flatMap(({ reasons = [] }) => [...reasons]),
        p99: statisticOf(cellsIn(during), 0, 0.99)?.value,
      })),
    goodputs: populationsOf(record)
      .filter(
        ({ kind, of }) =>
          kind === 'consumer' ||
          clients.some(({ name, arrivals }) => name === of && arrivals.kind === 'closed'),
      )
      .flatMap(({ of, cellsIn }) => {
        const completedIn = (period: Period) => sumOf(cellsIn(period), ({ completed }) => completed);
        const before = completedIn({ from: warmUp, to: from });
        return before < COMPLETED_MIN
          ? []
          : { name: of, share: (completedIn(during) * (from - warmUp)) / before / duration! };
      }),
    recoveries: bounded.map(
      (series, i) =>
        series && withWait(heldAgainAt(expect[i]!, series, record, from), from, series, record) - from,
    ),
    failover: failover && failover.at - from,
  };
}

/**
 * When the bounds hold again that are missed during the faults. Returns `undefined` if none is missed then, or if the
 * record cannot tell. A slow aftermath within the bounds must not dilute the outage.
 */
export function restoredAt(
  scenario: Scenario,
  record: TimeSeries,
  bounded: readonly (Series | undefined)[],
): Instant | undefined {
  const { faults, expect } = scenario;
  const from = Math.min(...faults.map(({ at }) => at));
  const to = Math.max(...faults.map(({ at, duration = Infinity }) => at + duration));
  const bounds = expect.flatMap((each, i) =>
    isMetric(each) && canBeDiluted(each) ? { each, series: bounded[i] } : [],
  );
  if (to >= record.end || bounds.some(({ series }) => series === undefined)) return undefined;
  // A failure mode has finer cells, but must get the same times as its replay.
  const grid = gridOf(scenario, false);
  if (bounds.every(({ each, series }) => testOf(each, series!, grid)({ from, to }))) return undefined;
  return Math.max(
    ...bounds.map(({ each, series }) => heldAgainAt(each, series!, { grid, end: record.end }, from)),
  );
}

function testOf(expectation: Expectation, series: Series, grid: Grid): (period: Period) => boolean {
  const metric = boundedBy(expectation)!;
  const isAvailability = series.statistic === 'errors' && !isLowerBetter(metric);
  return (period) => {
    const { value } = series.valueIn(widened(grid, period)) ?? {};
    return (
      value === undefined || holds(metric, isAvailability ? 1 - value : value * (SCALES[series.unit] ?? 1))
    );
  };
}

function heldAgainAt(
  expectation: Expectation,
  series: Series,
  { grid, end }: Pick<TimeSeries, 'grid' | 'end'>,
  start: Instant,
): Instant {
  const window = expectation.kind === 'in every' ? expectation.window : WINDOW;
  const holdsIn = testOf(expectation, series, grid);
  const holdsAt = (from: Instant) => holdsIn({ from, to: Math.min(end, from + window) });
  const starts = grid.borders.filter((at) => at >= start && at < end);
  const missedAt = starts.find((from) => !holdsAt(from));
  if (missedAt === undefined) return start;
  const from = starts.find(
    (at) =>
      at > missedAt && holdsIn({ from: at, to: at + 1 }) && holdsAt(at) && holdsIn({ from: at, to: end }),
  );
  return from ?? Infinity;
}

/** Work counts from when it was due, but the first work that meets the bound may still wait for the recovery. */
function withWait(from: Instant, start: Instant, series: Series, record: TimeSeries): Instant {
  if (from === start || from === Infinity) return from;
  const times =
    series.unit === 'ms'
      ? series
      : seriesOf(record).find(
          ({ of, name, statistic }) => of === series.of && name === series.name && statistic === 'p50',
        );
  const wait = times?.valueIn(widened(record.grid, { from, to: from + 1 }))?.value ?? 0;
  return from + (wait < Infinity ? wait * MILLISECOND : 0);
}

/** Converts the unit of a series to that of a bound. */
const SCALES: Partial<Record<Series['unit'], number>> = { ms: MILLISECOND, MiB: 2 ** 20 };
