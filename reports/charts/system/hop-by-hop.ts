/** Draws traces of single operations as waterfall charts, with the critical path in colour. */

import type { Spec } from '../../../src/analysis/results/chart.js';
import type { OperationTrace, Part, SpanRow } from '../../../src/analysis/results/system.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { highest, labelledAxis, tidy } from '../axes.js';
import { frame, linesOf, notDrawn } from '../frame.js';
import { group } from '../marks.js';
import { atMost, listed, percent, type Source, seconds, short } from '../text.js';
import { FAILING, INK, LABEL_SIZE, textWidth, widestOf } from '../theme.js';
import { contentWidth, isForPhone } from '../width.js';
import { ms, PARTS, partColors } from './text.js';

const PANELS_MAX = 4;
const ROWS_MAX = 20;
const ROW_HEIGHT = 18;
const BARS_MIN = 110;
const INDENT = 7;
const DEPTH_MAX = 10;
const SPENT: Readonly<Record<Part, string>> = {
  work: 'being worked on',
  queue: 'in a queue',
  blocked: 'waiting for a lock, a commit or another event',
  pool: 'waiting for a connection',
  backoff: 'in backoff',
  network: 'in the network',
  silence: 'waiting for a response',
};

interface Row {
  readonly span: SpanRow;
  readonly depth: number;
  /** The periods in which the critical path runs through this span, or through a child span that has no row. */
  readonly critical: SpanRow['critical'][number][];
}

export function hopByHopSpec(source: Source, all: readonly OperationTrace[]): Spec {
  const traces = all.slice(0, PANELS_MAX);
  const periods = traces.flatMap(({ spans }) => spans.flatMap(({ critical }) => critical));
  const color = partColors(periods.map(({ part }) => ({ part: PARTS[part].label })));
  const rows = traces.flatMap(rowsOf);
  const names =
    Math.ceil(highest(rows.map((row) => indentOf(row) + textWidth(labelOf(row), LABEL_SIZE)))) + 8;
  const ends = widestOf(rows.map(({ span }) => endOf(span)));
  const width = Math.max(BARS_MIN, Math.floor(contentWidth() - names - 6 - ends));
  return frame(
    source,
    {
      title: finding(traces),
      subtitle: [
        'Time since the start of each operation. The critical path is in colour.',
        notDrawn(all.length - traces.length, 'more operation'),
      ],
    },
    { vconcat: traces.map((trace) => panel(trace, color, names, width)) },
  );
}

/** Names the step in which the slowest traced request spends most of its time. */
function finding(traces: readonly OperationTrace[]): string {
  const slowest = traces.reduce((a, b) => (b.spans[0]!.duration_ms > a.spans[0]!.duration_ms ? b : a));
  const { spans } = slowest;
  const whole = spans[0]!.duration_ms;
  const periods = spans.flatMap(({ critical }) => critical);
  const [longest] = [...Map.groupBy(periods, ({ part }) => part)]
    .map(([part, own]) => ({ part, time: sumOf(own, ({ duration_ms }) => duration_ms) }))
    .sort((a, b) => b.time - a.time);
  const head = `A slow ${traceName(slowest)} takes ${ms(whole)}`;
  return longest === undefined || whole === 0
    ? head
    : `${head}, ${percent(longest.time / whole)} of it ${SPENT[longest.part]}`;
}

/** Converts spans to rows. A step, or a call's only attempt, is merged into the row of its parent span. */
function rowsOf({ spans }: OperationTrace): readonly Row[] {
  const rows: Row[] = [];
  for (const span of spans) {
    const above = span.parent === undefined ? undefined : rows[span.parent];
    const isPlain =
      span.kind === 'attempt' &&
      above?.span.outcome === span.outcome &&
      !spans.some((other) => other !== span && other.parent === span.parent);
    const row =
      above && (span.kind === 'step' || isPlain)
        ? above
        : { span, depth: (above?.depth ?? -1) + 1, critical: [] };
    row.critical.push(...span.critical);
    rows.push(row);
  }
  return [...new Set(rows)];
}

function panel(trace: OperationTrace, color: Spec, names: number, width: number): Spec {
  const { roles, start_s, spans } = trace;
  const all = rowsOf(trace);
  const weight = ({ critical }: Row) => sumOf(critical, ({ duration_ms }) => duration_ms);
  const rows = atMost(all, ROWS_MAX, [all[0]!, ...all.toSorted((a, b) => weight(b) - weight(a))]);
  const whole = spans[0]!.duration_ms;
  // Abandoned work can take far longer than the operation.
  const end = Math.min(1.5 * whole, highest(spans.map((span) => span.start_ms + span.duration_ms)));
  const bar = ({ start_ms, duration_ms }: Pick<SpanRow, 'start_ms' | 'duration_ms'>, row: number) => ({
    row,
    from_ms: Math.min(start_ms, end),
    to_ms: Math.min(start_ms + duration_ms, end),
  });
  const y = { field: 'row', type: 'ordinal', axis: null };
  const between = {
    y,
    x: { ...labelledAxis([0, tidy(end) || 1], 'ms', isForPhone() ? 80 : 160), field: 'from_ms' },
    x2: { field: 'to_ms' },
  };
  const path = rows.flatMap(({ critical }, i) =>
    critical.map((each) => ({ ...bar(each, i), part: PARTS[each.part].label })),
  );
  const texts = rows.flatMap(({ span, depth }, row) => [
    {
      row,
      dx: indentOf({ depth }) - names,
      text: labelOf({ span, depth }),
      ink: INK.text,
    },
    { row, dx: width + 6, text: endOf(span), ink: span.error === undefined ? INK.text : FAILING },
  ]);
  const cut = all.length > rows.length ? ` (${rows.length} of ${all.length} rows)` : '';
  return {
    title: {
      text: linesOf(
        `The ${listed(roles)}: ${traceName(trace)} at ${seconds(start_s)}, ${endOf(spans[0]!)}${cut}`,
        contentWidth(),
        LABEL_SIZE,
        'bold',
      ),
      frame: 'bounds',
    },
    width,
    height: ROW_HEIGHT * rows.length,
    layer: [
      ...group(
        rows.map(({ span }, i) => bar(span, i)),
        between,
        [{ mark: { type: 'bar', color: '#d9dde1', height: 12 } }],
      ),
      ...group(path, { ...between, color }, [{ mark: { type: 'bar', height: 12 } }]),
      ...group(texts, { y, x: { value: 0 }, text: { field: 'text' } }, [
        { mark: { type: 'text', align: 'left', dx: { expr: 'datum.dx' }, color: { expr: 'datum.ink' } } },
      ]),
    ],
  };
}

const indentOf = ({ depth }: Pick<Row, 'depth'>): number => INDENT * Math.min(depth, DEPTH_MAX);

const labelOf = ({ span, depth }: Pick<Row, 'span' | 'depth'>): string =>
  short(nameOf(span), (isForPhone() ? 28 : 38) - Math.min(depth, DEPTH_MAX));

const nameOf = ({ kind, name, node, omitted }: SpanRow): string =>
  `${kind === 'visit' ? `at ${node}` : name}${omitted === undefined ? '' : ` (${omitted} more calls)`}`;

const endOf = ({ duration_ms, outcome, error }: SpanRow): string =>
  `${ms(duration_ms)}${outcome === 'ok' ? '' : `, ${short(error ?? outcome, 20)}`}`;

const traceName = ({ client, operation, stage }: OperationTrace): string =>
  `${client}.${operation}${stage === undefined ? '' : ` through to ${stage}`}`;
