/** The compiled side of one node. The lowering of each model says what the node does with a request. */

import type { Json } from '../../kernel/json.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import { BACKLOG_MAX } from '../world/guards.js';
import type { Node } from '../world/node.js';
import type { Op, Outcome, Request } from './request.js';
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
  private tasks = 0;
  private readonly identities: (boolean | undefined)[] = [];

  constructor(
    readonly tier: Tier,
    readonly node: Node,
    lower: (server: Server) => Behaviour,
  ) {
    this.id = node.id;
    this.behaviour = lower(this);
  }

  receive(request: Request): void {
    this.behaviour.receive(request);
  }

  proceed(request: Request, isAdmitted: boolean): void {
    this.behaviour.proceed!(request, isAdmitted);
  }

  /** Releases what the request holds, and sends it back. */
  respond(request: Request, outcome: Outcome, value: Json): void {
    request.hold?.station.leave(request.hold);
    request.outcome = outcome;
    request.value = value;
    this.tier.reply(request);
  }

  station(name: string): Station {
    return this.tier.world.stations.of(this.node, name) as Station;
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
