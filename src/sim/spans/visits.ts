/** Traces visits. A visit is the server span of a request, from its arrival at a node to the response. */

import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { enqueues } from '../../model/extensions.js';
import type { Message, NodeId, Reply, Request } from '../../model/message.js';
import type { Node } from '../world/node.js';
import type { RequestObserver } from '../world/observer.js';
import type { WorldView } from '../world/options.js';
import { timesOf } from './counts.js';
import type { Ledger } from './ledger.js';
import { addValue, isMeasured, windowAt } from './series.js';
import { isAbandoned, isOpen, type Outcome, outcomeOf, Span, stepOf } from './span.js';

/** When this many requests are pending, those that were lost or discarded are removed to save memory. */
const SWEEP_FROM = 10_000;

/** A request that was sent and has no response yet. */
interface Pending {
  /** `undefined` if the sender does not wait for a response. */
  readonly attempt: Span | undefined;
  /** The open server spans of the request. There are several if the network has duplicated it. */
  visits: readonly Span[];
}

export class Visits implements RequestObserver {
  /** The server span of the request that is being handled. New jobs are attributed to it. */
  serving: Span | undefined = undefined;
  /** The pending requests, keyed by request id. */
  readonly pending = new Map<number, Pending>();
  /**
   * The waits that models have reported, keyed by request id. `steps` holds one waiting span for the original request,
   * followed by one for each retry.
   */
  private readonly waits = new Map<number, { readonly node: Node; readonly steps: Span[] }>();
  private latest: Span | undefined = undefined;
  private latestAt: Instant = 0;
  private sweepAt = SWEEP_FROM;

  constructor(
    private readonly world: WorldView,
    private readonly ledger: Ledger,
  ) {}

  /** Registers a request before it is sent. */
  expect(id: number, attempt: Span | undefined): Pending {
    if (this.pending.size >= this.sweepAt) this.sweep();
    return put(this.pending, id, { attempt, visits: [] });
  }

  /**
   * Returns the open server span of a request. If the request was forwarded inside a model's own message, the span
   * belongs to the forwarding node.
   */
  private find(node: Node, id: number): Span | undefined {
    const visits = this.pending.get(id)?.visits;
    if (visits === undefined || visits.length < 2) return visits?.[0];
    return visits.find((visit) => visit.node === node) ?? visits[0];
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    const { nodes } = this.world;
    if (message.kind === 'request') this.passed(nodes[from]!, nodes[to]!, message as Request);
    if (message.kind !== 'reply') return;
    const reply = message as Reply;
    this.leave(reply.id, this.find(nodes[from]!, reply.id), outcomeOf(reply), reply.error);
  }

  held(node: Node, message: Message): void {
    if (message.kind !== 'request') return;
    const visit = this.arrive(node, message as Request);
    stepOf(visit, this.ledger.group(node).inbox, visit.from);
  }

  received(node: Node, request: Request): void {
    const held = this.pending.get(request.id)?.visits.find((each) => each.node === node && this.take(each));
    const visit = held ?? this.arrive(node, request);
    this.resumed(visit);
    if (this.waits.size > 0) this.joinWait(visit);
  }

  serves(node: Node, request: Request | undefined): void {
    this.serving = this.causeAt(node, request?.id);
  }

  waiting(node: Node, id: number, what: string | undefined): void {
    this.endWait(id);
    const visit = this.find(node, id);
    if (visit === undefined || what === undefined) return;
    const hop = this.ledger.queue(node, `wait for ${what}`, true);
    this.waits.set(id, { node, steps: [stepOf(visit, hop, this.world.kernel.now)] });
  }

  /** If an earlier attempt of the same call is waiting at this node, records the retry as waiting too. */
  private joinWait(visit: Span): void {
    const call = visit.parent?.parent;
    if (call === undefined || call.children.length < 2) return;
    for (const { steps } of this.waits.values()) {
      const { parent: earlier, node, hop } = steps[0]!;
      if (node === visit.node && earlier!.parent?.parent === call)
        steps.push(stepOf(visit, hop, this.world.kernel.now));
    }
  }

  private endWait(id: number): void {
    if (this.waits.size === 0) return;
    for (const step of this.waits.get(id)?.steps ?? []) step.end(this.world.kernel.now);
    this.waits.delete(id);
  }

  /** Records that the node is now working on this request. */
  resumed(visit: Span): void {
    this.latest = visit;
    this.latestAt = this.world.kernel.now;
  }

  /**
   * Returns the server span to which a job or call is attributed. Without a request id, it uses the request that the
   * node is currently handling.
   */
  causeAt(node: Node, id: number | undefined): Span | undefined {
    if (id !== undefined) return this.find(node, id);
    const { latest, latestAt } = this;
    return latest?.node === node && latestAt === this.world.kernel.now && isOpen(latest) ? latest : undefined;
  }

