/** Lays out one panel of the dashboard, in pixels. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import type { Dashboard, Panel } from '../../../src/analysis/results/dashboard.js';
import type { SeriesValue } from '../../../src/analysis/results/phases.js';
import { highest, logTicks, tidy, timeUnitOf } from '../axes.js';
import { periodsOf } from '../bound.js';
import type { Fault } from '../fault-bands.js';
import { dodged } from '../pixels.js';
import { brief, briefValue, number, short, shortNames } from '../text.js';
import { FAILING, INK, LABEL_SIZE, OKABE_ITO, SERIES, textWidth } from '../theme.js';
import { isForPhone, plotWidth } from '../width.js';

export const panelWidth = (): number => plotWidth() - 14;
const LINE = 15;
const headingLines = (): number => (isForPhone() ? 2 : 1);
/** The space above a panel, which holds its heading. */
export const headingHeight = (): number => 13 + LINE * headingLines();

interface Place extends Pick<Dashboard, 'borders_s'> {
  readonly top: number;
  readonly bottom: number;
  readonly faults: readonly Fault[];
  xOf(time_s: number): number;
}

/** The rows that a panel adds to each layer. */
export type Drawing = Record<
  'grid' | 'ticks' | 'subjects' | 'keys' | 'lines' | 'failures' | 'lowerBounds' | 'bounds' | 'boundLabels',
  Spec[]
>;

interface Line {
  readonly label: string;
  readonly color: string;
  readonly values: readonly SeriesValue[];
}

const fallsOnFailure = ({ value, population }: SeriesValue): boolean => value === null && population > 0;

export function valueText(each: SeriesValue, unit: string): string {
  if (fallsOnFailure(each)) return 'failed';
  const range = [...(each.idlest === undefined ? [] : [brief(each.idlest, unit)]), briefValue(each, unit)];
  return [...new Set(range)].join(' to ');
}

/** A companion does not repeat the name of the main series: `replication lag, p99` is followed by `p50`. */
export function labelIn(series: Panel['series'], i: number): string {
  const { label, name } = series[i]!;
  return i > 0 && name === series[0]!.name ? label.replace(/.*[,:] /, '') : label;
}

export function drawPanel(panel: Panel, place: Place): Drawing {
  const { top, bottom, borders_s, faults, xOf } = place;
  const { of, unit } = panel.series[0]!;
  const lines = linesOf(panel);
  const values = [...lines.flatMap((line) => line.values), ...panel.bounds].map(({ value }) => value ?? 0);
  const high = roundUp(highest(values), unit) || 1;
  const low = 0 - roundUp(highest(values.map((value) => -value)), unit);
  const yOf = (value: number) => tidy(bottom - ((bottom - top) * (value - low)) / (high - low), 4);
  const xs = borders_s.map(xOf);
  const failed = xs.slice(1).map((_, i) => lines.some((line) => fallsOnFailure(line.values[i]!)));
  const failures = runsOf(failed).map(([from, to]) => ({
    x: xs[from]!,
    x2: xs[to]!,
    y: top - 2,
    y2: top + 3,
  }));
  const lowerBounds = lines.flatMap(({ values: own, color }) =>
    own.flatMap(({ value, isLowerBound }, i) =>
      isLowerBound && value !== null ? { x: tidy((xs[i]! + xs[i + 1]!) / 2), y: yOf(value) - 3, color } : [],
    ),
  );
  const keys = [
    ...lines.map(({ label, color }) => ({ symbol: lines.length > 1 ? '■' : '', label, color })),
    ...(failures.length > 0 ? [{ symbol: '▬', label: 'falls on failures', color: FAILING }] : []),
    ...(lowerBounds.length > 0 ? [{ symbol: '▲', label: 'at least', color: INK.soft }] : []),
  ];
  const labels = panel.bounds.map(({ text, value }) => ({
    x: panelWidth() - 2,
    y: yOf(value) + (yOf(value) - top < 14 ? 9 : -8),
    text: short(text, isForPhone() ? 52 : 70),
  }));
  return {
    ...headingOf(short(of, 32), keys, top - 11),
    grid: [top, bottom].map((y) => ({ x: 0, x2: panelWidth(), y })),
    ticks: [low, high].map((value) => ({ x: -6, y: yOf(value), text: tickText(value, unit) })),
    // The main series is drawn last, on top of its companions.
    lines: lines.toReversed().flatMap(({ values: own, color }) =>
      runsOf(own.map(({ value }) => value !== null)).map(([from, to]) => {
        const y = own.slice(from, to).map(({ value }) => yOf(value!));
        return { color, x: xs.slice(from, to + 1), y: [...y, y.at(-1)!] };
      }),
    ),
    failures,
    lowerBounds,
    bounds: panel.bounds.flatMap(({ value, during, from_s }) =>
      periodsOf(during, faults, [Math.min(from_s, borders_s.at(-1)!), borders_s.at(-1)!]).map(
        ([from, to]) => ({
          x: xOf(from),
          x2: xOf(to),
          y: yOf(value),
        }),
      ),
    ),
    boundLabels: dodged(labels, bottom - 8),
  };
}

