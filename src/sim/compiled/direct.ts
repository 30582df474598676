/**
 * Direct calls: first attempts that no policy can delay or refuse, and that consist of nothing but their request.
 *
 * Nearly all of them succeed. For any other outcome, a call is first *promoted*: it gets the operation and the attempt that
 * the call engine would have by then. Retries, timeouts, resets and fallbacks therefore exist only in `sim/calls/`.
 */

import type { Policy } from '../../model/index.js';
import type { Calls } from '../calls/calls.js';
import { DEPTH_MAX } from '../calls/calls.js';
import { type ConnectionPool, FREE } from '../calls/connection/pool.js';
import { Attempt, type Edge, Operation } from '../calls/edge.js';
import { FixedPool, type Pool } from '../calls/limit.js';
import { leavePool } from '../calls/slots.js';
import { Waiting } from '../calls/waiting.js';
import { BACKLOG_MAX } from '../world/guards.js';
import { Call, ended } from './call.js';
import type { Loop } from './loop.js';
import { DEGRADED, type Request } from './request.js';

export const mayBeDirect = (edge: Edge, policy: Policy, depth: number): boolean =>
  edge.hasGates === false &&
  policy.deadline === Infinity &&
  depth <= DEPTH_MAX &&
  ((edge.isPlain === true && edge.transport === undefined) || hasOnlyFreeSlot(edge));

/** Whether the policy is just a pool with a free slot, whose connections cost nothing. */
const hasOnlyFreeSlot = ({ pool, transport, breaker, budget, hedge, keyPools }: Edge): boolean =>
  pool instanceof FixedPool &&
  pool.taken < pool.size &&
  (breaker ?? budget ?? hedge ?? keyPools) === undefined &&
  (transport === undefined || (transport as ConnectionPool).spec === FREE);

export class DirectCalls {
  readonly waiting = new Waiting<Request>();

  constructor(
    private readonly calls: Calls,
    private readonly loop: Loop,
  ) {}

  /** Does what `Calls.call` does for a request that has its edge and its policy. */
  begin(request: Request, edge: Edge, policy: Policy): void {
    const { calls } = this;
    const { ledger } = calls;
    const cell = edge.flow.current();
    cell.due++;
    cell.attempts++;
    cell.sent++;
    ledger.began++;
    if (ledger.inProgress > BACKLOG_MAX) calls.port.guard(ledger.inProgress, 'calls in progress');
    request.edge = edge;
    request.policy = policy;
    request.dueAt = this.loop.now;
    request.isAtCallee = false;
    this.waiting.add(request);
    calls.timeouts.add(request);
    edge.balancer.sent?.(request.server.id);
    if (edge.pool !== undefined) this.enterPool(request, edge);
  }

  private enterPool(request: Request, { pool, transport }: Edge): void {
    (pool as Pool<unknown>).enter(request);
    if (transport === undefined) return;
    request.connection = (transport as ConnectionPool).borrow(request.server.id);
    if (request.connection === undefined) transport.acquire(this.promote(request.id)!);
  }

  /** Does what `Calls.reply` does for a success, up to the caller's part. */
  succeed(request: Request, edge: Edge): void {
    const { balancer, flow } = edge;
    const { now } = this.loop;
    balancer.prefer?.(request.server.id);
    balancer.ended?.(request.server.id, now - request.dueAt, now);
    request.connection?.pool.giveBack(request.connection);
    if (edge.pool !== undefined) leavePool(this.calls, edge);
    this.calls.ledger.completed++;
    flow.end(request, request.outcome === DEGRADED);
    this.remove(request);
  }

  promote(id: number): Attempt | undefined {
    const request = this.waiting.find(id);
    if (request === undefined) return undefined;
    const { caller, source, op, value, tokens, dueAt, armed } = request;
    const edge = request.edge!;
    const outgoing =
      (request.call as Call | undefined) ?? new Call(caller!, source!, op, value, tokens, undefined);
    const operation = new Operation(edge, request.policy!, outgoing, Infinity, ended, dueAt, edge.flow);
    const attempt = new Attempt(operation, 0);
    operation.tries = 1;
    operation.last = attempt;
    operation.lastTarget = attempt.to = request.server.id;
    attempt.id = id;
    attempt.sentAt = dueAt;
    attempt.endsAt = request.endsAt;
    attempt.isAtCallee = request.isAtCallee;
    attempt.connection = request.connection;
    request.connection?.attempts.push(attempt);
    attempt.armed = armed;
    if (armed !== undefined) armed.attempt = attempt;
    this.calls.waiting.add(attempt);
    this.remove(request);
    request.call = request.caller = request.source = undefined;
    return attempt;
  }

  /** Promotes the calls from and to a node that has crashed. */
  crashed(node: number): void {
    for (const { id, from, server } of this.waiting.all())
      if (from === node || server.id === node) this.promote(id);
  }

  recordUnfinished(): void {
    for (const { edge, dueAt } of this.waiting.all()) edge!.flow.unfinished(dueAt);
  }

  private remove(request: Request): void {
    this.waiting.remove(request);
    request.edge = request.connection = request.armed = undefined;
  }
}
