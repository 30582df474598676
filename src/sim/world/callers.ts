/**
 * Calls between nodes: the state of each caller, and the data that accompanies requests and responses.
 *
 * Connects the call engine to the models, so that models need not handle sessions, tokens or deadlines.
 */

import { breakerLevelOf } from '../../analysis/record/time-series.js';
import type { FailedCalls } from '../../analysis/run-record.js';
import { put, withField } from '../../kernel/collect.js';
import { invariant } from '../../kernel/invariant.js';
import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import { needsEqualReplies } from '../../model/extensions.js';
import type {
  Failure,
  Message,
  NodeId,
  Ping,
  Received,
  Reply,
  Request,
  RequestSpec,
} from '../../model/message.js';
import type { Callee, Policy } from '../../model/policy.js';
import type { Call } from '../../model/process.js';
import { Calls } from '../calls/calls.js';
import { balanceFor } from '../calls/defaults.js';
import { Edge, type Operation } from '../calls/edge.js';
import { REFUSED } from '../calls/engine.js';
import { type Identity, joinTokens, type Tokens } from '../calls/identity.js';
import type { OutgoingRequest, Response } from '../calls/outgoing.js';
import { BEGUN, CANCEL, HANDSHAKE } from '../calls/request.js';
import type { WorldCore } from './core.js';
import { EqualReplies } from './equal-replies.js';
import { FailedCallCounts } from './failed-calls.js';
import { handlerOf } from './handlers.js';
import { Handshakes } from './handshakes.js';
import { namePort, rankOf } from './names.js';
import { type Group, type Node, ownSession, refusesConnections, releaseHeld } from './node.js';
import type { ProgramHooks } from './program-hooks.js';
import type { Work } from './work.js';

/** What calls need from the world. */
type CallersPort = Pick<
  WorldCore,
  | 'kernel'
  | 'kinds'
  | 'guard'
  | 'keyClasses'
  | 'nodes'
  | 'groups'
  | 'spans'
  | 'storedValues'
  | 'meters'
  | 'episodes'
  | 'recorder'
  | 'stream'
  | 'send'
  | 'sendToSelfLater'
  | 'callback'
  | 'asNode'
  | 'topology'
  | 'network'
  | 'later'
> & { readonly work: Work };

const NOT_STATED: Partial<Policy> = {};

const hasEndpoints = (group: Group | undefined): boolean =>
  group?.changes !== undefined || group?.restarts?.hasEndpoints === true;

export class Callers {
  readonly calls: Calls;
  drivers: Pick<ProgramHooks, 'drives'> | undefined = undefined;
  /** Tokens received while a request was processed, kept until its response is sent. */
  readonly seen = new Map<number, Tokens>();
  /** How to stop the work for a request that may be cancelled. */
  private readonly undo = new Map<number, { readonly node: Node; readonly stop: () => void }[]>();

  private readonly following = new Map<Group, Set<Edge>>();

  /** Created by the first call to a group that needs it. */
  private equalReplies: EqualReplies | undefined = undefined;

  readonly handshakes: Handshakes;

  readonly failedCalls: FailedCallCounts;

  constructor(private readonly world: CallersPort) {
    const { kernel, nodes } = world;
    this.failedCalls = new FailedCallCounts(world.recorder);
    this.calls = new Calls({
      kernel,
      kinds: world.kinds,
      guard: (count, what) => world.guard(count, what),
      send: (from, to, message) => {
        if (this.equalReplies?.multicast(from, to, message) === true) return;
        if (this.drivers?.drives(from, to, message) !== true) world.send(from, to, message);
      },
      run: (node, run) => world.callback(nodes[node]!, run),
      count: (node, what) => nodes[node]!.ctx.count(what),
      countFailure: this.countFailure.bind(this),
      countDeferred: (callee, operation, pause) => world.recorder.deferred.add(callee, operation, pause),
      abandoned: (id) => world.network.transfers?.abandon(id),
      name: (node) => nodes[node]!.name,
      canRespond: (node) =>
        nodes[node] !== undefined && handlerOf(nodes[node]!.group, 'request') !== undefined,
      edge: (node, group) => this.edge(nodes[node]!, world.groups.get(group)!.members, undefined),
      keepTokens: (request, tokens) => this.seen.set(request, joinTokens(this.seen.get(request), tokens)!),
      spans: world.spans?.calls,
    });
    this.handshakes = new Handshakes(world, this.calls, this.refuse.bind(this));
  }

  /**
   * Returns the node's state for calls to this callee, and creates it on the first call. With `isPlain`, the policy in
   * the scenario does not apply.
   */
  edge(node: Node, to: Callee, given: Partial<Policy> | undefined, isPlain = false): Edge {
    if (node.lastEdge?.callee !== to)
      node.lastEdge = node.edges.get(to) ?? this.addEdge(node, to, given, isPlain);
    return node.lastEdge;
  }

