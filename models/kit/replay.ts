/** Replicas apply the changes in their log one at a time, so they lag behind a primary that writes faster. */
import {
  asFact,
  type Context,
  type Draw,
  delay,
  duration,
  elapsed,
  type Instant,
  MICROSECOND,
  type MonitoredGroup,
  type NodeId,
  overTime,
  type Resource,
} from '../../src/model/index.js';
import { formerly } from './former.js';

/** @param more a sentence about what waits for a replica in this model */
export const applyTime = <const D extends string>(byDefault: D, more?: string) =>
  delay(
    byDefault,
    `Time that a replica takes to apply one write. It applies one write at a time, so its lag grows if writes arrive faster${more === undefined ? '' : `. ${more}`}`,
  );

const ORDINARY_US = 10;

/** The `applyTime` of a key-value store. */
export const keyValueApplyTime = (more?: string) =>
  formerly(
    asFact(applyTime(`${ORDINARY_US}us`, more), {
      range: ['2us', '50us'],
      source: 'An estimate, from a table in memory to a storage engine, for a small value',
      // A replay that takes no time is not recorded, but each write has used a core before.
      seenIn: 'cores',
      noun: 'apply time',
    }),
    '0ms',
    '0.5.0',
  );

const isOrdinary = ({ constant }: Draw): boolean => constant === ORDINARY_US * MICROSECOND;

/** Whether results describe the replay. With the default of a key-value store, it would only add rows of nearly 0. */
const isReported = (time: Draw): boolean => !time.isZero && !isOrdinary(time);

/** With that default, each job spends the time of this many writes, which saves events. The capacity and the mean delay stay. */
const WRITES_PER_JOB = 10;

/** With that default, results describe a backlog once it has this many writes. */
const BACKLOG_MIN = 10_000;
const BACKLOG = { name: 'replay', isInternal: true } as const;

/** The resource `replay`, whose queue holds the entries that a replica has received but not applied. */
export const REPLAY: Resource = { servers: 1, queueLimit: Infinity, isHeld: false, isInternal: true };

/** The resources of a store with {@link keyValueApplyTime}. */
export const replayResources = ({ applyTime }: { readonly applyTime: Draw }) => ({
  replay: { ...REPLAY, hasMetrics: isReported(applyTime) },
});

/** Log indexes: `queued` is the last entry queued for replay, and `done` is the last whose `applyTime` has elapsed. */
export interface Replay extends Backlog {
  queued: number;
  done: number;
  /** Whether several writes share a job. */
  readonly joins: boolean;
  /** The number of applied writes whose time is in no job yet. */
  owed: number;
}

export interface Backlog {
  hasFallenBehind: boolean;
}

/** The message that the `applyTime` of one entry has elapsed. Its handler must add 1 to `done`. */
export type Replayed = { readonly kind: 'replayed' };

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has `applyTime` and the resource `replay`
type Ctx = Context<any>;

/**
 * Starts the replay after the entry at `index`. Returns `undefined` if applying a write takes no time.
 *
 * @param isKeyValue whether the model has {@link keyValueApplyTime}
 */
export const replayAfter = (index: number, { params }: Ctx, isKeyValue = true): Replay | undefined =>
  params.applyTime === undefined || params.applyTime.isZero
    ? undefined
    : {
        queued: index,
        done: index,
        joins: isKeyValue && isOrdinary(params.applyTime),
        owed: 0,
        hasFallenBehind: false,
      };

/**
 * Queues the entries up to the index `last`, and returns the index up to which they may be applied now.
 *
 * @param takesTime whether the entry at an index is a write that another node executed, or else the time in ns
 * that this entry takes instead of `applyTime`
 */
export function replayUpTo(
  replay: Replay,
  last: number,
  takesTime: (index: number) => boolean | number,
  ctx: Ctx,
): number {
  if (replay.joins) return replayInJoinedJobs(replay, last, takesTime, ctx);
  while (replay.queued < last) {
    const isIdle = replay.done === replay.queued;
    const takes = takesTime(++replay.queued);
    const time = takes === true ? ctx.params.applyTime() : takes || 0;
    if (time === 0 && isIdle) replay.done++;
    else ctx.serve('replay', time, { kind: 'replayed', from: ctx.self });
  }
  return Math.min(last, replay.done);
}

/** The entries after a job are not queued, because the model calls {@link replayUpTo} again when it ends. */
function replayInJoinedJobs(
  replay: Replay,
  last: number,
  takesTime: (index: number) => boolean | number,
  ctx: Ctx,
): number {
  while (replay.queued < last && replay.done === replay.queued) {
    const takes = takesTime(++replay.queued);
    const isDue = takes === true && ++replay.owed === WRITES_PER_JOB;
    if (isDue) replay.owed = 0;
    const time = isDue ? WRITES_PER_JOB * ctx.params.applyTime() : 0;
    if (time === 0) replay.done++;
    else ctx.serve('replay', time, { kind: 'replayed', from: ctx.self });
  }
  reportBacklog(replay, Math.max(0, last - replay.done), ctx);
  return Math.min(last, replay.done);
}

