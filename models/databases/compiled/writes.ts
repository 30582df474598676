/**
 * The writes of single rows at a compiled primary: lock the row, use a core, wait for the log, unlock and respond.
 *
 * It equals `kit/transactions/` for a transaction of one write under read committed.
 */

import { Fifo, type Instant, type Json, type Meter } from '../../../src/model/index.js';
import {
  type Chore,
  failure,
  type Job,
  OK,
  type Outcome,
  type Reporter,
  type Request,
  type Server,
  type Station,
  unknown,
} from '../../../src/sim/compiled/index.js';
import { keyInData, REUSED } from '../../kit/key-value.js';
import type { SessionResponse } from '../../kit/transactions/data.js';
import { TIMEOUT_CHECK, WAKE_UP } from '../database/start.js';
import type { Ctx } from '../database/types.js';

export class Write implements Chore {
  readonly key: Json;
  readonly value: Json;
  readonly done: () => void;
  jobClass: string | undefined;
  tracedId: number | undefined = undefined;
  /** When it began to wait for its lock, and then when it got it. */
  since: Instant = -0;
  /** While it holds the lock of its row, the writes that wait for it. */
  waiters: Write[] | undefined = undefined;
  isInLog = false;

  /** Those of the request that began it. */
  readonly id: number;
  readonly f: string;

  /**
   * @param job is replaced by each retry
   * @param number rises with each write
   */
  constructor(
    writes: Writes,
    public job: Job,
    readonly number: number,
  ) {
    const { request } = job;
    this.id = request.id;
    this.f = request.f;
    this.key = keyInData(request.key ?? null);
    this.value = request.value;
    this.done = writes.worked.bind(writes, this);
    this.jobClass = request.op.jobClass;
  }
}

/** What a session remembers of a write of this value. */
export const responseTo = (
  { session, sequence }: Pick<SessionResponse, 'session' | 'sequence'>,
  requestValue: Json,
): SessionResponse => ({ session, sequence, requestValue, status: 'ok', value: null });

/** The work of waiters that wake up and lose the race for a lock. */
const LOSERS: Chore = { done() {} };

/** Ends a query that has succeeded. */
export function succeed(server: Server, job: Job, value: Json): void {
  const { request } = job;
  server.tier.world.storedValues?.of(server.node.group.name)?.responded(request.shared, 'ok', value);
  job.end();
  server.respond(request, OK, value);
}

const TICK = { kind: 'tick' };

export class Writes {
  /** The number of writes that have begun, and of those in progress. */
  private begun = 0;
  private open = 0;
  /** The last write in progress in each session. */
  private readonly running = new Map<number, Write>();
  /** The write that holds each locked row. */
  private readonly locks = new Map<Json, Write>();
  private waiting = 0;
  /** The writes that have just got their lock. */
  private readonly ready = new Fifo<Write>();
  private isTicking = false;
  private readonly ctx: Ctx;
  private readonly cores: Station;
  private readonly meter: Meter;
  private readonly waited: Reporter;

  /** @param responses the last response in each session */
  constructor(
    private readonly server: Server,
    private readonly log: { propose(write: Write): void },
    readonly responses: Map<number, SessionResponse>,
  ) {
    this.ctx = server.node.ctx;
    this.cores = server.station('cores');
    this.waited = server.measure('waited');
    this.meter = this.ctx.meter({ name: 'row locks', capacity: 1 });
  }

  begin(job: Job): void {
    const { request } = job;
    if (this.isRepeated(job)) return;
    const write = new Write(this, job, this.begun++);
    const holder = this.locks.get(write.key);
    this.open++;
    write.since = this.server.tier.loop.now;
    this.running.set(request.identity!.session, write);
    this.meter.offered();
    if (holder === undefined) {
      this.locks.set(write.key, write);
      this.meter.completed();
      this.waited.report(0);
      this.execute(write);
    } else {
      holder.waiters ??= [];
      holder.waiters.push(write);
      this.ctx.waiting(request.id, 'a lock');
      this.meter.queued(++this.waiting);
    }
    this.flushed();
  }

  private execute(write: Write): void {
    write.tracedId = write.job.request.tracedId;
    this.cores.chore(this.ctx.params.service(write.f), write);
  }

  worked(write: Write): void {
    write.isInLog = true;
    if (this.open > 0) this.log.propose(write);
  }

  /** Whether a request is the latest of its session, and has not begun to commit. */
  mayAbort(request: Request): boolean {
    const write = this.running.get(request.identity!.session);
    return write?.job.request === request && !write.isInLog;
  }

  committed(write: Write): void {
    const { session } = write.job.request.identity!;
    this.open--;
    this.unlock(write);
    succeed(this.server, write.job, null);
    if (this.running.get(session) === write) this.running.delete(session);
  }

  /** All commits of this instant have been reported. */
  flushed(): void {
    while (this.ready.length > 0) this.execute(this.ready.shift()!);
    if (this.isTicking || this.open === 0) return;
    this.isTicking = true;
    this.ctx.setTimer(TICK as never, TIMEOUT_CHECK);
  }

  /** The node is no longer the primary. */
  resign(): void {
    const open = [...this.locks.values()].flatMap((holder) => [holder, ...(holder.waiters ?? [])]);
    for (const { job } of open.sort((a, b) => a.number - b.number))
      this.refuse(job, unknown('the leader was deposed'));
    this.open = 0;
    this.meter.queued(0);
  }

  private unlock({ key, since, waiters }: Write): void {
    const { ctx, meter } = this;
    const { now } = this.server.tier.loop;
    meter.held(now - since, typeof key === 'number' || typeof key === 'string' ? key : JSON.stringify(key));
    if (waiters === undefined || waiters.length === 0) {
      this.locks.delete(key);
      return;
    }
    const isRace = waiters.length > 1 && ctx.params.lockOrder === 'random';
    if (isRace && ctx.params.cores < Infinity) this.cores.chore((waiters.length - 1) * WAKE_UP, LOSERS);
    const next = isRace ? waiters.splice(Math.floor(ctx.random() * waiters.length), 1)[0]! : waiters.shift()!;
    meter.queued(--this.waiting);
    meter.completed();
    this.waited.report(now - next.since);
    ctx.waiting(next.id);
    next.waiters = waiters;
    this.locks.set(key, next);
    next.since = now;
    next.jobClass = undefined;
    this.ready.push(next);
  }

  /** Responds to a request that is not new in its session, or lets it take the place of its earlier attempt. */
  private isRepeated(job: Job): boolean {
    const { request } = job;
    const { session, sequence } = request.identity!;
    const running = this.running.get(session);
    const response = this.responses.get(session);
    const last = Math.max(running?.job.request.sequence ?? -1, response?.sequence ?? -1);
    if (sequence > last) return false;
    const value = response?.sequence === last ? response.requestValue : running!.value;
    if (sequence < last) this.refuse(job, unknown('superseded by a later operation of its session'));
    else if (JSON.stringify(value) !== JSON.stringify(request.value)) this.refuse(job, failure(REUSED));
    else if (response?.sequence === last) {
      this.ctx.sometimes('a repeated request receives its original response');
      succeed(this.server, job, null);
    } else {
      this.refuse(running!.job, unknown('replaced by a retry'));
      running!.job = job;
    }
    return true;
  }

  private refuse(job: Job, outcome: Outcome): void {
    const { request } = job;
    job.end();
    this.server.respond(request, outcome, null);
  }

  /** The model's check for timeouts. None is accepted, but budgets count the event. */
  tick(): void {
    this.isTicking = false;
    this.flushed();
  }
}
