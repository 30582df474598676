/** Collects the statistics of a system from its traces. */
import { greatest, pushTo, put, sumOf } from '../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../kernel/time.js';
import { PAYLOADS } from '../sizes.js';
import { endOf, type Interval, linked } from './link.js';
import type { Site, Span, SpanStore } from './spans.js';
import { type Edge, MISCELLANEOUS, type Operation, type Service, type Slot, System } from './system.js';
import { Topics } from './topics.js';
import {
  type Attempt,
  coveredBy,
  type Delivery,
  longestGapOf,
  slackOf,
  spansIn,
  type Visit,
  Visits,
} from './visits.js';
import { fanOutOf } from './worker-pool.js';

/** The number of traces used to learn which servers the client spans call, and where requests enter the system. */
const SURVEYED = 5000;
/** If a service has more than `OPERATIONS_MAX` operations, operations with few visits (see `FEW`) are merged. */
const OPERATIONS_MAX = 30;
const FEW = 10;
/** Only this many calls of each visit are used to infer the order of calls. */
const ORDERED_MAX = 40;

/** The attempts of one call. */
interface Call extends Interval {
  readonly callee: Operation;
  readonly attempts: readonly Attempt[];
}

/** A root span belongs to a client, such as a load generator, if it makes one call and takes at most this share of the time itself. */
const OWN_TIME_MAX = 0.1;

const hasFailed = ({ client, callee }: Attempt): boolean =>
  ((client ?? callee)?.span.outcome ?? 'ok') !== 'ok';

/** @param sampling the share of the requests that were traced. It overrides the shares that the traces state. */
export function analyse(store: SpanStore, sampling?: number): System {
  const step = Math.ceil(store.traces.size / SURVEYED);
  const surveyed = [...store.traces.values()].filter((_, i) => i % step === 0);
  const isDetached = detachedIn(surveyed);
  const analysis = new Analysis();
  const { system } = analysis;
  for (const spans of surveyed) analysis.survey(new Visits(linked(spans, isDetached).tops, store));
  let requests = 0;
  for (const [trace, spans] of store.traces) {
    const { tops, adopted, duplicates, unreachable } = linked(spans, isDetached);
    const isRoot = (span: Span) => span.parent === 0 || isDetached(span);
    const isComplete = tops.length > 0 && tops.every(({ span }) => isRoot(span));
    const weight = 1 / (sampling ?? store.sampling.get(trace) ?? 1);
    analysis.add(new Visits(tops, store), isRoot, isComplete, weight);
    system.spans.duplicate += duplicates;
    system.spans.unreachable += unreachable;
    // A single top is an ordinary root, and a consumer is connected by its topic.
    const loose = tops.filter(({ span }) => span.parent !== 0 && span.site.kind !== 'consumer');
    if (isComplete) system.detached += adopted + (tops.length > 1 ? loose.length : 0);
    requests += weight;
  }
  if (sampling !== undefined || store.sampling.size > 0) system.sampling = system.traces / requests;
  analysis.topics.finish();
  breakCycles(system);
  return system;
}

/**
 * Returns whether the parents of such a span are probably never exported, as with a proxy, because most of them are
 * missing. A few traces cannot show this, and are too few to discard any.
 */
function detachedIn(traces: readonly (readonly Span[])[]): (span: Span) => boolean {
  const counts = new Map<Site | string, { all: number; orphans: number }>();
  const similar = ({ service, kind }: Site) => `${kind} ${service}`;
  const countsOf = (key: Site | string) => counts.get(key) ?? put(counts, key, { all: 0, orphans: 0 });
  for (const spans of traces) {
    for (const { site } of spans) countsOf(site).all++;
    for (const { span } of linked(spans).tops) countsOf(span.site).orphans += Number(span.parent !== 0);
  }
  for (const [site, { all, orphans }] of [...counts]) {
    countsOf(similar(site as Site)).all += all;
    countsOf(similar(site as Site)).orphans += orphans;
  }
  return ({ site }) => {
    const { all, orphans } = countsOf(countsOf(site).all >= FEW ? site : similar(site));
    return traces.length < FEW || 2 * orphans > all;
  };
}

function breakCycles({ entries, topics }: System): void {
  const done = new Set<Operation>();
  const open = new Set<Operation>();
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
  for (const { subscriptions } of topics.values())
    for (const { operation } of subscriptions.values()) search(operation);
}

