/**
 * Charts operations on a timeline. If some operations show a failure, each of them gets a row. Otherwise the chart shows
 * the period around the first fault, with one lane per client process.
 */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { OperationRow, ReportData } from '../../src/analysis/results/result.js';
import { greatest } from '../../src/kernel/collect.js';
import { highest } from './axes.js';
import { timePanel } from './fault-bands.js';
import { byName, type Remarks, runFrame } from './frame.js';
import { type LaneRow, laneBar, laneEncoding } from './lanes.js';
import { group } from './marks.js';
import { counted, endingOf, operationText, processName, seconds, short, shortNames } from './text.js';
import { FAILING, INK, OUTCOMES } from './theme.js';
import { plotWidth, widthBeside } from './width.js';

const BARS_MAX = 400;
/** The maximum number of operations to draw. Beyond it, they are sampled. */
const BARS_OF_WINDOW_MAX = 1500;
const LANES_MAX = 18;
const FAILING_MAX = 16;
const HALVINGS_MAX = 30;

export const operations: Chart = {
  name: 'operations',
  title: 'Operations of each client',
  question: 'Which operations ran when, and how did each end?',
  howToRead: () =>
    'Each bar is one operation, from its start to its response (or its timeout). Bars that overlap in time may have taken effect in either order; a bar that ends before another begins took effect before it.',
  needs: 'operations',
  applies: (data) => data.detail.operations.length > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const { operations: all, sampled, failure } = data.detail;
  const failing = all.filter((row) => row.failing);
  const shown = failing.slice(0, FAILING_MAX);
  const span = operationSpan(data);
  const inside = within(all, span);
  const laneOf = lanesOf(inside);
  const lanes = [...new Set(laneOf.values())].sort(byNumber);
  const processes = new Set(inside.map(processName)).size;
  const drawn = thinned(inside.filter((row) => laneOf.has(processName(row))));
  const counts = KINDS.map((kind) => `${inside.filter((row) => endingOf(row) === kind).length} ${kind}`)
    .filter((text) => !/^0 (no|fallback|restarted)$/.test(text))
    .join(', ');
  const period = `${seconds(span[0])} to ${seconds(span[1])}`;
  const panel = (names: readonly string[], height: number, layers: readonly Spec[]) =>
    timePanel(data, span, height, true, layers, { width: widthBeside(names) - 8, oneRun: true });
  const outcomes = `In this part of the run: ${counts}${sampled ? ' (of a sample of the history)' : ''}.`;
  if (shown.length > 0) {
    const names = failingNames(shown);
    const subtitle: Remarks = [
      failure?.explanation ?? false,
      shown.length < failing.length &&
        `The first ${shown.length} of ${failing.length} failing operations are shown.`,
    ];
    const title = failure?.title ?? `The operations from ${period} have no valid order`;
    const body = panel(names, shown.length * 30, failingRows(shown, names, span, outcomeColors(shown)));
    return runFrame(data, { title, subtitle, notes: [outcomes], span, oneRun: true }, body);
  }
  return runFrame(
    data,
    {
      title: findingOf(inside, sampled, period),
      subtitle: [
        laneOf.size < processes && `${laneOf.size} of ${processes} client processes are shown.`,
        drawn.length < inside.length &&
          laneOf.size === processes &&
          `${drawn.length} of the operations are drawn.`,
        lanes.length < laneOf.size && 'A lane that ends in … goes on with later processes.',
      ],
      notes: [outcomes],
      span,
      oneRun: true,
    },
    panel(lanes, Math.max(48, lanes.length * 16), laneRows(drawn, laneOf, lanes, span)),
  );
}

const KINDS = ['ok', 'no', 'fallback', 'restarted', 'fail', 'info'] as const;

/** Counts failures as the metric `errors` does. */
function findingOf(rows: readonly OperationRow[], sampled: boolean, period: string): string {
  const count = (...kinds: readonly string[]) => rows.filter((row) => kinds.includes(endingOf(row))).length;
  const failed = count('fail', 'info');
  const all = counted(rows.length, sampled ? 'sampled operation' : 'operation');
  const clause = (number: number, one: string, many: string) =>
    number === 0 ? [] : `${number} ${number > 1 ? many : one}`;
  return [
    `${failed || 'None'} of ${all} from ${period} ${failed > 1 ? 'fail or time' : 'fails or times'} out`,
    clause(count('fallback'), 'gets a fallback response', 'get a fallback response'),
    clause(count('restarted'), 'is aborted and restarted', 'are aborted and restarted'),
  ]
    .flat()
    .join('; ');
}

/**
 * The lane of each process that is drawn. A process ends with an operation of unknown effect. If there are too many
 * processes, later ones therefore take over the lanes of those that have ended, so that the clients do not seem idle.
 */
function lanesOf(rows: readonly OperationRow[]): Map<string, string> {
  const lanes: { processes: string[]; client: string; free_s: number }[] = [];
  for (const [name, own] of Map.groupBy(rows, processName)) {
    const { client, from_s } = own[0]!;
    if (lanes.length < LANES_MAX) lanes.push({ processes: [], client, free_s: -Infinity });
    const fits = lanes.filter((each) => each.client === client && each.free_s <= from_s);
    const lane = greatest(fits, ({ free_s }) => Math.min(-free_s, Number.MAX_VALUE));
    if (lane === undefined) continue;
    lane.processes.push(name);
    lane.free_s = highest(own.map(({ to_s }) => to_s));
  }
  return new Map(
    lanes.flatMap(({ processes }) =>
      processes.map((name) => [name, `${processes[0]}${processes.length > 1 ? ' …' : ''}`] as const),
    ),
  );
}

