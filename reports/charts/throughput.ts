/** Throughput: operations per second by outcome, one panel per client group. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { highest, tidy, timeAxis } from './axes.js';
import { timePanel } from './fault-bands.js';
import { byName, notDrawn, runFrame } from './frame.js';
import { number, seconds } from './text.js';
import { OUTCOMES } from './theme.js';
import { timelineOf } from './windows.js';

const PANELS_MAX = 6;

/** The legend label of each outcome. A negative result, such as a failed compare-and-set, counts as a success. */
const REPORTED = { ok: 'succeeded', fail: 'rejected or failed', info: 'outcome unknown' } as const;
const KINDS = ['ok', 'fail', 'info'] as const;

type Window = ReportData['throughputOverTime'][number];

export const throughput: Chart = {
  name: 'throughput',
  title: 'Throughput',
  question: 'How many operations succeeded per second, and when did that drop?',
  howToRead: () =>
    'The height is the number of operations that ended per second, stacked by outcome. Where it falls to 0, no operation ended.',
  needs: 'operations that ended',
  applies: (data) => data.throughputOverTime.length > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const all = data.throughputOverTime;
  const clients = [...new Set(all.map((row) => row.client))];
  const drawn = clients.slice(0, PANELS_MAX);
  const { step, span } = timelineOf(data, all);
  const several = drawn.length > 1;
  const panels = drawn.map((client, i): Spec => {
    const x = timeAxis(span, 'from_s', i === drawn.length - 1 ? undefined : null);
    const rows = all.filter((row) => row.client === client);
    const title = several ? 'per second' : 'operations per second';
    const body = timePanel(data, span, several ? 140 : 220, i === 0, [bars(rows, step, x, title)]);
    // Raise the title of the first panel to leave room for the fault numbers.
    return several ? { ...body, title: { text: `clients ${client}`, offset: i === 0 ? 22 : 6 } } : body;
  });
  return runFrame(
    data,
    {
      title: `Operations that ended per second, by outcome, in windows of ${seconds(step)}`,
      subtitle: [
        ...drawn.slice(0, 2).map((client) => summary(all, client, step)),
        notDrawn(clients.length - drawn.length, 'more client group'),
      ],
      span,
    },
    { vconcat: panels },
  );
}

/** Returns the highest total rate in any time window, or 1 if no operation ended. */
export function highestRate(rows: readonly Window[]): number {
  const totals = new Map<number, number>();
  for (const row of rows) totals.set(row.time_s, (totals.get(row.time_s) ?? 0) + row.rate_per_s);
  return highest([...totals.values()]) || 1;
}

/** Draws stacked bars of the outcomes. The y axis ends at `top` operations per second. */
export function bars(
  rows: readonly Window[],
  step: number,
  x: Spec,
  title: string,
  top = highestRate(rows),
): Spec {
  const values = rows
    .filter((row) => row.rate_per_s > 0)
    .map((row) => ({
      from_s: row.time_s,
      to_s: tidy(row.time_s + step, 12),
      outcome: REPORTED[row.outcome],
      order: KINDS.indexOf(row.outcome),
      rate_per_s: row.rate_per_s,
    }));
  const [names, colors] = [KINDS.map((kind) => REPORTED[kind]), KINDS.map((kind) => OUTCOMES[kind].color)];
  return {
    data: { values },
    mark: { type: 'bar', binSpacing: 0, stroke: null },
    encoding: {
      x: { ...x, bin: 'binned' },
      x2: { field: 'to_s' },
      y: {
        field: 'rate_per_s',
        type: 'quantitative',
        stack: 'zero',
        // The domain is set explicitly, because a client group may have no completed operations.
        scale: { domain: [0, top], nice: true },
        axis: { title, tickCount: 5 },
      },
      order: { field: 'order', type: 'quantitative' },
      color: byName('outcome', names, 'outcome', colors),
    },
  };
}

/**
 * Summarises throughput, as in `app: 198 successes per second in the median window; minimum 0, between 10 s and 11 s.`
 */
function summary(all: readonly Window[], client: string, step: number): string {
  const ok = all.filter((row) => row.client === client && row.outcome === 'ok');
  if (ok.length === 0) return `${client}: no operation succeeded.`;
  const sorted = ok.map((row) => row.rate_per_s).sort((a, b) => a - b);
  const median = sorted[Math.floor(sorted.length / 2)]!;
  // Ignores the first and last windows, in which the load starts and ends.
  const inner = ok.length > 4 ? ok.slice(1, -2) : ok;
  const low = inner.reduce((a, b) => (b.rate_per_s < a.rate_per_s ? b : a));
  return `${client}: ${number(median)} successes per second in the median time window; the minimum was ${number(low.rate_per_s)}, between ${seconds(low.time_s)} and ${seconds(low.time_s + step)}.`;
}
