/** Traces calls and their attempts at the caller, including its pools and circuit breakers. */

import { put } from '../../kernel/collect.js';
import { CONNECT } from '../../model/message.js';
import { isOfSessions } from '../calls/connection.js';
import type { Attempt, Edge, Operation } from '../calls/edge.js';
import { poolNameOf } from '../calls/limit.js';
import type { CallObserver } from '../calls/observer.js';
import type { Response } from '../calls/outgoing.js';
import { Waiting } from '../calls/waiting.js';
import type { Node } from '../world/node.js';
import type { WorldView } from '../world/options.js';
import { timesOf } from './counts.js';
import { Gauge } from './gauge.js';
import type { EdgeRecord, Ledger } from './ledger.js';
import type { Operations } from './operations.js';
import { addValue, isMeasured } from './series.js';
import {
  childrenOf,
  type Hop,
  hasFailed,
  isOpen,
  type Outcome,
  outcomeOf,
  repeatsEarlier,
  Span,
  stepOf,
} from './span.js';
import type { Visits } from './visits.js';

/** The gauges that track one caller's connection pool and circuit breaker for one callee. */
interface Guards {
  readonly node: Node;
  readonly pool: Gauge | undefined;
  readonly breaker: Gauge | undefined;
}

/** The statistics to which a call and its attempts are added. */
interface Route {
  /** The statistics of the caller–callee pair. If the callee spans several groups, the group called first is used. */
  readonly record: EdgeRecord;
  readonly guards: Guards | undefined;
  /** Set for the calls with which sessions connect. They are not operations of their clients. */
  readonly opensSessions?: boolean;
}

/** The span of a call or an attempt. The call engine keeps it in the field `traced`. */
type CallSpan = Span<Route>;

export class CallSpans implements CallObserver {
  /** The calls in progress. */
  private readonly calls = new Waiting<CallSpan>();
  private nextId = 1;
  /** The gauges, keyed by caller and callee. `Edge` objects are not used as keys, because a restart replaces them. */
  private readonly guards = new Map<string, Guards>();
  private replaced: Span | undefined = undefined;

  constructor(
    private readonly world: WorldView,
    private readonly ledger: Ledger,
    private readonly visits: Visits,
    private readonly operations: Operations,
  ) {}

  callBegan(operation: Operation): void {
    const { edge, outgoing } = operation;
    const node = this.world.nodes[edge.caller]!;
    const above = this.replaced ?? this.visits.callerOf(node, outgoing.parent);
    const route = this.routeOf(edge, node);
    const call = new Span(
      'call',
      outgoing.request.f,
      node,
      route.record.hops.backoff,
      this.now,
      above,
      route,
    );
    this.replaced = undefined;
    operation.traced = call;
    call.id = this.nextId++;
    this.calls.add(call);
  }

  fallsBack(operation: Operation): void {
    const call = spanOf(operation);
    this.replaced = isOpen(call) ? call : undefined;
  }

  callEnded(operation: Operation, response?: Response): void {
    const outcome = outcomeAtCaller(response);
    this.endCall(spanOf(operation), outcome, outcome === 'ok' ? undefined : response?.error);
  }

  shed({ caller, group }: Edge, f: string): void {
    const node = this.world.nodes[caller]!;
    const record = this.ledger.edge(node, group);
    const call = new Span('call', f, node, record.hops.backoff, this.now, undefined, {
      record,
      guards: undefined,
    });
    this.endCall(call, 'failed', 'shed by the client');
  }

  attemptRefused(operation: Operation, why: string): void {
    const span = this.beginAttempt(operation);
    span.end(this.now, 'failed', why);
    this.readGuards(operation, span);
    this.countAttempt(span);
  }

  attemptBegan(attempt: Attempt): void {
    const span = this.beginAttempt(attempt.operation);
    const { guards, record } = span.place;
    attempt.traced = span;
    if (guards?.pool === undefined && attempt.operation.edge.keyPools === undefined) return;
    guards?.pool?.shift(this.now, 1, 0);
    stepOf(span, record.hops.pool, this.now);
  }