class Analysis {
  readonly system = new System();
  readonly topics = new Topics(this.system);
  private readonly operations = new Map<Site, Operation>();
  /**
   * For each client site, how often each server site was the child of its spans. `undefined` counts spans without a
   * server.
   */
  private readonly servers = new Map<Site, Map<Site | undefined, number>>();
  /** For each service and site, the number of visits. */
  private readonly visits = new Map<string, Map<Site, number>>();

  /** For each site of root spans, their total time, and the part of it before and after their calls. */
  private readonly roots = new Map<Site, { total: Duration; own: Duration }>();

  survey({ requests, deliveries }: Visits): void {
    for (const { span, duration, attempts } of requests) {
      const times = this.roots.get(span.site) ?? put(this.roots, span.site, { total: 0, own: 0 });
      times.total += duration;
      times.own += duration - (attempts.length === 0 ? 0 : endOf(attempts.at(-1)!) - attempts[0]!.start);
    }
    for (const delivery of deliveries) this.topics.survey(delivery);
    const survey = ({ span: { site }, attempts }: Visit): void => {
      const sites = this.visits.get(site.service) ?? put(this.visits, site.service, new Map());
      sites.set(site, (sites.get(site) ?? 0) + 1);
      for (const { client, callee, publisher } of attempts) {
        if (callee !== undefined) survey(callee);
        if (client === undefined || publisher !== undefined) continue;
        const counts = this.servers.get(client.span.site) ?? put(this.servers, client.span.site, new Map());
        counts.set(callee?.span.site, (counts.get(callee?.span.site) ?? 0) + 1);
      }
    };
    for (const visit of [...requests, ...deliveries.map(({ visit }) => visit)]) survey(visit);
  }

  private nameOf(site: Site): string {
    const sites = this.visits.get(site.service);
    const isRare = sites !== undefined && sites.size > OPERATIONS_MAX && (sites.get(site) ?? 0) < FEW;
    return isRare && site.peer === undefined ? MISCELLANEOUS : this.system.names.of(site.name);
  }

  /** Adds a trace, which stands for `weight` requests. An incomplete trace gives arrivals, but no times. */
  add(
    { requests, deliveries, polls }: Visits,
    isRoot: (span: Span) => boolean,
    isComplete: boolean,
    weight: number,
  ): void {
    const { system } = this;
    system.traces++;
    system.spans.polling += polls;
    if (!isComplete) system.incomplete++;
    for (const visit of [...requests, ...deliveries.map(({ visit }) => visit)])
      this.countMessages(visit, weight);
    for (const visit of requests) {
      if (isRoot(visit.span)) this.addRequest(visit, isComplete, weight);
      if (!isComplete) system.spans.incomplete += spansIn(visit);
    }
    for (const delivery of deliveries)
      if (this.topics.isPoll(delivery)) system.spans.polling += spansIn(delivery.visit);
      else this.addDelivery(delivery, isComplete, weight);
  }

  private countMessages({ attempts }: Visit, weight: number): void {
    for (const { publisher, callee, client } of attempts) {
      if (callee !== undefined) this.countMessages(callee, weight);
      if (publisher === undefined) continue;
      const topic = this.topics.ofPublisher(publisher);
      topic.published += weight;
      topic.partitions = Math.max(topic.partitions, 1 + (client?.span.partition ?? -1));
    }
  }

  private addRequest(root: Visit, isComplete: boolean, weight: number): void {
    const { span, start, duration, timing } = root;
    const [call, ...others] = span.site.kind === 'server' ? [] : this.callsOf(root);
    const { total = 0, own = 0 } = this.roots.get(span.site) ?? {};
    const isCalling = call?.attempts[0]?.client !== undefined && own <= OWN_TIME_MAX * total;
    const ofClient = isCalling && others.length === 0 ? call : undefined;
    const operation = ofClient?.callee ?? this.operationOf(span.site);
    const entry = this.system.entry(operation.service);
    entry.arrivals.push(start);
    entry.mix.set(operation, (entry.mix.get(operation) ?? 0) + weight);
    const failures = entry.failures.get(operation) ?? put(entry.failures, operation, { part: 0, count: 0 });
    failures.count++;
    failures.part += Number(span.outcome !== 'ok');
    if (span.outcome !== 'ok') entry.failed++;
    else if (timing !== 'none') {
      entry.latencies.push(duration);
      pushTo(entry.byOperation, operation, duration);
    }
    if (!isComplete) return;
    if (ofClient === undefined) {
      this.addVisit(root, weight);
      if (span.outcome === 'ok' && span.site.kind === 'server') addSizes(operation, span);
    } else {
      this.system.spans.used += root.spans;
      this.addCall(entry.edge, ofClient, weight);
    }
  }

