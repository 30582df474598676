/** Converts the spans of one operation to plain rows, with its critical path. */

import type { OperationTrace, SpanRow } from '../../analysis/results/system.js';
import { pushTo } from '../../kernel/collect.js';
import { type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { walkPath } from './critical-path.js';
import { childrenOf, type Span } from './span.js';

/** A span with more than `WIDE` children is a wide fan-out. Only its `FIRST` calls and the critical path are kept. */
const WIDE = 8;
const FIRST = 3;

/** Converts an operation's spans to rows. Spans that are still open are cut off at `end`, the end of the run. */
export function traceOf(root: Span, roles: OperationTrace['roles'], end: Instant): OperationTrace {
  const period = (from: Instant, to: Instant) => ({
    start_ms: (from - root.from) / MILLISECOND,
    duration_ms: (Math.min(to, end) - from) / MILLISECOND,
  });
  const critical = new Map<Span, SpanRow['critical'][number][]>();
  walkPath(root, 'whole', (span, { part }, from, to) =>
    pushTo(critical, span, { part, ...period(from, to) }),
  );
  const spans: SpanRow[] = [];
  const add = (span: Span, parent?: number): void => {
    const { kind, from, to, outcome, error, omitted } = span;
    if (kind === 'step' && from === to) return;
    const index = spans.length;
    spans.push({
      ...(parent !== undefined && { parent }),
      kind,
      name: kind === 'call' ? `${span.hop.at}: ${span.name}` : span.name,
      node: span.node.name,
      ...period(from, to),
      outcome,
      ...(error !== undefined && { error }),
      critical: critical.get(span)?.reverse() ?? [],
      ...(omitted > 0 && { omitted }),
    });
    for (const child of childrenOf(span)) add(child, index);
  };
  add(root);
  return { client: root.node.group.name, operation: root.name, roles, start_s: root.from / SECOND, spans };
}

/** Drops most calls of wide fan-outs. Keeps the critical path and all spans that outlasted the operation. */
export function prune(root: Span): Span {
  let critical: ReadonlySet<Span> | undefined;
  const thin = (span: Span): void => {
    if (isWide(span) && span.to <= root.to) {
      const children = childrenOf(span);
      critical ??= criticalSpans(root);
      const kept = children.filter((child, i) => i < FIRST || child.kind !== 'call' || critical!.has(child));
      span.omitted += children.length - kept.length;
      span.last = undefined;
      for (const child of kept) span.append(child);
    }
    for (let child = span.last; child !== undefined; child = child.before) thin(child);
  };
  thin(root);
  return root;
}

function isWide({ last }: Span): boolean {
  let children = 0;
  for (let child = last; child !== undefined; child = child.before) children++;
  return children > WIDE;
}

function criticalSpans(root: Span): ReadonlySet<Span> {
  const critical = new Set<Span>();
  walkPath(root, 'whole', (span) => {
    for (let each: Span | undefined = span; each && !critical.has(each); each = each.parent)
      critical.add(each);
  });
  return critical;
}
