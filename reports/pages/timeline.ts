/**
 * Builds the timeline of one run: faults, changes of leadership, outages, failing operations, and lines that model
 * families add.
 */

import type { OutageRow, ReportData, RunDetail } from '../../src/analysis/results/result.js';
import { IN_CHARGE } from '../../src/analysis/results/roles.js';
import { firstFew } from '../../src/kernel/text.js';
import { period } from '../charts/fault-bands.js';
import { capital, number, operationText, processName, seconds } from '../charts/text.js';
import type { TimelineLine } from './page.js';
import { timelineLines } from './system-page.js';

const LINES_MAX = 40;
const OUTAGES_MAX = 10;
const FAILING_MAX = 12;
/** Maximum number of nodes that are named per event. */
const NAMED_MAX = 6;

export interface Timeline {
  readonly lines: readonly TimelineLine[];
  /** Number of lines omitted. */
  readonly dropped: number;
}

/**
 * Builds the timeline, sorted by time. If there are too many lines, it keeps failures, outages and the earliest other
 * lines.
 */
export function formatTimeline(data: ReportData): Timeline {
  const { detail } = data;
  const started = faults(detail, 'start');
  const ended = faults(detail, 'end');
  const system = timelineLines(data.result.system?.timeline.filter(({ kind }) => kind !== 'fault') ?? []);
  // Among lines with the same time, the last one in this list is shown first.
  const events = [...system.reverse(), ...leaders(detail), ...started, ...ended].sort(
    (a, b) => a.time_s - b.time_s,
  );
  // The system timeline already shows the effect on clients, so the longest outage is enough.
  const gaps = outages(detail).slice(0, system.length > 0 ? 1 : undefined);
  const others = detail.timeline.map((line): TimelineLine => ({ ...line, tone: 'plain' }));
  const byWeight = [...failing(detail), ...gaps, ...events, ...others];
  const lines = byWeight.slice(0, LINES_MAX).map((line, i) => ({ line, i }));
  lines.sort((a, b) => a.line.time_s - b.line.time_s || b.i - a.i);
  return { lines: lines.map(({ line }) => line), dropped: byWeight.length - lines.length };
}

function faults(detail: RunDetail, which: 'start' | 'end'): TimelineLine[] {
  // In a run that was stopped, some faults did not begin, and others did not end.
  const within = detail.faults.filter((fault) => fault.from_s <= detail.duration_s);
  if (which === 'end') {
    const ended = within.filter((fault) => fault.to_s > fault.from_s && fault.to_s < detail.duration_s);
    return ended.map((fault) => ({
      time_s: fault.to_s,
      text: `End of fault: ${fault.text}.${leaves(fault)}`,
      tone: 'fault',
    }));
  }
  return within.map((fault) => {
    const hit = fault.nodes.length === 0 ? '' : ` It hit ${firstFew(fault.nodes, NAMED_MAX)}.`;
    const affected =
      fault.affected === 0 ? 'It affected nothing.' : `${capital(fault.unit)}: ${number(fault.affected)}.`;
    const left = fault.to_s > fault.from_s ? '' : leaves(fault);
    return {
      time_s: fault.from_s,
      text: `Fault: ${fault.text}, ${period(fault)}.${hit} ${affected}${left}`,
      tone: 'fault',
    };
  });
}

const leaves = ({ left = [] }: RunDetail['faults'][number]): string =>
  left.length === 0 ? '' : ` Result: ${firstFew(left, NAMED_MAX)}.`;

function leaders(detail: RunDetail): TimelineLine[] {
  return detail.series
    .filter((row) => IN_CHARGE.includes(String(row.value)) && row.to_s > row.from_s)
    .map((row) => {
      const others = detail.series.filter(
        (other) =>
          other !== row &&
          groupOf(other.node) === groupOf(row.node) &&
          other.series === row.series &&
          other.value === row.value &&
          other.from_s < row.from_s &&
          other.to_s > row.from_s,
      );
      const also = firstFew(
        others.map(
          (other) => `${other.node} still believes that it is ${other.value} until ${seconds(other.to_s)}`,
        ),
        NAMED_MAX,
      );
      return {
        time_s: row.from_s,
        text: `${row.node} becomes ${row.value}${also === '' ? '' : `, while ${also}`}.`,
        tone: 'plain',
      };
    });
}

/** The group in a node's name: `db` for `db/3`. */
function groupOf(node: string): string {
  return node.slice(0, Math.max(0, node.lastIndexOf('/')));
}

/**
 * Builds the timeline entries for outages, longest first. An outage of one operation type gets its own entry only if it
 * is not mostly within an outage of all operations.
 */
function outages({ outages: all }: RunDetail): TimelineLine[] {
  const groups = new Set(all.map((row) => row.client));
  const who = (row: OutageRow) => (groups.size > 1 ? ` of ${row.client}` : '');
  const total = all.filter((row) => row.operation === 'all');
  const single = all.filter((row) => row.operation !== 'all');
  const within = (own: OutageRow) =>
    total.find((row) => row.client === own.client && shared(own, row) > 0.5 * (own.to_s - own.from_s));
  const entry = (row: OutageRow, text: string): TimelineLine => ({ time_s: row.from_s, text, tone: 'plain' });
  const lines = [
    ...total.map((row) => {
      const parts = single
        .filter((own) => within(own) === row)
        .map((own) => `no ${own.operation} for ${millis(own)}`);
      const details = parts.length === 0 ? '' : `: ${parts.join(', ')}`;
      return { row, line: entry(row, `No operation${who(row)} succeeds ${lasted(row)}${details}.`) };
    }),
    ...single
      .filter((own) => within(own) === undefined)
      .map((row) => ({ row, line: entry(row, `No ${row.operation}${who(row)} succeeds ${lasted(row)}.`) })),
  ];
  const length = (row: OutageRow) => row.to_s - row.from_s;
  return lines
    .sort((a, b) => length(b.row) - length(a.row))
    .slice(0, OUTAGES_MAX)
    .map(({ line }) => line);
}

/** Describes how long an outage lasted, such as `for 329 ms (10.02 s to 10.35 s)`. */
function lasted({ from_s, to_s }: Pick<OutageRow, 'from_s' | 'to_s'>): string {
  return `for ${millis({ from_s, to_s })} (${seconds(from_s)} to ${seconds(to_s)})`;
}

function millis({ from_s, to_s }: Pick<OutageRow, 'from_s' | 'to_s'>): string {
  return `${number((to_s - from_s) * 1000)} ms`;
}

function shared(a: OutageRow, b: OutageRow): number {
  return Math.max(0, Math.min(a.to_s, b.to_s) - Math.max(a.from_s, b.from_s));
}

function failing(detail: RunDetail): TimelineLine[] {
  return detail.operations
    .filter((row) => row.failing)
    .slice(0, FAILING_MAX)
    .map((row) => {
      const by = row.node === null ? '' : `, served by ${row.node}`;
      return {
        time_s: row.from_s,
        text: `${processName(row)}: ${operationText(row)}, until ${seconds(row.to_s, 4)}${by}. This operation is part of the failure.`,
        tone: 'failing',
      };
    });
}
