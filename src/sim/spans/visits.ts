/** Traces visits. A visit is the server span of a request, from its arrival at a node to the response. */

import type { Instant } from '../../kernel/time.js';
import { Waiting } from '../../kernel/waiting.js';
import type { CallResult, Message, NodeId, Reply, Request } from '../../model/message.js';
import type { Node } from '../world/node.js';
import type { RequestObserver } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import { type GroupHops, type Hops, remainderAt } from './hops.js';
import { TimesByGroup } from './node-times.js';
import type { Roots } from './roots.js';
import { type Choice, childrenOf, isOpen, type Outcome, outcomeOf, Span, stepOf } from './span.js';

/** When this many requests are pending, those that were lost or discarded are removed to save memory. */
const SWEEP_FROM = 10_000;

type Visit = Span<GroupHops>;
const NO_VISITS: readonly Visit[] = [];

/** A traced request that was sent and has no response yet. */
interface Pending {
  readonly id: number;
  /** `undefined` if the sender does not wait for a response. */
  readonly attempt: Span | undefined;
  /** The open server spans of the request. There are several if the network has duplicated it. */
  visits: readonly Visit[];
  readonly choice: Choice;
}

export class Visits implements RequestObserver {
  readonly times = new TimesByGroup();
  /** The pending requests, keyed by request id. */
  readonly pending = new Waiting<Pending>();
  /** The spans of the running batches, keyed by the negative ids of their requests. */
  readonly batches = new Map<number, Span>();
  /**
   * The waits that models have reported, keyed by request id. `steps` holds one waiting span for the original request,
   * followed by one for each retry. The ids of these retries are keys of the same wait.
   */
  private readonly waits = new Map<number, { readonly node: Node; readonly steps: Span[] }>();
  /** When responses reached a caller that was collecting garbage, keyed by request id. */
  private readonly heldReplies = new Map<number, Instant>();
  /** The node and the request for which the next job is started. */
  private servingNode: Node | undefined = undefined;
  private servingId: number | undefined = undefined;
  /** The request on which a node has most recently begun or resumed work. */
  private latestNode: NodeId = -1;
  private latestId = 0;
  private latestAt: Instant = 0;
  private sweepAt = SWEEP_FROM;

  constructor(
    private readonly world: WorldView,
    private readonly hops: Hops,
    private readonly roots: Roots,
  ) {}

  /** Registers a request before it is sent. */
  expect(id: number, attempt: Span | undefined, choice: Choice): Pending {
    if (this.pending.size >= this.sweepAt) this.sweep();
    const pending = { id, attempt, visits: NO_VISITS, choice };
    this.pending.add(pending);
    return pending;
  }

  /**
   * Returns the open server span of a request. If the request was forwarded inside a model's own message, the span
   * belongs to the forwarding node.
   */
  private find(node: Node, id: number): Visit | undefined {
    const pending = this.pending.find(id);
    return pending && visitAt(node, pending);
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    if (this.pending.size === 0) return;
    const { nodes } = this.world;
    const { kind } = message;
    if (kind === 'request') this.passed(nodes[from]!, nodes[to]!, message as Request);
    if (kind !== 'reply') return;
    const reply = message as Reply;
    const pending = this.pending.find(reply.id);
    const visit = pending && visitAt(nodes[from]!, pending);
    if (visit === undefined) return;
    const outcome = outcomeOf(reply);
    this.leave(pending!, visit, outcome, outcome === 'failed' ? reply.error : undefined);
  }

  held(node: Node, message: Message): void {
    const isCollecting = node.gc?.isPausing === true;
    if (isCollecting && message.kind === 'reply') this.holdReply((message as Reply).id);
    if (message.kind !== 'request') return;
    const { id, f } = message as Request;
    const pending = this.pending.find(id);
    if (pending === undefined) return;
    const visit = this.arrive(node, f, pending);
    const { collection, inbox } = visit.place;
    stepOf(visit, isCollecting ? collection : inbox, visit.from);
  }

  private holdReply(id: number): void {
    // Nobody takes a response that arrives after its attempt has ended.
    if (this.heldReplies.size >= SWEEP_FROM) this.heldReplies.clear();
    this.heldReplies.set(id, this.world.kernel.now);
  }

