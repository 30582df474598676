/** Links the spans of one trace to trees, and fills in the times that spans lack. */
import { greatest, pushTo, sumOf } from '../../kernel/collect.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Span } from './spans.js';

export interface Interval {
  readonly start: Instant;
  readonly duration: Duration;
}

/** Whether a span stated its duration, has the duration of related spans, or has none and counts as an instant. */
export type Timing = 'measured' | 'inferred' | 'none';

export interface SpanNode {
  readonly span: Span;
  readonly children: SpanNode[];
  start: Instant;
  duration: Duration;
  timing: Timing;
}

export interface Linked {
  /** The spans whose parent is not in the trace. */
  readonly tops: readonly SpanNode[];
  /** The number of spans that were placed in a span that encloses them. */
  readonly adopted: number;
  readonly duplicates: number;
  /** The number of spans that are their own ancestors, or deeper than {@link DEPTH_MAX}. */
  readonly unreachable: number;
}

export const DEPTH_MAX = 200;

export const endOf = ({ start, duration }: Interval): Instant => start + duration;

export const isSameService = (a: SpanNode, b: SpanNode): boolean =>
  a.span.site.service === b.span.site.service;

const isCallee = ({ site }: Span): boolean => site.kind === 'server' || site.kind === 'consumer';

/** @param isAdoptable whether a span whose parent is missing may become the child of a span that encloses it */
export function linked(spans: readonly Span[], isAdoptable?: (span: Span) => boolean): Linked {
  const byId = new Map<number, SpanNode[]>();
  const nodes: SpanNode[] = [];
  // Of the reports of one span, the first is kept, so those with a duration go first.
  const isOpen = ({ duration }: Span) => Number(Number.isNaN(duration));
  for (const span of spans.some(isOpen) ? spans.toSorted((a, b) => isOpen(a) - isOpen(b)) : spans) {
    if (byId.get(span.id)?.some((twin) => isRepeated(span, twin.span))) continue;
    const node: SpanNode = {
      span,
      children: [],
      start: span.start,
      duration: span.duration,
      timing: 'measured',
    };
    pushTo(byId, span.id, node);
    nodes.push(node);
  }
  const orphans: SpanNode[] = [];
  for (const node of nodes) (parentOf(node, byId)?.children ?? orphans).push(node);
  const tops = orphans.filter((node) => {
    const parent = node.span.parent !== 0 && isAdoptable?.(node.span) ? enclosing(node, nodes) : undefined;
    parent?.children.push(node);
    return parent === undefined;
  });
  const start = nodes.find((node) => !Number.isNaN(node.start))?.start ?? 0;
  const reached = sumOf(tops, (top) => fillTimes(top, undefined, start, 0));
  return {
    tops,
    adopted: orphans.length - tops.length,
    duplicates: spans.length - nodes.length,
    unreachable: nodes.length - reached,
  };
}

/** Exporters repeat spans, and Zipkin allows a span to be reported in parts, of which only one has the times. */
const isRepeated = (span: Span, { site, start }: Span): boolean =>
  span.site.service === site.service &&
  (span.site.kind === site.kind || span.site.kind === 'internal') &&
  (span.start === start || Number.isNaN(span.start));

/** In Zipkin, server spans may have the id of their client span. The spans below that id then belong to a server. */
function parentOf(node: SpanNode, byId: ReadonlyMap<number, readonly SpanNode[]>): SpanNode | undefined {
  const { id, parent } = node.span;
  const client = isCallee(node.span) ? byId.get(id)!.find(({ span }) => !isCallee(span)) : undefined;
  const twins = parent === id ? undefined : byId.get(parent);
  if (client !== undefined || twins === undefined || twins.length === 1) return client ?? twins?.[0];
  return greatest(
    twins,
    (twin) =>
      4 * Number(isSameService(twin, node)) + 2 * Number(isCallee(twin.span)) + Number(encloses(twin, node)),
  );
}

const encloses = (outer: Interval, { start }: Interval): boolean =>
  outer.start <= start && start < endOf(outer);

/** The shortest longer span of the same service that was open when `node` began, or else such a call without a server. */
function enclosing(node: SpanNode, nodes: readonly SpanNode[]): SpanNode | undefined {
  if (node.span.site.kind === 'consumer') return undefined;
  const open = nodes.filter((each) => each.duration > node.duration && encloses(each, node));
  const own = open.filter((each) => isSameService(each, node) && each.span.site.kind !== 'client');
  const calls = open.filter(({ span, children }) => span.site.kind === 'client' && children.length === 0);
  return greatest(
    own.length > 0 || node.span.site.kind !== 'server' ? own : calls,
    ({ duration }) => -duration,
  );
}

/** Returns the number of spans in the tree. `start` is used if neither the span nor its children have one. */
function fillTimes(node: SpanNode, parent: SpanNode | undefined, start: Instant, depth: number): number {
  const { children, span } = node;
  if (depth === DEPTH_MAX) children.length = 0;
  if (Number.isNaN(span.start)) node.start = start;
  const size = 1 + sumOf(children, (child) => fillTimes(child, node, node.start, depth + 1));
  if (span.duration > 0 && !Number.isNaN(span.start)) return size;
  const awaited = children.filter((each) => each.timing !== 'none' && each.span.site.kind !== 'consumer');
  if (Number.isNaN(span.start)) node.start = greatest(awaited, (each) => -each.start)?.start ?? start;
  // Converters write a missing duration as 0.
  if (span.duration > 0 || (span.duration === 0 && awaited.length === 0)) return size;
  const { kind } = span.site;
  const isCalled = kind === 'server' && parent?.span.site.kind === 'client' && parent.duration > 0;
  // Only the duration of another service's span is used, because its clock may be skewed.
  const lengths = (kind === 'producer' || kind === 'consumer' ? [] : awaited)
    .map((each) => (isSameService(each, node) ? endOf(each) - node.start : each.duration))
    .concat(isCalled ? parent.duration : []);
  node.duration = lengths.reduce((most, each) => Math.max(most, each), 0);
  node.timing = lengths.length > 0 ? 'inferred' : 'none';
  return size;
}
