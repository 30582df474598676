/**
 * The calls of one operation from one node along one edge.
 *
 * A first attempt that no policy can delay or refuse is *direct*: it consists of nothing but its request. Nearly all of them
 * succeed. If one fails and its policy may do more than give up, the call is *promoted*: it gets the operation and the attempt
 * that the call engine would have by then. Retries, breakers and resets therefore exist only in `sim/calls/`.
 */

import { makeRoom } from '../../analysis/record/durations.js';
import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { FlowCell } from '../../analysis/record/time-series.js';
import type { Json } from '../../kernel/json.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId, Policy } from '../../model/index.js';
import { CALL_DEPTH_MAX } from '../../model/operations.js';
import type { Cause } from '../../model/policy.js';
import { type ConnectionPool, FREE } from '../calls/connection/pool.js';
import { Attempt, type Edge, Operation } from '../calls/edge.js';
import { noReply, reasonOf, TIMEOUT } from '../calls/engine.js';
import { substituted } from '../calls/fallback.js';
import { type Identity, joinTokens, type Tokens } from '../calls/identity.js';
import { FixedPool } from '../calls/limit.js';
import type { Response } from '../calls/outgoing.js';
import { requestOf } from '../calls/request.js';
import { leavePool } from '../calls/slots.js';
import { BACKLOG_MAX } from '../world/guards.js';
import type { Node } from '../world/node.js';
import { Call, ended, parentOf, passResponse } from './call.js';
import { type DirectSender, type Line, QueuedCall } from './direct.js';
import { type Caller, DEGRADED, KNOWN_NULL, OK, type Op, type Request, UNLISTED } from './request.js';
import type { Endpoint, Tier } from './tier.js';

/** In a group of one, these draw no random number and have no state that a direct call would change. */
const STATELESS_FOR_ONE = ['sticky', 'round-robin', 'pinned', 'hash', 'by-key', 'primary'];

const TIMED_OUT = noReply('unknown', TIMEOUT, 'timeout');

export class Route implements DirectSender {
  /** The current cell of `flow`, if the epoch is that of the loop. */
  private cell: FlowCell | undefined = undefined;
  private epoch = -1;
  readonly from: NodeId;
  readonly flow: FlowRecorder;
  readonly timeout: Duration;
  line: Line | undefined = undefined;
  /** Whether the identity of a call can matter, at its callee or further on. A fallback may lead anywhere. */
  readonly needsIdentity: boolean;
  /** Whether the policy allows every first attempt to be direct. */
  private readonly isAlwaysDirect: boolean;
  /** Set if every first attempt goes to this node. */
  private readonly only: Endpoint | undefined;
  /** Whether a pool or the balancer must learn of each call. */
  private readonly isWatched: boolean;
  /** The same, unless the edge has gates, which it gets when a group that changes its size becomes empty. */
  private readonly isDirectWithoutGates: boolean;
  /** Set if the policy is just a pool whose connections cost nothing. A call that finds a free slot is direct. */
  private readonly pool: FixedPool<unknown> | undefined;
  /** Whether a call is also direct if it must wait for a slot. Nothing but a slot or a crash may end that wait. */
  private readonly mayQueue: boolean;
  /** Whether the first failure ends a call, at most with the value of a fallback. */
  private readonly givesUpAtOnce: boolean;
  private readonly policy: Policy;
  readonly mayCallItself: boolean;
  /** Whether its requests need `Tier.transmit`, whatever the state of the network. */
  private readonly isChecked: boolean;
  /** What the balancer sees of a call. */
  private readonly spec: { readonly f: string; key: Json | undefined; readonly value: null };