  attemptSent(attempt: Attempt): void {
    const span = spanOf(attempt);
    const { guards, record } = span.place;
    this.visits.expect(attempt.id, span);
    if (span.sent) {
      this.endHandshake(span);
      span.hop = record.hops.redirects;
      return;
    }
    const { name } = this.world.nodes[attempt.to]!.group;
    const route =
      name === record.to ? span.place : { ...span.place, record: this.ledger.edge(span.node, name) };
    const call = spanOf(attempt.operation);
    if (!call.sent && isOpen(call)) sentOver(route, call, route.record.hops.backoff);
    sentOver(route, span, route.record.hops.network);
    guards?.pool?.shift(this.now, -1, 1);
    span.first?.end(this.now);
  }

  attemptConnects(attempt: Attempt): void {
    const span = spanOf(attempt);
    if (attempt.isConnecting) stepOf(span, span.place.record.hops.handshake, this.now);
    else this.endHandshake(span);
  }

  private endHandshake({ last, place }: CallSpan): void {
    if (last?.hop === place.record.hops.handshake && isOpen(last)) last.end(this.now);
  }

  attemptEnded(attempt: Attempt, response?: Response): void {
    const span = spanOf(attempt);
    if (!isOpen(span)) return;
    const outcome = outcomeAtCaller(response);
    if (span.node.gc !== undefined) this.visits.takeReply(attempt.id, span);
    this.readGuards(attempt.operation, span);
    this.endAttempt(span, outcome, outcome === 'ok' ? undefined : response?.error);
  }

  crashed(crashed: Node): void {
    this.endAll('cancelled', ({ node }) => node === crashed);
    for (const { node, breaker } of this.guards.values())
      if (node === crashed) breaker?.shift(this.now, 0, -breaker.busy);
  }

  /** Ends all open spans when the run is over. */
  close(): void {
    this.endAll('unfinished', () => true);
  }

  private get now() {
    return this.world.kernel.now;
  }

  private readGuards({ edge }: Operation, { place: { guards } }: CallSpan): void {
    if (guards === undefined) return;
    const { pool, breaker } = guards;
    if (edge.pool?.adapt) pool?.resize(this.now, edge.pool.size);
    breaker?.shift(this.now, 0, Number(!edge.breaker!.isClosed()) - breaker.busy);
  }

  private beginAttempt(operation: Operation): CallSpan {
    const call = spanOf(operation);
    const { record } = call.place;
    const repeated = call.last === undefined && repeatsEarlier(call);
    const name =
      operation.last !== undefined ? 'hedge' : operation.tries > 1 || repeated ? 'retry' : 'attempt';
    const span = new Span('attempt', name, call.node, record.hops.network, this.now, call, call.place);
    // A probe counts as an attempt only once it has failed.
    if (!isProbe(call)) this.countStart(span, record);
    return span;
  }

  private countStart(attempt: Span, { retrying, counts }: EdgeRecord): void {
    const { name, from } = attempt;
    const call = attempt.parent!;
    addValue(retrying, from, Number(name === 'retry'));
    if (name === 'attempt' || !isMeasured(this.ledger.period, call.from)) return;
    counts[name === 'retry' ? 'retries' : 'hedges']++;
    if (call.first === attempt) counts.repeated++;
  }

  private endAttempt(span: CallSpan, outcome: Outcome, error?: string): void {
    const { sent, first: waitForPool } = span;
    const { guards, record } = span.place;
    const { now } = this;
    this.endHandshake(span);
    span.end(now, outcome, error);
    if (outcome === 'timeout' || outcome === 'unfinished') span.silence = record.hops.silence;
    guards?.pool?.shift(now, sent ? 0 : -1, sent ? -1 : 0);
    if (!sent) waitForPool?.end(now);
    if (!isPassedProbe(span.parent!, outcome)) this.countAttempt(span);
  }