  private addDelivery(delivery: Delivery, isComplete: boolean, weight: number): void {
    const { visit, receiver, producers, messages, isBare } = delivery;
    const topic = this.topics.ofDelivery(delivery);
    const subscription = topic.subscription(this.system.service(receiver.site.service));
    const { unmatched } = subscription;
    if (messages === 1 && producers[0]?.sizes === undefined) addSizes(topic.operation, receiver);
    topic.partitions = Math.max(topic.partitions, 1 + (receiver.partition ?? -1));
    subscription.messages += weight * messages;
    subscription.deliveries += weight;
    subscription.isProcessed ||= !isBare;
    const received = Number.isNaN(receiver.start) ? visit.start : receiver.start;
    if (messages > producers.length)
      unmatched.set(received, (unmatched.get(received) ?? 0) + weight * (messages - producers.length));
    // The clocks of the two services may be skewed, but processing cannot begin before publishing.
    const published = (producers[0]?.start ?? Number.NaN) < visit.start ? producers[0]!.start : visit.start;
    if (visit.span.outcome !== 'ok') subscription.failed++;
    else if (visit.timing !== 'none') subscription.done.push(endOf(visit) - published);
    if (isComplete) this.addVisit(visit, weight, subscription.operation);
    else this.system.spans.incomplete += spansIn(visit);
  }

  private operationOf(site: Site): Operation {
    return (
      this.operations.get(site) ??
      put(this.operations, site, this.system.service(site.service).operation(this.nameOf(site)))
    );
  }

  /**
   * The server that this client site calls most often. It is `undefined` if its spans hardly ever have a server span,
   * or if the site calls several services, so that a span without a server may be a call to yet another one.
   */
  private serverOf(client: Site): Site | undefined {
    const counts = [...(this.servers.get(client) ?? [])];
    if (new Set(counts.flatMap(([site]) => site?.service ?? [])).size > 1) return undefined;
    return greatest(counts, ([site, count]) => (site === undefined ? count / 10 : count))?.[0];
  }

