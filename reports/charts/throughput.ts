/** Charts throughput and the error rate over time, with the bounds on throughput and availability. */

import type { BoundSeries } from '../../src/analysis/results/bound-series.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { groupedBy, median, sumOf } from '../../src/kernel/collect.js';
import { errorPanel, errorsOf, errorsOfClients, errorText, hasErrors, isOfErrors } from './error-rate.js';
import { frame, notDrawn, runFrame, sentences } from './frame.js';
import { number, seconds, short, shortNames } from './text.js';
import { INK, SERIES } from './theme.js';
import { type BoundedSeries, boundsOn, intervalText, populationOf, verdictTitle } from './verdicts.js';
import { atTime, type Line, type Panel, spanOf, windowPanels, windowStep } from './windows.js';

/** Throughput has dropped or risen if it differs from its median by more than this share. */
const CHANGE_MIN = 0.3;

type Window = ReportData['throughputOverTime'][number];

export const throughput: Chart = {
  name: 'throughput',
  title: 'Throughput and error rate',
  question: 'How many requests succeeded per second, and when did requests fail?',
  howToRead: () =>
    'Throughput counts successful requests per second. The error rate is the share of requests that were rejected, failed or timed out. A dashed line is a bound, which applies to the whole run and not to each window.',
  needs: 'operations that ended',
  applies: (data) => data.throughputOverTime.some(({ rate_per_s }) => rate_per_s > 0),
  proves: (data) => data.collapse?.text ?? leadOf(data)?.text,
  spec: (data) => (data.collapse ? collapseSpec(data, data.collapse) : spec(data)),
};

const isOfThroughput = ({ statistic, measuredAt }: BoundSeries): boolean =>
  measuredAt === 'client' && statistic.kind === 'throughput';

const leadOf = (data: ReportData): BoundedSeries | undefined =>
  boundsOn(data, (series) => isOfErrors(series) || isOfThroughput(series))[0];

function spec(data: ReportData): Spec {
  const all = data.throughputOverTime;
  const lead = leadOf(data);
  const clients = [...new Set(all.map(({ client }) => client))];
  const drawn = lead === undefined ? clients.slice(0, SERIES.length) : [lead.series.of];
  const step = windowStep(all);
  const own = all.filter(({ client }) => drawn.includes(client));
  const errors = lead === undefined ? errorsOfClients(data, drawn) : errorsOf(lead.series);
  const isAboutErrors = lead !== undefined && isOfErrors(lead.series);
  const who = drawn.length === 1 ? short(drawn[0]!, 40) : 'all clients';
  const succeeded = own.filter(({ outcome }) => outcome === 'ok');
  const lines = shortNames(drawn, 22).map((name, i): Line => {
    const rows = succeeded.filter(({ client }) => client === drawn[i]);
    return { name: drawn.length > 1 ? name : 'succeeded', color: SERIES[i]!, step, points: totals(rows) };
  });
  const [bound] = boundsOn(data, (series) => isOfThroughput(series) && series.of === drawn[0]).filter(
    (each) => each.text === lead?.text || each.series.operation === 'all',
  );
  const isOfOperation = bound !== undefined && bound.series.operation !== 'all';
  if (isOfOperation) lines[0] = { ...lines[0]!, step: bound.series.step_s, points: bound.series.windows };
  else if (drawn.length === 1 && hasErrors(errors))
    lines.push({ name: 'all requests', color: INK.line, step, points: totals(own) });
  const rates: Panel = {
    title: 'requests per s',
    unit: '1/s',
    lines,
    bounds: bound ? [bound] : [],
    height: isAboutErrors ? 110 : hasErrors(errors) ? 170 : 240,
  };
  const panels = isAboutErrors
    ? [errorPanel(data, errors, hasErrors(errors) ? 170 : 80), rates]
    : [rates, ...(hasErrors(errors) ? [errorPanel(data, errors, 90)] : [])];
  const span = spanOf(data, own);
  const firstFault = data.result.system?.timeline.find(({ kind }) => kind === 'fault');
  return runFrame(
    data,
    {
      title: lead === undefined ? finding(who, totals(succeeded), firstFault?.time_s) : verdictTitle(lead),
      subtitle: [
        sentences(
          errorText(errors),
          isAboutErrors &&
            lead.verdict === 'pass' &&
            hasErrors(errors) &&
            'The bound applies to all requests together.',
        ),
        lead !== undefined && intervalText(lead.metric, data.result),
      ],
      notes: [
        `Each point covers ${seconds(step)}.`,
        lead !== undefined &&
          lead.series.operation !== 'all' &&
          !isOfOperation &&
          `The error rate covers ${populationOf(lead.series)}, and the throughput covers all operations of ${who}.`,
        notDrawn(clients.length - drawn.length, 'more client group'),
      ],
      span,
    },
    windowPanels(data, span, panels),
  );
}

