/** Traces calls and their attempts at the caller. */

import type { NodeId, RequestSpec } from '../../model/message.js';
import { isOfSessions } from '../calls/connection.js';
import type { Attempt, Edge, Operation } from '../calls/edge.js';
import type { CallObserver } from '../calls/observer.js';
import type { Response } from '../calls/outgoing.js';
import type { Node } from '../world/node.js';
import type { WorldView } from '../world/options.js';
import type { EdgeHops, Hops } from './hops.js';
import type { Operations } from './operations.js';
import type { Roots } from './roots.js';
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

/** The span of a call or an attempt. The call engine keeps it in the field `traced`. */
type CallSpan = Span<EdgeHops>;

export class CallSpans implements CallObserver {
  /** The traced calls in progress, and whether each is the operation of a client. */
  private readonly calls = new Map<CallSpan, boolean>();
  /** The call whose fallback begins next. */
  private replaced: Operation | undefined = undefined;
  /** The choice for the operation that begins next. */
  private chosen: ReturnType<Roots['choose']> = undefined;

  constructor(
    private readonly world: WorldView,
    private readonly hops: Hops,
    private readonly roots: Roots,
    private readonly visits: Visits,
    private readonly operations: Operations,
  ) {}

  notifies(caller: NodeId, { f, meta }: RequestSpec, id: number): void {
    const choice = this.roots.choose(this.world.nodes[caller]!, f, meta?.operationSeed !== undefined);
    if (choice !== undefined) this.visits.expect(id, undefined, choice);
  }

  wants({ caller }: Edge, f: string): boolean {
    this.chosen = this.roots.choose(this.world.nodes[caller]!, f, true);
    return this.chosen !== undefined;
  }

  callBegan(operation: Operation): void {
    const { edge, outgoing } = operation;
    const { replaced } = this;
    const node = this.world.nodes[edge.caller]!;
    const above = replaced === undefined ? this.visits.callerOf(node, outgoing.parent) : spanOf(replaced);
    this.replaced = undefined;
    if (above === undefined && (replaced !== undefined || outgoing.parent !== undefined)) return;
    const { f } = outgoing.request;
    const isOperation = above === undefined && node.group.model === undefined && !opensSessions(edge);
    const choice = above?.choice ?? this.chosen ?? this.roots.choose(node, f, isOperation);
    this.chosen = undefined;
    if (choice === undefined) return;
    const hops = this.hops.edge(node, edge.group);
    const call = new Span('call', f, node, hops.backoff, this.now, above, hops, choice);
    operation.traced = call;
    this.calls.set(call, isOperation);
  }

  fallsBack(operation: Operation): void {
    this.replaced = operation;
  }

  callEnded(operation: Operation, response?: Response): void {
    const call = spanOf(operation);
    if (call === undefined) this.visits.resumed(undefined);
    else this.endCall(call, outcomeAtCaller(response), response?.error);
  }

  shed({ caller, group }: Edge, f: string): void {
    const node = this.world.nodes[caller]!;
    const choice = this.roots.choose(node, f, true);
    if (choice === undefined) return;
    const hops = this.hops.edge(node, group);
    const call = new Span('call', f, node, hops.backoff, this.now, undefined, hops, choice);
    call.end(this.now, 'failed', 'shed by the client');
    this.operations.add(call);
  }

  attemptRefused(operation: Operation, why: string): void {
    if (operation.traced !== undefined) this.beginAttempt(operation).end(this.now, 'failed', why);
  }

  attemptBegan(attempt: Attempt): void {
    const { operation } = attempt;
    if (operation.traced === undefined) return;
    const span = this.beginAttempt(operation);
    attempt.traced = span;
    if (operation.edge.pool ?? operation.edge.keyPools) stepOf(span, span.place.pool, this.now);
  }

  attemptSent(attempt: Attempt): void {
    const span = spanOf(attempt);
    if (span !== undefined) this.send(attempt, span);
  }

  private send({ id, to, operation }: Attempt, span: CallSpan): void {
    this.visits.expect(id, span, span.choice);
    if (span.sent) {
      this.endHandshake(span);
      span.hop = span.place.redirects;
      return;
    }
    const hops = this.hops.edge(span.node, this.world.nodes[to]!.group.name);
    const call = spanOf(operation)!;
    if (!call.sent && isOpen(call)) sentOver(hops, call, hops.backoff);
    sentOver(hops, span, hops.network);
    span.first?.end(this.now);
  }

  attemptConnects(attempt: Attempt): void {
    const span = spanOf(attempt);
    if (span === undefined) return;
    // An attempt without a connection waits for a stream, or for any connection of its pool.
    const hop = attempt.connection === undefined ? span.place.pool : span.place.handshake;
    if (attempt.isConnecting) stepOf(span, hop, this.now);
    else this.endHandshake(span);
  }

  private endHandshake({ last, place }: CallSpan): void {
    if (last !== undefined && (last.hop === place.handshake || last.hop === place.pool) && isOpen(last))
      last.end(this.now);
  }

  attemptEnded(attempt: Attempt, response?: Response): void {
    const span = spanOf(attempt);
    if (span === undefined || !isOpen(span)) return;
    if (span.node.gc !== undefined) this.visits.takeReply(attempt.id, span);
    this.endAttempt(span, outcomeAtCaller(response), response?.error);
  }

  crashed(crashed: Node): void {
    this.endAll('cancelled', ({ node }) => node === crashed);
  }

  /** Ends all open spans when the run is over. */
  close(): void {
    this.endAll('unfinished', () => true);
  }

  private get now() {
    return this.world.kernel.now;
  }

  private beginAttempt(operation: Operation): CallSpan {
    const call = spanOf(operation)!;
    const repeated = call.last === undefined && repeatsEarlier(call);
    const name =
      operation.last !== undefined ? 'hedge' : operation.tries > 1 || repeated ? 'retry' : 'attempt';
    return new Span('attempt', name, call.node, call.place.network, this.now, call, call.place);
  }

  private endAttempt(span: CallSpan, outcome: Outcome, error?: string): void {
    const { sent, first: waitForPool } = span;
    this.endHandshake(span);
    span.end(this.now, outcome, error);
    if (outcome === 'timeout' || outcome === 'unfinished') span.silence = span.place.silence;
    if (!sent) waitForPool?.end(this.now);
  }

  private endCall(call: CallSpan, outcome: Outcome, error?: string): void {
    if (!isOpen(call)) return;
    call.end(this.now, outcome, error);
    const { parent, node } = call;
    if (parent?.kind === 'visit') {
      this.visits.resumed(parent);
      // At a load balancer, count the time after a failed call as backoff, because a balancer does no work itself.
      if (hasFailed(call) && node.group.model?.queue?.kind === 'front') parent.hop = call.hop;
    }
    if (this.calls.get(call)) this.operations.add(call);
    this.calls.delete(call);
  }

  private endAll(outcome: Outcome, applies: (span: Span) => boolean): void {
    const calls = [...this.calls.keys()].filter(applies);
    for (const span of calls.flatMap(childrenOf))
      if (span.kind === 'attempt' && isOpen(span)) this.endAttempt(span as CallSpan, outcome);
    for (const call of calls) this.endCall(call, outcome);
  }
}

const spanOf = ({ traced }: Operation | Attempt) => traced as CallSpan | undefined;

/** The calls with which sessions connect are not operations of their clients. */
const opensSessions = ({ transport, shared }: Edge): boolean =>
  transport === undefined && isOfSessions(shared.connection);

function sentOver(hops: EdgeHops, span: CallSpan, hop: Hop): void {
  span.sent = true;
  span.place = hops;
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