  private calleeOf({ client, callee, publisher }: Attempt): Operation {
    if (publisher !== undefined) return this.topics.ofPublisher(publisher).operation;
    if (callee !== undefined) return this.operationOf(callee.span.site);
    const { site } = client!.span;
    const server = this.serverOf(site);
    if (server !== undefined) return this.operationOf(server);
    return this.system.service(site.peer ?? `${site.service} dependency`).operation(this.nameOf(site));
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

  private addCall(edge: Edge, { attempts, callee: operation }: Call, weight: number): void {
    addOutcome(edge, operation, attempts);
    for (const [i, attempt] of attempts.entries()) {
      const { client, callee, publisher, waited, isAsync } = attempt;
      const time = attempt.duration - waited;
      const isFailed = hasFailed(attempt);
      if (!isFailed) addSizes(operation, callee?.span, client?.span);
      if (i > 0) edge.retries++;
      edge.pauses[i - 1]?.push(attempt.start - endOf(attempts[i - 1]!));
      edge.hasPool ||= waited > 0;
      this.system.waited += waited;
      const isMeasured = (client ?? callee)?.timing === 'measured';
      if (isMeasured && !isFailed) edge.succeeded.push(time);
      else if (isMeasured && callee?.span.outcome !== 'error') edge.unanswered.push(time);
      if (publisher !== undefined) {
        if (isMeasured && !isFailed && !isAsync) edge.overheads.push(time);
        continue;
      }
      if (callee === undefined) {
        if (this.serverOf(client!.span.site) !== undefined) this.system.lostServerSpans += Number(!isFailed);
        else if (isMeasured) operation.seen[isFailed ? 'failed' : 'ok'].push(time);
        continue;
      }
      const overhead = time - callee.duration;
      if (client !== undefined && isMeasured && !isFailed && !isAsync)
        edge.overheads.push(Math.max(0, overhead));
      // Some servers end their span without an error when the caller closes the connection.
      const isCutShort =
        isFailed && callee.span.outcome === 'ok' && Math.abs(overhead) < 2 * MILLISECOND + 0.02 * time;
      if (!isCutShort) this.addVisit(callee, weight);
      else if (callee.attempts.length > 0) this.system.spans.abandoned += spansIn(callee);
      else {
        this.system.spans.used += callee.spans;
        operation.censored.push(callee.duration);
      }
    }
  }

  private addVisit(visit: Visit, weight: number, operation = this.operationOf(visit.span.site)): void {
    const { span, waits, timing } = visit;
    const { service } = operation;
    const calls = this.callsOf(visit);
    const awaited = calls.filter(({ attempts }) => !attempts[0]!.isAsync);
    const isFailed = span.outcome !== 'ok';
    service.instances.add(span.instance);
    operation.visits++;
    this.system.spans.used += visit.spans;
    const selfTime = Math.max(0, visit.duration - visit.idle - coveredBy([...awaited, ...waits]));
    if (timing === 'inferred') operation.inferred.push(selfTime);
    if (timing === 'measured') {
      operation.selfTimes.push(selfTime);
      operation.stretches.push(longestGapOf(visit, [...awaited, ...waits]));
      operation.starts.push(visit.start);
      operation.durations.push(visit.duration);
      operation.instances.push(span.instance);
    }
    for (const {
      span: { site },
      duration,
    } of waits) {
      this.system.waited += duration;
      if (site.peer !== undefined) service.edgeTo(this.system.service(site.peer)).hasPool = true;
      service.hasThreads ||= /thread|worker/i.test(site.name);
    }
    const slots = calls.map(({ callee }) => operation.slotOf(callee));
    let isHarmed = false;
    for (const [i, call] of calls.entries()) {
      const slot = slots[i]!;
      const last = call.attempts.at(-1)!;
      this.addCall(service.edgeTo(call.callee.service), call, weight);
      slot.calls++;
      slot.time += call.duration;
      if (last.isAsync) slot.unawaited++;
      if (last.isAsync || !hasFailed(last)) continue;
      isHarmed = true;
      slot.failed++;
      if (!isFailed) slot.tolerated++;
    }
    const isSample = timing === 'measured' && !isHarmed;
    if (isSample) operation.unharmed++;
    if (isSample && isFailed) operation.failed.add(operation.selfTimes.length - 1);
    if (isFailed && calls.length === 0) operation.failedAtOnce++;
    // Ignore the call pattern of a failed visit, because the failure may have ended the visit early.
    if (!isFailed) addPattern(operation, slots);
    addOrder(calls.slice(0, ORDERED_MAX), slots);
    for (const [callee, same] of Map.groupBy(awaited, (call) => call.callee))
      if (same.length > 1) operation.slotOf(callee).fanOuts.push(fanOutOf(same));
    addAttempts(service, calls, weight);
  }
}

function addOutcome(edge: Edge, operation: Operation, attempts: readonly Attempt[]): void {
  const isFailed = hasFailed(attempts.at(-1)!);
  edge.calls++;
  if (attempts.length > edge.attempts) Object.assign(edge, { attempts: attempts.length, isExhausted: false });
  edge.isExhausted ||= attempts.length === edge.attempts && isFailed;
  const counts =
    edge.outcomes.get(operation) ??
    put(edge.outcomes, operation, { calls: 0, failedCalls: 0, attempts: 0, failedAttempts: 0 });
  counts.calls++;
  counts.failedCalls += Number(isFailed);
  counts.attempts += attempts.length;
  counts.failedAttempts += attempts.length - Number(!isFailed);
}

function addAttempts(service: Service, calls: readonly Call[], weight: number): void {
  service.requests += weight;
  for (const [callee, same] of Map.groupBy(calls, (call) => call.callee.service)) {
    const { perVisit } = service.edgeTo(callee);
    const count = weight * sumOf(same, ({ attempts }) => attempts.length);
    perVisit.sum += count;
    perVisit.squares += count * count;
  }
}

/** Either side of a call may state a size. */
function addSizes(operation: Operation, server: Span | undefined, client?: Span): void {
  for (const key of PAYLOADS) operation[key].add(server?.sizes?.[key] ?? client?.sizes?.[key]);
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
      const first = calls[i]!;
      const second = calls[k]!;
      if (Math.min(endOf(first), endOf(second)) - second.start > slackOf(second))
        count(slots[i]!.during, slots[k]!);
      else if (first.start < second.start) count(slots[i]!.before, slots[k]!);
    }
}