  /** If the callee was found by resolving a name, `via` is the edge to that name, and the name's policy applies. */
  private addEdge(
    node: Node,
    to: Callee,
    given: Partial<Policy> | undefined,
    isPlain: boolean,
    via?: Edge,
  ): Edge {
    const { world } = this;
    const members = typeof to === 'number' ? [to] : to;
    const first = world.nodes[members[0]!];
    if (first === undefined)
      throw new Error(`${node.name} made a call to an empty or nonexistent set of nodes`);
    const { name: group, model, promotions } = first.group;
    const stated = (isPlain ? undefined : node.group.calls[via?.group ?? group]) ?? NOT_STATED;
    const all = first.group.members;
    const isWholeGroup =
      members === all || (members.length === all.length && members.every((id, i) => id === all[i]));
    const balance =
      isWholeGroup && given?.balance === undefined
        ? balanceFor(model, { params: first.ctx.params, count: all.length })
        : undefined;
    const isOneGroup = isWholeGroup || members.every((id) => world.nodes[id]?.group === first.group);

    const edge: Edge = new Edge(
      () => ({
        caller: node.id,
        clock: node.clock,
        callee: to,
        place: node.ctx.self - node.group.members[0]!,
        group,
        members,
        // A caller that addresses single nodes, such as a load balancer, has already chosen the node.
        promotions: members.length < all.length ? [] : promotions,
        kinds: world.kinds,
        keyClass: world.keyClasses.of,
        stream: () => world.stream(`calls/${node.name}/${group}`),
        router() {
          const router = model?.router?.(first.ctx);
          invariant(router !== undefined, `the model of ${group} has a router for balancing by key`);
          return router;
        },
        now: () => world.kernel.now,
        rankOf: (member, level) => rankOf(world, node, world.nodes[member]!, level),
        name: namePort(world, node.id, first.group, (address) =>
          this.addEdge(node, address, given, isPlain, edge),
        ),
        via,
        startedAt: node.startedAt,
        flow: world.recorder.flow('edge', node.group.name, group),
        flows: isOneGroup
          ? undefined
          : new Map(
              members.map((id) => [
                id,
                world.recorder.flow('edge', node.group.name, world.nodes[id]?.group.name ?? group),
              ]),
            ),
        onBreakerChange: () => this.recordBreakers(node, group),
        episode: (spec) => world.episodes.declare(node.group.name, spec, node),
        retryAllowance: () => world.recorder.allowance(node.name, `retry budget to ${group}`, first.id),
        poolFor: (policy) => this.handshakes.poolFor(edge, policy, first),
        // Give each edge its own meter, because a proxy has a separate connection pool for each member of the group.
        meter: (spec) =>
          world.meters.of(node, spec, [...node.edges.values()].filter((each) => each.group === group).length),
      }),
      balance === undefined ? stated : { balance, ...stated },
      given,
    );
    if (!edge.isName) edge.transport = this.handshakes.poolFor(edge, edge.shared, first);
    if (needsEqualReplies.of(model)) this.equalReplies ??= new EqualReplies(world);
    node.edges.set(to, edge);
    if (edge.breaker !== undefined) this.recordBreakers(node, group);
    if (typeof to !== 'number') this.follow(edge, to);
    return edge;
  }

  private recordBreakers(node: Node, group: string): void {
    const own = [...node.edges.values()].filter((edge) => edge.group === group && edge.breaker !== undefined);
    const open = own.filter(({ alive, breaker }) => alive && !breaker!.isClosed());
    this.world.recorder.level(node.name, breakerLevelOf(group), open.length / Math.max(1, own.length));
  }

  /** Keeps the members of an edge up to date if some of them belong to a group whose nodes come and go. */
  private follow(edge: Edge, callee: readonly NodeId[]): void {
    const { nodes } = this.world;
    const first = nodes[callee[0]!]!.group;
    if (callee === first.members && !hasEndpoints(first)) return;
    const groups = new Set(callee.flatMap((id) => (hasEndpoints(nodes[id]?.group) ? nodes[id]!.group : [])));
    for (const group of groups)
      (this.following.get(group) ?? put(this.following, group, new Set<Edge>())).add(edge);
    const isComplete = () => callee.every((id) => nodes[id]!.isListed && !nodes[id]!.group.changes);
    if (groups.size > 0) edge.resolveMembers();
    if (groups.size > 0 && !isComplete()) this.relist(edge);
  }

  countFailure({ caller: node, group: callee }: Edge, cause: FailedCalls['cause'], timeout: number): void {
    const caller = this.world.nodes[node]!.group.name;
    this.failedCalls.add(caller, callee, cause, timeout);
  }

