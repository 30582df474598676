/** The compiled side of one node. The lowering of each model says what the node does with a request. */

import type { Gauge } from '../../analysis/record/gauge.js';
import type { MeasureRecorder } from '../../analysis/record/measure.js';
import type { GaugeCell } from '../../analysis/record/time-series.js';
import type { Json } from '../../kernel/json.js';
import type { Duration } from '../../kernel/time.js';
import type { NodeId } from '../../model/index.js';
import type { Callee, Policy } from '../../model/policy.js';
import { REFUSED } from '../calls/engine.js';
import { BACKLOG_MAX } from '../world/guards.js';
import type { Reporter } from '../world/measures.js';
import type { Node } from '../world/node.js';
import { type ByIndex, byIndex, itemAt, putAt } from './by-index.js';
import { promote } from './direct.js';
import { type Job, Jobs } from './job.js';
import type { Action } from './loop.js';
import type { Caller, Op, Outcome, Request } from './request.js';
import { Route } from './route.js';
import { Station } from './station.js';
import type { Endpoint, Tier } from './tier.js';

/** What a model does at one node. It lasts for the whole run; the state that a crash clears is `node.state`. */
export interface Behaviour {
  /** A job begins, or else its work is done. A behaviour that `RunsSteps` (see `task.ts`) has no such method. */
  proceed?(job: Job, begins: boolean): void;
  /** The node has started, for the first time or again. */
  started?(): void;
  receive(request: Request): void;
  /** Whether the session or the seed of such a request can matter, here or further downstream. */
  needsIdentity(op: Op): boolean;
  /**
   * Set if observers must see the node's requests and replies. One of them is about to be sent, and travels as a message if this
   * returns false. The model's own handler gets such requests.
   */
  departs?(request: Request): boolean;
}

const REFUSAL: Outcome = {
  ok: false,
  status: 'failed',
  error: REFUSED,
  code: 'refused',
  failure: { kind: 'refused' },
};

const firstOf = (callee: Callee): NodeId => (typeof callee === 'number' ? callee : callee[0]!);

export class Server implements Endpoint {
  readonly id: NodeId;
  readonly behaviour: Behaviour;
  readonly jobs: Jobs;
  /** Counts the requests that reach the node. */
  private readonly gauge: Gauge;
  private cell: GaugeCell | undefined = undefined;
  private epoch = -1;
  /** Whether a price or an autoscaler needs each request and its response. An autoscaler says so when it starts. */
  isWatched = false;
  /** The ids of its group. */
  private readonly firstMember: NodeId;
  private readonly lastMember: NodeId;
  /** The routes of `relay`, by the index of the operation and the id of the callee's first node. */
  private readonly routes = byIndex<ByIndex<Route>>();
  /** The requests and branches in progress. */
  tasks = 0;
  private readonly identities = byIndex<boolean>();
  private syncTimes: MeasureRecorder | undefined = undefined;

  constructor(
    readonly tier: Tier,
    readonly node: Node,
    lower: (server: Server) => Behaviour,
    createJob: (server: Server, request: Request) => Job,
    private readonly isBilled: boolean,
  ) {
    this.id = node.id;
    this.firstMember = node.group.members[0]!;
    this.lastMember = node.group.members.at(-1)!;
    this.gauge = tier.world.work.gaugeOf(node);
    this.jobs = new Jobs(node, tier.world, (request) => createJob(this, request));
    this.behaviour = lower(this);
    for (const station of node.stations ?? []) if (station instanceof Station) station.jobs = this.jobs;
  }

  /** Does what `World.deliver` does. */
  arrive(request: Request): void {
    const { tier, node } = this;
    const { from } = request;
    tier.network.delivered++;
    if (node.plain === false) {
      if (!this.refuses(request)) tier.deliverAsMessage(request, from, node);
      return;
    }

    // The record: one arrival, unless it comes from the same group.
    const count = from >= this.firstMember && from <= this.lastMember ? 0 : 1;
    const cell = this.epoch === tier.loop.epoch ? this.cell! : this.cellFor(count);
    cell.offered += count;
    cell.completed++;

    if (
      request.extras === undefined &&
      request.caller !== undefined &&
      node.listener === undefined &&
      this.isWatched === false
    )
      node.requests++;
    else if (this.accepts(request) === false) return;
    tier.visits?.resumed(undefined);
    request.outcome = null;
    this.behaviour.receive(request);
  }

  /** Does what `World.deliver` does if the node is down, unless anything watches that. Returns whether it has. */
  private refuses(request: Request): boolean {
    const { node, tier } = this;
    const isWatched = node.listener !== undefined || this.needsResponses || tier.isTracing;
    if (node.mode !== 'down' || isWatched || request.extras !== undefined || request.caller === undefined)
      return false;
    tier.world.work.arrived(
      node,
      request.shared,
      Number(tier.world.nodes[request.from]!.group !== node.group),
    );
    this.respond(request, REFUSAL, null);
    return true;
  }

  private get needsResponses(): boolean {
    return this.isBilled || this.node.group.responses !== undefined;
  }

  /** The cell is kept unless something watches each arrival. */
  private cellFor(count: number): GaugeCell {
    const { world, loop } = this.tier;
    if (world.work.onArrival === undefined) this.epoch = loop.epoch;
    else world.work.onArrival(this.node, count);
    this.isWatched = this.needsResponses;
    this.cell = this.gauge.current();
    return this.cell;
  }

