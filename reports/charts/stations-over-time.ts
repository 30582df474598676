/** Charts the utilisation and queue length of each resource over time. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { shareAxis, tidy, valueScale } from './axes.js';
import { runFrame, sentences } from './frame.js';
import { atMost, counted, number, quantity, seconds, short, shortNames } from './text.js';
import { SERIES } from './theme.js';
import { timelineOf, windowPanels, windowStep } from './windows.js';

type Window = ReportData['stationsOverTime'][number];

const NAME_LENGTH = 36;

export const stationsOverTime: Chart = {
  name: 'stations-over-time',
  title: 'Utilisation and queue length over time',
  question: 'When were the servers busy, and when did a queue build up?',
  howToRead: (data) => {
    const { stationsOverTime: windows } = data;
    return sentences(
      windows.some(isLimited) &&
        'The first panel shows the utilisation of each resource. At 100 %, its queue grows.',
      !windows.every(isLimited) &&
        'Resources without a limit have no queue. A separate panel shows their requests in service.',
      'The last panel shows the queue length.',
      'Values cover all nodes of a group, are averaged over the runs and include the warm-up. Grey bands are faults.',
    );
  },
  needs: 'resources whose queues were measured over time',
  applies: (data) => data.stationsOverTime.length > 0,
  finding,
  spec,
};

const stationsOf = (data: ReportData): readonly string[] => [
  ...new Set(data.stationsOverTime.map(({ station }) => station)),
];

/** Whether the resource has a finite capacity, and therefore a utilisation. */
const isLimited = ({ utilisation }: Window): boolean => utilisation !== null;

/** Describes the window with the longest queue, and the busiest node if it differs much from the others. */
function finding({ stationsOverTime: windows, busiestNodes = [] }: ReportData): string {
  const worst = windows.reduce((a, b) => (b.waiting > a.waiting ? b : a));
  if (!(worst.waiting > 0)) return 'No request waited in any queue';
  const own = windows.filter(({ station }) => station === worst.station);
  const name = short(worst.station, 40);
  const mean = (metric: 'busy' | 'utilisation') =>
    own.reduce((sum, row) => sum + (row[metric] ?? 0), 0) / own.length;
  const busy = isLimited(worst)
    ? `was ${share(mean('utilisation'))} busy`
    : `had ${number(mean('busy'))} requests in service`;
  const uneven = busiestNodes.find(({ station }) => station === worst.station);
  const about =
    uneven === undefined || uneven.utilisation === null
      ? `${name} ${busy} on average; its queue`
      : `${uneven.node ?? `The busiest node of ${name}`} was ${share(uneven.utilisation)} busy, ${name} as a whole ${share(mean('utilisation'))}; the queue`;
  const end = tidy(worst.time_s + windowStep(windows), 12);
  return `${about} was longest from ${seconds(worst.time_s)} to ${seconds(end)}: ${number(worst.waiting)} waiting`;
}

const share = (value: number): string => quantity(Number(value.toFixed(3)), 'ratio');

function spec(data: ReportData): Spec {
  const all = stationsOf(data);
  const sums = new Map<string, number>();
  for (const { station, waiting } of data.stationsOverTime)
    sums.set(station, (sums.get(station) ?? 0) + waiting);
  const stations = atMost(
    all,
    SERIES.length,
    all.toSorted((a, b) => sums.get(b)! - sums.get(a)!),
  );
  const windows = data.stationsOverTime.filter(({ station }) => stations.includes(station));
  const names = shortNames(stations, NAME_LENGTH);
  const timeline = timelineOf(data, windows);
  const rows = (some: readonly Window[], metric: 'busy' | 'utilisation' | 'waiting') =>
    some.map((row) => ({
      series: names[stations.indexOf(row.station)]!,
      time_s: row.time_s,
      value: row[metric],
    }));
  const shares = rows(windows.filter(isLimited), 'utilisation');
  const numbers = rows(
    windows.filter((row) => !isLimited(row)),
    'busy',
  );
  const waiting = windows.map((row) => row.waiting);
  // The scale starts at 0, because queues are usually empty at times. It may be logarithmic only if no queue is ever
  // empty.
  const log = waiting.every((value) => value > 0) ? undefined : false;
  const panels = [
    { rows: shares, y: shareAxis('utilisation') },
    { rows: numbers, y: valueScale([1], 'in service (no limit)') },
    { rows: rows(windows, 'waiting'), y: valueScale(waiting, 'queue length', log) },
  ].filter((panel) => panel.rows.length > 0);
  const left = all.length - stations.length;
  return runFrame(
    data,
    {
      title: finding(data),
      subtitle: [
        `In windows of ${seconds(timeline.step)}, means over ${counted(data.result.seeds.length, 'run')}.`,
        left > 0 && `Not shown: ${counted(left, 'more resource')} with shorter queues.`,
      ],
      span: timeline.span,
    },
    windowPanels(data, timeline, panels, { names, legend: 'resource', statistic: 'value', height: 170 }),
  );
}
