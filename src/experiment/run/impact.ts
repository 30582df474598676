/** What the only fault of a run did. All values are queries of the record. */

import { statisticOf } from '../../analysis/record/durations.js';
import { cellAt, type Grid, type Period, widened } from '../../analysis/record/grid.js';
import type { Series } from '../../analysis/record/query.js';
import { significantAmong, stepsToRecover } from '../../analysis/record/recovery.js';
import { populationsOf, seriesOf } from '../../analysis/record/series.js';
import { type FlowCell, groupOfNode, type TimeSeries } from '../../analysis/record/time-series.js';
import { sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { boundedBy, isLowerBetter } from '../../scenario/expectations/bounded.js';
import { holds } from '../../scenario/expectations/holds.js';
import { type Expectation, isMetric } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { gridOf } from './grid.js';
import { canBeDiluted } from './outage.js';

export interface Impact {
  /** For each client group, the operations that were due during the fault. The p99 is that of the successes, in ns. */
  readonly clients: readonly {
    readonly name: string;
    readonly errors: number;
    /** Absent if the fault begins with the measured period. */
    readonly usualErrors: number | undefined;
    /** The failures of each cell, by reason. */
    readonly reasons: readonly (readonly [string, number])[];
    readonly p99: Duration | undefined;
  }[];
  /** For consumers and closed-loop clients, the work that they completed during the fault and before it. Work that never begins is no error. */
  readonly goodputs: readonly {
    readonly name: string;
    readonly during: Completed;
    readonly usual: Completed | undefined;
  }[];
  /** For each expectation that bounds a series, the time from the start of the fault until it holds again, or `Infinity`. */
  readonly recoveries: readonly (Duration | undefined)[];
  /** The time until the first node took over a leading role or, if none did, until a peer of a lost node changed its state, as in a rebalance. */
  readonly failover: Duration | undefined;
}

export interface Completed {
  readonly count: number;
  readonly within: Duration;
}

/** A bound without a window is read over this time, because a cell may have too little work to miss it. */
const WINDOW: Duration = 10 * SECOND;

/**
 * A run without a fault shows the usual values, in its whole measured period.
 *
 * @param bounded the series of each expectation
 */
export function impactOf(
  { expect, faults, warmUp, duration: end, clients }: Scenario,
  record: TimeSeries,
  bounded: readonly (Series | undefined)[],
): Impact {
  const { at: from, duration } = faults[0] ?? { at: warmUp, duration: end - warmUp };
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
        usualErrors: from > warmUp ? errorsIn(cellsIn({ from: warmUp, to: (warmUp + from) / 2 })) : undefined,
        reasons: cellsIn(during).flatMap(({ reasons = [] }) => [...reasons]),
        p99: statisticOf(cellsIn(during), 0, 0.99)?.value,
      })),
    goodputs: populationsOf(record)
      .filter(
        ({ kind, of }) =>
          kind === 'consumer' ||
          clients.some(({ name, arrivals }) => name === of && arrivals.kind === 'closed'),
      )
      .map(({ of, cellsIn }) => {
        const completedIn = (period: Period): Completed => ({
          count: sumOf(cellsIn(period), ({ completed }) => completed),
          within: period.to - period.from,
        });
        const usual = from > warmUp ? completedIn({ from: warmUp, to: from }) : undefined;
        return { name: of, during: completedIn(during), usual };
      }),
    recoveries: bounded.map((series, i) => series && recoveryTimeOf(expect[i]!, series, record, during)),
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
  const grid = gridOf(scenario, false, scenario.seed);
  if (bounds.every(({ each, series }) => testOf(each, series!, grid)({ from, to }))) return undefined;
  return Math.max(...bounds.map(({ each, series }) => recoveryOfBound(each, series!, grid, { from, to })));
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

/** A cell is in excess if it or the rest of the run misses the bound. It shows nothing if only its window does. */
function recoveryOfBound(bound: Expectation, series: Series, grid: Grid, fault: Period): Instant {
  const window = bound.kind === 'in every' ? bound.window : WINDOW;
  const holdsIn = testOf(bound, series, grid);
  const starts = grid.borders.slice(cellAt(grid, fault.from), -1);
  const cells = starts.map((from) => holdsIn({ from, to: from + 1 }));
  // Pooling cells is slow, and cannot exceed an upper bound that each of them meets.
  const isUpper = series.statistic === 'errors' || isLowerBetter(boundedBy(bound)!);
  const holdsUntil = (i: number, to: Instant) =>
    (isUpper && (starts[cells.indexOf(false, i)] ?? Infinity) >= to) || holdsIn({ from: starts[i]!, to });
  const held = starts.map((from, i) => holdsUntil(i, from + window));
  const excess = cells.map((isMet, i) => (isMet && holdsUntil(i, grid.duration) ? -Number(held[i]) : 1));
  const signal = { excess, significant: significantAmong(starts.length), isStrict: held.includes(false) };
  return starts[stepsToRecover([signal], cellAt(grid, fault.to) - cellAt(grid, fault.from))] ?? Infinity;
}

/** The time until the first work that meets the bound again has ended. It may have been due long before. */
function recoveryTimeOf(bound: Expectation, series: Series, record: TimeSeries, fault: Period): Duration {
  const from = recoveryOfBound(bound, series, record.grid, fault);
  if (from === fault.from) return 0;
  if (from >= record.end) return Infinity;
  const isMedian = ({ of, name, statistic }: Series) =>
    of === series.of && name === series.name && statistic === 'p50';
  const times = series.unit === 'ms' ? series : seriesOf(record).find(isMedian);
  const wait = times?.valueIn(widened(record.grid, { from, to: from + 1 }))?.value ?? 0;
  return from - fault.from + (wait < Infinity ? wait * MILLISECOND : 0);
}

/** Converts the unit of a series to that of a bound. */
const SCALES: Partial<Record<Series['unit'], number>> = { ms: MILLISECOND, MiB: 2 ** 20 };
