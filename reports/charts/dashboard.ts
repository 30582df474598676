/**
 * Charts the series of one run in small panels that share a time axis, with the recorded events and the bounds.
 *
 * All panels are one Vega-Lite view with positions in pixels, because the time to render grows with the number of
 * layers and axes.
 */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { Dashboard } from '../../src/analysis/results/dashboard.js';
import type { RunEvent } from '../../src/analysis/results/phases.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { median } from '../../src/kernel/collect.js';
import { timeAxis } from './axes.js';
import { type Drawing, drawPanel, headingHeight, labelIn, panelWidth, valueText } from './dashboard/panel.js';
import { leadBound } from './expectation.js';
import { faultBands, faultNotes, period } from './fault-bands.js';
import { frame } from './frame.js';
import { atPixels, outlinedTextsAt, textsAt } from './pixels.js';
import { brief, MAXIMUM_REPORTED, short } from './text.js';
import { FAILING, INK } from './theme.js';
import { intervalText, verdictTitle } from './verdicts.js';
import { isForPhone } from './width.js';

const HEIGHT = { first: 96, other: 42 };
const HOVER_EVENTS_MAX = 5;

export const dashboard: Chart = {
  name: 'dashboard',
  title: 'Dashboard',
  question: 'What was measured over time?',
  howToRead: () =>
    'Each step is the value in its own period, and a gap means that there was nothing to measure. Latency and failures belong to the time at which the work was due, and goodput to the time at which it ended. The step before a fault therefore includes the work that the fault interrupted. A bound applies to its whole period or window, so a single step may exceed it. Point at a time to see its values, or read series.csv.',
  needs: 'series that were measured',
  applies: (data) => (data.dashboard?.panels.length ?? 0) > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const { result } = data;
  const shown = data.dashboard!;
  const { borders_s, events } = shown;
  const span: Span = [0, borders_s.at(-1)!];
  const trial = result.phases?.trial;
  const lead = trial === undefined && !result.errorBudgets ? leadBound(data) : undefined;
  const step = median(borders_s.slice(1).map((to, i) => to - borders_s[i]!));
  const seed = `seed ${short(shown.seed, 24)}`;
  const run =
    trial === undefined
      ? `the ${result.errorBudgets ? 'time between failures' : 'run'} with ${seed}`
      : `the trial with ${trial}`;
  const among = trial === undefined && result.seeds.length > 1 ? `, one of ${result.seeds.length}` : '';
  return frame(
    result,
    {
      title: lead ? verdictTitle(lead) : `${rangeText(shown)} (${seed})`,
      subtitle: [`The panels show ${run}${among}, in steps of ${brief(1000 * step, 'ms')}.`],
      notes: [
        lead?.metric.maximum === true && result.seeds.length > 1 && MAXIMUM_REPORTED,
        lead !== undefined && intervalText(lead.metric, result),
        ...faultNotes(faultsIn(events), span),
      ],
    },
    body(shown, span, `${seed}, elapsed time`),
  );
}

/** For example `users, p99: 24 ms to 430 ms, and 31 ms at the end`. */
function rangeText({ panels, borders_s, warmUp_s }: Dashboard): string {
  const { of, label, unit, values } = panels[0]!.series[0]!;
  const measured = values
    .filter(({ population, value }, i) => borders_s[i + 1]! > warmUp_s && (population > 0 || value !== null))
    .map(({ idlest: _, ...value }) => value);
  const sorted = measured.toSorted((a, b) => (a.value ?? Number.MAX_VALUE) - (b.value ?? Number.MAX_VALUE));
  const [low, high, last] = [sorted[0], sorted.at(-1), measured.at(-1)].map((each) =>
    each ? valueText(each, unit) : 'not measured',
  );
  return `${of}, ${label}: ${low === high ? low : `${low} to ${high}, and ${last} at the end`}`;
}

const faultsIn = (events: readonly RunEvent[]) =>
  events.flatMap(({ time_s, until_s, of, name, value }) =>
    until_s === undefined
      ? []
      : { from_s: time_s, to_s: until_s, text: value, kind: name, nodes: of ? of.split(', ') : [] },
  );

