/** Charts the utilisation and queue length of the busiest resources over time. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { groupedBy, sumOf } from '../../src/kernel/collect.js';
import { isBottleneck } from '../advice-text.js';
import { highest, timeScale } from './axes.js';
import { extremesOf, focusOf, resourceIn, type Subject, subjectText, windowsDuring } from './focus.js';
import { notDrawn, runFrame } from './frame.js';
import { group } from './marks.js';
import { capital, counted, number, quantity, seconds, short, shortNames } from './text.js';
import { SERIES } from './theme.js';
import { boundsOn, verdictTitle } from './verdicts.js';
import { atTime, type Line, type Panel, spanOf, windowPanels, windowStep } from './windows.js';

type Window = Pick<ReportData['stationsOverTime'][number], 'station' | 'time_s' | 'utilisation' | 'waiting'>;

const LINES_MAX = 5;
const NAME_LENGTH = 28;
/** A queue is drawn if its mean length reaches this value in some window. */
const WAITING_MIN = 0.1;
/** A resource without a queue is drawn if its utilisation reaches this value in some window. */
const UTILISATION_MIN = 0.02;

export const stationsOverTime: Chart = {
  name: 'stations-over-time',
  title: 'Utilisation and queue length over time',
  question: 'When were the servers busy, and when did a queue build up?',
  howToRead: () =>
    'At a utilisation of 100 %, the queue of a resource grows. The line of a group covers all of its nodes, and is averaged over the runs. The resource that the finding is about is drawn from one run, node by node if the nodes differ. Values include the warm-up.',
  needs: 'resources that were busy or had a queue',
  applies: (data) => stationsOf(data).length > 0 || focusRows(data)?.finding !== undefined,
  finding,
  proves: (data) => boundsOfStations(data)[0]?.text,
  spec,
};

const boundsOfStations = (data: ReportData) =>
  boundsOn(
    data,
    ({ statistic, of }) =>
      ['utilisation', 'queue'].includes(statistic.kind) &&
      data.stationsOverTime.some(({ station }) => station === of),
  );

const peak = (rows: readonly Window[], metric: 'utilisation' | 'waiting'): number =>
  highest(rows.map((row) => row[metric] ?? 0));
const meanUtilisation = (rows: readonly Window[]): number =>
  sumOf(rows, (row) => row.utilisation ?? 0) / rows.length;
const hasQueue = (rows: readonly Window[]): boolean => peak(rows, 'waiting') >= WAITING_MIN;

/**
 * The windows of each resource that is drawn. Bounded resources, the focus and bottlenecks come first, then the others by
 * queue length and by utilisation.
 */
function stationsOf(data: ReportData, focus?: ReturnType<typeof focusRows>): (readonly Window[])[] {
  const bounded = boundsOfStations(data).map(({ series }) => series.of);
  const { rows: focused = [], replaces } = focus ?? {};
  const first = [...new Set([...bounded, ...focused.map(({ station }) => station), ...bottlenecksOf(data)])];
  const rank = (rows: readonly Window[]) => (first.indexOf(rows[0]!.station) + 1 || first.length + 1) - 1;
  const queue = (rows: readonly Window[]) => (hasQueue(rows) ? peak(rows, 'waiting') : 0);
  const others = data.stationsOverTime.filter(({ station }) => station !== replaces);
  return [...groupedBy([...focused, ...others], ({ station }) => station).values()]
    .filter(
      (rows) => rank(rows) < first.length || hasQueue(rows) || peak(rows, 'utilisation') >= UTILISATION_MIN,
    )
    .sort((a, b) => rank(a) - rank(b) || queue(b) - queue(a) || meanUtilisation(b) - meanUtilisation(a))
    .slice(0, LINES_MAX);
}