  constructor(
    private readonly tier: Tier,
    private readonly node: Node,
    readonly op: Op,
    readonly edge: Edge,
    private readonly given?: Partial<Policy>,
  ) {
    const policy = edge.with(given);
    const { balancer, members, pool, transport } = edge;
    const { kind } = edge.shared.balance;
    const { group } = tier.world.nodes[members[0]!]!;
    const isFixed = typeof edge.callee === 'number' || group.changes === undefined;
    const isOpen =
      policy.deadline === Infinity &&
      (edge.flows ?? edge.resolver) === undefined &&
      tier.servers[members[0]!] !== undefined;
    const isAlone = members.length === 1 && (kind === 'pinned' || group.members.length === 1);
    const isFree = transport === undefined || (transport as ConnectionPool).spec === FREE;
    const hasOthers = (edge.breaker ?? edge.budget ?? edge.hedge ?? edge.keyPools) !== undefined;
    this.from = node.id;
    this.flow = edge.flow;
    this.timeout = policy.timeout;
    this.needsIdentity = policy.fallback.kind === 'call' || tier.needsIdentity(members[0]!, op);
    this.isDirectWithoutGates = isOpen && edge.isPlain && transport === undefined;
    this.isAlwaysDirect = this.isDirectWithoutGates && isFixed && !edge.hasGates;
    this.only =
      isFixed &&
      edge.shared.prefer.kind === 'none' &&
      (kind === 'in-order' || (isAlone && STATELESS_FOR_ONE.includes(kind)))
        ? tier.servers[members[0]!]
        : undefined;
    this.isWatched =
      pool !== undefined ||
      !isFixed ||
      (!this.only && (balancer.sent ?? balancer.prefer ?? balancer.ended) !== undefined);
    this.pool = isOpen && isFree && !hasOthers && pool instanceof FixedPool ? pool : undefined;
    this.mayQueue = isFixed && policy.limit.kind === 'pool' && policy.limit.queueTimeout === Infinity;
    this.givesUpAtOnce =
      this.isAlwaysDirect &&
      (balancer.failed ?? balancer.ended) === undefined &&
      policy.attempts === 1 &&
      policy.fallback.kind !== 'call';
    this.policy = policy;
    this.mayCallItself = group === node.group;
    this.isChecked = this.mayCallItself || !tier.adopts(members[0]!);
    this.spec = { f: op.name, key: undefined, value: null };
  }

  /**
   * For a direct call, it does what `Calls.call` does.
   *
   * @param source that of the caller
   * @param identity that of the call, if `source` has one
   */
  call(caller: Caller, source: Request, value: Json, identity: Identity | undefined): void {
    const { tier, op, pool } = this;
    const { calls } = tier;
    const { ledger } = calls;
    const tokens = source.tokens === undefined ? source.seen : joinTokens(source.tokens, source.seen);
    if (
      (this.isAlwaysDirect === false || source.extras !== undefined || source.depth >= CALL_DEPTH_MAX) &&
      !this.mayBeDirect(source)
    ) {
      calls.call(this.edge, new Call(this, caller, op, value, tokens, identity), ended, this.given);
      return;
    }

    // The record.
    const cell = this.epoch === tier.loop.epoch ? this.cell! : this.openCell();
    cell.due++;
    cell.attempts++;
    if (++ledger.began - ledger.completed > BACKLOG_MAX)
      calls.port.guard(ledger.inProgress, 'calls in progress');

    if (pool !== undefined && pool.taken === pool.size)
      this.queue(new Call(this, caller, op, value, tokens, identity));
    else this.send(caller, source, value, tokens, identity, undefined);
  }

  private send(
    caller: Caller,
    source: Request,
    value: Json,
    tokens: Tokens | undefined,
    identity: Identity | undefined,
    queued: QueuedCall | undefined,
  ): void {
    const { tier } = this;
    const { calls } = tier;
    const { timeouts } = calls;
    const { now } = tier.loop;
    const request = tier.take(this, this.only ?? this.pick(source), this.op);
    request.id = calls.nextId++;
    request.key = source.key;
    request.value = value;
    request.sequence = source.sequence;
    request.depth = source.depth + 1;
    request.tokens = tokens;
    request.caller = caller;
    request.dueAt = now;

    // The record.
    this.cell!.sent++;

    // The call has no timer of its own; see `direct.ts`.
    if (request.timeoutSeq === UNLISTED) tier.direct.add(request);
    if (now + this.timeout < timeouts.earliest) timeouts.wakeAt(now + this.timeout);

    if (identity !== undefined) this.identify(request, identity, source);
    if (this.isWatched === true) this.sent(request, queued);
    if (this.isChecked === true || tier.tryTransmit(request) === false)
      tier.transmit(this.from, request.server.id, request);
  }