  cancelled(node: Node, id: number): void {
    const visit = this.find(node, id);
    if (visit?.node === node) this.leave(id, visit, 'cancelled');
  }

  crashed(node: Node): void {
    for (const [id, wait] of this.waits) if (wait.node === node) this.endWait(id);
    for (const [id, { visits }] of this.pending)
      for (const visit of visits) if (visit.node === node) this.leave(id, visit, 'failed', 'crashed');
  }

  /** Ends all open server spans when the run is over. */
  close(): void {
    for (const [id, pending] of this.pending) this.drop(id, pending);
  }

  private arrive(node: Node, { id, f }: Request): Span {
    const { ledger } = this;
    const { now } = this.world.kernel;
    const group = ledger.group(node);
    const pending = this.pending.get(id) ?? this.expect(id, undefined);
    const way = pending.attempt?.children.at(-1);
    if (way?.kind === 'step' && isOpen(way)) way.end(now);
    const isQueue = enqueues.of(node.group.model) === true;
    const visit = new Span('visit', f, node, isQueue ? group.confirm : group.work, now, pending.attempt);
    pending.visits = pending.visits.length === 0 ? [visit] : [...pending.visits, visit];
    addValue(group.arriving, now, 1);
    if (isMeasured(ledger.period, now)) {
      group.visits.began++;
      const member = ledger.member(node);
      if (member !== undefined) member.began++;
    }
    return visit;
  }

  /** Ends the request's wait in the inbox of a paused or delayed node. Returns false if it was not waiting there. */
  private take({ node, children }: Span): boolean {
    const first = children[0];
    if (first === undefined || !isOpen(first) || first.hop !== this.ledger.group(node).inbox) return false;
    first.end(this.world.kernel.now);
    return true;
  }

  /** Counts a one-way or forwarded request. Forwarding a request ends its server span at the forwarding node. */
  private passed(node: Node, to: Node, { id, from }: Request): void {
    const attempt = this.pending.get(id)?.attempt;
    const visit = this.find(node, id);
    if (attempt !== undefined && visit === undefined && from === node.id) return;
    const { now } = this.world.kernel;
    const edge = this.ledger.edge(node, to.group.name);
    if (isMeasured(this.ledger.period, now)) edge.counts.oneWay++;
    addValue(edge.passing, now, 1);
    if (visit?.node !== node) return;
    this.leave(id, visit, 'ok');
    if (attempt === undefined) return;
    if (!this.pending.has(id)) this.expect(id, attempt);
    stepOf(attempt, edge.hops.network, now);
  }

  private leave(id: number, visit: Span | undefined, outcome: Outcome, error?: string): void {
    if (visit === undefined) return;
    const pending = this.pending.get(id)!;
    if (pending.visits.length === 1) this.pending.delete(id);
    else pending.visits = pending.visits.filter((other) => other !== visit);
    this.take(visit);
    this.endWait(id);
    this.record(visit, this.world.kernel.now, outcome, error);
  }

  private record(visit: Span, at: Instant, outcome: Outcome, error?: string): void {
    const { ledger } = this;
    const group = ledger.group(visit.node);
    visit.end(at, outcome, error);
    const times = timesOf(visit, windowAt(group.working, at));
    const abandoned = isAbandoned(visit);
    if (times.working > 0) {
      addValue(group.working, at, times.working);
      addValue(group.abandoned, at, Number(abandoned));
    }
    if (!isMeasured(ledger.period, visit.from)) return;
    if (group.visits.isInProgress(visit, this.world.kernel.now, ledger.period)) return;
    group.visits.add(visit, times, abandoned);
    ledger.member(visit.node)?.add(visit, times, abandoned);
  }

  /**
   * Drops old requests that no caller waits for and no node works on. Only the older half of the requests is examined.
   */
  private sweep(): void {
    for (const [id, pending] of [...this.pending].slice(0, this.pending.size / 2)) {
      const { attempt, visits } = pending;
      const isAwaited = attempt !== undefined && isOpen(attempt);
      if (!isAwaited && !visits.some(({ children }) => children.some(isOpen))) this.drop(id, pending);
    }
    this.sweepAt = Math.max(SWEEP_FROM, 1.5 * this.pending.size);
  }

  /**
   * Ends the server spans of a request that got no response. Each ends after its last step and its caller's attempt.
   */
  private drop(id: number, { attempt, visits }: Pending): void {
    this.pending.delete(id);
    for (const visit of visits) {
      const end = Math.max(visit.from, visit.children.at(-1)?.to ?? 0, attempt?.to ?? 0);
      const isDone = attempt === undefined && end < Infinity;
      const outcome = isDone ? 'ok' : attempt?.outcome === 'cancelled' ? 'cancelled' : 'unfinished';
      this.record(visit, Math.min(end, this.world.kernel.now), outcome);
    }
  }
}
