/**
 * The call engine, which sends an operation to a group of nodes under a call policy.
 *
 * Clients, services and models all use it, so a policy means the same everywhere. The features are nested in this
 * order, outermost first: deadline, fallback, retries, pacing, hedging, circuit breaker, limit per key, concurrency limit,
 * timeout, load balancing, connection. Simulated failures are returned as values and never thrown.
 */

import { isAbort } from '../../kernel/error-code.js';
import type { Kernel } from '../../kernel/kernel.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { Waiting } from '../../kernel/waiting.js';
import type { Failure, Message, NodeId, Reply, Request, RequestSpec } from '../../model/message.js';
import { CONNECT } from '../../model/message.js';
import { CALL_DEPTH_MAX } from '../../model/operations.js';
import type { Cause, Policy } from '../../model/policy.js';
import type { Carrier } from './carrier.js';
import type { Release } from './connection/transport.js';
import { Attempt, type Edge, Operation, remove, underWay } from './edge.js';
import { type Engine, noReply, REFUSED, RESET, reasonOf, type Step, TIMEOUT, UNREACHABLE } from './engine.js';
import { failureOf, joined, substituted, wasCalled } from './fallback.js';
import { moveTo, RepeatedCalls } from './flows.js';
import { joinTokens } from './identity.js';
import { Ledger } from './ledger.js';
import type { OutgoingRequest, Response } from './outgoing.js';
import type { CallsPort } from './port.js';
import { CANCEL, choose, chooseAfterRedirect, oneWayRequest, requestOfAttempt } from './request.js';
import { RETRY_PAUSE, retryOrHedge, sendHedge } from './retry.js';
import { endUnsent, releaseSlots, takeSlots } from './slots.js';
import { Timeouts } from './timeouts.js';

/** Maximum number of redirects; after that, the attempt waits for its timeout. */
const HOPS_MAX = 1000;
const TOO_DEEP = `calls are nested more than ${CALL_DEPTH_MAX} deep, probably in a cycle`;

export class Calls implements Engine {
  readonly waiting = new Waiting<Attempt>();
  readonly ledger = new Ledger(this);
  /** Set in a compiled run. It carries the requests that it can, and its nodes keep the tokens of their calls themselves. */
  carrier: Carrier | undefined = undefined;
  private readonly kernel: Kernel;
  /** Created by the first call that fails. */
  private repeated: RepeatedCalls | undefined = undefined;
  nextId = 1;
  readonly timeouts: Timeouts;
  private readonly event: number;

  constructor(readonly port: CallsPort) {
    const { kernel } = port;
    this.kernel = kernel;
    this.timeouts = new Timeouts(kernel, this, (attempt) =>
      this.run(attempt.operation.edge, () => this.timedOut(attempt)),
    );
    this.event = kernel.handler((_caller, _, step) => this.run((step as Step).edge, (step as Step).go));
    kernel.describe(this.event, { describe: () => 'a call resumes' });
  }

  /** Starts an operation. `onResponse` is called once, after this function has returned. */
  call(
    callee: Edge,
    outgoing: OutgoingRequest,
    onResponse: Operation['onResponse'],
    given?: Partial<Policy>,
    insteadOf?: Operation,
  ): Operation {
    const edge = callee.carrying(outgoing.request);
    const policy = edge.with(given);
    const inherited = insteadOf === undefined ? outgoing.until : insteadOf.until;
    const until =
      policy.deadline === Infinity ? inherited : Math.min(inherited, this.inTime(edge, policy.deadline));
    const flow = outgoing.request.f === CONNECT.f ? undefined : edge.flow;
    const operation = new Operation(edge, policy, outgoing, until, onResponse, this.kernel.now, flow);
    operation.insteadOf = insteadOf;
    flow?.start();
    this.repeated?.began(operation);
    this.ledger.began++;
    this.port.guard(this.ledger.inProgress, 'calls in progress');
    this.port.spans?.callBegan(operation);
    if (edge.isPlain && !edge.hasGates && until === Infinity && outgoing.depth <= CALL_DEPTH_MAX)
      this.sendFirst(operation);
    else {
      edge.budget?.began();
      this.attempt(operation);
    }
    return operation;
  }

