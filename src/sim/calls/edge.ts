/**
 * The state of one caller for one callee: the policy, and what it has learnt from earlier calls.
 *
 * Kept in the caller's memory, so that a crash clears it.
 */
import { cached } from '../../kernel/cached.js';
import type { Stream } from '../../kernel/random.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Router } from '../../model/model.js';
import type { Callee, Policy } from '../../model/policy.js';
import { type Balancer, createBalancer } from './balance.js';
import { type Breaker, createBreaker } from './breaker.js';
import { type Budget, createBudget } from './budget.js';
import { POLICY_DEFAULTS } from './defaults.js';
import { withHealth } from './health.js';
import { createHedge, type Hedge } from './hedge.js';
import { hashOf } from './identity.js';
import { createPool, type Pool } from './limit.js';
import type { Attempt } from './operation.js';
import { Pace } from './pace.js';
import { withProgram } from './programs.js';
import { Throttle } from './throttle.js';

/** Converts durations between the caller's clock and virtual time. */
interface Clock {
  inVirtualTime(duration: Duration): Duration;
  onClock(duration: Duration): Duration;
}

export interface EdgePort {
  readonly asker: NodeId;
  readonly clock: Clock;
  readonly callee: Callee;
  /** Index of the caller in its group, from 0. */
  readonly place: number;
  /** Node group of the callee; of the first member, if there are several. */
  readonly group: string;
  readonly members: readonly NodeId[];
  /** The edge's own random stream, for jitter and balancing. */
  readonly stream: () => Stream;
  readonly router: () => Router;
  readonly now: () => number;
}

export class Edge {
  readonly asker: NodeId;
  readonly clock: Clock;
  readonly callee: Callee;
  readonly group: string;
  readonly members: readonly NodeId[];
  /** Distinguishes calls to this callee from those to others, for their identities. */
  readonly step: number;
  readonly balancer: Balancer;
  readonly breaker: Breaker | undefined;
  readonly budget: Budget | undefined;
  readonly hedge: Hedge | undefined;
  readonly pace: Pace | Throttle | undefined;
  /** Whether attempts must pass `gates.ts`. */
  readonly hasGates: boolean;
  readonly pool: Pool<Attempt> | undefined;
  /** False after the caller has crashed. */
  alive = true;
  private stream: Stream | undefined = undefined;
  private readonly base: Policy;
  private given: Partial<Policy> | undefined;
  private merged: Policy;

  /**
   * `stated`: policy in the scenario, which takes precedence. `given`: policy of the first call, which determines
   * everything that applies to the callee as a whole.
   */
  constructor(
    private readonly port: EdgePort,
    private readonly stated: Partial<Policy>,
    given: Partial<Policy> | undefined,
  ) {
    this.stated = withProgram(stated);
    this.base = withDefaults(this.stated);
    const policy = given === undefined ? this.base : complete(given, this.stated);
    const { asker, group, members, place, router } = port;
    this.asker = asker;
    this.clock = port.clock;
    this.callee = port.callee;
    this.group = group;
    this.members = members;
    this.step = hashOf(group);
    const balancing = { members, place, router, now: port.now, uniform: () => this.uniform() };
    this.balancer = withHealth(createBalancer(policy.balance, balancing), policy, balancing);
    const { pace } = policy;
    if (pace.kind === 'throttle') this.pace = new Throttle(pace, port.now, balancing.uniform);
    else this.pace = pace.kind === 'none' ? undefined : new Pace(pace, port.now);
    const waitsForProbes = policy.breaker.kind !== 'none' && policy.breaker.wait === true;
    this.hasGates = waitsForProbes || this.pace !== undefined || this.balancer.isDown !== undefined;
    this.breaker = createBreaker(policy.breaker);
    this.budget = createBudget(policy.budget);
    this.hedge = createHedge(policy.hedge);
    this.pool = createPool(policy.limit, balancing.uniform);
    this.merged = policy;
    this.given = given;
  }

  /** A draw from [0, 1). */
  uniform(): number {
    this.stream ??= this.port.stream();
    return this.stream();
  }

  /** The policy of a call with overrides. */
  with(given: Partial<Policy> | undefined): Policy {
    if (given === undefined) return this.base;
    if (given !== this.given) {
      this.merged = complete(given, this.stated);
      this.given = given;
    }
    return this.merged;
  }
}

/** Without a spread, which gives each policy its own hidden class and so makes every access slow. */
const complete = (given: Partial<Policy> | undefined, stated: Partial<Policy>): Policy =>
  Object.assign({}, POLICY_DEFAULTS, given && withProgram(given), stated);

const withDefaults = cached((stated: Partial<Policy>) => complete(undefined, stated));
