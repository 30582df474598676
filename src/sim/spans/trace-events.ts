/**
 * Operations in Chrome's Trace Event Format, which Perfetto reads. Times are in microseconds.
 *
 * An operation is a process. The slices of one thread must nest, so a span gets a separate thread if it overlaps a
 * sibling or outlasts its parent.
 */

import type { OperationTrace } from '../../analysis/results/system.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';

export const traceEventsJson = (traces: readonly OperationTrace[]): string =>
  `${JSON.stringify({ displayTimeUnit: 'ms', traceEvents: [...eventsOf(traces)] })}\n`;

function* eventsOf(traces: readonly OperationTrace[]) {
  let threads = 0;
  for (const { client, operation, roles, start_s, spans } of traces) {
    // As in Linux, a process has the id of its first thread.
    const pid = threads + 1;
    const title = `${client}.${operation}${roles.length > 0 ? ` (${roles.join(', ')})` : ''}`;
    yield { ph: 'M', name: 'process_name', pid, tid: pid, args: { name: title } };
    const ns = (ms: number) => Math.round(start_s * SECOND) + Math.round(ms * MILLISECOND);
    /** For each span: its thread, its end, and the earliest time at which its next nested slice may start. */
    const placed: { readonly tid: number; readonly to: number; free: number }[] = [];
    for (const { parent, kind, name, node, start_ms, duration_ms, outcome, error } of spans) {
      const from = ns(start_ms);
      const to = ns(start_ms + duration_ms);
      const above = parent === undefined ? undefined : placed[parent];
      const nests = above !== undefined && from >= above.free && to <= above.to;
      const tid = nests ? above.tid : ++threads;
      if (nests) above.free = to;
      else yield { ph: 'M', name: 'thread_name', pid, tid, args: { name: node } };
      placed.push({ tid, to, free: from });
      const label = kind === 'visit' ? `${name} at ${node}` : name;
      yield {
        ph: 'X',
        cat: kind,
        name: label,
        pid,
        tid,
        ts: from / 1000,
        dur: (to - from) / 1000,
        args: { node, outcome, error },
      };
    }
  }
}
