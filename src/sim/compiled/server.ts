/** The compiled side of one node. The lowering of each model says what the node does with a request. */

import type { Gauge } from '../../analysis/record/gauge.js';
import type { Json } from '../../kernel/json.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import type { Policy } from '../../model/policy.js';
import type { Edge } from '../calls/edge.js';
import { type Identity, joinTokens } from '../calls/identity.js';
import type { Response } from '../calls/outgoing.js';
import { requestOf } from '../calls/request.js';
import { BACKLOG_MAX } from '../world/guards.js';
import type { Reporter } from '../world/measures.js';
import type { Node } from '../world/node.js';
import { Call, ended } from './call.js';
import { mayBeDirect } from './direct.js';
import { type Caller, DEGRADED, OK, type Op, type Outcome, Request } from './request.js';
import type { Station } from './station.js';
import type { Endpoint, Tier } from './tier.js';

/** What a model does at one node. It lasts for the whole run; the state that a crash clears is `node.state`. */
export interface Behaviour {
  receive(request: Request): void;
  /** The request has been admitted after a wait for `Station.hold`, or else its `Station.work` is done. */
  proceed?(request: Request, isAdmitted: boolean): void;
  /** Whether the session or the seed of such a request can matter, here or further downstream. */
  needsIdentity(op: Op): boolean;
}

export class Server implements Endpoint {
  readonly id: NodeId;
  readonly behaviour: Behaviour;
  /** Counts the requests that reach the node. */
  private readonly gauge: Gauge;
  /** The edges to single nodes, by their id. */
  private readonly edges: Edge[] = [];
  /** What a balancer sees of the next direct call. */
  private readonly picked = { f: '', key: undefined as Json | undefined, value: null };
  private tasks = 0;
  private readonly identities: (boolean | undefined)[] = [];

  /**
   * @param free the unused requests of its group
   * @param lower is omitted for a client, which only calls
   */
  constructor(
    readonly tier: Tier,
    readonly node: Node,
    private readonly free: Request[] = [],
    lower?: (server: Server) => Behaviour,
  ) {
    this.id = node.id;
    this.gauge = tier.world.work.gaugeOf(node);
    this.behaviour = lower?.(this) as Behaviour;
  }

  // ---- the way of a request, in order

  /** Returns a request to this node, for the sender to complete. */
  take(op: Op, from: NodeId, id: number): Request {
    const request = this.free.pop() ?? new Request(this, op);
    request.server = this;
    request.op = op;
    request.from = from;
    request.id = id;
    return request;
  }

  /** Does what `World.deliver` does. */
  arrive(request: Request): void {
    const { tier, node } = this;
    const { world } = tier;
    if (!tier.delivers(request, request.from, node)) return;
    const count = world.nodes[request.from]!.group === node.group ? 0 : 1;
    const cell = this.gauge.current();
    cell.offered += count;
    cell.completed++;
    world.work.onArrival?.(node, count);
    if (
      node.listener !== undefined &&
      request.connection === undefined &&
      world.callers.handshakes.rejects(node, request.shared)
    )
      return;
    this.setAtCallee(request, true);
    if (request.deadline !== undefined) request.deadline += tier.loop.now;
    this.receive(request);
  }

  receive(request: Request): void {
    this.behaviour.receive(request);
  }

  proceed(request: Request, isAdmitted: boolean): void {
    this.behaviour.proceed!(request, isAdmitted);
  }

  /**
   * Calls another node on behalf of a request.
   *
   * @param identity that of the call, if the request has one
   */
  call(
    caller: Caller,
    source: Request,
    edge: Edge,
    op: Op,
    value: Json,
    identity: Identity | undefined,
    given?: Partial<Policy>,
  ): void {
    const { tier, picked } = this;
    const { calls } = tier;
    const tokens = source.tokens === undefined ? source.seen : joinTokens(source.tokens, source.seen);
    const policy = edge.with(given);
    const call = identity && new Call(caller, source, op, value, tokens, identity);
    const isPlain = source.deadline === undefined && source.tracedId === undefined;
    if (!isPlain || !mayBeDirect(edge, policy, source.depth + 1) || calls.mayRepeat(source.id)) {
      calls.call(edge, call ?? new Call(caller, source, op, value, tokens, undefined), ended, given);
      return;
    }
    picked.f = op.name;
    picked.key = source.key;
    const callee = tier.servers[edge.balancer.pick(picked)]!;
    const request = callee.take(op, this.id, calls.nextId++);
    request.key = source.key;
    request.value = value;
    request.sequence = source.sequence;
    request.depth = source.depth + 1;
    request.tokens = tokens;
    request.caller = caller;
    request.source = source;
    if (call !== undefined && callee.needsIdentity(op))
      request.identity = requestOf(edge, call, request.id, policy, undefined);
    request.call = call;
    tier.direct.begin(request, edge, policy);
    tier.transmit(this.id, callee.id, request);
  }

