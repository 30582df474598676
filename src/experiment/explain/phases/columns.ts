/**
 * Divides a run into the columns of the table of phases.
 *
 * They are the times before and during a disturbance, the recovery, and the time after that. A disturbance is a fault, a burst,
 * a planned change, or several that overlap. Of several, the table takes the last one that begins before a violation, or else
 * before the end of the worst window. If that leaves fewer than three columns, the worst window is added.
 */

import { cellAt, type Period, widened } from '../../../analysis/record/grid.js';
import { levelSignal, stepsToRecover } from '../../../analysis/record/recovery.js';
import { populationsOf } from '../../../analysis/record/series.js';
import { stocksOf, usualLevels } from '../../../analysis/record/stocks.js';
import type { TimeSeries } from '../../../analysis/record/time-series.js';
import type { Phase } from '../../../analysis/results/phases.js';
import { joined } from '../../../kernel/collect.js';
import { risesOf } from '../../run/grid.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import type { Subject } from './subjects.js';

export interface Column extends Period {
  readonly kind: Phase['kind'];
}

/**
 * The worst window is as long as that of the leading expectation. Without one, it is long enough for the samples that a p99
 * needs, but at most this share of the measured period.
 */
const WINDOW_SHARE_MAX = 0.1;
const WINDOW_SAMPLES = 100;

export function columnsOf(
  scenario: PlannedScenario,
  record: TimeSeries,
  subjects: readonly Subject[],
  violatedAt?: Period['to'],
): Column[] {
  const { grid, end, events } = record;
  if (end <= grid.warmUp) return [];
  const whole = { from: grid.warmUp, to: end };
  const within = (periods: readonly Period[]) =>
    periods
      .filter(({ from, to }) => from < end && to > whole.from && (from > whole.from || to < end))
      .map((period) => widened(grid, period))
      .map(({ from, to }) => ({ from: Math.max(from, whole.from), to: Math.min(to, end) }));
  const faults = within(
    events.flatMap(({ at, until }) => (until === undefined ? [] : { from: at, to: until })),
  );
  const rises = within(risesOf(scenario));
  const { outage } = scenario.plan ?? {};
  const changes = within(outage && scenario.faults.length + rises.length === 0 ? [outage] : []);
  const all = joined([...faults, ...rises, ...changes].sort((a, b) => a.from - b.from));
  const worst = worstWindow(record, whole, subjects);
  const index = Math.max(
    0,
    all.findLastIndex(({ from }) => from < (violatedAt ?? worst.to)),
  );
  const during = all[index];
  // A continued run is compared with its own beginning.
  const beginning = widened(grid, { from: 0, to: Math.min(whole.from, end - whole.from) });
  const calm: Column[] = scenario.plan?.isLater
    ? [
        { kind: 'before', ...beginning },
        { kind: 'after', ...whole },
      ]
    : [{ kind: 'whole run', ...whole }];
  const phases: Column[] =
    during === undefined
      ? calm
      : [
          { kind: 'before', from: all[index - 1]?.to ?? whole.from, to: during.from },
          {
            kind: faults.some(({ from }) => from >= during.from && from < during.to)
              ? 'fault'
              : changes.length > 0
                ? 'change'
                : 'burst',
            ...during,
          },
          ...columnsAfter(record, all, index),
        ];
  const columns = phases.filter(({ from, to }) => from < to);
  const isNew = columns.every(({ from, to }) => from !== worst.from || to !== worst.to);
  return columns.length < 3 && isNew ? [...columns, { kind: 'worst window', ...worst }] : columns;
}

/** The recovery from one of the disturbances, and the time from then until the next. Either can be empty. */
function columnsAfter(record: TimeSeries, all: readonly Period[], index: number): Column[] {
  const { grid, end } = record;
  const [during, next] = [all[index]!, all[index + 1]];
  const to = next?.from ?? end;
  const first = cellAt(grid, all[0]!.from);
  const start = cellAt(grid, during.from);
  // The next fault also hits the work of the cell before it.
  const last = cellAt(grid, next ? to - 1 : to);
  const senders = populationsOf(record)
    .filter(({ cellsIn }) => cellsIn({ from: during.to, to }).some(({ due }) => due > 0))
    .map(({ of }) => of);
  const signals = stocksOf(record, [...grid.borders.keys()])
    .filter(({ kind, group }) => kind === 'queue' || (kind !== 'use' && senders.includes(group)))
    // Without a time before, no queue and no failure is usual, but the usual latency is unknown.
    .filter((stock) => stock.kind !== 'latency' || usualLevels(stock, first).length > 0)
    .map((stock) => levelSignal(stock.levels.slice(start, last), usualLevels(stock, first), stock.grain));
  const steps = stepsToRecover(signals, cellAt(grid, during.to) - start);
  const recoveredAt = Math.max(during.to, grid.borders[start + steps] ?? to);
  return [
    { kind: 'recovery', from: during.to, to: recoveredAt },
    { kind: 'after', from: recoveredAt, to },
  ];
}

/** The window with the worst value of the first subject. Later subjects break ties, and then the latest window wins. */
function worstWindow({ grid }: TimeSeries, whole: Period, subjects: readonly Subject[]): Period {
  const expectation = subjects[0]?.expectation;
  const share = Math.min(
    WINDOW_SHARE_MAX,
    WINDOW_SAMPLES / (subjects[0]?.series.valueIn(whole)?.population ?? 0),
  );
  const length =
    expectation && 'window' in expectation && expectation.window
      ? expectation.window
      : Math.max(grid.step, share * (whole.to - whole.from));
  let windows = grid.borders
    .filter((from) => from >= whole.from && from + length <= whole.to)
    .map((from) => ({ from, to: Math.min(whole.to, widened(grid, { from, to: from + length }).to) }));
  for (const { series, isLowerWorse } of subjects) {
    const values = windows.map((window) => series.valueIn(window)?.value);
    const worst = (isLowerWorse ? Math.min : Math.max)(...values.filter((value) => value !== undefined));
    if (values.includes(worst)) windows = windows.filter((_, i) => values[i] === worst);
  }
  return windows.at(-1) ?? whole;
}