  /** Sends a first attempt that nothing can delay or refuse. */
  private sendFirst(operation: Operation): void {
    const attempt = new Attempt(operation, 0);
    operation.tries = 1;

    this.port.spans?.attemptBegan(attempt);
    operation.last = attempt;
    this.send(attempt);
  }

  /** Sends a request without waiting for a response. */
  notify(callee: Edge, request: RequestSpec, session: number): void {
    const edge = callee.carrying(request);
    const to = edge.members.length === 1 ? edge.members[0]! : edge.balancer.pick(request);
    (edge.flows?.get(to) ?? edge.flow).sentOneWay();
    this.port.spans?.notifies(edge.caller, request, this.nextId);
    this.port.send(edge.caller, to, oneWayRequest(edge, request, this.nextId++, session));
  }

  /** Handles a reply. A late reply, whose attempt is over, is ignored. */
  reply(to: NodeId, reply: Reply): void {
    const attempt = this.attemptOf(to, reply.id);
    if (attempt === undefined) return;
    const { status } = reply;
    if (reply.duplicated)
      attempt.operation.unknownOutcome ??= { error: 'a duplicate of the request may have arrived' };
    if (status === 'redirect') this.redirected(attempt, reply);
    else if (status === 'ok' || status === 'no') this.succeeded(attempt, reply as Response);
    else if (status === 'fail' || status === 'unknown')
      this.failed(attempt, reply as Response, reply.failure?.kind ?? 'error');
    // Ignore a reply of any other form, because it is a corrupted message.
  }

  /** Handles the notice that a callee has started work on a request, by cancelling the operation's other attempts. */
  started(to: NodeId, id: number): void {
    const attempt = this.attemptOf(to, id);
    if (attempt === undefined) return;
    attempt.begun = true;
    for (const other of underWay(attempt.operation)) if (other !== attempt) this.withdraw(other);
  }

  /** Cancels an operation whose result the caller no longer needs. */
  abandon(operation: Operation): void {
    this.ledger.abandon(operation);
    this.port.spans?.callEnded(operation);
    operation.over = true;
    for (const attempt of underWay(operation)) this.withdraw(attempt);
  }

  /** Drops the operations of a caller that has crashed, without notifying the caller. */
  crash(edges: Iterable<Edge>): void {
    for (const edge of edges) {
      edge.alive = false;
      edge.transport?.crash();
    }
    this.ledger.crash();
    for (const attempt of this.waiting.all()) if (!attempt.operation.edge.alive) this.waiting.remove(attempt);
  }

  /** Records that a request has reached its callee, or that the callee has responded to it. */
  setAtCallee({ from, id }: Pick<Request, 'from' | 'id'>, isAtCallee: boolean): void {
    const attempt = this.attemptOf(from, id);
    if (attempt === undefined || attempt.isAtCallee === isAtCallee) return;
    attempt.isAtCallee = isAtCallee;
    if (attempt.connection !== undefined) attempt.operation.edge.transport!.serving?.(attempt, isAtCallee);
  }

  /**
   * Sends a connection reset for each request that a killed process held, as its operating system does. A request that
   * is still on its way will be refused instead, and a response that is on its way still arrives.
   */
  reset(from: NodeId): void {
    if (this.waiting.size === 0) return;
    const reply = { kind: 'reply', from, ...RESET };
    for (const { operation, to, id, isAtCallee } of this.waiting.all())
      if (to === from && isAtCallee) this.port.send(from, operation.edge.caller, { ...reply, id } as Reply);
  }

  get underWay(): number {
    return this.waiting.size;
  }

  attemptOf(caller: NodeId, id: number): Attempt | undefined {
    const attempt = this.waiting.find(id);
    return attempt === undefined || attempt.operation.edge.caller !== caller ? undefined : attempt;
  }

