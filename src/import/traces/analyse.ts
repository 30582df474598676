/** Collects the statistics of a system from its traces. */
import { greatest, pushTo, put, sumOf } from '../../kernel/collect.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Site, Span, SpanStore } from './spans.js';
import { type Edge, MISCELLANEOUS, type Operation, type Slot, System } from './system.js';

/** The number of traces used to learn which servers the client spans call, and where requests enter the system. */
const SURVEYED = 5000;
/** If a service has more than `OPERATIONS_MAX` operations, operations with few visits (see `FEW`) are merged. */
const [OPERATIONS_MAX, FEW] = [30, 10];
/** Only this many calls of each visit are used to infer the order of calls. */
const ORDERED_MAX = 40;

/** The attempts of one call. */
interface Call extends Interval {
  readonly callee: Operation;
  readonly attempts: readonly Attempt[];
}

const hasFailed = ({ client, callee }: Attempt): boolean => (client ?? callee!.span).outcome !== 'ok';

export function analyse(store: SpanStore): System {
  const analysis = new Analysis();
  const step = Math.ceil(store.traces.size / SURVEYED);
  let index = 0;
  for (const spans of store.traces.values()) if (index++ % step === 0) analysis.survey(treesOf(spans));
  for (const spans of store.traces.values()) analysis.add(treesOf(spans));
  breakCycles(analysis.system);
  return analysis.system;
}

function breakCycles({ entries }: System): void {
  const [done, open] = [new Set<Operation>(), new Set<Operation>()];
  const search = (operation: Operation): void => {
    if (done.has(operation)) return;
    open.add(operation);
    for (const slot of operation.slots) {
      slot.isRecursive = open.has(slot.callee);
      if (slot.isRecursive) operation.service.edgeTo(slot.callee.service).calls -= slot.calls;
      else search(slot.callee);
    }
    open.delete(operation);
    done.add(operation);
  };
  for (const { mix } of entries.values()) for (const operation of mix.keys()) search(operation);
}

class Analysis {
  readonly system = new System();
  private readonly operations = new Map<Site, Operation>();
  /**
   * For each client site, how often each server site was the child of its spans. `undefined` counts spans without a
   * server.
   */
  private readonly servers = new Map<Site, Map<Site | undefined, number>>();
  /**
   * For each service and site, the number of visits, and how many of them had a parent that is missing from the trace.
   */
  private readonly visits = new Map<string, Map<Site, { all: number; orphans: number }>>();

  survey(trees: readonly Visit[], isTop = true): void {
    for (const { span } of trees) {
      const sites = this.visits.get(span.site.service) ?? put(this.visits, span.site.service, new Map());
      const counts = sites.get(span.site) ?? put(sites, span.site, { all: 0, orphans: 0 });
      counts.all++;
      if (isTop && span.parent !== 0) counts.orphans++;
    }
    for (const { attempts } of trees)
      for (const { client, callee } of attempts) {
        if (callee !== undefined) this.survey([callee], false);
        if (client === undefined) continue;
        const counts = this.servers.get(client.site) ?? put(this.servers, client.site, new Map());
        counts.set(callee?.span.site, (counts.get(callee?.span.site) ?? 0) + 1);
      }
  }

  /**
   * Whether a request enters the system at this visit. A server span with a missing parent counts as a root if most
   * such spans lack their parent. The parents were then probably never exported, as with a proxy.
   */
  private isRoot({ span: { parent, site } }: Visit): boolean {
    if (parent === 0 || site.kind !== 'server') return parent === 0;
    const sites = this.visits.get(site.service);
    const own = sites?.get(site);
    const counts = (own?.all ?? 0) >= FEW ? [own!] : [...(sites?.values() ?? [])];
    return 2 * sumOf(counts, ({ orphans }) => orphans) > sumOf(counts, ({ all }) => all);
  }

  private nameOf(site: Site): string {
    const sites = this.visits.get(site.service);
    const isRare = sites !== undefined && sites.size > OPERATIONS_MAX && (sites.get(site)?.all ?? 0) < FEW;
    return isRare && site.peer === undefined ? MISCELLANEOUS : site.name;
  }

