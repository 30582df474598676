/** The timeline: a slider that selects a moment of the run, drawn over a sketch of the load and the faults. */
import { timeTicks, timeUnitOf } from '../../../../reports/charts/axes.js';
import { number, seconds } from '../../../../reports/charts/text.js';
import type { Dashboard } from '../../../analysis/results/dashboard.js';
import type { ReportData } from '../../../analysis/results/result.js';
import { byId, html, refill, svg } from '../dom.js';

/** Playback shows this many moments, one per `FRAME_MS`. */
const FRAMES = 100;
const FRAME_MS = 100;
const TICKS = 4;
/** A fault without a duration is drawn with this share of the timeline's width. */
const BAND_MIN = 0.005;

/** @param moved called with the selected time in seconds, or with `undefined` for the whole run */
export function createTimeline(moved: (time_s: number | undefined) => void) {
  const input = byId<HTMLInputElement>('time');
  const now = () => Number(input.valueAsNumber.toPrecision(3));
  let player: number | undefined;

  function select(time_s: number | undefined): void {
    input.valueAsNumber = time_s ?? Number(input.max) / 2;
    input.ariaValueText = time_s === undefined ? 'summary' : seconds(now());
    byId('now').textContent = time_s === undefined ? 'Drag to a moment' : seconds(now());
    byId('whole').ariaPressed = String(time_s === undefined);
    moved(time_s);
  }

  function pause(): void {
    clearInterval(player);
    player = undefined;
    byId('play').textContent = 'Play';
  }

  function pointAt(time_s: number | undefined): void {
    pause();
    select(time_s);
  }

  function play(): void {
    const end = Number(input.max);
    if (byId('whole').ariaPressed === 'true' || input.valueAsNumber >= end) select(0);
    byId('play').textContent = 'Pause';
    player = setInterval(() => {
      select(Math.min(end, input.valueAsNumber + end / FRAMES));
      if (input.valueAsNumber >= end) pause();
    }, FRAME_MS);
  }

  input.oninput = () => pointAt(now());
  byId('whole').onclick = () => pointAt(undefined);
  byId('play').onclick = () => (player === undefined ? play() : pause());
  return {
    /** The selected time in seconds. */
    now,
    pointAt,
    show(report: ReportData): void {
      const { duration_s } = report.detail;
      const { picture, legend } = report.dashboard
        ? sketch(report.dashboard, duration_s)
        : { picture: '', legend: [] };
      refill(byId('rates'), [picture]);
      refill(byId('legend'), legend);
      if (input.max === String(duration_s)) return;
      input.max = String(duration_s);
      refill(byId('ticks'), ticks(duration_s));
      pointAt(undefined);
    },
  };
}

function ticks(duration_s: number): readonly HTMLElement[] {
  const unit = timeUnitOf(Math.max(3000, 1000 * duration_s))!;
  return timeTicks([0, 1000 * duration_s], unit, TICKS).map((ms, i) => {
    const share = ms / 10 / duration_s;
    const shift = i === 0 ? 0 : share > 95 ? 100 : 50;
    return html(
      'small',
      { style: `left: ${share}%; translate: -${shift}%` },
      `${number(ms / unit.ms)} ${unit.name}`,
    );
  });
}

/** Draws the first rate of clients on the dashboard with the share that failed, or else the first series. */
function sketch({ panels, borders_s, events }: Dashboard, duration_s: number) {
  const all = panels.flatMap(({ series }) => series);
  const load = all.find(({ source, statistic }) => source === 'client' && statistic === 'rate');
  const errors = all.find(({ of, statistic }) => of === load?.of && statistic === 'errors');
  const shown = load ?? all[0];
  const values = shown?.values.map(({ value }) => value ?? 0) ?? [];
  const top = 1.15 * Math.max(0, ...values) || 1;
  const bar = (name: string, from: number, to: number, low: number, high: number) =>
    high > low
      ? [svg('rect', { class: name, x: from, width: to - from, y: top - high, height: high - low })]
      : [];
  const picture = svg(
    'svg',
    {
      viewBox: `0 0 ${duration_s} ${top}`,
      preserveAspectRatio: 'none',
      'shape-rendering': 'crispEdges',
      'aria-hidden': 'true',
    },
    ...events.flatMap(({ kind, time_s, until_s = time_s }) =>
      kind === 'fault' ? bar('band', time_s, Math.max(until_s, time_s + BAND_MIN * duration_s), 0, top) : [],
    ),
    ...values.flatMap((value, i) => {
      const [from, to] = [borders_s[i]!, borders_s[i + 1]!];
      const rest = value * (1 - (errors?.values[i]?.value ?? 0));
      return [...bar('answered', from, to, 0, rest), ...bar('unanswered', from, to, rest, value)];
    }),
  );
  const labels = { answered: `${shown?.of}: ${shown?.label}`, unanswered: 'failed', band: 'fault' };
  const legend = Object.entries(labels).flatMap(([name, label]) =>
    picture.querySelector(`.${name}`) ? [html('i', { class: name }), label] : [],
  );
  return { picture, legend };
}