  /**
   * A number that a request shares with all its retries. Below a caller without idempotency keys, each attempt has other
   * seeds, so the operation of that caller stands for it.
   */
  retriedAs({ id, operationSeed }: Request): number {
    let operation = this.waiting.find(id)?.operation;
    let seed = operation?.outgoing.operationSeed ?? operationSeed;
    while (operation?.outgoing.parent !== undefined) {
      operation = this.waiting.find(operation.outgoing.parent)?.operation;
      if (operation?.policy.idempotencyKeys === false) seed = operation.outgoing.operationSeed;
    }
    return seed;
  }

  /** Remembers that a call on behalf of a request has failed. */
  noteFailure(parent: number | undefined, flow: Operation['flow'], f: string): void {
    if (parent === undefined || flow === undefined) return;
    this.repeated ??= new RepeatedCalls();
    this.repeated.failed(parent, flow, f);
  }

  /** Whether a call on behalf of this request may repeat one that has failed. */
  mayRepeat(parent: number): boolean {
    return this.repeated?.hasFailed(parent) === true;
  }

  // ---- attempts

  attempt(operation: Operation): void {
    operation.tries++;
    if (operation.tries > 1) operation.flow?.count(operation.dueAt, 'attempts');
    if (operation.edge.hasGates) passGates(this, operation);
    else this.start(operation);
  }

  start(operation: Operation): void {
    const isTooDeep = operation.outgoing.depth > CALL_DEPTH_MAX;
    const why = this.isLate(operation) ? 'deadline exceeded' : isTooDeep ? TOO_DEEP : this.begin(operation);
    if (why === undefined) return;
    this.ledger.paused.add(operation);
    this.port.spans?.attemptRefused(operation, why);
    this.later(operation.edge, 0, this.ended.bind(this, operation, noReply('fail', why), 'unsent'));
  }

  begin(operation: Operation): string | undefined {
    const { edge } = operation;
    const period = edge.breaker === undefined ? 0 : edge.breaker.admits(this.kernel.now);
    if (period === undefined) return `the circuit to ${edge.group} is open`;
    return takeSlots(this, new Attempt(operation, period));
  }

  send(attempt: Attempt): void {
    const { operation } = attempt;
    const { edge, policy, until, tries, hedges } = operation;
    const { now } = this.kernel;
    attempt.sentAt = now;
    attempt.endsAt = Math.min(until, this.inTime(edge, policy.timeout));
    const target = edge.transport?.choose(operation) ?? choose(operation);
    const flow = edge.flows?.get(target) ?? edge.flow;
    if (flow !== operation.flow) moveTo(flow, attempt);
    operation.flow?.sent();
    this.transmit(attempt, target);
    const { hedge } = edge;
    const delay = hedge !== undefined && hedges < hedge.max ? hedge.delay() : undefined;
    if (delay !== undefined && delay < policy.timeout && delay < policy.deadline)
      this.later(edge, delay, sendHedge.bind(null, this, operation, tries + hedges));
  }

  private transmit(attempt: Attempt, to: NodeId): void {
    const { operation } = attempt;
    const { edge } = operation;
    attempt.id = this.nextId++;
    attempt.to = to;
    attempt.isAtCallee = false;
    operation.lastTarget = to;
    this.waiting.add(attempt);
    this.timeouts.add(attempt);
    this.port.spans?.attemptSent(attempt);
    edge.balancer.sent?.(to);
    attempt.isConnecting = edge.transport !== undefined && !edge.transport.acquire(attempt);
    if (attempt.isConnecting) {
      this.port.spans?.attemptConnects(attempt);
      this.keepWaiting(attempt);
    } else this.sendRequest(attempt);
  }

  keepWaiting(attempt: Attempt): void {
    const transport = attempt.operation.edge.transport!;
    this.restartTimeout(attempt, transport.waitLeft?.(attempt) ?? transport.connectTimeout);
  }

  reroute(attempt: Attempt, to: NodeId, how: Release): void {
    const { edge, policy } = attempt.operation;
    this.waiting.remove(attempt);
    edge.transport?.release(attempt, how);
    if (attempt.isConnecting) this.restartTimeout(attempt, policy.timeout);
    edge.balancer.ended?.(attempt.to, undefined, this.kernel.now);
    this.transmit(attempt, to);
  }

