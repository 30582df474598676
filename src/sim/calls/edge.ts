/**
 * An edge holds one caller's state for one callee: the call policy, the breaker and balancer, and the calls in
 * progress.
 *
 * The state is in the caller's memory, so a crash clears it. The three classes refer to each other: an attempt belongs
 * to an operation, an operation to an edge, and the edge's pool queues attempts.
 */

import type { Allowance } from '../../analysis/record/allowance.js';
import type { FlowRecorder } from '../../analysis/record/flow.js';
import { cached } from '../../kernel/cached.js';
import { hashOf, mix } from '../../kernel/hash.js';
import type { Json } from '../../kernel/json.js';
import type { Stream } from '../../kernel/random.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { DeclareEpisode } from '../../model/episode.js';
import type { NodeId, RequestSpec } from '../../model/message.js';
import type { Meter, MeterSpec } from '../../model/meter.js';
import type { Router } from '../../model/model.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Callee, Policy } from '../../model/policy.js';
import { Pauses } from './backoff.js';
import { type BalancePort, type Balancer, createBalancer, memberAfter } from './balance.js';
import { type Breaker, createBreaker } from './breaker.js';
import { type Budget, createBudget } from './budget.js';
import type { Transport } from './connection/transport.js';
import { isPooled, keepsTrying } from './connection.js';
import { POLICY_DEFAULTS, withTimeoutOfDeadline } from './defaults.js';
import { createEjector } from './eject.js';
import { createHedge, type Hedge } from './hedge.js';
import type { Tokens } from './identity.js';
import { KeyPools } from './limit/per-key.js';
import { chooserOf } from './limit/waiters.js';
import { createPool, type Pool } from './limit.js';
import { withLocality } from './locality.js';
import type { OutgoingRequest, Response } from './outgoing.js';
import { Pace } from './pace.js';
import { type Promotion, primaryBalancer, usesPrimary } from './primary.js';
import { withProgram } from './programs.js';
import { type NamePort, Resolver } from './resolve.js';
import { Throttle } from './throttle.js';

/** Converts durations between the caller's clock and virtual time. */
interface Clock {
  inVirtualTime(duration: Duration): Duration;
  onClock(duration: Duration): Duration;
}

export interface EdgePort {
  readonly caller: NodeId;
  readonly clock: Clock;
  readonly callee: Callee;
  /** Index of the caller in its group, from 0. */
  readonly place: number;
  /** The name of the callee's node group. If the callee spans several groups, this is the group of its first member. */
  readonly group: string;
  readonly members: readonly NodeId[];
  readonly promotions: readonly Promotion[];
  readonly kinds: OperationKinds;
  readonly keyClass: (key: Json | undefined) => string | undefined;
  /** The edge's own random stream, for jitter and balancing. */
  readonly stream: () => Stream;
  readonly router: () => Router;
  readonly now: () => number;
  readonly meter: (spec: MeterSpec) => Meter;
  /** Records the calls from the group of the caller to that of the callee. */
  readonly flow: FlowRecorder;
  /** The flow for each member, if the callee spans several groups. */
  readonly flows: ReadonlyMap<NodeId, FlowRecorder> | undefined;
  readonly onBreakerChange: () => void;
  readonly episode: DeclareEpisode;
  readonly retryAllowance: () => Allowance;
  readonly rankOf: BalancePort['rankOf'];
  /** Set if the callee is a name service. */
  readonly name?: NamePort<Edge> | undefined;
  /** If the callee was found by resolving a name, the edge to that name. */
  readonly via?: Edge | undefined;
  /** When the caller's process started. */
  readonly startedAt: Instant;
  readonly poolFor: (policy: Policy) => Edge['transport'];
}

/** A call of the compiled tier that waits for a slot of a pool. It has no attempt, and no limit on its wait. */
export interface Queued {
  send(): void;
}