/** The windows of the resource in focus, in the run that the finding describes. They replace the mean of its group. */
function focusRows(data: ReportData) {
  const { subject, period } = focusOf(data) ?? {};
  const { diagram } = data;
  const resource = diagram && subject && resourceIn(diagram, subject);
  // A bound applies to the mean of a group, so that mean must be drawn.
  if (!diagram || !subject || !resource || boundsOfStations(data).length > 0) return undefined;
  const named = resource.members?.find(({ node }) => node === subject.node);
  const least =
    named && extremesOf(resource, windowsDuring(diagram, period ?? [0, data.detail.duration_s]))?.least;
  const lines = named
    ? [named, ...(least && least.node !== named.node ? [least] : [])]
    : [{ ...resource, node: subject.group }];
  const rows = lines.flatMap(({ node, utilisations, queues }) =>
    queues.map(
      (waiting, i): Window => ({
        station: `${node} ${resource.name}`,
        time_s: i * diagram.step_s,
        utilisation: resource.utilisation === null ? null : utilisations[i]!,
        waiting,
      }),
    ),
  );
  return {
    rows,
    replaces: stationOf(data, subject),
    period,
    finding: period && capital(subjectText(subject, period)),
  };
}

/** The name of a resource among the stations. The first station of a group has the group's name. */
function stationOf(
  { result, stationsOverTime: rows }: ReportData,
  { group, resource }: Subject,
): string | undefined {
  const isStation = result.resources?.some(
    (each) => each.group === group && each.resource === resource && each.isStation,
  );
  return [`${group} ${resource}`, group].find(
    (name) => isStation && rows.some(({ station }) => station === name),
  );
}

/** The stations that a change has confirmed as the bottleneck. The first station of a group has the group's name. */
function bottlenecksOf({ result, stationsOverTime: rows }: ReportData): string[] {
  const names = [...new Set(rows.map(({ station }) => station))];
  const [cause = []] = result.diagnosis?.causes ?? [];
  return (isBottleneck(cause) ? cause : []).flatMap(({ group, resource, callee }) => {
    const own = names.filter((name) => callee === undefined && name.split(' ')[0] === group);
    return (
      own.find((name) => name === `${group} ${resource}`) ??
      own.slice(0, resource === undefined ? undefined : 1)
    );
  });
}

/** Describes the focus or the bottleneck, or else the resource with the longest queue, or the busiest one if no queue builds up. */
function finding(data: ReportData): string {
  const focus = focusRows(data);
  if (focus?.finding !== undefined) return focus.finding;
  const drawn = stationsOf(data, focus);
  const isConfirmed = (row: Window) =>
    bottlenecksOf(data).includes((focus?.rows.includes(row) && focus.replaces) || row.station);
  // A bottleneck such as a CPU limit is not a station, and the idle first station of its group does not stand for it.
  const confirmed = drawn.filter(
    (rows) => isConfirmed(rows[0]!) && peak(rows, 'waiting') + peak(rows, 'utilisation') > 0,
  );
  const stations = confirmed.length > 0 ? confirmed : drawn;
  const queued = stations.filter((rows) => peak(rows, 'waiting') >= 1);
  const score = (rows: readonly Window[]) =>
    queued.length > 0 ? peak(rows, 'waiting') : meanUtilisation(rows);
  const rows = stations.reduce((a, b) => (score(b) > score(a) ? b : a));
  const worst = rows.reduce((a, b) => (b.waiting > a.waiting ? b : a));
  const name = shortNames([worst.station], 40)[0];
  const uneven = data.busiestNodes?.find(({ station }) => station === worst.station);
  const node =
    uneven?.utilisation == null
      ? ''
      : ` (${uneven.node ?? 'its busiest node'}: ${share(uneven.utilisation)})`;
  const busy = `${share(meanUtilisation(rows))} on average${node}`;
  const usual = sumOf(rows, ({ waiting }) => waiting) / rows.length;
  const queue =
    worst.waiting <= 1.5 * usual
      ? `stays near ${number(usual)}`
      : `reaches ${number(worst.waiting)} ${atTime(worst)}`;
  if (worst.utilisation === null) return `The mean queue length of ${name} ${queue}`;
  if (queued.length > 0) return `Utilisation of ${name} is ${busy}, and the mean queue length ${queue}`;
  return stations.length > 1 && drawn.every((other) => score(other) <= score(rows))
    ? `Utilisation is highest for ${name}, at ${busy}`
    : `Utilisation of ${name} is ${busy}, and no queue builds up`;
}