  add(trees: readonly Visit[]): void {
    const roots = trees.filter((each) => this.isRoot(each));
    const isComplete = roots.length > 0 && roots.length === trees.length;
    this.system.traces++;
    if (!isComplete) this.system.incomplete++;
    for (const root of roots) {
      const { site, start, duration, outcome } = root.span;
      const calls = site.kind === 'server' || site.kind === 'consumer' ? [] : this.callsOf(root);
      // A root span that only makes a single call belongs to a client, such as a load generator.
      const ofClient =
        calls.length === 1 && calls[0]!.attempts[0]!.client !== undefined ? calls[0] : undefined;
      const operation = ofClient?.callee ?? this.operationOf(site);
      const entry = this.system.entry(operation.service);
      entry.arrivals.push(start);
      entry.mix.set(operation, (entry.mix.get(operation) ?? 0) + 1);
      if (outcome === 'ok') entry.latencies.push(duration);
      else entry.failed++;
      if (outcome === 'ok') pushTo(entry.byOperation, operation, duration);
      if (!isComplete) continue;
      if (ofClient === undefined) this.addVisit(root);
      else this.addCall(entry.edge, ofClient);
    }
  }

  private operationOf(site: Site, service = site.service): Operation {
    return (
      this.operations.get(site) ??
      put(this.operations, site, this.system.service(service).operation(this.nameOf(site)))
    );
  }

  /** The server that this client site calls most often, or `undefined` if its spans hardly ever have a server span. */
  private serverOf(client: Site): Site | undefined {
    const counts = this.servers.get(client) ?? [];
    return greatest(counts, ([site, count]) => (site === undefined ? count / 10 : count))?.[0];
  }

  private calleeOf({ client, callee }: Attempt): Operation {
    const server = callee?.span.site ?? this.serverOf(client!.site);
    if (server !== undefined) return this.operationOf(server);
    return this.operationOf(client!.site, client!.site.peer ?? `${client!.site.service} dependency`);
  }

  /** Groups attempts into calls. An attempt is a retry if it follows a failed attempt at the same operation. */
  private callsOf({ attempts }: Visit): readonly Call[] {
    const calls: { start: number; duration: number; callee: Operation; attempts: Attempt[] }[] = [];
    let failing: typeof calls = [];
    for (const attempt of attempts) {
      const callee = this.calleeOf(attempt);
      const retried = failing.find(
        (call) => call.callee === callee && attempt.start >= endOf(call) - slackOf(attempt),
      );
      const call = retried ?? { start: attempt.start, duration: 0, callee, attempts: [] };
      if (retried === undefined) calls.push(call);
      call.attempts.push(attempt);
      call.duration = Math.max(call.duration + attempt.duration, endOf(attempt) - call.start);
      if (retried !== undefined) failing = failing.filter((each) => each !== call);
      if (hasFailed(attempt)) failing.push(call);
    }
    return calls;
  }

  private addCall(edge: Edge, { attempts, callee: operation }: Call): void {
    edge.calls++;
    if (attempts.length > edge.attempts)
      Object.assign(edge, { attempts: attempts.length, isExhausted: false });
    edge.isExhausted ||= attempts.length === edge.attempts && hasFailed(attempts.at(-1)!);
    for (const [i, attempt] of attempts.entries()) {
      const { client, callee, waited, isAsync } = attempt;
      const [time, isFailed] = [attempt.duration - waited, hasFailed(attempt)];
      if (i > 0) edge.retries++;
      edge.pauses[i - 1]?.push(attempt.start - endOf(attempts[i - 1]!));
      edge.hasPool ||= waited > 0;
      this.system.waited += waited;
      if (!isFailed) edge.succeeded.push(time);
      else if (callee?.span.outcome !== 'error') edge.unanswered.push(time);
      if (callee === undefined) {
        if (this.serverOf(client!.site) !== undefined) this.system.lostServerSpans += Number(!isFailed);
        else operation.seen[isFailed ? 'failed' : 'ok'].push(time);
        continue;
      }
      const overhead = time - callee.span.duration;
      if (client !== undefined && !isFailed && !isAsync) edge.overheads.push(Math.max(0, overhead));
      // Some servers end their span without an error when the caller closes the connection.
      const isCutShort =
        isFailed && callee.span.outcome === 'ok' && Math.abs(overhead) < 2 * MILLISECOND + 0.02 * time;
      if (!isCutShort) this.addVisit(callee);
      else if (callee.attempts.length === 0) operation.censored.push(callee.span.duration);
    }
  }