  private accepts(request: Request): boolean {
    const { tier, node } = this;
    const { extras } = request;
    if (node.listener !== undefined && extras?.connection === undefined) {
      promote(request);
      if (tier.world.callers.handshakes.rejects(node, request.shared)) return false;
    }
    if (!this.isWatched) node.requests++;
    else {
      request.withExtras();
      tier.world.work.received(node, request.shared);
    }
    this.setAtCallee(request, true);
    if (extras?.deadline !== undefined) extras.deadline += tier.loop.now;
    return true;
  }

  /** Passes the source of a caller on unchanged, like `ctx.relay`. */
  relay(caller: Caller, to: Callee, given?: Partial<Policy>): void {
    const request = caller.source;
    const { op } = request;
    const routes = itemAt(this.routes, op.index) ?? putAt(this.routes, op.index, byIndex());
    const route = itemAt(routes, firstOf(to)) ?? putAt(routes, firstOf(to), this.createRoute(op, to, given));
    route.call(caller, request, request.value, request.identity);
  }

  private createRoute(op: Op, to: Callee, given: Partial<Policy> | undefined): Route {
    const { tier, node } = this;
    return new Route(tier, node, op, tier.world.callers.edge(node, to, given), given);
  }

  respond(request: Request, outcome: Outcome, value: Json): void {
    request.outcome = outcome;
    request.result = value;
    if (request.extras === undefined && request.caller !== undefined) {
      if (this.tier.tryTransmit(request) === true) return;
    } else if (!this.noteResponse(request)) return;
    this.tier.transmit(this.id, request.from, request);
  }

  /** Does the rest of `Callers.respond`. Returns false if the request has no caller, and has thereby ended. */
  private noteResponse(request: Request): boolean {
    const { node, tier } = this;
    const origin = request.extras?.origin;
    if (origin !== undefined && request.extras!.courier !== undefined) {
      request.extras!.courier.responded(origin, request);
      return false;
    }
    if (origin !== undefined) {
      tier.openIds.delete(origin.id);
      const outcome = request.outcome!;
      const result = outcome.ok
        ? ({ ok: true, value: request.result, degraded: outcome.degraded } as const)
        : outcome;
      if (!result.ok && result.status === 'redirect') node.ctx.redirect(origin, result.to);
      else if (origin.from === this.id) node.ctx.end(origin, result);
      else node.ctx.respond(origin, result);
      tier.recycle(request);
      return false;
    }
    this.setAtCallee(request, false);
    if (this.needsResponses) {
      const reply = request.reply();
      tier.world.work.responded(node, request.shared, reply.status, reply.error);
      tier.world.observers?.sent(this.id, request.from, reply);
    }
    return true;
  }

  private setAtCallee(request: Request, isAtCallee: boolean): void {
    if (request.caller === undefined) this.tier.calls.setAtCallee(request, isAtCallee);
    else request.extras?.connection?.server?.serving(isAtCallee);
  }

  // ---- for the behaviour

  station(name: string): Station {
    return this.tier.world.stations.of(this.node, name) as Station;
  }

  /** Returns a faster `ctx.measure` for one plain measure. */
  measure(name: string): Reporter {
    return this.tier.world.measures.reporter(this.node.group.name, name);
  }

  /** Starts a group commit on a disk that no fault affects, and returns its duration. `end` runs when it is complete. */
  startSync(end: Action): Duration {
    const { loop, world } = this.tier;
    const time = this.node.disk.startSync(loop.now) - loop.now;
    if (time > 0) {
      this.syncTimes ??= world.recorder.durations(this.node.group.name, 'disk sync');
      this.syncTimes.add(loop.now, time);
    }
    loop.after(time, end);
    return time;
  }

  later(delay: Duration, run: () => void): void {
    this.tier.world.later(this.node, delay, run);
  }

  isLate({ extras }: Request): boolean {
    return extras?.deadline !== undefined && extras.deadline <= this.tier.loop.now;
  }

  /** Counts what the general engine would run as processes, for the same guard. */
  addTasks(count: number): void {
    this.tasks += count;
    if (this.tasks > BACKLOG_MAX) this.tier.world.guard(this.tasks, 'tasks in progress on one node');
  }

  started(): void {
    this.tasks = 0;
    this.jobs.clear();
    this.behaviour.started?.();
    this.routes.length = 0;
  }

  /** Deriving an identity takes several hashes for each call, so only requests that need one get one. */
  needsIdentity(op: Op): boolean {
    const { identities } = this;
    const known = itemAt(identities, op.index);
    if (known !== undefined) return known;
    putAt(identities, op.index, true); // for a cycle of calls
    return putAt(identities, op.index, this.behaviour.needsIdentity(op));
  }

  /** Whether a call to the group of `callee` needs an identity. A fallback may lead anywhere. */
  passesIdentity(callee: NodeId, op: Op): boolean {
    const { world } = this.tier;
    const { name, members } = world.nodes[callee]!.group;
    return this.node.group.calls[name]?.fallback?.kind === 'call' || this.tier.needsIdentity(members[0]!, op);
  }
}