  /** Callers have learned that nodes of the group have come or gone. */
  listingChanged(group: Group): void {
    const edges = this.following.get(group);
    for (const edge of edges ?? [])
      if (edge.alive) this.relist(edge);
      else edges!.delete(edge);
  }

  private relist(edge: Edge): void {
    const listed = (edge.callee as readonly NodeId[]).filter((id) => this.world.nodes[id]!.isListed);
    edge.setMembers(listed);
  }

  /** Starts a call, optionally on behalf of an incoming request. */
  call(
    edge: Edge,
    { request: spec, policy }: Call,
    identity: Identity,
    request: Request | undefined,
    onResponse: (response: Response) => void,
  ): Operation {
    return this.calls.call(edge, this.outgoingOf(edge, spec, identity, request), onResponse, policy);
  }

  /** Builds an outgoing request. It inherits tokens, priority and deadline from the incoming request that caused it. */
  private outgoingOf(
    edge: Edge,
    spec: RequestSpec,
    identity: Identity,
    request: Request | undefined,
  ): OutgoingRequest {
    const { session, sequence, operationSeed } = identity;
    const seen = request === undefined || this.seen.size === 0 ? undefined : this.seen.get(request.id);
    return {
      request: spec,
      session,
      sequence,
      operationSeed,
      tokens: joinTokens(request?.tokens, seen),
      priority: request?.priority,
      parent: request?.id,
      depth: request === undefined ? 0 : (request.depth ?? 0) + 1,
      until: request?.until ?? Infinity,
      // Requests forwarded within a group always keep their idempotency key, because the members can detect duplicates
      // without the client's help.
      cameWithKey:
        identity === request && request.from !== edge.caller
          ? !request.keyless || edge.group === this.world.nodes[edge.caller]!.group.name
          : undefined,
    };
  }

  /** Forwards a request unchanged, and relays the callee's response. */
  forward(node: Node, request: Request, to: Callee, policy: Partial<Policy> | undefined): void {
    const edge = this.edge(node, to, policy);
    const outgoing = this.outgoingOf(edge, request, request, request);
    const operation = this.calls.call(edge, outgoing, this.forwarded, policy);
    if (request.revocable !== undefined)
      this.mayStop(node, request, this.calls.abandon.bind(this.calls, operation));
  }

  private readonly forwarded = this.passOn.bind(this);

  private passOn(response: Response, { edge, outgoing }: Operation): void {
    const node = this.world.nodes[edge.caller]!;
    const request = outgoing.request as Request;
    const { status, value, error, degraded, failure, meta, code } = response;
    // Do not pass on connection errors: the caller's connection to this node is intact even if the onward connection
    // failed.
    const isPassed = failure !== undefined && failure.kind !== 'refused' && failure.kind !== 'reset';
    const details = isPassed ? { failure, meta, code } : (meta ?? code) && { meta, code };
    // The response of a fallback still has the error that it replaces.
    if (degraded)
      this.respond(node, request, status, value, undefined, undefined, degraded, meta && { meta });
    else this.respond(node, request, status, value, error, undefined, undefined, details);
  }

  /** Sends a request without waiting for a response. */
  notify(node: Node, to: Callee, request: RequestSpec): void {
    const session = ownSession(node.id, node.taken.sessions++);
    this.calls.notify(this.edge(node, to, undefined), request, session);
  }

  /**
   * Sends a response, with the tokens received while handling the request. `where` holds the details of a redirect or a
   * failure.
   */
  respond(
    node: Node,
    request: Request,
    status: Reply['status'],
    value: Json,
    error?: string,
    token?: Json,
    degraded?: true,
    where?: Pick<Reply, 'to' | 'routing' | 'failure' | 'meta' | 'code'>,
  ): void {
    const { id, duplicated } = request;
    this.calls.setAtCallee(request, false);
    let tokens: Tokens | undefined;
    if (this.seen.size > 0) {
      tokens = this.seen.get(id);
      this.seen.delete(id);
    }
    if (token !== undefined) tokens = withField(tokens, node.group.name, token);
    if (request.revocable !== undefined) this.undo.delete(id);
    this.world.work.responded(node, request, status, error);
    const { onRead } = node.group;
    if (onRead !== undefined && status === 'ok' && request.f === 'read')
      onRead(node.name, request.key ?? null, value);
    if (node.held !== undefined) releaseHeld(node, id, 'finished');
    this.world.storedValues?.of(node.group.name)?.responded(request, status, value);
    // Every reply has all fields, so that the code that reads replies sees only one V8 hidden class.
    const reply = {
      kind: 'reply',
      from: node.id,
      id,
      status,
      value,
      error,
      tokens,
      degraded,
      duplicated,
      to: where?.to,
      routing: where?.routing,
      failure: where?.failure,
      meta: where?.meta,
      code: where?.code,
    };
    this.world.send(node.id, request.from, reply);
  }