  connected(attempt: Attempt, writtenAt?: Instant): void {
    attempt.isConnecting = false;
    this.port.spans?.attemptConnects(attempt);
    this.restartTimeout(attempt, attempt.operation.policy.timeout);
    this.sendRequest(attempt, writtenAt);
  }

  broke(attempt: Attempt, response: Response & { readonly failure: Failure }): void {
    if (!attempt.over) this.failed(attempt, response, response.failure.kind);
  }

  /** If connecting has its own time limit, the timeout of the request begins afterwards. */
  private restartTimeout(attempt: Attempt, timeout: Duration): void {
    const { edge, until } = attempt.operation;
    if (edge.transport!.connectTimeout === Infinity) return;
    // A caller that was paused handles a response after the deadline.
    attempt.endsAt = Math.max(this.kernel.now, Math.min(until, this.inTime(edge, timeout)));
    this.timeouts.moved(attempt);
  }

  private sendRequest(attempt: Attempt, writtenAt?: Instant): void {
    const { operation, id, to } = attempt;
    const { edge, policy, until } = operation;
    const isPassed = until !== Infinity && policy.passDeadline;
    const left = isPassed ? edge.clock.onClock(until - (writtenAt ?? this.kernel.now)) : undefined;
    if (operation.firstId === 0) operation.firstId = id;
    if (this.carrier?.send(attempt, left) !== true)
      this.port.send(edge.caller, to, requestOfAttempt(attempt, left));
  }

  private redirected(attempt: Attempt, { to, routing }: Reply): void {
    const { edge, outgoing } = attempt.operation;
    const { balancer } = edge;
    if (balancer.follows?.(attempt.to, to, outgoing.request, attempt.sentAt) === false) {
      const error = `${this.port.name(attempt.to)} is not the primary`;
      this.failed(attempt, noReply('fail', error, 'not-primary'), 'error');
      return;
    }
    this.waiting.remove(attempt);
    edge.transport?.release(attempt, 'responded');
    balancer.ended?.(attempt.to, undefined, this.kernel.now);
    if (routing !== undefined) balancer.learned?.(routing);
    this.ledger.paused.add(attempt.operation);
    this.timeouts.arm(attempt);
    if (++attempt.hops > HOPS_MAX) return;
    // A corrupted reply may name a node that does not exist or is not a server.
    if (to !== undefined && to !== attempt.to && this.port.canRespond(to)) {
      balancer.named?.(to, outgoing.request);
      this.transmit(attempt, to);
      return;
    }
    balancer.avoid?.(attempt.to);
    this.later(edge, RETRY_PAUSE, this.resend.bind(this, attempt, chooseAfterRedirect(attempt)));
  }

  private resend(attempt: Attempt, next: NodeId): void {
    if (!attempt.over) this.transmit(attempt, next);
  }

  // ---- how attempts end

  private succeeded(attempt: Attempt, response: Response): void {
    const { operation, to } = attempt;
    const { edge } = operation;
    const latency = this.kernel.now - attempt.sentAt;
    if (!edge.isPlain) edge.succeeded(attempt, this.kernel.now);
    // Remember the responding node, unless a redirect led outside the group.
    if (attempt.hops === 0 || edge.members.includes(to)) edge.balancer.prefer?.(to);
    this.port.spans?.attemptEnded(attempt, response);
    this.close(
      attempt,
      latency,
      response.code !== undefined && isAbort(response.code) ? 'error' : 'responded',
    );
    this.finish(operation, response);
  }

  /** An attempt failed or timed out. */
  private failed(attempt: Attempt, response: Response, cause: Cause): void {
    const { operation, period, to } = attempt;
    const { edge, policy } = operation;
    const other = edge.balancer.failed?.(to, cause, operation.outgoing.request, attempt.sentAt);
    const how =
      cause === 'timeout' ? 'cancelled' : cause === 'refused' || cause === 'reset' ? 'broken' : 'error';
    if (other !== undefined && attempt.hops++ < edge.members.length) {
      this.reroute(attempt, other, how);
      return;
    }
    if (cause === 'refused' || (cause === 'timeout' && attempt.endsAt < operation.until))
      this.port.countFailure?.(edge, cause, policy.timeout);
    edge.pace?.ended(cause);
    edge.pool?.adapt?.(attempt, this.kernel.now - attempt.sentAt, cause);
    const seen = cause !== 'timeout' || policy.breaker.kind === 'none' || policy.breaker.timeouts;
    if (seen) edge.breaker?.ended(period, false, this.kernel.now);
    else edge.breaker?.withdrawn(period);
    edge.balancer.avoid?.(to);
    this.port.spans?.attemptEnded(attempt, response);
    this.close(attempt, undefined, how);
    this.ended(operation, response, cause);
  }

