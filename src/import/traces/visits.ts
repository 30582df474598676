/** Divides the spans of a trace into visits: the work of one service for one request or one message. */
import { byStart, sumOf } from '../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { endOf, type Interval, isSameService, type SpanNode, type Timing } from './link.js';
import type { Site, Span, SpanStore } from './spans.js';

export interface Visit extends Interval {
  readonly span: Span;
  readonly timing: Timing;
  readonly attempts: Attempt[];
  /** Spans in which the request waited for a pool or in a queue. */
  readonly waits: SpanNode[];
  /** The part of the duration that is not this visit's work, such as the gap between a receive span and its handler. */
  idle: Duration;
  /** The number of spans that belong to this visit and not to its callees. */
  spans: number;
}

/** One request to another service, or one published message. Its times are on the caller's clock. */
export interface Attempt extends Interval {
  /**
   * Either the client span or the callee may be missing: databases have no server spans, and some tracers write no
   * client spans.
   */
  readonly client: SpanNode | undefined;
  readonly callee: Visit | undefined;
  /** For a message, the site that names its destination. Its consumers are not callees; see {@link Delivery}. */
  readonly publisher: Site | undefined;
  /** The part of the attempt's duration that was spent waiting for a connection. */
  readonly waited: Duration;
  /** Whether the caller continued without waiting for the response. */
  readonly isAsync: boolean;
}

/** The work of a consumer for one message, or for one batch of messages. */
export interface Delivery {
  readonly visit: Visit;
  /** The span that received the messages. */
  readonly receiver: Span;
  /** The spans that published them, as far as the traces hold these. */
  readonly producers: readonly Span[];
  readonly messages: number;
  /** Whether this is only a receive span, without any span of processing. */
  readonly isBare: boolean;
}

const WAITING =
  /^(queue|wait) for |pool[ ._-]?(connect|acquire|checkout|wait)|(get|acquire)[ ._-]?connection/i;
const waiting = new WeakMap<Site, boolean>();

function isWaiting({ span: { site } }: SpanNode): boolean {
  if (!waiting.has(site))
    waiting.set(site, (site.kind === 'internal' || site.kind === 'client') && WAITING.test(site.name));
  return waiting.get(site)!;
}

/**
 * The uncertainty of a span's start time. Some tracers round the start, but not the duration, to whole milliseconds.
 */
export const slackOf = ({ start }: Interval): Duration =>
  start % MILLISECOND === 0 ? 1.05 * MILLISECOND : 2000;

const outlasts = (child: Interval, parent: Interval): boolean =>
  endOf(child) > endOf(parent) + 2 * slackOf(child) + 0.1 * child.duration;

const kindOf = ({ span }: SpanNode) => span.site.kind;

const isOutgoing = (node: SpanNode): boolean => kindOf(node) === 'client' || kindOf(node) === 'producer';

const isEntry = (node: SpanNode, above: { readonly span: Span }): boolean =>
  node.span.site.service !== above.span.site.service ||
  kindOf(node) === 'server' ||
  kindOf(node) === 'consumer';

const sizeOf = ({ children }: SpanNode): number => 1 + sumOf(children, sizeOf);

/** The visits of one trace. */
export class Visits {
  /** The visits that no other visit of the trace caused, except deliveries. */
  readonly requests: Visit[] = [];
  readonly deliveries: Delivery[] = [];
  /** The number of spans that poll a broker, and are not the work for any message. */
  polls = 0;

  constructor(
    tops: readonly SpanNode[],
    private readonly store: SpanStore,
  ) {
    for (const top of tops)
      if (kindOf(top) === 'consumer' || (!isOutgoing(top) && store.producersOf(top.span).length > 0))
        this.deliver(top, []);
      else this.requests.push(this.visitOf(top));
  }

  private visitOf(node: SpanNode, { start, duration, timing }: Interval & { timing: Timing } = node): Visit {
    const isCall = isOutgoing(node);
    const { span } = node;
    const visit: Visit = {
      span,
      start,
      duration,
      timing,
      attempts: [],
      waits: [],
      idle: 0,
      spans: Number(!isCall),
    };
    for (const child of isCall ? [node] : node.children) this.add(visit, child);
    visit.attempts.sort((a, b) => a.start - b.start || a.duration - b.duration);
    return visit;
  }