  private countAttempt(span: CallSpan): void {
    const { record } = span.place;
    const { failing, counts } = record;
    if (isProbe(span.parent!)) this.countStart(span, record);
    const failed = Number(hasFailed(span));
    if (span.outcome !== 'unfinished') addValue(failing, span.to, failed, span.error);
    if (!isMeasured(this.ledger.period, span.from)) return;
    counts.attempts++;
    if (span.sent) counts.sent++;
    if (!record.calls.isInProgress(span, this.now, this.ledger.period)) counts.failed += failed;
  }

  private endCall(call: CallSpan, outcome: Outcome, error?: string): void {
    if (!isOpen(call)) return;
    this.calls.remove(call);
    call.end(this.now, outcome, error);
    const { parent, node } = call;
    if (parent?.kind === 'visit') {
      this.visits.resumed(parent);
      // At a load balancer, count the time after a failed call as backoff, because a balancer does no work itself.
      if (hasFailed(call) && node.group.model?.queue?.kind === 'front') parent.hop = call.hop;
    }
    if (isMeasured(this.ledger.period, call.from) && !isPassedProbe(call, outcome)) this.countCall(call);
    if (parent === undefined && node.group.model === undefined && !call.place.opensSessions)
      this.operations.add(call);
  }

  private countCall(call: CallSpan): void {
    const { calls, sampler } = call.place.record;
    calls.began++;
    if (calls.isInProgress(call, this.now, this.ledger.period)) return;
    calls.add(call);
    const weight = sampler.weigh(call);
    if (weight > 0) calls.addTimes(timesOf(call), weight);
  }

  private endAll(outcome: Outcome, applies: (span: Span) => boolean): void {
    const calls = this.calls.all().filter(applies);
    for (const span of calls.flatMap(childrenOf))
      if (span.kind === 'attempt' && isOpen(span)) this.endAttempt(span as CallSpan, outcome);
    for (const call of calls) this.endCall(call, outcome);
  }

  private routeOf(edge: Edge, node: Node): Route {
    if (edge.traced === undefined) {
      const record = this.ledger.edge(node, edge.group);
      const opensSessions = edge.transport === undefined && isOfSessions(edge.shared.connection);
      edge.traced = { record, guards: this.guardsOf(edge, node, record), opensSessions } satisfies Route;
    }
    return edge.traced as Route;
  }

  private guardsOf(edge: Edge, node: Node, record: EdgeRecord): Guards | undefined {
    if (edge.pool === undefined && edge.breaker === undefined) return undefined;
    const gauge = (all: Gauge[], name: string, size: number, resource?: string) => {
      all.push(new Gauge(node.name, name, size, this.ledger.period, resource));
      return all.at(-1);
    };
    const key = `${node.id}:${edge.callee}`;
    const guards =
      this.guards.get(key) ??
      put(this.guards, key, {
        node,
        pool:
          edge.pool &&
          gauge(
            record.pools,
            edge.pool.adapt ? 'adaptive limit' : 'connections',
            edge.pool.size,
            poolNameOf(edge.group, edge.pool.adapt !== undefined),
          ),
        breaker: edge.breaker && gauge(record.breakers, 'breaker', 1),
      });
    // A restart resets an adaptive limit.
    if (edge.pool?.adapt) guards.pool?.resize(this.now, edge.pool.size);
    return guards;
  }
}

const spanOf = ({ traced }: Operation | Attempt) => traced as CallSpan;

/** Whether a call only tests whether a connection opens, as a health check does. */
const isProbe = ({ name }: Span): boolean => name === CONNECT.f;

const isPassedProbe = (call: Span, outcome: Outcome): boolean => outcome === 'ok' && isProbe(call);

function sentOver(route: Route, span: CallSpan, hop: Hop): void {
  span.sent = true;
  span.place = route;
  span.hop = hop;
}

/** Classifies a response. A timeout further downstream counts as a failure, and not as a timeout of this caller. */
function outcomeAtCaller(response: Response | undefined): Outcome {
  if (response === undefined) return 'cancelled';
  const outcome = outcomeOf(response);
  return outcome === 'failed' && response.from === undefined && response.code === 'timeout'
    ? 'timeout'
    : outcome;
}
