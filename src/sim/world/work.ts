/**
 * The beginning and the end of all work at a node.
 *
 * Work is a request, whether it comes over the network or the node starts it with `ctx.begin`. Messages of a queue and
 * invocations of a function are of the first kind. Records of a log and scheduled jobs are of the second. Defects,
 * faults, monitoring, autoscalers, prices and traces learn of work only here, so they treat all kinds alike.
 */

import type { FlowRecorder } from '../../analysis/record/flow.js';
import type { Gauge } from '../../analysis/record/gauge.js';
import { objectList, put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { Waiting } from '../../kernel/waiting.js';
import { isSuccess } from '../../model/control-plane.js';
import { type CallResult, CONNECT, type Reply, type Request, unknownOutcome } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { FailBy, Node } from './node.js';
import type { HeldWorkHooks, SessionHooks } from './observer.js';

type WorkPort = Pick<WorldCore, 'spans' | 'observers' | 'lineage' | 'recorder'>;

/** Learns of the work that nodes begin themselves. */
interface OwnWorkHooks {
  began(node: Node, request: Request): void;
  ended(request: Request, isOk: boolean): void;
}

interface Job {
  readonly id: number;
  readonly node: Node;
  readonly flow: FlowRecorder;
  readonly since: Instant;
  readonly count: number;
}

/** The map of jobs is copied once this many have ended for each one in it, which keeps it in the young generation. */
const RENEWAL = 16;

export class Work {
  /** Set if any group has a schedule. */
  own: OwnWorkHooks | undefined = undefined;
  /** Set if any group states its memory. */
  held: HeldWorkHooks | undefined = undefined;
  /** Set if any client group has sessions. */
  sessions: SessionHooks | undefined = undefined;
  /** If set, learns of the work that reaches a node, even if a fault then refuses it, and of the operations of clients. */
  onArrival: ((node: Node, count: number) => void) | undefined = undefined;
  /** If set, counts the outcomes of the work for which no client waits: deliveries, records and scheduled jobs. */
  unawaited: { ended: number; failed: number } | undefined = undefined;
  /** Such work that is in progress, by its id. */
  private readonly open = new Map<number, { readonly node: Node; readonly count: number }>();
  /** The work whose result a fault replaces by a reset, with that fault's error. */
  private reset: WeakMap<Request, string> | undefined = undefined;

  /** The uptime and the requests of each node, by its id. */
  private readonly gauges: (Gauge | undefined)[] = [];
  /** The flow of each consumer's group, by the id of the node. */
  private readonly flows = objectList<FlowRecorder | undefined>();
  private readonly edges = new Map<Node['group'], Map<Node['group'], FlowRecorder>>();
  /** The work of consumers that is in progress: deliveries, and what nodes have begun themselves. */
  private readonly deliveries = new Waiting<Job>();
  private ownJobs = new Map<Request, Job>();
  private ownJobsEnded = 0;

  constructor(private readonly world: WorkPort) {}

  started({ id, name, group }: Node): void {
    while (this.gauges.length <= id) this.gauges.push(undefined);
    this.gauges[id] ??= this.world.recorder.gauge({ group: group.name, name: 'nodes', kind: 'nodes' }, name);
    this.gauges[id].set(1);
  }

  gaugeOf({ id }: Node): Gauge {
    return this.gauges[id]!;
  }

  /** A model delivers or forwards a request with `ctx.send`, so that the call engine does not see it. */
  sent(sender: Node, node: Node, request: Request): void {
    if (request.from === sender.id) this.world.spans?.calls.notifies(sender.id, request, request.id);
    this.edgeOf(sender, node).sentOneWay();
  }

  /** The flow of such requests. */
  edgeOf({ group: from }: Node, { group: to }: Node): FlowRecorder {
    const flows = this.edges.get(from) ?? put(this.edges, from, new Map<Node['group'], FlowRecorder>());
    return flows.get(to) ?? put(flows, to, this.world.recorder.flow('edge', from.name, to.name));
  }

  /** Work reaches a node, which may be unable to take it. `count` is 0 if it comes from the same group. */
  arrived(node: Node, { f }: Request, count: number): void {
    this.onArrival?.(node, count);
    const cell = f === CONNECT.f ? undefined : this.gauges[node.id]?.current();
    if (cell === undefined) return;
    cell.offered += count;
    cell.completed++;
  }

  /** A request from the network reaches its handler. */
  received(node: Node, request: Request): void {
    this.world.observers?.received(node, request);
    if (isConsumed(node, request)) this.deliveryOf(node, request);
    if (this.isCountedDelivery(node, request)) this.open.set(request.id, { node, count: 1 });
    this.began(node, request, 1);
  }

  /** Implements `ctx.begin`. */
  beginOwn(node: Node, request: Request): CallResult | undefined {
    if (request.from !== node.ctx.self || request.id >= 0)
      throw new Error('ctx.begin needs a request from this node, with a negative id');
    this.arrived(node, request, request.items ?? 1);
    if (!this.ownJobs.has(request))
      this.ownJobs.set(request, this.beginJob(node, request, request.items ?? 1));
    const by = node.failing.length === 0 ? undefined : failureOf(node, true);
    this.world.observers?.beganOwn(node, request);
    this.world.lineage?.beganOwn(node, request);
    this.own?.began(node, request);
    if (this.unawaited !== undefined) this.open.set(request.id, { node, count: request.items ?? 1 });
    this.began(node, request, request.items ?? 1);
    if (by === undefined) return undefined;
    if (by.failure.kind !== 'reset') return { ok: false, status: 'failed', error: by.error };
    this.reset ??= new WeakMap();
    this.reset.set(request, by.error);
    return undefined;
  }

  /** Implements `ctx.end`. */
  endOwn(node: Node, request: Request, given: CallResult): CallResult {
    const { spans, observers, lineage } = this.world;
    const error = this.reset?.get(request);
    const result: CallResult =
      error === undefined ? given : { ok: false, status: 'unknown', error: unknownOutcome(error) };
    const status = outcomeOf(request, result.ok ? 'ok' : result.status === 'failed' ? 'fail' : result.status);
    node.group.responses?.responded(node.id, request, status, request.items ?? 1);
    if (status !== 'fail') node.gc?.ended(request.items ?? 1);
    this.countUnawaited(request.id, status, request.items ?? 1);
    this.own?.ended(request, isSuccess(status));
    this.endOwnJob(request, result.ok || isSuccess(status) ? undefined : String(result.error ?? 'rejected'));
    // The discarded tables of an old map would keep finished requests alive until a full collection.
    if (++this.ownJobsEnded > RENEWAL * (1 + this.ownJobs.size)) {
      this.ownJobs = new Map(this.ownJobs);
      this.ownJobsEnded = 0;
    }
    spans?.requests.endedOwn(node, request.id, result);
    observers?.endedOwn(node, request);
    lineage?.endedOwn(request, isSuccess(status));
    this.held?.release(request.id);
    return result;
  }

  /** The node sends the response to a request, or a fault sends an error in its place. */
  responded(node: Node, request: Request, response: Reply['status'], error?: string): void {
    const status = outcomeOf(request, response);
    // A fault may have failed the delivery before it reached its handler.
    if (isConsumed(node, request))
      this.endDelivery(
        this.deliveryOf(node, request),
        isSuccess(status) ? undefined : String(error ?? 'rejected'),
      );
    const { responses } = node.group;
    this.held?.release(request.id);
    if (this.sessions !== undefined && status === 'ok') this.sessions.responded(node, request);
    if (node.gc !== undefined && status !== 'fail') node.gc.ended(1);
    if (this.isCountedDelivery(node, request)) this.countUnawaited(request.id, status, 1);
    if (responses !== undefined && request.kind === 'request')
      responses.responded(node.id, request, status, 1);
  }

  /** The node resets the connection of a request that has not reached its handler. */
  wasReset(node: Node, request: Request): void {
    if (request.kind !== 'request') return;
    if (this.isCountedDelivery(node, request)) this.countUnawaited(request.id, 'unknown', 1);
    node.group.responses?.lost(node.id);
  }

  /** The process of a node has ended, for whatever reason. All work that it had in progress has failed. */
  crashed(node: Node): void {
    this.gauges[node.id]?.set(0);
    for (const job of this.deliveries.all()) if (job.node === node) this.endDelivery(job, ENDED);
    for (const [request, job] of this.ownJobs) if (job.node === node) this.endOwnJob(request, ENDED);
    this.held?.crashed(node);
    this.world.lineage?.crashed(node);
    for (const [id, each] of this.open)
      if (each.node === node) this.countUnawaited(id, 'unknown', each.count);
  }

  /** Records the jobs that are in progress at the end of the run. */
  recordUnfinished(): void {
    for (const { flow, since, count } of [...this.deliveries.all(), ...this.ownJobs.values()])
      flow.unfinished(since, count);
  }

  private beginJob(node: Node, { id }: Request, count: number): Job {
    const since = this.world.recorder.clock.now;
    const flow = this.flowOf(node);
    flow.current().due += count;
    return { id, node, flow, since, count };
  }

  /** Begins the job of a delivery, unless it has begun. */
  private deliveryOf(node: Node, request: Request): Job {
    const known = this.deliveries.find(request.id);
    if (known !== undefined) return known;
    const job = this.beginJob(node, request, 1);
    this.deliveries.add(job);
    return job;
  }

  private endDelivery(job: Job, error: string | undefined): void {
    this.deliveries.remove(job);
    endJob(job, error);
  }

  private endOwnJob(request: Request, error: string | undefined): void {
    const job = this.ownJobs.get(request);
    if (job === undefined) return;
    this.ownJobs.delete(request);
    endJob(job, error);
  }

  private flowOf({ id, group }: Node): FlowRecorder {
    const { flows } = this;
    while (flows.length <= id) flows.push(undefined);
    flows[id] ??= this.world.recorder.flow('consumer', group.name);
    return flows[id];
  }

  private isCountedDelivery(node: Node, request: Request): boolean {
    return this.unawaited !== undefined && isConsumed(node, request);
  }

  private countUnawaited(id: number, status: Reply['status'], count: number): void {
    if (this.unawaited === undefined) return;
    this.open.delete(id);
    if (status === 'redirect') return;
    this.unawaited.ended += count;
    if (!isSuccess(status)) this.unawaited.failed += count;
  }

  private began(node: Node, request: Request, count: number): void {
    const { spans, lineage } = this.world;
    spans?.requests.received(node, request);
    lineage?.began(node, request);
    node.requests += count;
    this.held?.hold(node, request, count, count);
    node.gc?.began(count);
    node.group.responses?.received(node.id, request);
  }
}

const ENDED = 'the process ended';

function endJob({ flow, since, count }: Job, error: string | undefined): void {
  if (error === undefined) flow.succeeded(since, false, count);
  else flow.failed(since, error, count);
}

const isDelivery = ({ parent, meta }: Request): boolean =>
  parent === undefined && meta?.operationSeed !== undefined;

const isConsumed = ({ group }: Node, request: Request): boolean => isDelivery(request) && !group.enqueues;

/** A negative response is an answer for a caller, but it rejects a message, which is then not processed. */
const outcomeOf = (request: Request, status: Reply['status']): Reply['status'] =>
  status === 'no' && isDelivery(request) ? 'fail' : status;

/** The fault or defect that fails the work that has just arrived, if any. */
export function failureOf({ failing }: Node, needsNoConnection: boolean): FailBy | undefined {
  // A node that refuses connections, as it does while it drains, still does its own work and serves its sessions.
  const applies = ({ failure }: FailBy) => !needsNoConnection || failure.kind !== 'refused';
  const by = failing.find((each) => applies(each) && (each.share === 1 || each.draw() < each.share));
  if (by !== undefined) by.affected++;
  return by;
}