  private timedOut(attempt: Attempt): void {
    if (attempt.over) return;
    if (attempt.isConnecting) {
      // An expired `connectTimeout` is a connection error, after which another node may be tried.
      const { operation } = attempt;
      const { connectTimeout } = operation.edge.transport!;
      const hasTime = connectTimeout < Infinity && !this.isLate(operation);
      if (hasTime) this.port.countFailure?.(operation.edge, 'handshake', connectTimeout);
      this.failed(attempt, UNREACHABLE, hasTime ? 'refused' : 'timeout');
      return;
    }
    this.sendCancel(attempt);
    this.failed(attempt, noReply('unknown', TIMEOUT, 'timeout'), 'timeout');
  }

  /** Cancels an attempt that is no longer needed. */
  private withdraw(attempt: Attempt): void {
    const { edge } = attempt.operation;
    edge.breaker?.withdrawn(attempt.period);
    this.port.spans?.attemptEnded(attempt);
    if (attempt.to < 0) {
      edge.pool?.giveUp(attempt);
      endUnsent(this, attempt);
      return;
    }
    // The outcome is unknown, because the cancellation may reach the callee too late.
    if (!attempt.isConnecting) {
      attempt.operation.unknownOutcome ??= { error: 'cancelled' };
      this.sendCancel(attempt);
    }
    this.close(attempt, undefined, 'cancelled');
  }

  private sendCancel({ operation, id, to }: Attempt): void {
    const { edge, policy } = operation;
    this.port.abandoned?.(id);
    if (policy.cancel !== 'never' && this.waiting.find(id) !== undefined)
      this.port.send(edge.caller, to, { kind: CANCEL, id } as Message);
  }

  /** Stops waiting for the attempt's reply, and passes its slots to queued attempts. */
  private close(attempt: Attempt, latency: Duration | undefined, how: Release): void {
    const { operation, to } = attempt;
    const { edge } = operation;
    attempt.over = true;
    if (attempt.armed !== undefined) attempt.armed.attempt = undefined;
    if (this.waiting.remove(attempt)) edge.balancer.ended?.(to, latency, this.kernel.now);
    remove(operation, attempt);
    edge.transport?.release(attempt, how);
    if (edge.pool !== undefined || edge.keyPools !== undefined) releaseSlots(this, attempt);
  }

  // ---- how operations continue

  ended(operation: Operation, response: Response, cause: Cause): void {
    if (operation.over || operation.retries?.givenUp) return;
    operation.flow?.attemptFailed(operation.dueAt, reasonOf(response, cause));
    operation.tokens = joinTokens(operation.tokens, response.tokens);
    if (response.status === 'unknown') operation.unknownOutcome = response;
    if (!retryOrHedge(this, operation, response, cause)) this.giveUp(operation, response);
  }

  giveUp(operation: Operation, response: Response): void {
    if (operation.retries !== undefined) operation.retries.givenUp = true;
    // A hedged request that is still in progress may take effect.
    if (operation.last !== undefined) operation.unknownOutcome ??= response;
    while (operation.last !== undefined) this.withdraw(operation.last);
    this.fallBack(operation, failureOf(operation, response));
  }