  /** The reply reaches the caller. For an answer, it does what `Calls.reply` does. */
  returned(request: Request): void {
    const { tier } = this;
    const { loop } = tier;
    const { outcome, seen, caller } = request;
    if (this.node.plain === false || (outcome !== OK && outcome !== KNOWN_NULL && outcome !== DEGRADED)) {
      this.returnedOtherwise(request);
      return;
    }

    if (this.isWatched === true) this.succeeded(request);

    // The record of this call.
    tier.network.delivered++;
    tier.calls.ledger.completed++;
    tier.visits?.resumed(undefined);
    if (outcome !== DEGRADED && this.epoch === loop.epoch && request.dueAt >= loop.epochStart) {
      const cell = this.cell!;
      if (cell.size === cell.batch.length) makeRoom(cell);
      cell.batch[cell.size++] = loop.now - request.dueAt;
      cell.completed++;
    } else this.flow.end(request, outcome === DEGRADED);

    request.caller = undefined;
    if (request.timeoutSeq >= 0) request.timeoutSeq = UNLISTED;
    if (seen !== undefined) caller!.source.seen = joinTokens(caller!.source.seen, seen);
    caller!.answered(request);
    tier.recycle(request);
  }

  private openCell(): FlowCell {
    this.epoch = this.tier.loop.epoch;
    this.cell = this.flow.current();
    return this.cell;
  }

  /** The source of a client has a negative depth, and has extras only if the run is traced. */
  private mayBeDirect({ id, depth, extras }: Request): boolean {
    const { pool } = this;
    return (
      !this.edge.hasGates &&
      (pool === undefined
        ? this.isDirectWithoutGates
        : this.mayQueue
          ? !pool.refuses
          : pool.taken < pool.size) &&
      depth < CALL_DEPTH_MAX &&
      (extras === undefined ||
        (depth < 0
          ? !this.tier.world.spans!.calls.wants(this.edge, this.op.name)
          : extras.deadline === undefined && !extras.isTraced && !this.tier.calls.mayRepeat(id)))
    );
  }

  private pick({ key }: Request): Endpoint {
    this.spec.key = key;
    return this.tier.servers[this.edge.balancer.pick(this.spec)]!;
  }

  /** A request shares the identity of its call, unless it has no idempotency key or passes on the `meta` of a delivery. */
  private identify(request: Request, identity: Identity, source: Request): void {
    const passed = identity === source.identity ? source.identity : undefined;
    if (this.policy.idempotencyKeys && !passed?.keyless && passed?.meta === undefined) {
      request.identity = identity;
      return;
    }
    const call = this.callOf(request, identity);
    request.withExtras().call = call;
    request.identifyAs(requestOf(this.edge, call, request.id, this.policy, undefined));
  }

  private queue(call: Call): void {
    this.tier.direct.queuedAt.add(this.edge);
    this.pool!.enter(new QueuedCall(this, call, this.tier.loop.now));
  }

  /** The call has got the slot of another one. The source of a client has meanwhile stood for other operations. */
  sendQueued(queued: QueuedCall): void {
    const { caller, source, key, sequence, value, tokens, identity } = queued.call;
    source.key = key;
    source.sequence = sequence;
    if (this.epoch !== this.tier.loop.epoch) this.openCell();
    this.send(caller, source, value, tokens, identity, queued);
  }

  private sent(request: Request, queued: QueuedCall | undefined): void {
    const { transport } = this.edge;
    this.edge.balancer.sent?.(request.server.id);
    if (queued === undefined) this.pool?.enter(request);
    else {
      request.withExtras().sentAt = request.dueAt;
      request.dueAt = queued.dueAt;
    }
    if (transport === undefined) return;
    const connection = (transport as ConnectionPool).borrow(request.server.id);
    if (connection === undefined) transport.acquire(this.promote(request));
    else request.withExtras().connection = connection;
  }