  /** Passes a request on unchanged, like `ctx.relay`. */
  relay(caller: Caller, request: Request, to: NodeId, given?: Partial<Policy>): void {
    this.edges[to] ??= this.tier.world.callers.edge(this.node, to, given);
    this.call(caller, request, this.edges[to], request.op, request.value, request.identity, given);
  }

  /** Releases what the request holds, and sends it back. */
  respond(request: Request, outcome: Outcome, value: Json): void {
    request.hold?.station.leave(request.hold);
    request.outcome = outcome;
    request.result = value;
    this.setAtCallee(request, false);
    this.tier.transmit(this.id, request.from, request);
  }

  /** The reply reaches the caller. */
  returned(request: Request): void {
    const { tier } = this;
    const { edge, outcome, source, seen } = request;
    if (!tier.delivers(request, this.id, tier.world.nodes[request.from]!)) return;
    const isOk = outcome === OK || outcome === DEGRADED;
    if (edge !== undefined && (isOk || (!outcome!.ok && outcome!.status === 'no'))) {
      tier.direct.succeed(request, edge);
      if (seen !== undefined)
        source!.seen = source!.seen === undefined ? seen : joinTokens(source!.seen, seen);
      if (isOk) request.caller!.succeeded(request);
      else request.caller!.ended(source!, request.op, request.reply() as Response);
    } else tier.calls.reply(request.from, request.reply());
    request.outcome = request.seen = request.hold = request.deadline = request.identity = undefined;
    this.free.push(request);
  }

  private setAtCallee(request: Request, isAtCallee: boolean): void {
    if (request.edge === undefined) this.tier.calls.setAtCallee(request, isAtCallee);
    else {
      request.isAtCallee = isAtCallee;
      request.connection?.server?.serving(isAtCallee);
    }
  }

  // ---- for the behaviour

  station(name: string): Station {
    return this.tier.world.stations.of(this.node, name) as Station;
  }

  /** Returns a faster `ctx.measure` for one plain measure. */
  measure(name: string): Reporter {
    return this.tier.world.measures.reporter(this.node.group.name, name);
  }

  later(delay: Duration, run: () => void): void {
    this.tier.world.later(this.node, delay, run);
  }

  isLate({ deadline }: Request): boolean {
    return deadline !== undefined && deadline <= this.tier.loop.now;
  }

  /** Counts what the general engine would run as processes, for the same guard. */
  addTasks(count: number): void {
    this.tasks += count;
    if (this.tasks > BACKLOG_MAX) this.tier.world.guard(this.tasks, 'tasks in progress on one node');
  }

  started(): void {
    this.tasks = 0;
    this.edges.length = 0;
  }

  /** Deriving an identity takes several hashes for each call, so only requests that need one get one. */
  needsIdentity(op: Op): boolean {
    const { identities } = this;
    const known = op.index < identities.length ? identities[op.index] : undefined;
    if (known !== undefined) return known;
    identities[op.index] = true; // for a cycle of calls
    identities[op.index] = this.behaviour.needsIdentity(op);
    return identities[op.index]!;
  }

  /** Whether a call to the group of this node needs an identity. A fallback may lead anywhere. */
  passesIdentity(callee: NodeId, op: Op): boolean {
    const { world, servers } = this.tier;
    const { name, members } = world.nodes[callee]!.group;
    return this.node.group.calls[name]?.fallback?.kind === 'call' || servers[members[0]!]!.needsIdentity(op);
  }
}
