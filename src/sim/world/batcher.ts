/**
 * The batcher of one `batch` step on one node: a queue of requests, and slots that each serve one batch.
 *
 * A batcher that never waits is nearly always busy, because its batches shrink with the load. Its utilisation is
 * therefore not its busy time: each request is charged its share of the time of a full batch.
 */
import { Fifo } from '../../kernel/fifo.js';
import { mix } from '../../kernel/hash.js';
import type { Instant } from '../../kernel/time.js';
import type { Request } from '../../model/message.js';
import {
  BATCH_SIZE,
  BATCH_WAIT,
  type Batching,
  type BatchOutcome,
  type Process,
} from '../../model/process.js';
import { joinTokens, type Tokens } from '../calls/identity.js';
import type { Callers } from './callers.js';
import type { WorldCore } from './core.js';
import type { NodeMeter } from './meters.js';
import { type Node, ownSession } from './node.js';
import type { MemberObserver } from './observer.js';

export type BatcherPort = Pick<WorldCore, 'kernel' | 'meters' | 'spans' | 'lineage' | 'later'> & {
  readonly callers: Callers;
};

/** Runs the process of a batch, and reports its outcome in a later event. */
type Start = (
  process: Process<BatchOutcome>,
  request: Request,
  ended: (outcome: BatchOutcome) => void,
) => void;

interface Member {
  readonly request: Request;
  /** Receives `undefined` if the request's deadline passed before its batch began. */
  readonly resume: (outcome: BatchOutcome | undefined) => void;
  readonly joinedAt: Instant;
  readonly span: MemberObserver | undefined;
  phase: 'waiting' | 'running' | 'gone';
}

export class Batcher {
  /** Cancelled members stay in the queue until they reach its front. `waiting` does not count them. */
  private readonly queue = new Fifo<Member>();
  private waiting = 0;
  /** The members of each running batch, by the id of its request. */
  private readonly running = new Map<number, readonly Member[]>();
  private inService = 0;
  private hasTimer = false;
  /** Time before this instant does not count towards `wait`. */
  private waitFrom: Instant = 0;
  private readonly meter: NodeMeter;

  constructor(
    private readonly world: BatcherPort,
    private readonly node: Node,
    private readonly batching: Batching,
    private readonly start: Start,
  ) {
    const { name, concurrency } = batching;
    this.meter = world.meters.of(node, { name, capacity: concurrency });
  }

  /** Adds a request. Returns a function that cancels it; a batch that has begun continues. */
  join(request: Request, resume: Member['resume']): () => void {
    const { world, node, batching } = this;
    const span = world.spans?.batches.joined(node, request.id, batching);
    const member: Member = { request, resume, joinedAt: world.kernel.now, span, phase: 'waiting' };
    this.queue.push(member);
    this.waiting++;
    this.meter.offered();
    this.dispatch();
    return () => this.drop(member);
  }

  crash(): void {
    for (let member = this.queue.shift(); member !== undefined; member = this.queue.shift())
      this.drop(member);
    for (const [id, members] of this.running) {
      for (const member of members) this.drop(member);
      this.world.spans?.batches.ended(id);
      this.world.callers.seen.delete(id);
    }
  }

  /** Begins every batch that is ready and has a slot. */
  private dispatch(): void {
    const { size, wait, concurrency } = this.batching;
    const { clock } = this.node;
    while (this.running.size < concurrency) {
      const oldest = this.oldest();
      if (oldest === undefined) break;
      if (this.waiting < size && wait === Infinity) break;
      const since = Math.max(oldest.joinedAt, this.waitFrom);
      const left = this.waiting < size ? since + clock.inVirtualTime(wait) - this.world.kernel.now : 0;
      if (left > 0) {
        this.setTimer(Math.max(1, clock.onClock(left)));
        break;
      }
      this.begin();
    }
    this.meter.queued(this.waiting);
    this.meter.inUse(this.inService / size);
  }