/** An evenly spaced selection of the operations. */
function thinned(rows: readonly OperationRow[]): OperationRow[] {
  const every = Math.ceil(rows.length / BARS_OF_WINDOW_MAX);
  return rows.filter((_, i) => i % every === 0);
}

/** The part of the run to draw: the failing operations with their surroundings, or the time around the first fault. */
export function operationSpan(data: ReportData): Span {
  const { operations: all, faults, duration_s } = data.detail;
  const failing = all.filter((row) => row.failing);
  const end = all.reduce((max, row) => Math.max(max, row.to_s), duration_s);
  if (failing.length > 0) {
    const from = failing.reduce((min, row) => Math.min(min, row.from_s), end);
    const to = failing.reduce((max, row) => Math.max(max, row.to_s), from);
    const pad = Math.max(0.12 * (to - from), 0.002);
    return clip([from - pad, to + pad], end);
  }
  const first = faults.reduce((min, fault) => Math.min(min, fault.from_s), Number.POSITIVE_INFINITY);
  const anchor =
    Number.isFinite(first) && within(all, [first, end]).length > 0 ? first : (all[0]?.from_s ?? 0);
  let length = end;
  for (let i = 0; i < HALVINGS_MAX && within(all, around(anchor, length, end)).length > BARS_MAX; i++)
    length /= 2;
  return around(anchor, length, end);
}

function around(anchor: number, length: number, end: number): Span {
  return clip([anchor - 0.2 * length, anchor + 0.8 * length], end);
}

/** Clips a span to the run and rounds it to 0.1 ms. The result is never empty. */
function clip([from, to]: Span, end: number): Span {
  const low = Math.max(0, Math.floor(from * 1e4) / 1e4);
  const high = Math.ceil(Math.min(end, to) * 1e4) / 1e4;
  return [low, Math.max(high, low + 1e-4)];
}

function within(rows: readonly OperationRow[], [from, to]: Span): OperationRow[] {
  return rows.filter((row) => row.to_s >= from && row.from_s <= to);
}

/** Compares names numerically: `app/2` before `app/10`. */
function byNumber(a: string, b: string): number {
  const [left, right] = [a, b].map((name) => /^(.*?)(\d*)(?: …)?$/s.exec(name)!);
  const order =
    (left![1]! < right![1]! ? -1 : left![1]! > right![1]! ? 1 : 0) || Number(left![2]) - Number(right![2]);
  return order || (a < b ? -1 : a > b ? 1 : 0);
}

type Bar = LaneRow & { readonly outcome: string; readonly failing: boolean };

function bar(row: OperationRow, lane: string, [from, to]: Span): Bar {
  const time = `${seconds(row.from_s, 4)} to ${seconds(row.to_s, 4)}`;
  const by = row.node === null ? '' : `, served by ${row.node}`;
  const why = row.error === null ? '' : ` (${row.error})`;
  return {
    lane,
    from_s: Math.max(from, row.from_s),
    to_s: Math.min(to, row.to_s),
    outcome: OUTCOMES[endingOf(row)].label,
    failing: row.failing,
    what: `${processName(row)}: ${operationText(row)}${why}, ${time}${by}`,
  };
}

function failingNames(rows: readonly OperationRow[]): string[] {
  const texts = rows.map((row) => {
    const by = row.node === null ? '' : ` (by ${shortNames([row.node], 16)[0]})`;
    return `${processName(row)}: ${short(operationText(row), 34)}${by}`;
  });
  // Ids distinguish operations with the same text.
  return texts.map((text, i) =>
    texts.indexOf(text) === texts.lastIndexOf(text) ? text : `${text} #${rows[i]!.id}`,
  );
}

function failingRows(
  rows: readonly OperationRow[],
  lanes: readonly string[],
  span: Span,
  color: Spec,
): Spec[] {
  const values = rows.map((row, i) => bar(row, lanes[i]!, span));
  return bars(values, laneEncoding(span, lanes, null), 15, color);
}

/** Minimum height of a bar, so that its colour is visible. */
const THINNEST_PX = 3;

function laneRows(
  rows: readonly OperationRow[],
  laneOf: ReadonlyMap<string, string>,
  lanes: readonly string[],
  span: Span,
): Spec[] {
  const thinnest = ((span[1] - span[0]) * THINNEST_PX) / plotWidth();
  const values = rows.map((row): Bar => {
    const it = bar(row, laneOf.get(processName(row))!, span);
    return { ...it, to_s: Math.max(it.to_s, Math.min(span[1], it.from_s + thinnest)) };
  });
  return bars(values, laneEncoding(span, lanes, null), 11, outcomeColors(rows));
}

/** The colours of the outcomes that occur. */
function outcomeColors(rows: readonly OperationRow[]): Spec {
  const kinds = KINDS.filter((kind) => rows.some((row) => endingOf(row) === kind)).map(
    (kind) => OUTCOMES[kind],
  );
  return byName(
    'outcome',
    kinds.map(({ label }) => label),
    null,
    kinds.map(({ color }) => color),
  );
}

function bars(values: readonly Bar[], encoding: Spec, height: number, color: Spec): Spec[] {
  const outline = laneBar(height, { filled: false, stroke: FAILING, strokeWidth: 2 });
  return [
    ...group(values, encoding, [
      { mark: laneBar(height, { strokeWidth: 0.5, stroke: INK.soft }), encoding: { color } },
    ]),
    ...group(
      values.filter((row) => row.failing),
      encoding,
      [{ mark: outline }],
    ),
  ];
}
