/** Builds the section that estimates the minutes lost per year to faults that have a yearly frequency. */
import { formatDuration, formatNumber, formatRatio } from '../../src/analysis/format.js';
import type { Loss, Yearly } from '../../src/analysis/results/yearly.js';
import { intervalOf } from './metric-cells.js';
import { type Block, type Cell, note, right, table, titled } from './page.js';

const MINUTES_PER_YEAR = 365 * 24 * 60;

const cells = (loss: Loss): readonly Cell[] => [
  {
    text: `${loss.atLeast ? '≥ ' : ''}${formatNumber(loss.minutes)}`,
    ...intervalOf({ ...loss, unit: 'count' }),
  },
  { text: formatNumber(loss.failed_minutes) },
];

export function yearlyBlocks(yearly: Yearly | undefined): Block[] {
  if (yearly === undefined) return [];
  const { faults, total } = yearly;
  const columns = [
    'Fault',
    right('Events per year', 7, { brief: 'Per year' }),
    right('Loss per event', 8),
    right('Minutes lost a year', 10, { brief: 'Min/year', interval: '95 % interval' }),
    right('Without response', 0),
  ];
  const rows = faults.map((fault) => [
    fault.text,
    formatNumber(fault.perYear),
    formatDuration(fault.each_s * 1e9),
    ...cells(fault),
  ]);
  const left = formatRatio(Math.max(0, 1 - total.minutes / MINUTES_PER_YEAR), 6);
  return titled('Minutes lost per year', [
    table(columns, [...rows, ['all', '', '', ...cells(total)]]),
    note(
      `These faults cost ${cells(total)[0]!.text} minutes a year, which is an availability of ${total.atLeast ? 'at most ' : ''}${left}. An operation is lost if it gets no response within the expected latency bound. Losing a third of the operations for one minute counts as 20 s.`,
    ),
    ...(total.atLeast
      ? [
          note(
            '≥: the loss begins in the warm-up or outlasts the run, so the true loss is higher than shown.',
          ),
        ]
      : []),
  ]);
}
