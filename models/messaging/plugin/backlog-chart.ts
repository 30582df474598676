/** Backlog and lag of each subscription over time, compared with the fluid model. */

import {
  boundLine,
  byName,
  counted,
  curves,
  highest,
  inTimeUnit,
  metricsIn,
  metricsUpTo,
  notDrawn,
  number,
  runFrame,
  SERIES,
  stacked,
  tidy,
  timeAxis,
  timePanel,
} from '../../../reports/charts/toolkit.js';
import type { FamilyChart, ReportData, Span, Spec } from '../../../src/plugin.js';
import { greatest } from '../../../src/plugin.js';
import { type BacklogRow, backlogData } from './backlog-data.js';

/**
 * A backlog counts as drained once it falls to this fraction of its peak. It rarely reaches zero, because some
 * messages are always in progress.
 */
const DRAINED_SHARE = 0.02;
/** The smallest peak that counts as a backlog. A smaller peak is ordinary queueing. */
const PEAK_MIN = 50;

export const backlog: FamilyChart = {
  name: 'backlog',
  title: 'Backlog and lag',
  question: 'How many messages waited, for how long, and when did the consumers catch up?',
  howToRead: () =>
    'The backlog is the number of confirmed messages that no consumer has acknowledged yet. The lag is the age of the oldest of them. Lost messages are not counted.',
  needs: 'messages published to a broker',
  dataset: backlogData,
  applies: (data) => (backlogData.in(data) ?? []).some(({ messages }) => messages > 0),
  spec,
};

function spec(data: ReportData): Spec {
  const all = backlogData.in(data)!;
  const names = [...new Set(all.map(({ of }) => of))];
  const drawn = names.slice(0, SERIES.length);
  const rows = all.filter(({ of }) => drawn.includes(of));
  const span: Span = [0, data.detail.duration_s];
  const bounds = data.result.expectations.flatMap(({ metric, ...result }) =>
    metric?.chart === backlog.name && metric.unit === 'ms' ? { ...result, lag_ms: metric.bound } : [],
  );
  const panels = (['messages', 'lag_ms'] as const).map((metric) => {
    const isLag = metric === 'lag_ms';
    const measure = (row: Pick<BacklogRow, 'messages' | 'lag_s'>) =>
      tidy(isLag ? 1000 * row.lag_s : row.messages);
    const values = rows.map((row) => ({
      series: row.of,
      time_s: row.time_s,
      [metric]: measure(row),
      theory: row.theory === undefined ? null : measure(row.theory),
    }));
    const limits = isLag ? bounds : [];
    const top = highest([...metricsIn(values, metric), ...limits.map(({ lag_ms }) => 1.2 * lag_ms)]);
    const encoding = {
      x: timeAxis(span, 'time_s', isLag ? 'time' : null),
      y: isLag ? inTimeUnit(metricsUpTo(top, 'lag (ms)')) : metricsUpTo(top, 'backlog (messages)'),
      color: byName('series', drawn, null),
    };
    const rules = limits.flatMap(({ text, lag_ms }) =>
      boundLine({ value: lag_ms, label: text, periods: periodsOf(text, rows) }, span, encoding.y),
    );
    return timePanel(data, span, 135, !isLag, [...curves(values, encoding, { statistic: metric }), ...rules]);
  });
  const { of } = greatest(rows, ({ messages }) => messages)!;
  const worst = rows.filter((row) => row.of === of);
  const theory = worst.flatMap((row) => (row.theory === undefined ? [] : { ...row, ...row.theory }));
  const course = `The backlog of ${of} ${describeBacklog(worst)}`;
  const failed = bounds.find(({ verdict }) => verdict === 'fail');
  const subtitle = [
    failed !== undefined && `${course}.`,
    theory.length > 0 && 'Dashed curves show what the fluid model predicts.',
    theory.length > 0 && `In the fluid model, the backlog ${describeBacklog(theory)}.`,
    notDrawn(names.length - drawn.length, 'more subscription'),
  ];
  const title =
    failed === undefined
      ? course
      : `${failed.text} ${failed.opensWith === 'runs' ? '' : 'fails: '}${failed.observed}`;
  return runFrame(data, { title, subtitle, span, oneRun: true }, stacked(panels, 'shared'));
}

/** The periods in which a bound on the lag applies. */
function periodsOf(text: string, all: readonly BacklogRow[]): Span[] {
  const rows = all.filter(({ of }) => of === all[0]!.of);
  const applies = (i: number) => rows[i] !== undefined && !rows[i].exempt?.includes(text);
  const starts = rows.filter((_, i) => applies(i) && !applies(i - 1));
  const ends = rows.filter((_, i) => applies(i) && !applies(i + 1));
  return starts.map(({ time_s }, i) => [time_s, ends[i]!.time_s]);
}

function describeBacklog(rows: readonly BacklogRow[]): string {
  const peak = greatest(rows, ({ messages }) => messages)!;
  const top = `peaks at ${counted(Math.round(peak.messages), 'message')}`;
  if (peak.messages < PEAK_MIN) return top;
  const gone = rows.find(
    ({ time_s, messages }) => time_s > peak.time_s && messages <= DRAINED_SHARE * peak.messages,
  );
  if (gone === undefined) return `${top} and ends at ${counted(Math.round(rows.at(-1)!.messages))}`;
  return `${top}, and is ${100 * (1 - DRAINED_SHARE)} % drained ${number(gone.time_s - peak.time_s)} s later`;
}