  /** Adds the time for which the response to an attempt has waited for a garbage collection at the caller. */
  takeReply(id: number, attempt: Span): void {
    const since = this.heldReplies.get(id);
    this.heldReplies.delete(id);
    if (since === undefined) return;
    stepOf(attempt, this.hops.group(attempt.node).collection, since).end(this.world.kernel.now);
  }

  received(node: Node, request: Request): void {
    const { id } = request;
    const choice = id < 0 && request.from === node.id ? this.roots.choose(node, request.f, true) : undefined;
    const pending = this.pending.find(id) ?? (choice && this.expect(id, undefined, choice));
    if (pending === undefined) this.resumed(undefined);
    else this.begin(node, request.f, pending);
  }

  /** The node's handler gets a traced request. */
  begin(node: Node, f: string, pending: Pending): Span {
    const held = pending.visits.length === 0 ? undefined : this.takeHeld(node, pending);
    const visit = held ?? this.arrive(node, f, pending);
    this.resumed(visit);
    if (this.waits.size > 0) this.joinWait(visit);
    return visit;
  }

  endedOwn(node: Node, id: number, result: CallResult): void {
    const visit = this.find(node, id);
    if (visit === undefined) return;
    const isOk = result.ok || result.status === 'no';
    this.leave(
      this.pending.find(id)!,
      visit,
      isOk ? 'ok' : 'failed',
      isOk ? undefined : String(result.error),
    );
  }

  serves(node: Node, request: Pick<Request, 'id'> | undefined): void {
    this.servingNode = node;
    this.servingId = request?.id;
  }

  /** The server span of the request that is being handled. New jobs are attributed to it. */
  get serving(): Span | undefined {
    return this.servingNode && this.causeAt(this.servingNode, this.servingId);
  }

  waiting(node: Node, id: number, what: string | undefined): void {
    this.endWait(id);
    const visit = this.find(node, id);
    if (visit === undefined || what === undefined) return;
    const hop = this.hops.wait(node, what);
    this.waits.set(id, { node, steps: [stepOf(visit, hop, this.world.kernel.now)] });
  }

  /** If an earlier attempt of the same call is waiting at this node, records the retry as waiting too. */
  private joinWait(visit: Span): void {
    const call = visit.parent?.parent;
    if (call === undefined || call.first === call.last) return;
    for (const wait of this.waits.values()) {
      const { parent: earlier, node, hop } = wait.steps[0]!;
      if (node !== visit.node || earlier!.parent?.parent !== call) continue;
      wait.steps.push(stepOf(visit, hop, this.world.kernel.now));
      this.waits.set(visit.id, wait);
      return;
    }
  }

  /** Ends the wait of one attempt. A retry that has replaced the attempt continues to wait. */
  private leaveWait(id: number): void {
    if (this.waits.size === 0) return;
    const steps = this.waits.get(id)?.steps ?? [];
    for (const step of steps) if (step.parent!.id === id && isOpen(step)) step.end(this.world.kernel.now);
    if (!steps.some(isOpen)) this.endWait(id);
  }

  private endWait(id: number): void {
    if (this.waits.size === 0) return;
    for (const step of this.waits.get(id)?.steps ?? []) {
      if (isOpen(step)) step.end(this.world.kernel.now);
      this.waits.delete(step.parent!.id);
    }
  }

  /** Records that a node is now working on this request, or on one that is not traced. */
  resumed(visit: Span | undefined): void {
    this.latestNode = visit?.node.id ?? -1;
    if (visit === undefined) return;
    this.latestId = visit.id;
    this.latestAt = this.world.kernel.now;
  }

  /**
   * Returns the server span to which a job or call is attributed. Without a request id, it uses the request that the
   * node is currently handling.
   */
  causeAt(node: Node, id: number | undefined): Span | undefined {
    if (id !== undefined) return (id < 0 ? this.batches.get(id) : undefined) ?? this.find(node, id);
    if (this.latestNode !== node.id || this.latestAt !== this.world.kernel.now) return undefined;
    const latest = this.find(node, this.latestId);
    return latest?.node === node ? latest : undefined;
  }

  /** Like `causeAt`, for a call. The calls for a node's own work name it, so any other call is not part of that work. */
  callerOf(node: Node, parent: number | undefined): Span | undefined {
    return parent === undefined && this.latestId < 0 ? undefined : this.causeAt(node, parent);
  }