  private add(visit: Visit, node: SpanNode): void {
    const isOwn = node.span.site.service === visit.span.site.service;
    const isNested = isOwn && kindOf(node) === 'consumer' && visit.span.site.kind === 'consumer';
    if (kindOf(node) === 'consumer' && !isNested) this.addConsumer(visit, node, isOwn);
    else if (isOwn && isWaiting(node)) {
      visit.waits.push(node);
      visit.spans++;
      for (const each of this.below(visit, node, true)) this.add(visit, each);
    } else if (isOutgoing(node)) this.addCall(visit, node);
    else if (
      (isEntry(node, visit) && !isNested) ||
      node.span.isFollowUp ||
      (node.timing === 'measured' && outlasts(node, visit) && endOf(node) > endOf(visit) + MILLISECOND)
    )
      visit.attempts.push(withoutClient(this.visitOf(node), visit));
    else {
      visit.spans++;
      for (const child of node.children) this.add(visit, child);
    }
  }

  /** A consumer below a span of its own service is part of a polling loop. Otherwise the producer has no span. */
  private addConsumer(visit: Visit, node: SpanNode, isOwn: boolean): void {
    const isPublished = !isOwn && this.store.producersOf(node.span).length === 0;
    this.deliver(node, isPublished ? [node.span] : []);
    if (isOwn) visit.idle += Math.max(0, Math.min(endOf(node), endOf(visit)) - node.start);
    if (!isPublished) return;
    const times = { start: endOf(visit), duration: 0, waited: 0, isAsync: true };
    visit.attempts.push({ ...times, client: undefined, callee: undefined, publisher: node.span.site });
  }

  /** Counts the spans that are only details of `outer` for the visit, and returns the first other spans below them. */
  private below(visit: Visit, outer: SpanNode, takesCalls: boolean, node = outer): SpanNode[] {
    return node.children.flatMap((child) => {
      const isInside = !isEntry(child, outer) && child.start <= endOf(outer) && !child.span.isFollowUp;
      const isDetail = kindOf(child) === 'internal' && !isWaiting(child) && !outlasts(child, outer);
      if (!isInside || !(isDetail || (takesCalls && isOutgoing(child)))) return child;
      visit.spans++;
      return this.below(visit, outer, takesCalls, child);
    });
  }

  private addCall(visit: Visit, client: SpanNode): void {
    visit.spans++;
    const below = this.below(visit, client, kindOf(client) === 'producer');
    const entries = below.filter((each) => isEntry(each, client));
    const own = below.filter((each) => !isEntry(each, client));
    // A client library may wrap the spans of its attempts in a client span of its own.
    const isWrapper =
      entries.length === 0 &&
      own.some((each) => isOutgoing(each) && !isWaiting(each) && each.start < endOf(client));
    for (const each of own) if (isWrapper || !isWaiting(each)) this.add(visit, each);
    if (isWrapper) return;
    const waits = own.filter(isWaiting);
    visit.spans += sumOf(waits, sizeOf);
    const { start, duration, span } = client;
    const waited = sumOf(waits, (each) => each.duration);
    const isAsync = outlasts(client, visit);
    const attempt = { start, duration, client, waited, isAsync, callee: undefined, publisher: undefined };
    if (kindOf(client) === 'producer' || entries.some((each) => kindOf(each) === 'consumer')) {
      visit.attempts.push({ ...attempt, publisher: span.site });
      for (const each of entries) this.deliver(each, [span]);
      return;
    }
    if (entries.length === 0) visit.attempts.push(attempt);
    for (const callee of entries.map((each) => this.visitOf(each))) {
      // A call that succeeds long before its server has finished only starts the work.
      const isLeft = span.outcome === 'ok' && callee.duration > 2 * duration + 2 * MILLISECOND;
      visit.attempts.push({ ...attempt, callee, isAsync: isAsync || isLeft });
    }
  }