  private addVisit(visit: Visit): void {
    const { span, waits } = visit;
    const operation = this.operationOf(span.site);
    const { service } = operation;
    const calls = this.callsOf(visit);
    const awaited = calls.filter(({ attempts }) => !attempts[0]!.isAsync);
    const isFailed = span.outcome !== 'ok';
    service.instances.add(span.instance);
    operation.selfTimes.push(Math.max(0, span.duration - coveredBy([...awaited, ...waits])));
    operation.starts.push(span.start);
    operation.durations.push(span.duration);
    operation.instances.push(span.instance);
    for (const { site, duration } of waits) {
      this.system.waited += duration;
      if (site.peer !== undefined) service.edgeTo(this.system.service(site.peer)).hasPool = true;
      service.hasThreads ||= /thread|worker/i.test(site.name);
    }
    const slots = calls.map(({ callee }) => operation.slotOf(callee));
    let isHarmed = false;
    for (const [i, call] of calls.entries()) {
      const [slot, last] = [slots[i]!, call.attempts.at(-1)!];
      this.addCall(service.edgeTo(call.callee.service), call);
      slot.calls++;
      slot.time += call.duration;
      if (last.isAsync) slot.unawaited++;
      if (last.isAsync || !hasFailed(last)) continue;
      isHarmed = true;
      slot.failed++;
      if (!isFailed) slot.tolerated++;
    }
    if (!isHarmed) operation.unharmed++;
    if (!isHarmed && isFailed) operation.failed.add(operation.selfTimes.length - 1);
    if (isFailed && calls.length === 0) operation.failedAtOnce++;
    // Ignore the call pattern of a failed visit, because the failure may have ended the visit early.
    if (!isFailed) addPattern(operation, slots);
    addOrder(calls.slice(0, ORDERED_MAX), slots);
  }
}

function addPattern({ patterns }: Operation, slots: readonly Slot[]): void {
  const counts: number[] = [];
  for (const { index } of slots) counts[index] = (counts[index] ?? 0) + 1;
  const key = counts.join();
  patterns.set(key, (patterns.get(key) ?? 0) + 1);
}

/** Counts which calls overlap and which run in sequence. Ignores pairs with the same start and no clear overlap. */
function addOrder(calls: readonly Call[], slots: readonly Slot[]): void {
  const count = (votes: number[], { index }: Slot) => {
    votes[index] = (votes[index] ?? 0) + 1;
  };
  for (let i = 0; i < calls.length; i++)
    for (let k = i + 1; k < calls.length; k++) {
      const [first, second] = [calls[i]!, calls[k]!];
      if (Math.min(endOf(first), endOf(second)) - second.start > slackOf(second))
        count(slots[i]!.during, slots[k]!);
      else if (first.start < second.start) count(slots[i]!.before, slots[k]!);
    }
}

interface Interval {
  readonly start: Instant;
  readonly duration: Duration;
}

/** The work of one service for one request. Internal spans are dropped, unless they represent a call or a wait. */
interface Visit {
  readonly span: Span;
  readonly attempts: Attempt[];
  /** Spans in which the request waited for a pool or in a queue. */
  readonly waits: Span[];
}

/** One request to another service. Its times are on the caller's clock. */
interface Attempt extends Interval {
  /**
   * Either the client span or the callee may be missing: databases have no server spans, and some tracers write no
   * client spans.
   */
  readonly client: Span | undefined;
  readonly callee: Visit | undefined;
  /** The part of the attempt's duration that was spent waiting for a connection. */
  readonly waited: Duration;
  /** Whether the caller continued without waiting for the response. */
  readonly isAsync: boolean;
}

const WAITING =
  /^(queue|wait) for |pool[ ._-]?(connect|acquire|checkout|wait)|(get|acquire)[ ._-]?connection/i;
const waiting = new WeakMap<Site, boolean>();

function isWaiting({ site }: Span): boolean {
  if (!waiting.has(site)) waiting.set(site, site.kind !== 'server' && WAITING.test(site.name));
  return waiting.get(site)!;
}

/**
 * The uncertainty of a span's start time. Some tracers round the start, but not the duration, to whole milliseconds.
 */