/** Draws the trial that failed in place of the scenario's own run. */
function collapseSpec({ result }: ReportData, collapse: NonNullable<ReportData['collapse']>): Spec {
  const { trigger, from_s, step_s: step, windows, text } = collapse;
  const line = (name: string, color: string, key: 'ended' | 'succeeded'): Line => ({
    name,
    color,
    step,
    points: windows.map((each) => ({ time_s: each.time_s, value: each[key] })),
  });
  const lines = [line('succeeded', SERIES[0]!, 'succeeded'), line('all requests', INK.line, 'ended')];
  const marks = [{ from_s, label: 'trigger' }];
  return frame(
    result,
    {
      title: `The system stays down after ${trigger}`,
      subtitle: [
        `This is the trial in which ${text} fails. The other charts show the run without a trigger.`,
      ],
      notes: [`Each point covers ${seconds(step)}.`],
    },
    windowPanels(
      { result, detail: { faults: [] }, marks },
      [0, windows.at(-1)!.time_s + step],
      [{ title: 'requests per s', unit: '1/s', lines, height: 240 }],
    ),
  );
}

const totals = (rows: readonly Window[]): { time_s: number; value: number }[] =>
  [...groupedBy(rows, ({ time_s }) => time_s)]
    .map(([time_s, same]) => ({ time_s, value: sumOf(same, ({ rate_per_s }) => rate_per_s) }))
    .sort((a, b) => a.time_s - b.time_s);

/** For example `Throughput of app drops from 198 to 0 per s at 10 s`. */
function finding(
  who: string,
  points: readonly { time_s: number; value: number }[],
  fault_s = Infinity,
): string {
  // The load starts and ends in the first and last windows.
  const inner = points.length > 4 ? points.slice(1, -2) : points;
  const sorted = inner.toSorted((a, b) => a.value - b.value);
  const low = sorted[0];
  const high = sorted.at(-1);
  if (low === undefined || !high?.value) return `No request of ${who} succeeds`;
  // End the baseline at the fault, so that a gradual decline after the fault does not lower it.
  const until_s = fault_s > inner[0]!.time_s ? Math.min(fault_s, low.time_s) : low.time_s;
  const before = inner.filter(({ time_s }) => time_s < until_s).map(({ value }) => value);
  const usual = median(inner.map(({ value }) => value));
  const earlier = median(before);
  if (low.value < (1 - CHANGE_MIN) * earlier) {
    // The drop began after the last window that still had the earlier throughput.
    const last = inner.findLastIndex(({ time_s, value }) => time_s < low.time_s && value >= earlier);
    const isLow = ({ value }: { value: number }) => value < (1 - CHANGE_MIN) * earlier;
    const first = inner.slice(last + 1).find(isLow)!;
    const drop = `Throughput of ${who} drops from ${number(earlier)}`;
    return first.time_s === low.time_s || first.value === low.value
      ? `${drop} to ${number(low.value)} per s ${atTime(first)}`
      : `${drop} per s ${atTime(first)}, and reaches ${number(low.value)} per s ${atTime(low)}`;
  }
  if (high.value - low.value > 2 * CHANGE_MIN * usual)
    return `Throughput of ${who} varies between ${number(low.value)} and ${number(high.value)} per s`;
  return `Throughput of ${who} stays near ${number(usual)} per s`;
}