export class Edge {
  readonly caller: NodeId;
  readonly clock: Clock;
  readonly callee: Callee;
  readonly group: string;
  /** The nodes that the caller knows. They change if the callee's group changes size. */
  members: readonly NodeId[];
  balancer: Balancer;
  /** Chooses the edge for each attempt, if the callee is a name service or was found through one. See also `resolveMembers`. */
  resolver: Resolver<Edge> | undefined;
  /** Whether the callee is a name service itself, and not a group to which the name resolves. */
  readonly isName: boolean;
  readonly flow: FlowRecorder;
  readonly flows: EdgePort['flows'];
  readonly breaker: Breaker | undefined;
  readonly budget: Budget | undefined;
  readonly hedge: Hedge | undefined;
  readonly pace: Pace | Throttle | undefined;
  /** Whether attempts must pass the gates in `calls.ts` before they start. */
  hasGates: boolean;
  readonly pool: Pool<Attempt | Queued> | undefined;
  readonly keyPools: KeyPools<Attempt> | undefined;
  /** Whether no breaker, budget, hedge, pace or pool applies, so that calls can skip all of them. */
  readonly isPlain: boolean;
  /** Set if attempts need a connection. */
  transport: Transport<Attempt, Operation> | undefined = undefined;
  /** False after the caller has crashed. */
  alive = true;
  private isOnSessions = false;
  /** Whether the caller learns of a change of the members only from a look-up. */
  private isHeadless = false;
  /** The members that the next look-up will return, if they have changed. */
  private listed: readonly NodeId[] | undefined = undefined;
  private stream: Stream | undefined = undefined;
  private readonly base: Policy;
  /** The policy from which the shared state was configured. */
  readonly shared: Policy;
  private given: Partial<Policy> | undefined;
  private merged: Policy;
  /** The last argument and result of {@link stepOf}. */
  private lastOperation: string | undefined = undefined;
  private lastStep = Number.NaN;

  /**
   * `stated` is the policy from the scenario file, and overrides `given`. `given` is the policy that the model passed
   * with its first call. Shared state such as the breaker is configured once, from these two policies.
   *
   * A port is several times as large as an edge, and is rarely needed again. The edge therefore does not keep it.
   */
  constructor(
    private readonly portOf: () => EdgePort,
    private readonly stated: Partial<Policy>,
    given: Partial<Policy> | undefined,
  ) {
    const port = portOf();
    this.stated = withProgram(stated);
    this.base = withDefaults(this.stated);
    const policy = given === undefined ? this.base : complete(given, this.stated);
    const { caller, group, members, place, router, promotions, kinds } = port;
    this.caller = caller;
    this.clock = port.clock;
    this.callee = port.callee;
    this.flow = port.flow;
    this.flows = port.flows;
    this.group = group;
    this.members = members;
    const balancing = {
      members,
      place,
      router,
      now: port.now,
      rankOf: port.rankOf,
      group,
      episode: port.episode,
      uniform: this.uniform.bind(this),
    };
    this.isName = port.name !== undefined;
    this.resolver = port.name ? this.resolverOf(policy, port.name) : port.via?.resolver;
    // A request uses the edge to a name service only if the name does not resolve, so this edge refuses all requests.
    if (port.name !== undefined) this.balancer = refusing(members[0]!);
    else if (!usesPrimary(policy.balance)) this.balancer = balancerOf(policy, balancing);
    else this.balancer = primaryBalancer(policy.balance, policy, { ...balancing, promotions, kinds });
    const { pace } = policy;
    if (pace.kind === 'throttle') this.pace = new Throttle(pace, port.now, balancing.uniform);
    else this.pace = pace.kind === 'none' ? undefined : new Pace(pace, port.now);
    const waitsForProbes = policy.breaker.kind !== 'none' && policy.breaker.wait === true;
    this.hasGates = waitsForProbes || this.pace !== undefined || this.balancer.isDown !== undefined;
    this.breaker = createBreaker(policy.breaker, port);
    this.budget = createBudget(policy.budget, port.retryAllowance);
    this.hedge = createHedge(policy.hedge);
    this.keyPools =
      policy.keyLimit.kind === 'none'
        ? undefined
        : new KeyPools(policy.keyLimit, port, chooserOf(policy.keyLimit, balancing.uniform));
    this.pool = createPool(policy.limit, balancing.uniform, port);
    this.isPlain = !(this.breaker || this.budget || this.hedge || this.pace || this.pool || this.keyPools);
    this.merged = policy;
    this.shared = policy;
    this.given = given;
  }

  /** Sends all requests on the connections of sessions, which stay open whatever the members or the name become. */
  useSessions(transport: Transport<Attempt, Operation>): void {
    this.transport = transport;
    this.isOnSessions = true;
    this.balancer = { pick: () => this.members[0]! };
    this.resolver = undefined;
    this.hasGates = this.pace !== undefined || this.breaker !== undefined;
  }

