/** Lists the recorded events of one run, and the operations that a checker has found to be part of a failure. */

import type { RunEvent } from '../../src/analysis/results/phases.js';
import type { ReportData, RunDetail } from '../../src/analysis/results/result.js';
import { sumOf } from '../../src/kernel/collect.js';
import { firstFew } from '../../src/kernel/text.js';
import { operationText, processName, seconds } from '../charts/text.js';
import type { TimelineLine } from './page.js';

const LINES_MAX = 40;
const FAILING_MAX = 12;
/** Maximum number of nodes that are named per event. */
const NAMED_MAX = 6;

export interface Timeline {
  readonly lines: readonly TimelineLine[];
  /** Number of lines omitted. */
  readonly dropped: number;
}

/** Sorts the lines by time. If there are too many, it keeps the failing operations, the faults and the earliest others. */
export function formatTimeline({ result, detail }: ReportData): Timeline {
  const events = result.phases?.events ?? [];
  const all = [
    ...failing(detail),
    ...events.filter(({ kind }) => kind === 'fault').flatMap((fault) => faultLines(fault, detail)),
    ...events.filter(({ kind }) => kind !== 'fault').map(eventLine),
  ];
  const lines = all.slice(0, LINES_MAX).sort((a, b) => a.time_s - b.time_s);
  return { lines, dropped: all.length - lines.length + sumOf(events, ({ omitted = 0 }) => omitted) };
}

function faultLines(
  { time_s, until_s = time_s, of, value }: RunEvent,
  { duration_s }: RunDetail,
): TimelineLine[] {
  const hit = of === '' ? '' : ` It hit ${firstFew(of.split(', '), NAMED_MAX)}.`;
  const start = { time_s, text: `Fault: ${value}.${hit}`, tone: 'fault' } as const;
  if (until_s === time_s || until_s >= duration_s) return [start];
  return [start, { time_s: until_s, text: `End of fault: ${value}.`, tone: 'fault' }];
}

function eventLine({ time_s, kind, of, name, value }: RunEvent): TimelineLine {
  const change = kind === 'failover' ? `becomes ${value}` : kind === 'kill' ? value : `${name}: ${value}`;
  return { time_s, text: `${of} ${change}.`, tone: 'plain' };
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