  /** Prepares a request for its handler, by converting its remaining time to a deadline on this node's clock. */
  received(node: Node, request: Request): Request {
    this.world.work.received(node, request);
    const { left } = request;
    this.calls.setAtCallee(request, true);
    if (left === undefined) return request;
    return { ...request, until: this.world.kernel.now + node.clock.inVirtualTime(left) };
  }

  /** Handles a message that belongs to the call engine. Returns false for any other message. */
  receive(node: Node, message: Message): boolean {
    switch (message.kind) {
      case 'reply': {
        const reply = message as Received<Reply>;
        if (this.equalReplies?.awaitsMore(this.calls.attemptOf(node.id, reply.id), reply) !== true)
          this.calls.reply(node.id, reply);
        return true;
      }
      case HANDSHAKE:
        if (refusesConnections(node)) this.refuse(node, message as Request, REFUSED, { kind: 'refused' });
        else this.respond(node, message as Request, 'ok', null);
        return true;
      case 'ping':
        node.ctx.send((message as Received<Ping>).from, { ...message, kind: 'pong' });
        return true;
      case CANCEL:
        this.cancelled(node, (message as Message & { readonly id: number }).id);
        return true;
      case BEGUN:
        this.calls.started(node.id, (message as Message & { readonly id: number }).id);
        return true;
      default:
        return this.handshakes.receive(node, message);
    }
  }

  /** Rejects a request without running a handler, because the node is down or a fault makes it fail. */
  refuse(node: Node, request: Request, error: string, failure: Failure): void {
    const { id, from, duplicated } = request;
    this.calls.setAtCallee(request, false);
    if (failure.kind !== 'refused' && failure.kind !== 'reset')
      this.world.work.responded(node, request, 'fail', error);
    else this.world.work.held?.release(id);
    if (failure.kind === 'reset') this.world.work.wasReset(node, request);
    const status = failure.kind === 'reset' ? 'unknown' : 'fail';
    const code = failure.kind === 'refused' ? 'refused' : undefined;
    const refusal = {
      kind: 'reply',
      from: node.id,
      id,
      status,
      value: null,
      error,
      tokens: undefined,
      degraded: undefined,
      duplicated,
      to: undefined,
      routing: undefined,
      failure,
      meta: undefined,
      code,
    };
    this.world.send(node.id, from, refusal);
  }

  /** The time at which a caller stops waiting for this message, or 0 if none waits. */
  awaitedUntil(from: NodeId, to: NodeId, message: Message): Instant {
    const { kind, id } = message as Request | Reply;
    if (kind !== 'request' && kind !== 'reply') return this.handshakes.awaitedUntil(message);
    return this.calls.attemptOf(kind === 'request' ? from : to, id)?.endsAt ?? 0;
  }

  /** Registers how to stop the work for a request, in case it is cancelled. */
  mayStop(node: Node, request: Request, stop: () => void): void {
    if (request.revocable === undefined) return;
    const steps = this.undo.get(request.id);
    if (steps === undefined) this.undo.set(request.id, [{ node, stop }]);
    else steps.push({ node, stop });
  }

  /** A request was cancelled by its sender. */
  private cancelled(node: Node, id: number): void {
    const steps = this.undo.get(id);
    if (steps === undefined) return;
    this.undo.delete(id);
    this.seen.delete(id);
    // Stop only this node's work. Other nodes to which the request was forwarded are not affected.
    for (const step of steps) if (step.node === node) step.stop();
    if (steps.some((step) => step.node === node)) this.world.work.held?.release(id);
    this.world.spans?.requests.cancelled(node, id);
  }

  /** Notifies the sender that work on a request has begun, so that the sender can cancel its other attempts. */
  begun(node: Node, { id, from, revocable }: Request): void {
    if (revocable === 'on-start') this.world.send(node.id, from, { kind: BEGUN, id } as Message);
  }

  /** Number of calls that wait for a response, and of requests that can still be cancelled. */
  held(): { readonly underWay: number; readonly revocable: number } {
    return { underWay: this.calls.underWay, revocable: this.undo.size };
  }

  crash(node: Node): void {
    this.calls.carrier?.direct.crashed(node.id);
    if (node.listener !== undefined) this.handshakes.crashed(node);
    if (node.edges.size === 0) return;
    this.calls.crash(node.edges.values());
    for (const { breaker, group } of node.edges.values())
      if (breaker !== undefined) this.recordBreakers(node, group);
    node.edges.clear();
    node.lastEdge = undefined;
  }
}