  /**
   * Reports that the members may change. A caller that keeps connections and has `resolve: on-connect` then treats the
   * group as a name with one address for each member, like a headless service of Kubernetes.
   */
  resolveMembers(): void {
    const { shared, group } = this;
    this.isHeadless = shared.resolve.kind === 'on-connect' && isPooled(shared.connection) && !this.isName;
    if (this.isHeadless)
      this.resolver ??= this.resolverOf(shared, {
        kind: 'cache',
        lookUp: () => ({ group, ttl: 0 }),
        edgeTo: () => this,
      });
  }

  private resolverOf({ resolve }: Policy, name: NamePort<Edge>): Resolver<Edge> {
    const { now, startedAt } = this.portOf();
    return new Resolver(resolve, name, { now, startedAt, uniform: () => this.uniform() });
  }

  /** A look-up has returned this callee. */
  resolved(): void {
    if (this.listed !== undefined) this.replaceMembers(this.listed);
    this.listed = undefined;
  }

  setMembers(members: readonly NodeId[]): void {
    if (this.isOnSessions) return;
    if (this.isHeadless) this.listed = members;
    else this.replaceMembers(members);
  }

  /** If there are no members, calls are refused at once. */
  private replaceMembers(members: readonly NodeId[]): void {
    const port = this.portOf();
    const { shared, balancer } = this;
    const balancing = { ...port, members, uniform: () => this.uniform() };
    this.members = members.length === 0 ? port.members.slice(0, 1) : members;
    this.balancer = succeedBalancer(
      balancer,
      members.length === 0 ? refusing(this.members[0]!) : balancerOf(shared, balancing),
      members,
    );
    this.hasGates ||= members.length === 0;
  }

  /** The edge on which a request travels. It differs from this edge only if the callee is a name. */
  carrying(request: RequestSpec): Edge {
    return this.resolver === undefined ? this : (this.resolver.edgeFor(request) ?? this.portOf().via ?? this);
  }

  /** Reports a successful attempt to the policies that adapt. */
  succeeded(attempt: Attempt, now: Instant): void {
    const { operation, period, sentAt } = attempt;
    const { breaker } = operation.policy;
    this.breaker?.ended(period, breaker.kind === 'none' || now - sentAt < breaker.slow, now);
    this.pace?.ended(undefined);
    this.pool?.adapt?.(attempt, now - sentAt);
    this.hedge?.recordLatency(now - firstOf(operation).sentAt);
    this.budget?.succeeded(operation.retries?.paid ?? 0);
  }

  /** Returns a uniform random number in [0, 1). */
  uniform(): number {
    this.stream ??= this.portOf().stream();
    return this.stream();
  }

  /** Returns a number that identifies the callee and an operation. It is mixed into the identities of calls. */
  stepOf(f: string): number {
    if (f !== this.lastOperation) {
      this.lastOperation = f;
      this.lastStep = mix(hashOf(this.group), hashOf(f));
    }
    return this.lastStep;
  }

  /** Returns the policy for a call that overrides some of the edge's settings. */
  with(given: Partial<Policy> | undefined): Policy {
    if (given === undefined) return this.base;
    if (given !== this.given) {
      if (!hasSameFields(given, this.given)) this.merged = complete(given, this.stated);
      // The first call may have been one without a connection, such as a health check.
      if (isPooled(this.merged.connection) && !this.isName)
        this.transport ??= this.portOf().poolFor(this.merged);
      this.given = given;
    }
    return this.merged;
  }
}

/** Models often write the same policy as a new literal for each call. */
function hasSameFields(a: Readonly<Record<string, unknown>>, b: typeof a | undefined): boolean {
  if (b === undefined) return false;
  for (const key in a) if (a[key] !== b[key]) return false;
  for (const key in b) if (!(key in a)) return false;
  return true;
}

const balancerOf = (policy: Policy, port: BalancePort): Balancer =>
  withLocality(
    policy.balance.kind === 'by-key' || policy.balance.kind === 'weighted'
      ? POLICY_DEFAULTS.prefer
      : policy.prefer,
    port,
    (members) => {
      const own = members === port.members ? port : { ...port, members };
      return withHealth(createBalancer(policy.balance as never, own), policy, own);
    },
  );

/** A call in progress, with all its attempts. */
export class Operation {
  /** Number of attempts, without hedged requests. */
  tries = 0;
  hedges = 0;

