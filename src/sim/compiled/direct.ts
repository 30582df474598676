/**
 * The direct calls in progress, for their timeouts and for crashes; see `route.ts`.
 *
 * A call costs nothing here unless it is still open when the timer of `calls/timeouts.ts` next fires. Requests are used again, so
 * the list of those that have been sent since then stays short.
 */

import type { FlowRecorder } from '../../analysis/record/flow.js';
import { objectList, put } from '../../kernel/collect.js';
import { HIGH, LOW } from '../../kernel/math/bits.js';
import { type Duration, END_OF_TIME, type Instant } from '../../kernel/time.js';
import type { NodeId } from '../../model/message.js';
import type { Attempt, Edge, Queued } from '../calls/edge.js';
import type { FixedPool } from '../calls/limit.js';
import type { Armed, Timeouts } from '../calls/timeouts.js';
import type { Call } from './call.js';
import { Action, type Loop } from './loop.js';
import { EventFifo } from './queues.js';
import { RECENT, type Request, type Sender, UNLISTED } from './request.js';

/** The route of a direct call. */
export interface DirectSender extends Sender {
  readonly flow: FlowRecorder;
  readonly timeout: Duration;
  /** The line of its timeout, once `DirectCalls` has looked that up. */
  line: Line | undefined;
  promote(request: Request): Attempt;
  expire(request: Request): void;
  sendQueued(queued: QueuedCall): void;
  promoteQueued(queued: QueuedCall): void;
}

/** A direct call that waits for a slot of its pool. */
export class QueuedCall implements Queued {
  constructor(
    readonly route: DirectSender,
    readonly call: Call,
    readonly dueAt: Instant,
  ) {}

  send(): void {
    this.route.sendQueued(this);
  }
}

const routeOf = ({ sender }: Request) => sender as DirectSender;
const isDirect = ({ caller }: Request) => caller !== undefined;
const recordUnfinished = (request: Request) => routeOf(request).flow.unfinished(request.dueAt);

/** Hands a call over to the call engine, if it is direct. */
export function promote(request: Request): void {
  if (isDirect(request)) routeOf(request).promote(request);
}

/**
 * The ids of requests, each with a place in a list. As 64-bit numbers, such pairs are sorted without a callback.
 * Typed arrays take long to create, so all sweeps share this one.
 */
let pairs = new Uint32Array(0);

/** Marks the requests as unlisted, and puts the direct ones into `pairs`, in the order of their ids. Returns their number. */
function sortOpen(recent: readonly Request[], firstId: number): number {
  if (2 * recent.length > pairs.length) pairs = new Uint32Array(4 * recent.length);
  let count = 0;
  for (let i = 0; i < recent.length; i++) {
    const request = recent[i]!;
    request.timeoutSeq = UNLISTED;
    if (!isDirect(request)) continue;
    pairs[2 * count + HIGH] = request.id - firstId;
    pairs[2 * count++ + LOW] = i;
  }
  if (count > 1) new BigUint64Array(pairs.buffer, 0, count).sort();
  return count;
}

/** The timeout events of calls with equal timeouts. These are due in order, so only the first is in the loop. */
export interface Line {
  /** The instant and the `seq` of each event. Its request may have ended, and may be in use again. */
  readonly events: EventFifo<Request>;
  readonly first: Action;
}

export class DirectCalls {
  private recent = objectList<Request>();
  /** The edges at which a call has waited for a slot. */
  readonly queuedAt = new Set<Edge>();
  /** Nothing reads it, but V8 would omit loads without a use. */
  private readonly prefetched = { sum: -0 };
  private readonly lines = new Map<Duration, Line>();
  /** The calls that have been promoted while they had a timeout event, by its `seq`. */
  private readonly promoted = new Map<number, Armed>();

  constructor(
    private readonly loop: Loop,
    private readonly timeouts: Timeouts,
  ) {}

  add(request: Request): void {
    request.timeoutSeq = RECENT;
    this.recent.push(request);
  }