  /** @param above the producer among the span's ancestors, if there is one */
  private deliver(node: SpanNode, above: readonly Span[]): void {
    const { span: receiver, children } = node;
    const links = this.store.producersOf(receiver);
    const producers = links.length > 0 ? links : above;
    const own = children.filter((each) => isSameService(each, node));
    const inner = own.filter((each) => kindOf(each) === 'consumer');
    const producerAt = (i: number) => (producers.length > 1 ? producers.slice(i, i + 1) : producers);
    if (receiver.batch === 0 || (receiver.site.isReceive && inner.length > 0)) {
      this.polls += sizeOf(node) - sumOf(inner, sizeOf);
      for (const [i, each] of inner.entries()) this.deliver(each, producerAt(i));
      return;
    }
    const isHandler = (each: SpanNode) =>
      each.span.site === own[0]!.span.site && kindOf(each) === 'internal' && outlasts(each, node);
    // Some tracers write one receive span for all records of a poll, and a handler for each record below it.
    if (receiver.site.isReceive && children.length > 1 && own.length > 0 && children.every(isHandler)) {
      for (const [i, each] of children.entries()) {
        const visit = this.visitOf(each);
        visit.spans += Number(i === 0);
        this.deliveries.push({ visit, receiver, producers: producerAt(i), messages: 1, isBare: false });
      }
      return;
    }
    const messages = receiver.batch ?? Math.max(1, receiver.links?.length ?? 0, inner.length);
    const isBare = receiver.site.isReceive && children.length === 0;
    this.deliveries.push({ visit: this.processingOf(node, own), receiver, producers, messages, isBare });
  }

  /** Children that outlast a consumer's span are its work, except a message whose confirmation is still outstanding. */
  private processingOf(node: SpanNode, own: readonly SpanNode[]): Visit {
    const work = own.filter(
      (each) => each.timing !== 'none' && (kindOf(each) !== 'producer' || each.start >= endOf(node)),
    );
    if (!work.some((each) => endOf(each) > endOf(node))) return this.visitOf(node);
    // A receive span that ends before the work begins has only waited for the message.
    const hasWaited =
      node.span.site.isReceive && work.every((each) => each.start >= endOf(node) - slackOf(each));
    const parts = (hasWaited ? work : [node, ...work]).sort(byStart);
    const { start } = parts[0]!;
    const duration = parts.reduce((most, each) => Math.max(most, endOf(each)), start) - start;
    const visit = this.visitOf(node, { start, duration, timing: 'measured' });
    visit.idle += Math.max(0, duration - coveredBy(parts));
    const hasFailed = work.some(({ span }) => span.site.kind === 'internal' && span.outcome === 'error');
    return hasFailed ? { ...visit, span: { ...visit.span, outcome: 'error' } } : visit;
  }
}

/**
 * Creates an attempt for a visit without a client span. The clock of another process may be skewed, so its visit is
 * shifted into the caller's span if it fits.
 */
function withoutClient(callee: Visit, caller: Visit): Attempt {
  const { start, duration, span } = callee;
  const isLocal = span.site.service === caller.span.site.service && span.instance === caller.span.instance;
  const isLate = isLocal && (span.site.kind === 'internal' || outlasts(callee, caller));
  const isAsync = span.isFollowUp || isLate || duration > caller.duration + slackOf(caller);
  const moved = Math.max(caller.start, isAsync ? start : Math.min(start, endOf(caller) - duration));
  return { start: moved, duration, client: undefined, callee, publisher: undefined, waited: 0, isAsync };
}

/**
 * The total time that the intervals cover. Intervals count as sequential if rounded start times explain their overlap.
 */
export function coveredBy(intervals: Interval[]): Duration {
  let covered = 0;
  let end = -Infinity;
  for (const each of intervals.sort(byStart)) {
    const overlap = Math.min(end, endOf(each)) - each.start;
    covered += each.duration - (overlap > slackOf(each) ? overlap : 0);
    end = Math.max(end, endOf(each));
  }
  return covered;
}

/** The longest part of `whole` that none of the intervals covers. */
export function longestGapOf(whole: Interval, intervals: readonly Interval[]): Interval {
  let { start } = whole;
  let longest = { start, duration: 0 };
  for (const each of [...intervals.toSorted(byStart), { start: endOf(whole), duration: 0 }]) {
    if (each.start - start > longest.duration) longest = { start, duration: each.start - start };
    start = Math.max(start, endOf(each));
  }
  return longest;
}

/** The number of spans of a visit and of its callees. */
export const spansIn = ({ spans, attempts }: Visit): number =>
  spans + sumOf(attempts, ({ callee }) => (callee === undefined ? 0 : spansIn(callee)));
