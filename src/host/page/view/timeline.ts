/** The timeline: a slider that selects a moment of the run, drawn over a sketch of throughput and faults. */
import { timeTicks, timeUnitOf } from '../../../../reports/charts/axes.js';
import { number, seconds } from '../../../../reports/charts/text.js';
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
    byId('fault-start').textContent = seconds(now());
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
    /** The selected time in seconds. While the whole run is selected, it is the middle of the run. */
    now,
    pointAt,
    show(report: ReportData): void {
      const { duration_s } = report.detail;
      refill(byId('rates'), [sketch(report)]);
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

function sketch({ throughputOverTime, detail: { duration_s, faults } }: ReportData): SVGElement {
  const windows = new Map<number, { ok: number; all: number }>();
  for (const { time_s, outcome, rate_per_s } of throughputOverTime) {
    const { ok, all } = windows.get(time_s) ?? { ok: 0, all: 0 };
    windows.set(time_s, { ok: ok + (outcome === 'ok' ? rate_per_s : 0), all: all + rate_per_s });
  }
  const times = [...windows.keys()].sort((a, b) => a - b);
  const top = 1.15 * Math.max(0, ...[...windows.values()].map(({ all }) => all)) || 1;
  const bar = (name: string, from: number, to: number, low: number, high: number) =>
    svg('rect', { class: name, x: from, width: Math.max(0, to - from), y: top - high, height: high - low });
  return svg(
    'svg',
    {
      viewBox: `0 0 ${duration_s} ${top}`,
      preserveAspectRatio: 'none',
      'shape-rendering': 'crispEdges',
      'aria-hidden': 'true',
    },
    ...faults.map(({ from_s, to_s }) =>
      bar('band', from_s, Math.max(to_s, from_s + BAND_MIN * duration_s), 0, top),
    ),
    ...times.flatMap((from, i) => {
      const { ok, all } = windows.get(from)!;
      const to = times[i + 1] ?? duration_s;
      return [bar('answered', from, to, 0, ok), bar('unanswered', from, to, ok, all)];
    }),
  );
}