  sweep(firstId: number, sweepOthersBefore: (id: number) => void): void {
    const { recent } = this;
    const count = sortOpen(recent, firstId);
    this.recent = objectList();
    for (let i = 0; i < count; i++) {
      const request = recent[pairs[2 * i + LOW]!]!;
      sweepOthersBefore(request.id);
      this.arm(request);
    }
  }

  /** Gives a call its timeout event, unless that is due now. */
  private arm(request: Request): void {
    const { loop } = this;
    const route = routeOf(request);
    const { timeout } = route;
    const at = request.sentAt + timeout;
    if (at <= loop.now) this.expire(request);
    else if (at > END_OF_TIME) promote(request);
    else {
      route.line ??= this.lines.get(timeout) ?? this.addLine(timeout);
      const { events, first } = route.line;
      request.timeoutSeq = loop.takeSeq();
      events.push(at, request.timeoutSeq, request);
      if (events.size === 1) loop.at(at, request.timeoutSeq, first);
    }
  }

  private addLine(timeout: Duration): Line {
    const line = { events: new EventFifo<Request>(), first: undefined as unknown as Action };
    line.first = new Action(this.runFirst.bind(this, line));
    return put(this.lines, timeout, line);
  }

  private runFirst({ events, first }: Line): void {
    const { promoted } = this;
    const { seq, freshBlock } = events;
    if (freshBlock !== undefined) this.prefetch(freshBlock);
    const request = events.shift();
    if (events.size > 0) this.loop.at(events.at, events.seq, first);
    if (request.timeoutSeq === seq) this.expire(request);
    else if (promoted.size > 0 && promoted.has(seq)) {
      this.timeouts.due(promoted.get(seq)!);
      promoted.delete(seq);
    }
  }

  /** Loads the calls that time out next into the processor's cache. In one loop, their loads overlap. This affects only speed. */
  private prefetch(requests: readonly Request[]): void {
    let sum = 0;
    for (let i = 0; i < requests.length; i++) {
      const { dueAt, caller, op } = requests[i]!;
      if (caller !== undefined) sum += dueAt + op.index + caller.source.depth;
    }
    this.prefetched.sum = sum;
  }

  private expire(request: Request): void {
    request.timeoutSeq = UNLISTED;
    routeOf(request).expire(request);
  }

  /** The timeout event of a request now belongs to its attempt. */
  passTimeout(request: Request, attempt: Attempt): void {
    attempt.armed = put(this.promoted, request.timeoutSeq, { attempt });
    request.timeoutSeq = UNLISTED;
  }

  /** Promotes the calls from and to a node that has crashed. */
  crashed(node: NodeId): void {
    this.forEachOpen((request) => {
      if (request.from === node || request.server.id === node) promote(request);
    });
    for (const each of this.queued(node)) each.route.promoteQueued(each);
    for (const edge of this.queuedAt) if (edge.caller === node) this.queuedAt.delete(edge);
    // The requests at that node are never used again, and no sweep removes them if no call has a timeout.
    for (const request of this.recent) if (!isDirect(request)) request.timeoutSeq = UNLISTED;
    this.recent = this.recent.filter(isDirect);
  }

  recordUnfinished(): void {
    this.forEachOpen(recordUnfinished);
    for (const { route, dueAt } of this.queued()) route.flow.unfinished(dueAt);
  }

  /** The number of all direct calls, or of those of one node. */
  count(caller?: NodeId): number {
    let count = this.queued(caller).length;
    this.forEachOpen((request) => {
      if (caller === undefined || request.from === caller) count++;
    });
    return count;
  }

  private queued(caller?: NodeId): QueuedCall[] {
    return [...this.queuedAt]
      .filter((edge) => edge.caller === (caller ?? edge.caller))
      .flatMap(({ pool }) => [...(pool as FixedPool<unknown>).waiters()])
      .filter((each) => each instanceof QueuedCall);
  }

  /** Visits the direct calls that have been sent. */
  private forEachOpen(visit: (request: Request) => void): void {
    const { recent } = this;
    for (const { events } of this.lines.values())
      events.forEach((request, seq) => {
        if (request.timeoutSeq === seq) visit(request);
      });
    for (let i = 0; i < recent.length; i++) if (isDirect(recent[i]!)) visit(recent[i]!);
  }
}