  private succeeded({ server, sentAt, extras }: Request): void {
    const { tier } = this;
    const { balancer } = this.edge;
    balancer.prefer?.(server.id);
    balancer.ended?.(server.id, tier.loop.now - sentAt, tier.loop.now);
    extras?.connection?.pool.giveBack(extras.connection);
    if (this.pool !== undefined) leavePool(tier.calls, this.edge);
  }

  /** The reply is no success, or a fault affects the caller. */
  private returnedOtherwise(request: Request): void {
    const { tier } = this;
    const outcome = request.outcome!;
    const isFailure = !outcome.ok && (outcome.status === 'failed' || outcome.status === 'unknown');
    if (isFailure && this.givesUpAtOnce && this.node.plain) {
      tier.network.delivered++;
      if (request.timeoutSeq >= 0) request.timeoutSeq = UNLISTED;
      this.giveUp(request, request.reply() as Response, outcome.failure?.kind ?? 'error');
      tier.recycle(request);
    } else {
      this.promote(request);
      tier.returned(request);
    }
  }

  /** The timeout of a direct call. */
  expire(request: Request): void {
    if (this.givesUpAtOnce && this.node.plain) {
      request.sender = this.tier.engineAt(this.from);
      this.giveUp(request, TIMED_OUT, 'timeout');
    } else this.tier.calls.timeouts.expire(this.promote(request));
  }

  /** Does what `Calls.failed` does with such a policy. An overloaded run consists of little else. */
  private giveUp(request: Request, failure: Response, cause: Cause): void {
    const { edge, flow, op } = this;
    const { calls } = this.tier;
    const { fallback } = this.policy;
    const { dueAt } = request;
    const caller = request.caller!;
    request.caller = undefined;
    if (cause === 'refused' || cause === 'timeout') calls.port.countFailure?.(edge, cause, this.timeout);
    edge.balancer.avoid?.(request.server.id);
    flow.attemptFailed(dueAt, reasonOf(failure, cause));
    calls.ledger.completed++;
    this.tier.visits?.resumed(undefined);
    if (fallback.kind === 'value') {
      flow.count(dueAt, 'fallbacks');
      flow.end(request, true);
      passResponse(caller, op, substituted(failure, fallback.value));
    } else {
      flow.failed(dueAt);
      calls.noteFailure(parentOf(caller.source), flow, op.name);
      passResponse(caller, op, failure);
    }
  }

  promote(request: Request): Attempt {
    const { dueAt, sentAt, extras } = request;
    const outgoing = extras?.call ?? this.callOf(request, request.identity);
    const operation = new Operation(this.edge, this.policy, outgoing, Infinity, ended, dueAt, this.flow);
    const attempt = new Attempt(operation, 0);
    operation.tries = 1;
    operation.last = attempt;
    operation.lastTarget = attempt.to = request.server.id;
    operation.firstId = attempt.id = request.id;
    attempt.sentAt = sentAt;
    attempt.endsAt = sentAt + this.timeout;
    attempt.isAtCallee = request.outcome === null;
    if (request.timeoutSeq >= 0) this.tier.direct.passTimeout(request, attempt);
    if (extras !== undefined) {
      attempt.connection = extras.connection;
      extras.connection?.attempts.push(attempt);
      extras.connection = extras.call = undefined;
    }
    this.tier.calls.waiting.add(attempt);
    request.sender = this.tier.engineAt(this.from);
    request.caller = undefined;
    return attempt;
  }

  /** Its caller is about to crash, and the call engine then ends it. */
  promoteQueued({ call, dueAt }: QueuedCall): void {
    const operation = new Operation(this.edge, this.policy, call, Infinity, ended, dueAt, this.flow);
    this.tier.calls.ledger.paused.add(operation);
  }

  private callOf(request: Request, identity: Identity | undefined): Call {
    return new Call(this, request.caller!, request.op, request.value, request.tokens, identity, request);
  }
}