/** One line for each series. If the nodes differ in the main series, the lowest of them has a line too. */
function linesOf({ series }: Panel): Line[] {
  const lines = series.map(({ values }, i) => ({ label: labelIn(series, i), values, color: SERIES[i]! }));
  const main = lines[0]!;
  if (main.values.every(({ value, idlest = value }) => idlest === value)) return lines;
  const values = main.values.map((each) => ({ ...each, value: each.idlest ?? each.value }));
  return [
    { ...main, label: `${main.label}: highest` },
    { label: 'lowest', values, color: OKABE_ITO.sky },
    ...lines.slice(1),
  ];
}

/** The subject, followed by a key for each line. Labels are shortened until the heading fits. `y` is its last line. */
function headingOf(
  subject: string,
  keys: readonly { symbol: string; label: string; color: string }[],
  y: number,
  length = 80,
): Pick<Drawing, 'subjects' | 'keys'> {
  let x = Math.ceil(textWidth(subject, LABEL_SIZE, 'bold'));
  let line = 0;
  const placed = keys.flatMap(({ symbol, label, color }) => {
    const text = shortNames([label], length)[0]!;
    const indent = symbol ? 14 : 0;
    const width = indent + Math.ceil(textWidth(text, LABEL_SIZE));
    const isWrapped = x + 10 + width > panelWidth();
    const left = isWrapped ? 0 : x + 10;
    line += Number(isWrapped) + Number(width > panelWidth());
    x = left + width;
    const own = { x: left + indent, line, text, color: INK.text };
    return symbol ? [{ x: left, line, text: symbol, color }, own] : [own];
  });
  if (line >= headingLines() && length > 4) return headingOf(subject, keys, y, length - 4);
  const yOf = (own: number) => y - LINE * (line - own);
  return {
    subjects: [{ x: 0, y: yOf(0), text: subject }],
    keys: placed.map(({ x, line, text, color }) => ({ x, y: yOf(line), text, color })),
  };
}

/** The ranges of indexes in which the flags are set, each without its end. */
const runsOf = (flags: readonly boolean[]): [number, number][] =>
  flags.flatMap((flag, i): [number, number][] =>
    flag && !flags[i - 1] ? [[i, [...flags, false].indexOf(false, i)]] : [],
  );

/** The next round number, in the unit in which it is printed. */
function roundUp(value: number, unit: string): number {
  if (value === 0) return 0;
  const scale = (unit === 'ms' && timeUnitOf(value)?.ms) || 1;
  const step = scale * logTicks(value / scale / 3, value / scale)[0]!;
  const rounded = tidy(step * Math.ceil(tidy(value / step)));
  return unit === 'count' && rounded > 2 ? Math.ceil(rounded) : rounded;
}

function tickText(value: number, unit: string): string {
  if (value === 0) return '0';
  const time = unit === 'ms' && timeUnitOf(value);
  if (time) return `${number(value / time.ms)} ${time.name}`;
  if (unit === 'ms') return brief(value, unit);
  if (unit === 'ratio') return `${number(100 * value)} %`;
  const amount = value >= 1e6 ? `${number(value / 1e6)}M` : number(value);
  return unit === 'count' ? amount : unit === '1/s' ? `${amount}/s` : `${amount} ${unit}`;
}