  private fallBack(operation: Operation, response: Response): void {
    const { edge, policy, outgoing } = operation;
    const { fallback } = policy;

    if (fallback.kind === 'none') this.finish(operation, response);
    else if (fallback.kind === 'value') this.finish(operation, substituted(response, fallback.value), true);
    else if (wasCalled(operation, fallback.group)) this.finish(operation, response);
    else {
      const onResponse = (substitute: Response) => {
        if (!operation.over) this.finish(operation, joined(response, substitute), true);
      };
      this.port.spans?.fallsBack(operation);
      this.call(this.port.edge(edge.caller, fallback.group), outgoing, onResponse, undefined, operation);
    }
  }

  private finish(operation: Operation, response: Response, isFallback = false): void {
    this.ledger.finish(operation);
    if (isFallback && response.degraded === true) operation.flow?.count(operation.dueAt, 'fallbacks');

    if (response.status === 'ok' || response.status === 'no')
      operation.flow?.end(operation, response.degraded === true);
    else {
      operation.flow?.failed(operation.dueAt);
      this.noteFailure(operation.outgoing.parent, operation.flow, operation.outgoing.request.f);
    }
    this.port.spans?.callEnded(operation, response);
    operation.over = true;
    if (operation.last !== undefined) this.abandon(operation);
    const { parent } = operation.outgoing;
    if (
      response.tokens !== undefined &&
      parent !== undefined &&
      this.carrier?.isCompiled(operation.edge.caller) !== true
    )
      this.port.keepTokens(parent, response.tokens);
    operation.onResponse(response, operation);
  }

  // ---- time

  /** Whether the deadline has passed. This can be true before the timeout event has run, if a fault delays the node. */
  isLate({ until }: Operation): boolean {
    return this.kernel.now >= until;
  }

  inTime(edge: Edge, duration: Duration): Instant {
    return this.kernel.now + edge.clock.inVirtualTime(duration);
  }

  later(edge: Edge, duration: Duration, go: () => void): void {
    this.laterAt(edge, this.inTime(edge, duration), go);
  }

  laterAt(edge: Edge, at: Instant, go: () => void): void {
    this.kernel.post(at, this.event, edge.caller, 0, { edge, go } satisfies Step);
  }

  /** Runs a function in the context of the caller, unless it has crashed. */
  private run(edge: Edge, go: () => void): void {
    if (edge.alive) this.port.run(edge.caller, go);
  }
}

/**
 * Admission checks (gates) that can delay or reject an attempt. They cover pacing, a half-open breaker, and a callee
 * whose members are all down.
 *
 * Starts the operation's next attempt when all gates are open, or fails it when its time limit expires.
 */
function passGates(engine: Engine, operation: Operation): void {
  const { edge, policy, until } = operation;
  const { kernel } = engine.port;
  let isHeld = true;
  const isWanted = (): boolean => isHeld && !operation.over;
  const refuse = (error: string, cause: Cause): void => {
    if (operation.over) return;
    engine.port.spans?.attemptRefused(operation, error);
    const code = cause === 'timeout' || cause === 'refused' ? cause : undefined;
    engine.ended(operation, noReply('fail', error, code), cause);
  };
  const go = (): void => {
    if (!isWanted() || edge.breaker?.holds(kernel.now, () => engine.later(edge, 0, go))) return;
    isHeld = false;
    if (edge.balancer.isDown?.())
      engine.later(edge, 0, () => refuse(edge.isName ? 'the name has no address' : REFUSED, 'refused'));
    else engine.start(operation);
  };
  const reject = (): void => {
    isHeld = false;
    engine.later(edge, 0, () => refuse('throttled by the caller', 'unsent'));
  };
  if (edge.pace === undefined) go();
  else edge.pace.enter({ isWanted, go, reject }, (pause, wake) => engine.later(edge, pause, wake));
  if (isHeld || operation.last === undefined) engine.ledger.paused.add(operation);
  if (!isHeld) return;
  // With `timeouts=false`, the timeout wraps the breaker, so it includes the time spent waiting for a trial call.
  const timeout = policy.breaker.kind === 'none' || policy.breaker.timeouts ? Infinity : policy.timeout;
  engine.laterAt(edge, Math.max(kernel.now, Math.min(until, engine.inTime(edge, timeout))), () => {
    if (!isWanted()) return;
    isHeld = false;
    refuse(TIMEOUT, 'timeout');
  });
}