  cancelled(node: Node, id: number): void {
    const visit = this.find(node, id);
    if (visit?.node === node) this.leave(this.pending.find(id)!, visit, 'cancelled');
  }

  crashed(node: Node): void {
    for (const [id, wait] of this.waits) if (wait.node === node) this.endWait(id);
    for (const pending of this.pending.all())
      for (const visit of pending.visits)
        if (visit.node === node) this.leave(pending, visit, 'failed', 'crashed');
  }

  /** Ends all open server spans when the run is over. */
  close(): void {
    for (const pending of this.pending.all()) this.drop(pending);
  }

  private arrive(node: Node, f: string, pending: Pending): Visit {
    const { now } = this.world.kernel;
    const place = this.hops.group(node);
    const way = pending.attempt?.last;
    if (way?.kind === 'step' && isOpen(way)) way.end(now);
    const visit = new Span(
      'visit',
      f,
      node,
      remainderAt(node, place),
      now,
      pending.attempt,
      place,
      pending.choice,
    );
    visit.id = pending.id;
    pending.visits = pending.visits.length === 0 ? [visit] : [...pending.visits, visit];
    return visit;
  }

  private takeHeld(node: Node, { visits }: Pending): Visit | undefined {
    return visits.find((visit) => visit.node === node && this.take(visit));
  }

  /** Ends the request's wait in the inbox of a paused or delayed node. Returns false if it was not waiting there. */
  private take({ place, first }: Visit): boolean {
    if (first === undefined || !isOpen(first)) return false;
    if (first.hop !== place.inbox && first.hop !== place.collection) return false;
    first.end(this.world.kernel.now);
    return true;
  }

  /** Forwarding a request ends its server span at the forwarding node. */
  private passed(node: Node, to: Node, { id }: Request): void {
    const pending = this.pending.find(id);
    const visit = pending && visitAt(node, pending);
    if (visit?.node !== node) return;
    const { attempt, choice } = pending!;
    this.leave(pending!, visit, 'ok');
    if (this.pending.find(id) === undefined) this.expect(id, attempt, choice);
    if (attempt !== undefined)
      stepOf(attempt, this.hops.edge(node, to.group.name).network, this.world.kernel.now);
  }

  private leave(pending: Pending, visit: Visit, outcome: Outcome, error?: string): void {
    const { visits } = pending;
    if (visits.length === 1) this.pending.remove(pending);
    else pending.visits = visits.toSpliced(visits.indexOf(visit), 1);
    this.take(visit);
    this.leaveWait(pending.id);
    visit.end(this.world.kernel.now, outcome, error);
    this.times.add(visit);
    if (pending.attempt === undefined) this.roots.exported?.offer(visit);
  }

  /**
   * Drops old requests that no caller waits for and no node works on. Only the older half of the requests is examined.
   */
  private sweep(): void {
    for (const pending of this.pending.all().slice(0, this.pending.size / 2)) {
      const { attempt, visits } = pending;
      const isAwaited = attempt !== undefined && isOpen(attempt);
      if (!isAwaited && !visits.some((visit) => childrenOf(visit).some(isOpen))) this.drop(pending);
    }
    this.sweepAt = Math.max(SWEEP_FROM, 1.5 * this.pending.size);
  }

  /**
   * Ends the server spans of a request that got no response. Each span ends when both its last step and the caller's
   * attempt have ended.
   */
  private drop(pending: Pending): void {
    const { attempt, visits } = pending;
    this.pending.remove(pending);
    for (const visit of visits) {
      const end = Math.max(visit.from, visit.last?.to ?? 0, attempt?.to ?? 0);
      const isDone = attempt === undefined && end < Infinity;
      const outcome = isDone ? 'ok' : attempt?.outcome === 'cancelled' ? 'cancelled' : 'unfinished';
      visit.end(Math.min(end, this.world.kernel.now), outcome);
      if (end < this.world.kernel.now) this.times.add(visit);
    }
  }
}

/** Returns the request's open server span at this node, or else at any node. */
function visitAt(node: Node, { visits }: Pending): Visit | undefined {
  if (visits.length === 0) return undefined;
  for (let i = 0; i < visits.length; i++) if (visits[i]!.node === node) return visits[i];
  return visits[0];
}