  /** One timer is enough, because requests become due in the order of their arrival. */
  private setTimer(after: number): void {
    if (this.hasTimer) return;
    this.hasTimer = true;
    this.world.later(this.node, after, () => {
      this.hasTimer = false;
      this.dispatch();
    });
  }

  /** The oldest waiting member. Members before it whose deadline has passed are dropped. */
  private oldest(): Member | undefined {
    const { queue, world } = this;
    for (let member = queue.first; member !== undefined; member = queue.first) {
      if (member.phase === 'waiting') {
        if ((member.request.until ?? Infinity) > world.kernel.now) return member;
        this.drop(member);
        world.later(this.node, 0, member.resume.bind(null, undefined));
      }
      queue.shift();
    }
    return undefined;
  }

  private begin(): void {
    const { world, node, batching } = this;
    const members: Member[] = [];
    while (members.length < batching.size && this.oldest() !== undefined) members.push(this.queue.shift()!);
    const requests = members.map((member) => member.request);
    const request = this.requestFor(requests);
    world.lineage?.batched(request.id, requests);
    for (const member of members) {
      member.phase = 'running';
      member.span?.began(request.id, members.length);
      node.ctx.measure(BATCH_WAIT, world.kernel.now - member.joinedAt);
    }
    node.ctx.measure(BATCH_SIZE, members.length);
    this.waiting -= members.length;
    this.inService += members.length;
    this.running.set(request.id, members);
    const { now } = world.kernel;
    this.start(batching.run(request, node.ctx), request, (outcome) => {
      this.meter.spare(world.kernel.now - now, 1 - members.length / batching.size);
      this.end(request.id, members, outcome);
    });
  }

  /**
   * Creates the request that represents a batch. It has its own identity, so a callee never mistakes it for a retry of
   * another batch. Its id is negative, unlike the id of any request that was sent.
   */
  private requestFor(requests: readonly Request[]): Request {
    const { node, world } = this;
    const first = requests[0]!;
    const session = ownSession(node.id, node.taken.sessions++);
    let items = 0;
    let until = 0;
    let priority: number | undefined;
    let tokens: Tokens | undefined;
    for (const each of requests) {
      items += each.items ?? 1;
      until = Math.max(until, each.until ?? Infinity);
      if (each.priority !== undefined) priority = Math.min(priority ?? Infinity, each.priority);
      tokens = joinTokens(tokens, joinTokens(each.tokens, world.callers.seen.get(each.id)));
    }
    const { f, key, value, from, depth } = first;
    const identity = { id: session, session, sequence: 1 };
    const operationSeed = mix(first.operationSeed, session);
    const inherited = {
      f,
      key,
      value,
      from,
      depth,
      priority,
      tokens,
      until: until < Infinity ? until : undefined,
    };
    return { kind: 'request', ...identity, ...inherited, operationSeed, items };
  }

  private end(id: number, members: readonly Member[], outcome: BatchOutcome): void {
    const { size } = this.batching;
    const { spans, callers } = this.world;
    const tokens = callers.seen.get(id);
    callers.seen.delete(id);
    spans?.batches.ended(id);
    this.world.lineage?.ended(id);
    this.running.delete(id);
    if (this.batching.restartWait) this.waitFrom = this.world.kernel.now;
    this.inService -= members.length;
    // Add the time that a full batch would have taken in addition: the time per item for each empty slot.
    this.meter.charge((outcome.itemTime * (size - members.length)) / size);
    this.dispatch();
    for (const member of members) {
      if (member.phase === 'gone') continue;
      member.phase = 'gone';
      member.span?.left(outcome.result);
      this.meter.completed();
      if (tokens !== undefined) callers.calls.port.keepTokens(member.request.id, tokens);
      member.resume(outcome);
    }
  }

  private drop(member: Member): void {
    if (member.phase === 'gone') return;
    if (member.phase === 'waiting') {
      this.meter.queued(--this.waiting);
      this.node.ctx.measure(BATCH_WAIT, Infinity);
    }
    member.phase = 'gone';
    member.span?.left(undefined);
    this.meter.rejected();
  }
}