/** Events with the same label are labelled once, so the labels of frequent events leave out the details. */
function labelOf({ kind, of, name, value }: RunEvent): string {
  const [group] = of.split('/');
  if (kind === 'failover') return `${of} becomes ${value}`;
  if (kind === 'kill') return `a node of ${group} is killed`;
  return kind === 'scaling' ? `${group} is resized` : `${name}: ${value.replace(/ \(.*/, '')}`;
}

function body(shown: Dashboard, span: Span, axisTitle: string): Spec {
  const { panels, borders_s, warmUp_s, events } = shown;
  const xOf = (time_s: number) => Math.round((10 * panelWidth() * time_s) / span[1]) / 10;
  const faults = faultsIn(events);
  let height = 0;
  const drawings = panels.map((panel, i) => {
    const top = height + headingHeight();
    height = top + (i === 0 || panels.length <= 3 ? HEIGHT.first : HEIGHT.other);
    return drawPanel(panel, { top, bottom: height, borders_s, faults, xOf });
  });
  const all = (part: keyof Drawing) => drawings.flatMap((each) => each[part]);
  const marks = events
    .filter(({ until_s }) => until_s === undefined)
    .map((event) => ({ from_s: event.time_s, label: short(labelOf(event), 40) }));
  const pixels = (field: string) => ({ field, type: 'quantitative', scale: null, axis: null });
  const warmUp = warmUp_s > 0 ? [{ x: 0, x2: xOf(warmUp_s), y: 0, y2: height }] : [];
  return {
    width: panelWidth(),
    height: height + 6,
    layer: [
      ...faultBands(faults, span, true, { width: panelWidth(), oneRun: true, marks }),
      ...atPixels(all('grid'), { type: 'rule', color: INK.line, opacity: 0.3 }),
      ...atPixels(all('failures'), { type: 'rect', color: FAILING, stroke: null }),
      {
        data: { values: all('lines').map((line, id) => ({ ...line, id })) },
        transform: [{ flatten: ['x', 'y'] }],
        mark: { type: 'line', interpolate: 'step-after', strokeWidth: 1.6 },
        encoding: {
          x: pixels('x'),
          y: pixels('y'),
          color: { field: 'color', type: 'nominal', scale: null },
          detail: { field: 'id' },
        },
      },
      ...atPixels(all('lowerBounds'), { type: 'point', shape: 'triangle-up', size: 36 }),
      ...atPixels(warmUp, { type: 'rect', color: 'white', opacity: 0.6, stroke: null }),
      ...atPixels(all('bounds'), { type: 'rule', style: 'bound', strokeWidth: 1 }),
      ...outlinedTextsAt(all('boundLabels'), { align: 'right' }),
      ...textsAt(all('ticks'), { align: 'right', color: INK.soft }),
      ...textsAt(all('subjects'), { fontWeight: 'bold' }),
      ...textsAt([
        ...all('keys'),
        ...warmUp.map(() => ({
          x: 0,
          y: height + (isForPhone() ? 56 : 40),
          text: 'pale: warm-up',
          color: INK.soft,
        })),
      ]),
      {
        data: { values: borders_s.slice(1).map((_, i) => hoverRow(shown, i)) },
        mark: { type: 'rect', aria: true, fillOpacity: 0, stroke: null },
        encoding: {
          x: timeAxis(span, 'from_s', axisTitle),
          x2: { field: 'to_s' },
          description: { field: 'what' },
        },
      },
    ],
  };
}

/** The values of all panels in one step, and the events in it. */
function hoverRow({ panels, borders_s, events }: Dashboard, i: number): Spec {
  const step = { from_s: borders_s[i]!, to_s: borders_s[i + 1]! };
  const values = panels.map(({ series }) => {
    const texts = series.map(({ unit, values }, j) => `${labelIn(series, j)} ${valueText(values[i]!, unit)}`);
    return `${series[0]!.of}: ${texts.join(', ')}`;
  });
  const happened = events
    .filter(({ time_s }) => time_s >= step.from_s && time_s < step.to_s)
    .slice(0, HOVER_EVENTS_MAX)
    .map(({ kind, of, name, value }) => (kind === 'fault' ? value : `${of}, ${name}: ${value}`));
  return { ...step, what: [period(step), ...happened, ...values].join('\n') };
}
