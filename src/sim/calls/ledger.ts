/**
 * Counts calls, so that an audit can verify that the simulator loses none. Every call in progress must either be
 * waiting for a reply or be registered as paused.
 */

import type { NodeId } from '../../model/message.js';
import type { Balance } from '../../model/monitor.js';
import type { UnderWay } from './carrier.js';
import type { Operation } from './edge.js';

export class Ledger {
  began = 0;
  completed = 0;
  private abandoned = 0;
  private crashed = 0;
  /** Calls in progress that have had to wait for a retry, a redirect, a connection pool or an admission check. */
  readonly paused = new Set<Operation>();

  constructor(private readonly calls: UnderWay) {}

  get inProgress(): number {
    return this.began - this.completed - this.abandoned - this.crashed;
  }

  /** Records that the caller received the outcome of the call: a response, an error or a timeout. */
  finish(operation: Operation): void {
    this.completed++;
    if (this.paused.size > 0) this.paused.delete(operation);
  }

  abandon(operation: Operation): void {
    if (!operation.over && operation.edge.alive) this.abandoned++;
    this.paused.delete(operation);
  }

  /** Ends the calls of the callers that have just crashed, before their attempts are removed. */
  crash(): void {
    for (const operation of this.pending()) {
      if (operation.edge.alive) continue;
      this.crashed++;
      operation.flow?.failed(operation.dueAt);
      this.paused.delete(operation);
    }
  }

  /** Whether the node has a call in progress that it made on behalf of a request. */
  isProxying(node: NodeId): boolean {
    if (this.calls.carrier?.direct.count(node)) return true;
    return [...this.pending()].some(
      ({ edge, outgoing }) => edge.caller === node && outgoing.parent !== undefined,
    );
  }

  /** Records the calls that are in progress at the end of the run. */
  recordUnfinished(): void {
    for (const { flow, dueAt } of this.pending()) flow?.unfinished(dueAt);
    this.calls.carrier?.direct.recordUnfinished();
  }

  balance(): Balance {
    const { began, completed, abandoned, crashed } = this;
    const ended = { 'completed, rejected or timed out': completed, abandoned, 'lost in a crash': crashed };
    return {
      of: 'calls',
      entered: began,
      ended,
      pending: this.pending().size + (this.calls.carrier?.direct.count() ?? 0),
    };
  }

  private pending(): ReadonlySet<Operation> {
    const pending = new Set<Operation>();
    for (const operation of [...this.calls.waiting.all().map((attempt) => attempt.operation), ...this.paused])
      for (let each: Operation | undefined = operation; each !== undefined; each = each.insteadOf)
        if (!each.over) pending.add(each);
    return pending;
  }
}
