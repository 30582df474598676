/**
 * The load balancer in the compiled tier. It equals `load-balancer/proxy.ts` without limits and affinity.
 *
 * The model keeps the rotation and runs the health checks. Its functions choose the server and decide on retries.
 */

import type { Json, Relayed } from '../../../src/model/index.js';
import {
  type Behaviour,
  type Caller,
  failure,
  type Lowering,
  type Op,
  type Request,
  type Response,
  relayed,
  type Server,
} from '../../../src/sim/compiled/index.js';
import { COMMANDS } from '../load-balancer/admin.js';
import { choose } from '../load-balancer/choose.js';
import { noteAttempt } from '../load-balancer/imbalance.js';
import { observe } from '../load-balancer/passive.js';
import { attemptEnded, noServerIn, retryOf } from '../load-balancer/proxy.js';
import { freeSlot } from '../load-balancer/queue.js';
import { takeSlot } from '../load-balancer/slots.js';
import type { Ctx, Job, State } from '../load-balancer/types.js';
import { loadBalancer } from '../load-balancer.js';

const CHOICE = [
  'upstream',
  'local',
  'backup',
  'backups',
  'spillBelow',
  'weights',
  'balance',
  'choices',
  'decay',
  'hashBy',
  'loadBound',
];
const ATTEMPTS = [
  'timeout',
  'connections',
  'connectTimeout',
  'attempts',
  'redispatch',
  'retryResets',
  'retryTimeouts',
  'retryErrors',
  'resend',
  'idempotent',
];
const HEALTH = [
  'check',
  'checkOperation',
  'checkInterval',
  'checkTimeout',
  'fall',
  'rise',
  'maxFails',
  'failTimeout',
  'maxEjected',
  'panicBelow',
  'slowStart',
];
/** These apply only with limits, affinity, names or cancellation. */
const WITHOUT_EFFECT = [
  'keepAliveRequests',
  'keepAliveTimeout',
  'resolve',
  'abortOnClose',
  'queueScope',
  'queueLimit',
  'queueTimeout',
  'priorityOffset',
];

export const balancerLowering: Lowering = {
  model: loadBalancer,
  params: () => ({
    any: ['like', ...CHOICE, ...ATTEMPTS, ...HEALTH, ...WITHOUT_EFFECT],
    only: { prefer: 'none', balancePer: 'request', maxRequests: Infinity, maxConnections: Infinity },
  }),
  measures: ['imbalance'],
  acceptsFaults: true,
  lower: () => ({ behaviourOf: (server) => new Balancer(server) }),
};

class Balancer implements Behaviour {
  free: Proxied | undefined = undefined;

  constructor(readonly own: Server) {}

  receive(request: Request): void {
    const job = this.free ?? new Proxied(this, request, this.own.node.ctx.params);
    this.free = job.nextFree;
    job.source = request;
    job.tried = NONE;
    job.result = undefined;
    job.attempt();
  }

  needsIdentity(op: Op): boolean {
    const { own } = this;
    const { upstream, local, backup } = (own.node.ctx as Ctx).params;
    if (COMMANDS.includes(op.name)) own.tier.giveUp(`the operation ${op.name}`);
    return [...upstream, ...local, ...backup].some((id) => own.passesIdentity(id, op));
  }
}

const NONE: Job['tried'] = [];
const hasWeight = ({ weight }: { weight: number }) => weight > 0;

/** A request on its way through the balancer. */
class Proxied implements Job, Caller {
  server: Job['server'] = undefined;
  since = -0;
  nextFree: Proxied | undefined = undefined;
  tried = NONE;
  result: Job['result'] = undefined;

  /** Whether the picker alone chooses for a first attempt, and failures eject no server. */
  private readonly isPlain: boolean;

  constructor(
    private readonly balancer: Balancer,
    public source: Request,
    { like, maxFails }: Ctx['params'],
  ) {
    this.isPlain = like === 'none' && maxFails === 0;
  }

  attempt(): void {
    const { own } = this.balancer;
    const state = own.node.state as State;
    const ctx = own.node.ctx as Ctx;
    const { levels } = state;
    const server =
      this.server ??
      (this.isPlain && this.tried === NONE && levels.length === 1 && levels[0]!.usable > 0
        ? levels[0]!.picker.pick(hasWeight, this.request)
        : choose(state, this, ctx));
    if (typeof server !== 'object') {
      this.reject(own, state, server);
      return;
    }
    if (this.server === undefined) takeSlot(state, this, server, ctx);
    this.since = own.tier.loop.now;
    noteAttempt(state, server, ctx);
    own.relay(this, this.source, server.id, state.policies.request);
  }

  answered({ outcome, result }: Request): void {
    this.conclude(outcome as Relayed, result);
  }

  ended(_source: Request, _op: Op, response: Response): void {
    this.conclude(relayed(response), response.value);
  }

  private conclude(outcome: Relayed, value: Json): void {
    const { own } = this.balancer;
    const state = own.node.state as State;
    const ctx = own.node.ctx as Ctx;
    const server = this.server!;
    const failed = attemptEnded(state, this, server, outcome, own.tier.loop.now - this.since);
    if (!own.isLate(this.source)) {
      if (failed !== undefined) this.tried = [...this.tried, server];
      const retry = failed && retryOf(state, this, server, failed, ctx);
      if (!this.isPlain) observe(state, server, failed, retry !== undefined, ctx);
      if (retry !== undefined) {
        ctx.count('retries');
        if (retry.moves) freeSlot(state, this, ctx);
        if (retry.pause > 0) own.later(retry.pause, this.attempt.bind(this));
        else this.attempt();
        return;
      }
    }
    own.respond(this.source, this.result!, value);
    freeSlot(state, this, ctx);
    this.nextFree = this.balancer.free;
    this.balancer.free = this;
  }

  private reject(own: Server, state: State, choice: 'any' | undefined): void {
    const { result } = this;
    if (choice === 'any') own.tier.giveUp('a request that waits at the load balancer');
    const isUnknown = result?.ok === false && result.status === 'unknown';
    own.respond(this.source, isUnknown ? result : failure(noServerIn(state)), null);
  }

  get request(): Job['request'] {
    return this.source.shared;
  }
  get client(): undefined {
    return undefined;
  }
  get ticket(): undefined {
    return undefined;
  }
}