/** Lets the verdict see the overload of a replay that has no metrics. */
export function reportBacklog(backlog: Backlog, length: number, ctx: Ctx): void {
  backlog.hasFallenBehind ||= length >= BACKLOG_MIN && isOrdinary(ctx.params.applyTime);
  if (backlog.hasFallenBehind) ctx.meter(BACKLOG).queued(length);
}

/** The time from the commit of a write until a replica has applied it, for each write and replica. */
export const REPLICATION_LAG = {
  ...elapsed(overTime(duration('replication lag'))),
};

/** Whether to measure the lag: true if an expectation refers to it, or if results describe the replay. */
// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has `applyTime` and the measure
export const measuresLag = (group: MonitoredGroup<any>): boolean =>
  group.isBounded('replication-lag') || isReported(group.params().applyTime as Draw);

interface Replica {
  readonly node: NodeId;
  /** The last index that was measured for it. */
  measured: number;
  isDown: boolean;
  isSpare: boolean;
}

/** The part of a monitor that measures the replication lag of each write at each replica. */
export class LagMeter {
  /** The time at which the primary applied the write at index `first + i`, or `undefined` for other entries. */
  private times: (Instant | undefined)[] = [undefined];
  private first = 0;
  private trimAt = TRIM_AFTER;
  private readonly replicas: readonly Replica[];

  constructor(
    members: readonly NodeId[],
    private readonly record: (lag: number) => void,
  ) {
    this.replicas = members.map((node) => ({ node, measured: 0, isDown: false, isSpare: false }));
  }

  /** Records that the primary has applied its log up to `index`. */
  committed(primary: NodeId, index: number, isWrite: (index: number) => boolean, now: Instant): void {
    const { replicas } = this;
    const own = this.replicaOf(primary);
    // A new primary may still be applying the writes of its predecessor.
    this.applied(primary, Math.min(index, this.last), now);
    while (this.last < index) {
      const next = this.last + 1;
      const counts = isWrite(next);
      this.times.push(counts ? now : undefined);
      // With synchronous replication, a replica can apply a write before the primary does.
      for (let i = 0; i < replicas.length; i++)
        if (counts && replicas[i] !== own && replicas[i]!.measured >= next) this.record(0);
    }
    own.measured = Math.max(index, own.measured);
    if (this.times.length > this.trimAt) this.trim();
  }

  /** Records that a replica has applied its log up to `index`. Entries that it replays after a restart count once. */
  applied(replica: NodeId, index: number, now: Instant): void {
    const own = this.replicaOf(replica);
    if (own.isSpare) own.measured = this.last;
    own.isDown = own.isSpare = false;
    const { measured } = own;
    if (index <= measured) return;
    for (let i = measured + 1; i <= Math.min(index, this.last); i++) {
      const at = this.times[i - this.first];
      if (at !== undefined) this.record(now - at);
    }
    own.measured = index;
  }

  /** Records that a new primary has only `length` entries of the old log. The rest will never be applied. */
  truncated(length: number): void {
    this.times.length = Math.min(this.times.length, Math.max(0, length - this.first + 1));
    this.first = Math.min(this.first, length + 1);
    for (const each of this.replicas) each.measured = Math.min(each.measured, length);
  }

  crashed(node: NodeId): void {
    this.replicaOf(node).isDown = true;
  }

  /** Records that a node is not a replica. If it becomes one, only later writes count. */
  excused(node: NodeId): void {
    const own = this.replicaOf(node);
    own.isSpare = true;
    own.measured = this.last;
  }

  /** Counts the writes that running replicas still lack, with their lag so far. */
  ended(now: Instant): void {
    for (const each of this.replicas) {
      const { node, measured, isDown, isSpare } = each;
      if (!isDown && !isSpare) this.applied(node, this.last, now);
      each.measured = measured;
    }
  }

  /** The nodes of a group have consecutive ids. */
  private replicaOf(node: NodeId): Replica {
    return this.replicas[node - this.replicas[0]!.node]!;
  }

  private get last(): number {
    return this.first + this.times.length - 1;
  }

  /** Forgets the writes that all nodes have applied. */
  private trim(): void {
    const unused = Math.min(...this.replicas.map(({ measured }) => measured)) - this.first + 1;
    if (unused > 0) {
      this.times = this.times.slice(unused);
      this.first += unused;
    }
    this.trimAt = 2 * this.times.length + TRIM_AFTER;
  }
}

const TRIM_AFTER = 4096;