const slackOf = ({ start }: Interval): Duration => (start % MILLISECOND === 0 ? 1.05 * MILLISECOND : 2000);

const endOf = ({ start, duration }: Interval): Instant => start + duration;

/** Deeper spans are ignored. */
const DEPTH_MAX = 200;

/** Returns a tree for each span whose parent is not in the trace. A complete trace has one, whose `parent` is 0. */
function treesOf(spans: readonly Span[]): readonly Visit[] {
  const byId = new Map<number, Span>();
  const children = new Map<Span | undefined, Span[]>();
  const kept: Span[] = [];
  // In Zipkin, a server span may have the id of its client span. The spans below that id then belong to the server.
  const clientOf = new Map<Span, Span>();
  for (const span of spans) {
    const twin = byId.get(span.id);
    if (twin?.site === span.site || (twin && clientOf.has(twin))) continue;
    const isServer = span.site.kind === 'server' || span.site.kind === 'consumer';
    if (twin !== undefined) clientOf.set(isServer ? span : twin, isServer ? twin : span);
    if (twin === undefined || isServer) byId.set(span.id, span);
    kept.push(span);
  }
  for (const span of kept)
    pushTo(
      children,
      clientOf.get(span) ?? (span.parent === span.id ? undefined : byId.get(span.parent)),
      span,
    );
  const isEntry = ({ site }: Span, service: string) =>
    site.service !== service || site.kind === 'server' || site.kind === 'consumer';
  const visitOf = (span: Span, depth: number): Visit => {
    const visit: Visit = { span, attempts: [], waits: [] };
    const add = (child: Span, level: number): void => {
      if (level > DEPTH_MAX) return;
      const { kind, service } = child.site;
      const below = children.get(child) ?? [];
      if (isEntry(child, span.site.service)) visit.attempts.push(withoutClient(visitOf(child, level), span));
      else if (isWaiting(child)) visit.waits.push(child);
      else if (kind !== 'client' && kind !== 'producer') for (const each of below) add(each, level + 1);
      // A client library may wrap the spans of its attempts in a client span of its own.
      else if (
        below.some((each) => each.site.kind === 'client' && !isWaiting(each) && !isEntry(each, service))
      )
        for (const each of below) add(each, level + 1);
      else {
        const callees = below
          .filter((each) => isEntry(each, service))
          .map((each) => visitOf(each, level + 1));
        const waited = below.reduce((sum, each) => sum + (isWaiting(each) ? each.duration : 0), 0);
        const isAsync =
          kind === 'producer'
            ? callees.length > 0
            : endOf(child) > endOf(span) + 2 * slackOf(child) + 0.1 * child.duration;
        const { start, duration } = child;
        for (const callee of callees.length === 0 ? [undefined] : callees)
          visit.attempts.push({ start, duration, client: child, callee, waited, isAsync });
      }
    };
    if (span.site.kind === 'client' && depth === 0) add(span, 1);
    else for (const child of children.get(span) ?? []) add(child, depth + 1);
    visit.attempts.sort((a, b) => a.start - b.start || a.duration - b.duration);
    return visit;
  };
  return (children.get(undefined) ?? []).map((span) => visitOf(span, 0));
}

/**
 * Creates an attempt for a visit without a client span. The callee's clock may be skewed, so the visit is shifted into
 * the caller's span if it fits.
 */
function withoutClient(callee: Visit, caller: Span): Attempt {
  const { start, duration, site } = callee.span;
  const isAsync = site.kind === 'consumer' || duration > caller.duration + slackOf(caller);
  const moved = Math.max(caller.start, isAsync ? start : Math.min(start, endOf(caller) - duration));
  return { start: moved, duration, client: undefined, callee, waited: 0, isAsync };
}

/**
 * The total time that the intervals cover. Intervals count as sequential if rounded start times explain their overlap.
 */
function coveredBy(intervals: Interval[]): Duration {
  let [covered, end] = [0, -Infinity];
  for (const each of intervals.sort((a, b) => a.start - b.start)) {
    const overlap = Math.min(end, endOf(each)) - each.start;
    covered += each.duration - (overlap > slackOf(each) ? overlap : 0);
    end = Math.max(end, endOf(each));
  }
  return covered;
}