  over = false;
  /** The error of an earlier attempt that may have taken effect, if there was such an attempt. */
  unknownOutcome: Pick<Response, 'error' | 'code'> | undefined = undefined;
  /**
   * Retry state, created at the first failure. `scheduled` counts hedged requests that have not been sent yet.
   * `givenUp` means that no more attempts are made, although the fallback may still run. `paid` is the amount that the
   * last retry took from the retry budget.
   */
  retries: { pauses: Pauses; scheduled: number; givenUp: boolean; paid: number } | undefined = undefined;

  /** The session tokens that failed attempts returned. */
  tokens: Tokens | undefined = undefined;
  /** The member called last; -1 if none. */
  lastTarget: NodeId = -1;
  /** The member that received the first request. It is -1 until the operation is retried or hedged. */
  firstTarget: NodeId = -1;
  /** The id of the first request that was sent; 0 if none. */
  firstId = 0;
  /** If this operation is a fallback, the failed operation that it replaces. */
  insteadOf: Operation | undefined = undefined;
  /** The last attempt in progress; attempts form a linked list. */
  last: Attempt | undefined = undefined;
  /** Data that the tracing observer attaches, if there is an observer. */
  traced: unknown = undefined;

  constructor(
    /** If the callee is a name, a retry may resolve it again and move to another edge. */
    public edge: Edge,
    readonly policy: Policy,
    readonly outgoing: OutgoingRequest,
    readonly until: Instant,
    readonly onResponse: (response: Response, operation: Operation) => void,
    readonly dueAt: Instant,
    /** Where the call is recorded. A probe of a connection is not. */
    public flow: FlowRecorder | undefined,
  ) {}
}

/** One attempt of an operation. */
export class Attempt {
  /** The previous attempt in progress. */
  before: Attempt | undefined = undefined;
  /** The id of the request whose reply the attempt waits for. Each redirect changes the id. */
  id = 0;
  to: NodeId = -1;
  /** When it began to wait for a slot or a connection. Only a pool with `keepTrying` needs this. */
  waitsSince: Instant | undefined = undefined;
  sentAt: Instant = -0;
  endsAt: Instant = -0;
  /** The payload of the event that has been scheduled for the attempt's timeout. It lets go of an attempt that is over. */
  armed: { attempt: Attempt | undefined } | undefined = undefined;
  hops = 0;
  /** Whether the callee has started work on this attempt. If so, no other attempt of the operation is in progress. */
  begun = false;
  /** Whether the callee has received the request and has not responded yet. */
  isAtCallee = false;
  /** Whether the request has not been sent yet, because its connection is not open. */
  isConnecting = false;
  /** The connection that the edge's transport has assigned. */
  connection: unknown = undefined;
  over = false;
  /** Data that the tracing observer attaches, if there is an observer. */
  traced: unknown = undefined;

  constructor(
    readonly operation: Operation,
    /** The number of state changes of the circuit breaker before the attempt began. */
    readonly period: number,
  ) {}
}

export function add(operation: Operation, attempt: Attempt): void {
  attempt.before = operation.last;
  operation.last = attempt;
}

/** Removes an attempt that has ended; harmless if it was removed before. */
export function remove(operation: Operation, attempt: Attempt): void {
  if (operation.last === attempt) operation.last = attempt.before;
  else
    for (let each = operation.last; each !== undefined; each = each.before)
      if (each.before === attempt) each.before = attempt.before;
}

/** Looks the name up again before a retry, unless a hedged request is still in progress. */
export function resolveAgain(operation: Operation): void {
  const edge =
    operation.last === undefined ? operation.edge.carrying(operation.outgoing.request) : operation.edge;
  if (edge !== operation.edge) Object.assign(operation, { edge, lastTarget: -1, firstTarget: -1 });
}

/** The first attempt in progress; there must be one. */
export function firstOf({ last }: Operation): Attempt {
  let first = last!;
  while (first.before !== undefined) first = first.before;
  return first;
}

/** All attempts in progress, as a copy that stays valid when they end. */
export function underWay({ last }: Operation): readonly Attempt[] {
  const all: Attempt[] = [];
  for (let each = last; each !== undefined; each = each.before) all.push(each);
  return all;
}

/**
 * Builds a full policy without an object spread, which would give each policy its own V8 hidden class and slow down
 * every access.
 */
const complete = (given: Partial<Policy> | undefined, stated: Partial<Policy>): Policy =>
  Object.assign({}, POLICY_DEFAULTS, withTimeoutOfDeadline({ ...(given && withProgram(given)), ...stated }));