const share = (value: number): string =>
  quantity(Number(value.toFixed(value < 0.1 || value > 0.99 ? 3 : 2)), 'ratio');

const focusBand = ([from_s, to_s]: Span, span: Span): Spec[] =>
  group([{ from_s, to_s }], { x: timeScale(span, 'from_s'), x2: { field: 'to_s' } }, [
    { mark: { type: 'rect', color: '#f0e442', opacity: 0.2, stroke: null } },
  ]);

function spec(data: ReportData): Spec {
  const focus = focusRows(data);
  const stations = stationsOf(data, focus);
  const names = shortNames(
    stations.map((rows) => rows[0]!.station),
    NAME_LENGTH,
  );
  const rows = stations.flat();
  const step = windowStep(rows);
  const bounds = boundsOfStations(data);
  const panelOf = (kind: 'utilisation' | 'queue', shows: (rows: readonly Window[]) => boolean) => {
    const own = bounds.filter(
      ({ series }) =>
        series.statistic.kind === kind && stations.some((rows) => rows[0]!.station === series.of),
    );
    const lines = stations.flatMap((rows, i): Line[] => {
      if (!shows(rows) && !own.some(({ series }) => series.of === rows[0]!.station)) return [];
      const points = rows.map(({ time_s, utilisation, waiting }) => ({
        time_s,
        value: kind === 'queue' ? waiting : utilisation,
      }));
      return [{ name: names[i]!, color: SERIES[i]!, step, points }];
    });
    const labelled = own
      .filter((each, i) => own.findIndex(({ metric }) => metric.bound === each.metric.bound) === i)
      .map((each) => ({
        ...each,
        label: `bound ${quantity(each.metric.bound, each.metric.unit)}${stations.length > 1 ? ` (${short(each.series.of, 14)})` : ''}`,
      }));
    return { lines, bounds: labelled, isNamed: stations.length > 1 };
  };
  const both = [
    {
      title: 'utilisation',
      unit: 'ratio',
      domain: [0, 1] as const,
      ...panelOf('utilisation', (rows) => rows[0]!.utilisation !== null),
    },
    { title: 'queue length', unit: 'count', ...panelOf('queue', hasQueue) },
  ].filter(({ lines }) => lines.length > 0);
  const span = spanOf(data, rows);
  const behind = () => (focus?.period ? focusBand(focus.period, span) : []);
  const panels = both.map((panel): Panel => ({ ...panel, height: both.length > 1 ? 135 : 230, behind }));
  const drawn = [focus?.replaces, ...stations.map(([first]) => first!.station)];
  const left = new Set(
    data.stationsOverTime.flatMap(({ station }) => (drawn.includes(station) ? [] : station)),
  ).size;
  const runs = counted(data.result.seeds.length, 'run');
  return runFrame(
    data,
    {
      title: bounds[0] === undefined ? finding(data) : verdictTitle(bounds[0]),
      subtitle: [
        bounds.length > 0 && `${finding(data)}.`,
        focus?.period !== undefined && 'That period is shaded in yellow.',
        focus
          ? `Each point is the mean over ${seconds(step)}, of seed ${data.detail.seed} for ${names[0]} and of ${runs} for others.`
          : `Each point is the mean over ${seconds(step)} of ${runs}.`,
      ],
      notes: [notDrawn(left, 'less busy resource')],
      span,
    },
    windowPanels(data, span, panels),
  );
}
