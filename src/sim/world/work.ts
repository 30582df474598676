/**
 * The beginning and the end of all work at a node.
 *
 * Work is a request, whether it comes over the network or the node starts it with `ctx.begin`. Messages of a queue and
 * invocations of a function are of the first kind. Records of a log and scheduled jobs are of the second. Defects,
 * faults, monitoring, autoscalers, prices and traces learn of work only here, so they treat all kinds alike.
 */
import { isSuccess } from '../../model/control-plane.js';
import { enqueues } from '../../model/extensions.js';
import { type CallResult, type Reply, type Request, unknownOutcome } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { FailBy, Node } from './node.js';
import type { HeldWorkHooks, SessionHooks } from './observer.js';

type WorkPort = Pick<WorldCore, 'spans' | 'observers' | 'lineage'>;

/** Learns of the work that nodes begin themselves. */
interface OwnWorkHooks {
  began(node: Node, request: Request): void;
  ended(request: Request, isOk: boolean): void;
}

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
  private readonly reset = new WeakMap<Request, string>();

  constructor(private readonly world: WorkPort) {}

  /** A request from the network reaches its handler. */
  received(node: Node, request: Request): void {
    this.world.observers?.received(node, request);
    if (this.isCountedDelivery(node, request)) this.open.set(request.id, { node, count: 1 });
    this.began(node, request, 1);
  }

  /** Implements `ctx.begin`. */
  beginOwn(node: Node, request: Request): CallResult | undefined {
    if (request.from !== node.id || request.id >= 0)
      throw new Error('ctx.begin needs a request from this node, with a negative id');
    this.onArrival?.(node, request.items ?? 1);
    const by = node.failing.length === 0 ? undefined : failureOf(node, true);
    this.world.observers?.beganOwn(node, request);
    this.world.lineage?.beganOwn(node, request);
    this.own?.began(node, request);
    if (this.unawaited !== undefined) this.open.set(request.id, { node, count: request.items ?? 1 });
    this.began(node, request, request.items ?? 1);
    if (by === undefined) return undefined;
    if (by.failure.kind !== 'reset') return { ok: false, status: 'failed', error: by.error };
    this.reset.set(request, by.error);
    return undefined;
  }

  /** Implements `ctx.end`. */
  endOwn(node: Node, request: Request, given: CallResult): CallResult {
    const { spans, observers, lineage } = this.world;
    const error = this.reset.get(request);
    const result: CallResult =
      error === undefined ? given : { ok: false, status: 'unknown', error: unknownOutcome(error) };
    const status = outcomeOf(request, result.ok ? 'ok' : result.status === 'failed' ? 'fail' : result.status);
    node.group.responses?.responded(node.id, request, status, request.items ?? 1);
    if (status !== 'fail') node.gc?.ended(request.items ?? 1);
    this.countUnawaited(request.id, status, request.items ?? 1);
    this.own?.ended(request, isSuccess(status));
    spans?.requests.endedOwn(node, request.id, result);
    observers?.endedOwn(node, request);
    lineage?.endedOwn(request, isSuccess(status));
    this.held?.release(request.id);
    return result;
  }

  /** The node sends the response to a request, or a fault sends an error in its place. */
  responded(node: Node, request: Request, response: Reply['status']): void {
    const status = outcomeOf(request, response);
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
    this.held?.crashed(node);
    this.world.lineage?.crashed(node);
    for (const [id, each] of this.open)
      if (each.node === node) this.countUnawaited(id, 'unknown', each.count);
  }

  private isCountedDelivery({ group }: Node, request: Request): boolean {
    return this.unawaited !== undefined && isDelivery(request) && enqueues.of(group.model) !== true;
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

const isDelivery = ({ parent, meta }: Request): boolean =>
  parent === undefined && meta?.operationSeed !== undefined;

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
