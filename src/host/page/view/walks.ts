/** The sequences that the user can step through: a run's timeline, its messages around a failure, and single operations. */
import { ms } from '../../../../reports/charts/system/text.js';
import { operationText, processName, seconds } from '../../../../reports/charts/text.js';
import { formatTimeline } from '../../../../reports/pages/timeline.js';
import { edgeName } from '../../../analysis/format.js';
import type { MessageRow, ReportData } from '../../../analysis/results/result.js';
import type { OperationTrace } from '../../../analysis/results/system.js';

export interface Walk {
  readonly title: string;
  /** The steps in order of time. There is at least one. */
  readonly steps: readonly Step[];
}

export interface Step {
  readonly time_s: number;
  /** The time as it is shown. */
  readonly when: string;
  readonly text: string;
  /** The node groups and links to highlight in the graph at this step. */
  readonly at: readonly string[];
  readonly failing: boolean;
}

export const walksOf = (report: ReportData): readonly Walk[] =>
  [timeline(report), messages(report), ...(report.result.system?.traces ?? []).map(operation)]
    .filter(({ steps }) => steps.length > 0)
    .map(({ title, steps }) => ({ title, steps: steps.toSorted((a, b) => a.time_s - b.time_s) }));

const groupOf = (node: string): string => node.split('/')[0]!;
const linkOf = (from: string, to: string): string => edgeName({ from: groupOf(from), to: groupOf(to) });

const step = (time_s: number, text: string, at: readonly string[], failing = false): Step => ({
  time_s,
  when: seconds(time_s, 4),
  text,
  at,
  failing,
});

function timeline(report: ReportData): Walk {
  const { result, detail } = report;
  const placesAt = (at_s: number) =>
    (result.phases?.events ?? [])
      .filter(({ time_s, until_s }) => time_s === at_s || until_s === at_s)
      .flatMap(({ of }) => of.split(', ').map(groupOf));
  return {
    title: `The ${detail.failure ? 'failing ' : ''}run, event by event`,
    steps: formatTimeline(report).lines.map(({ time_s, text, tone }) =>
      step(time_s, text, placesAt(time_s), tone === 'failing'),
    ),
  };
}

function messages({ detail: { window, operations, failure } }: ReportData): Walk {
  return {
    title: `The ${failure ? 'failure' : 'run'}, message by message`,
    steps: [
      ...(window?.messages ?? []).flatMap(messageSteps),
      ...(window?.marks ?? []).map(({ time_s, node, text }) =>
        step(time_s, `${node}: ${text}`, [groupOf(node)]),
      ),
      ...operations
        .filter(({ failing }) => failing)
        .map((row) =>
          step(
            row.to_s,
            `Part of the failure: ${processName(row)}, ${operationText(row)}`,
            [groupOf(row.client)],
            true,
          ),
        ),
    ],
  };
}

function messageSteps({
  from,
  to,
  kind,
  says = kind,
  sent_s,
  received_s,
  fate,
}: MessageRow): readonly Step[] {
  const isLost = fate !== 'delivered';
  const sent = step(
    sent_s,
    `${from} sends to ${to}: ${says}${isLost ? ` (not delivered: ${fate})` : ''}`,
    [groupOf(from), linkOf(from, to), linkOf(to, from)],
    isLost,
  );
  return isLost || received_s === null
    ? [sent]
    : [sent, step(received_s, `${to} receives from ${from}: ${says}`, [groupOf(to)])];
}

function operation({ client, operation: name, roles, start_s, spans }: OperationTrace): Walk {
  const stepOf = (
    { node, parent }: (typeof spans)[number],
    after_ms: number,
    text: string,
    failing = false,
  ): Step => ({
    ...step(
      start_s + after_ms / 1000,
      `${node}: ${text}`,
      [groupOf(node), linkOf(spans[parent ?? 0]!.node, node)],
      failing,
    ),
    when: `+ ${ms(after_ms)}`,
  });
  // Visit spans depth first, so that simultaneous steps stay in causal order after the stable sort by time.
  const below = (parent: number | undefined): readonly Step[] =>
    spans.flatMap((span, i) => {
      if (span.parent !== parent) return [];
      const { start_ms, duration_ms, outcome, error = outcome } = span;
      // Rounded to nanoseconds, so that an end and the next start are the same instant.
      const end_ms = Math.round((start_ms + duration_ms) * 1e6) / 1e6;
      return [
        stepOf(span, start_ms, `${span.name} begins`),
        ...below(i),
        stepOf(span, end_ms, `${span.name} ends after ${ms(duration_ms)}: ${error}`, outcome !== 'ok'),
      ];
    });
  return { title: `Operation of ${client}, ${roles.join(' and ')}: ${name}`, steps: below(undefined) };
}