const withDefaults = cached((stated: Partial<Policy>) => complete(undefined, stated));

// Load balancing over a group that changes size. Each change replaces the balancer with a new one.

interface Changing extends Balancer {
  /** The number of attempts in progress at each node, and the node that responded last. */
  readonly passedOn?: { readonly pending: Map<NodeId, number>; preferred: NodeId | undefined };
}

/** Passes the pending requests and a sticky caller's node on to the new balancer. Ejections are forgotten. */
function succeedBalancer(old: Changing, next: Balancer, members: readonly NodeId[]): Changing {
  const known = old.passedOn ?? { pending: new Map<NodeId, number>(), preferred: undefined };
  const { pending, preferred } = known;
  if (preferred !== undefined && members.includes(preferred)) next.prefer?.(preferred);
  for (const [node, count] of pending) for (let i = 0; i < count; i++) next.sent?.(node);
  const { sent, ended, prefer } = next;
  const counting: Partial<Balancer> = {
    sent(to) {
      pending.set(to, (pending.get(to) ?? 0) + 1);
      sent?.call(next, to);
    },
    ended(by, latency, now) {
      pending.set(by, pending.get(by)! - 1);
      ended?.call(next, by, latency, now);
    },
  };
  const remembering: Partial<Balancer> = {
    prefer(member) {
      known.preferred = member;
      prefer?.call(next, member);
    },
  };
  // Track pending requests and the last responder only if the balancer uses them. While the group is empty, keep
  // tracking what the old balancer used.
  const needs = (method: keyof Balancer) => (next[method] ?? (old.passedOn && old[method])) !== undefined;
  // A copy would lack the methods of a class.
  return Object.assign(next, { passedOn: known }, needs('sent') && counting, needs('prefer') && remembering);
}

/** The balancer for a caller that has no node to call. It reports that the callee is down. */
const refusing = (any: NodeId): Balancer => ({ pick: () => any, isDown: () => true, isFinal: true });

/**
 * Makes a balancer skip members that are ejected, or that refused a connection (`reconnect`).
 *
 * gRPC, "Connection Backoff Protocol". A real client reconnects in the background. Here the first request after the
 * pause tries the connection, and moves on to another member if it is refused.
 */
function withHealth(inner: Balancer, policy: Policy, port: BalancePort): Balancer {
  const { eject, connection } = policy;
  // A pool that keeps trying makes the pauses itself, and its requests wait for them.
  const { reconnect } = keepsTrying(connection) ? POLICY_DEFAULTS : policy;
  if (eject.kind === 'none' && reconnect.kind === 'none') return inner;
  const { members, now } = port;
  const ejector = createEjector(eject, port);
  const down = new Map<NodeId, { readonly pauses: Pauses; until: Instant }>();
  const isOut = (member: NodeId): boolean =>
    (down.get(member)?.until ?? 0) > now() || ejector?.isOut(member) === true;
  const isDown = (): boolean => members.every(isOut);
  const usableFrom = (first: NodeId): NodeId => {
    let member = first;
    for (let i = 0; i < members.length && isOut(member); i++) member = memberAfter(members, member);
    return member;
  };
  const pick: Balancer['pick'] = (request) => {
    // Let the balancer pick again, to spread the load. If it finds no usable member, take the next one in the list.
    let member = inner.pick(request);
    for (let i = 1; i < members.length && isOut(member); i++) member = inner.pick(request);
    return usableFrom(member);
  };
  return {
    ...inner,
    ...(!inner.isFinal && { next: (member) => usableFrom(memberAfter(members, member)) }),
    isFinal: true,
    pick,
    isDown,
    prefer(member) {
      down.delete(member);
      ejector?.ended(member, true);
      inner.prefer?.(member);
    },
    failed(member, cause, request, sentAt) {
      inner.failed?.(member, cause, request, sentAt);
      if (cause !== 'refused' || reconnect.kind === 'none') {
        if (cause !== 'timeout') down.delete(member);
        ejector?.ended(member, false);
        return undefined;
      }
      const state = down.get(member) ?? { pauses: new Pauses(reconnect, port), until: now() };
      down.set(member, state);
      // Skip the reconnection attempts that were due since the last request, because they would have been refused too.
      while (state.until <= now()) state.until += Math.max(MILLISECOND, state.pauses.next());
      return isDown() ? undefined : pick(request);
    },
  };
}
