/** Traces calls and their attempts at the caller, including its pools and circuit breakers. */

import { put } from '../../kernel/collect.js';
import type { Attempt, Edge, Operation } from '../calls/edge.js';
import type { CallObserver } from '../calls/observer.js';
import type { Response } from '../calls/outgoing.js';
import type { Node } from '../world/node.js';
import type { WorldView } from '../world/options.js';
import { timesOf } from './counts.js';
import { Gauge } from './gauge.js';
import type { EdgeRecord, Ledger } from './ledger.js';
import type { Operations } from './operations.js';
import { addValue, isMeasured } from './series.js';
import {
  connects,
  hasFailed,
  isHandshake,
  isRepeated,
  type Outcome,
  outcomeOf,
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

/** A call or an attempt in progress. */
interface Open {
  readonly span: Span;
  readonly guards: Guards | undefined;
  /** The statistics of the caller–callee pair. If the callee spans several groups, the group called first is used. */
  record: EdgeRecord;
  sent: boolean;
}

export class CallSpans implements CallObserver {
  private readonly calls = new Map<Operation, Open>();
  private readonly attempts = new Map<Attempt, Open>();
  /** The gauges, keyed by caller and callee. `Edge` objects are not used as keys, because a restart replaces them. */
  private readonly guards = new Map<string, Guards>();
  private readonly guardsByEdge = new WeakMap<Edge, Guards>();
  private replaced: Span | undefined = undefined;

  constructor(
    private readonly world: WorldView,
    private readonly ledger: Ledger,
    private readonly visits: Visits,
    private readonly operations: Operations,
  ) {}

  callBegan(operation: Operation): void {
    const { caller, group } = operation.edge;
    const { parent, request } = operation.outgoing;
    const node = this.world.nodes[caller]!;
    const above = this.replaced ?? this.visits.causeAt(node, parent);
    const record = this.ledger.edge(node, group);
    const span = new Span('call', request.f, node, record.hops.backoff, this.now, above);
    this.replaced = undefined;
    this.calls.set(operation, { span, guards: this.guardsOf(operation, node, record), record, sent: false });
  }

  fallsBack(operation: Operation): void {
    this.replaced = this.calls.get(operation)?.span;
  }

  callEnded(operation: Operation, response?: Response): void {
    this.endCall(operation, outcomeAtCaller(response), response?.error);
  }

  shed({ caller, group }: Edge, f: string): void {
    const node = this.world.nodes[caller]!;
    const record = this.ledger.edge(node, group);
    const span = new Span('call', f, node, record.hops.backoff, this.now, undefined);
    span.end(this.now, 'failed', 'shed by the client');
    this.countCall(span, record);
  }

  attemptRefused(operation: Operation, why: string): void {
    const open = this.beginAttempt(operation);
    open.span.end(this.now, 'failed', why);
    this.readGuards(operation, open);
    this.countAttempt(open);
  }

  attemptBegan(attempt: Attempt): void {
    const { span, guards, record } = put(this.attempts, attempt, this.beginAttempt(attempt.operation));
    if (guards?.pool === undefined) return;
    guards.pool.shift(this.now, 1, 0);
    stepOf(span, record.hops.pool, this.now);
  }

  attemptSent(attempt: Attempt): void {
    const open = this.attempts.get(attempt)!;
    const { span, guards } = open;
    this.visits.expect(attempt.id, span);
    if (open.sent) {
      span.hop = open.record.hops.redirects;
      return;
    }
    const record = this.ledger.edge(span.node, this.world.nodes[attempt.to]!.group.name);
    const call = this.calls.get(attempt.operation);
    if (call?.sent === false) sentOver(record, call);
    sentOver(record, open);
    guards?.pool?.shift(this.now, -1, 1);
    span.children[0]?.end(this.now);
  }

  attemptEnded(attempt: Attempt, response?: Response): void {
    this.readGuards(attempt.operation, this.attempts.get(attempt));
    this.endAttempt(attempt, outcomeAtCaller(response), response?.error);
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

  private readGuards({ edge }: Operation, open: Open | undefined): void {
    if (edge.pool?.adapt) open?.guards?.pool?.resize(this.now, edge.pool.size);
    const gauge = open?.guards?.breaker;
    gauge?.shift(this.now, 0, Number(!edge.breaker!.isClosed()) - gauge.busy);
  }

  private beginAttempt(operation: Operation): Open {
    const { span: call, guards, record } = this.calls.get(operation)!;
    const repeated = call.children.length === 0 && isRepeated(call);
    const name =
      operation.last !== undefined ? 'hedge' : operation.tries > 1 || repeated ? 'retry' : 'attempt';
    const span = new Span('attempt', name, call.node, record.hops.network, this.now, call);
    // A handshake counts as an attempt only once it has failed.
    if (!connects(call)) this.countStart(span, record);
    return { span, guards, record, sent: false };
  }

  private countStart(attempt: Span, { retrying, counts }: EdgeRecord): void {
    const { name, from } = attempt;
    const call = attempt.parent!;
    addValue(retrying, from, Number(name === 'retry'));
    if (name === 'attempt' || !isMeasured(this.ledger.period, call.from)) return;
    counts[name === 'retry' ? 'retries' : 'hedges']++;
    if (call.children[0] === attempt) counts.repeated++;
  }

  private endAttempt(attempt: Attempt, outcome: Outcome, error?: string): void {
    const open = this.attempts.get(attempt);
    if (open === undefined) return;
    const { span, guards, record, sent } = open;
    const { now } = this;
    this.attempts.delete(attempt);
    span.end(now, outcome, error);
    if (outcome === 'timeout' || outcome === 'unfinished') span.silence = record.hops.silence;
    guards?.pool?.shift(now, sent ? 0 : -1, sent ? -1 : 0);
    if (!sent) span.children[0]?.end(now);
    else if (guards?.pool !== undefined) addValue(record.holding, now, now - attempt.sentAt);
    if (!isHandshake(span)) this.countAttempt(open);
  }

  private countAttempt({ span, sent, record }: Open): void {
    const { failing, counts } = record;
    if (connects(span.parent!)) this.countStart(span, record);
    const failed = Number(hasFailed(span));
    if (span.outcome !== 'unfinished') addValue(failing, span.to, failed, span.error);
    if (!isMeasured(this.ledger.period, span.from)) return;
    counts.attempts++;
    if (sent) counts.sent++;
    if (!record.calls.isInProgress(span, this.now, this.ledger.period)) counts.failed += failed;
  }

  private endCall(operation: Operation, outcome: Outcome, error?: string): void {
    const open = this.calls.get(operation);
    if (open === undefined) return;
    this.calls.delete(operation);
    open.span.end(this.now, outcome, error);
    const { parent, node } = open.span;
    if (parent?.kind === 'visit') {
      this.visits.resumed(parent);
      // At a load balancer, count the time after a failed call as backoff, because a balancer does no work itself.
      if (hasFailed(open.span) && node.group.model?.queue?.kind === 'front') parent.hop = open.span.hop;
    }
    this.countCall(open.span, open.record);
  }

  private countCall(span: Span, { calls }: EdgeRecord): void {
    if (isMeasured(this.ledger.period, span.from) && !isHandshake(span)) {
      calls.began++;
      if (!calls.isInProgress(span, this.now, this.ledger.period)) calls.add(span, timesOf(span));
    }
    if (span.parent === undefined && span.node.group.model === undefined) this.operations.add(span);
  }

  private endAll(outcome: Outcome, applies: (span: Span) => boolean): void {
    for (const [attempt, { span }] of this.attempts) if (applies(span)) this.endAttempt(attempt, outcome);
    for (const [operation, { span }] of this.calls) if (applies(span)) this.endCall(operation, outcome);
  }

  private guardsOf({ edge }: Operation, node: Node, record: EdgeRecord): Guards | undefined {
    if (edge.pool === undefined && edge.breaker === undefined) return undefined;
    const known = this.guardsByEdge.get(edge);
    if (known !== undefined) return known;
    const gauge = (all: Gauge[], name: string, size: number) => {
      all.push(new Gauge(node.name, name, size, this.ledger.period));
      return all.at(-1);
    };
    const key = `${node.id}:${edge.members}`;
    const guards =
      this.guards.get(key) ??
      put(this.guards, key, {
        node,
        pool:
          edge.pool &&
          gauge(record.pools, edge.pool.adapt ? 'adaptive limit' : 'connections', edge.pool.size),
        breaker: edge.breaker && gauge(record.breakers, 'breaker', 1),
      });
    // A restart resets an adaptive limit.
    if (edge.pool?.adapt) guards.pool?.resize(this.now, edge.pool.size);
    this.guardsByEdge.set(edge, guards);
    return guards;
  }
}

function sentOver(record: EdgeRecord, open: Open): void {
  open.sent = true;
  open.record = record;
  open.span.hop = open.span.kind === 'call' ? record.hops.backoff : record.hops.network;
}

/** Classifies a response. A timeout further downstream counts as a failure, and not as a timeout of this caller. */
function outcomeAtCaller(response: Response | undefined): Outcome {
  if (response === undefined) return 'cancelled';
  const outcome = outcomeOf(response);
  return outcome === 'failed' && response.from === undefined && response.code === 'timeout'
    ? 'timeout'
    : outcome;
}
