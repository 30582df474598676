/**
 * How far a consumer group has got in each partition. All nodes of the group share this record, and only metrics and
 * checks read it. Lag counts the records that are not processed yet, regardless of the committed offsets.
 */
import type { Context, Duration, Instant, Meter, NodeId } from '../../../src/model/index.js';
import type { Isolation, LogRecord, PartitionView } from '../protocol.js';

type Measured = {
  params: never;
  state: unknown;
  measures: 'done' | 'redelivered' | 'unassigned' | 'blocked';
};
type Ctx = Pick<Context<Measured>, 'self' | 'measure' | 'count' | 'wallClock' | 'controlPlane'>;
type Recorder = Pick<Ctx, 'measure'>;

/** How the group treats the records of one topic. */
export interface Route {
  /** The operation whose steps process a record. */
  readonly operation: string;
  /** For a retry topic, the delay before a record is processed again. */
  readonly delay: Duration;
  /** The topic to which a failing record moves next. */
  readonly retryTopic: string | undefined;
}

export class Progress {
  /** The first offset that the partition's owner has not processed. */
  private next = 0;
  /**
   * `fresh` is the first offset that no handler has started on. `seen` is the readable end at the last meter update.
   */
  private fresh = 0;
  private seen = 0;
  /** The publish times of the records that a handler has started but no handler has finished, by offset. */
  private readonly unfinished = new Map<number, Instant>();
  /** The last such record stays out of the map, whose changes would be garbage in the old generation. */
  private newest = -1;
  private newestAt: Instant = -0;
  /** The fetch offset of each consumer that believes it owns the partition. */
  readonly positions = new Map<NodeId, number>();
  /** Maps record ids to offsets, for the unfinished records whose offsets may already be committed. */
  readonly atRisk = new Map<number, number>();
  /** The ids of the records that a consumer skipped by starting at the end of the partition. */
  readonly resetPast = new Set<number>();
  /** When the record at the head of the partition first failed. */
  private blockedAt: Instant | undefined;
  private owner: NodeId | undefined;
  private revokedAt: Instant | undefined;

  constructor(
    readonly view: PartitionView,
    readonly route: Route,
    private readonly isolation: Isolation,
    private readonly meter: Meter,
    /** The original publish times of the records in retry topics, by id. */
    private readonly retried: Map<number, Instant>,
    /** Whether a new owner would start at the end of the partition. */
    private readonly startsAtEnd: () => boolean,
  ) {}

  /** The number of unprocessed records. It excludes records that the next owner will skip, because they are lost. */
  get lag(): number {
    if (this.owner === undefined && this.startsAtEnd()) return 0;
    return this.view.countFor(this.isolation, Math.max(this.next, this.view.start), this.view.highWatermark);
  }

  /** The time for which the oldest unprocessed record has been due. */
  age(now: Instant): Duration {
    let offset = Math.max(this.next, this.view.start);
    while (this.isHidden(offset)) offset++;
    const oldest = this.lag === 0 ? undefined : this.view.recordAt(offset);
    return oldest === undefined ? 0 : Math.max(0, now - oldest.timestamp - this.route.delay);
  }

  hasStarted(offset: number): boolean {
    return offset < this.fresh;
  }

  assigned(ctx: Ctx): void {
    if (this.revokedAt !== undefined) ctx.measure('unassigned', ctx.controlPlane().now() - this.revokedAt);
    this.owner = ctx.self;
    this.revokedAt = undefined;
  }

  revoked(node: NodeId, now: Instant): void {
    this.positions.delete(node);
    if (node !== this.owner) return;
    this.owner = undefined;
    this.revokedAt = now;
  }

  /** Called when a consumer that has processed all its records fetches from `offset`. */
  fetched(offset: number, ctx: Ctx): void {
    if (ctx.self === this.owner) {
      if (offset > this.next) this.unblock(ctx.controlPlane().now(), ctx);
      this.next = offset;
    }
    this.skipTo(offset, ctx);
    this.sample();
  }

  /** Called when a consumer without a valid offset starts at `end`. */
  reset(end: number): void {
    for (const id of this.idsBetween(0, end)) this.resetPast.add(id);
  }

  *idsBetween(from: number, end: number): Iterable<number> {
    for (let offset = Math.max(from, this.view.start); offset < end; offset++) {
      const record = this.view.recordAt(offset);
      if (record !== undefined && !this.isHidden(offset)) yield record.id;
    }
  }

  started(offset: number, { id, timestamp }: LogRecord, ctx: Ctx): void {
    ctx.measure('redelivered', offset < this.fresh);
    if (offset < this.fresh) return;
    this.skipTo(offset, ctx);
    this.fresh++;
    if (this.newest >= 0) this.unfinished.set(this.newest, this.newestAt);
    this.newest = offset;
    this.newestAt = this.retried.get(id) ?? timestamp;
  }

  occupied(duration: Duration): void {
    this.meter.held(duration, '');
  }

  /** Called when a record has failed. The record blocks the partition until it is processed again. */
  blocked(now: Instant): void {
    this.blockedAt ??= now;
  }

  finished(offset: number, { id }: LogRecord, outcome: 'done' | 'moved' | 'given up', ctx: Ctx): void {
    if (ctx.self === this.owner) this.next = offset + 1;
    this.unblock(ctx.controlPlane().now(), ctx);
    if (this.atRisk.size > 0) this.atRisk.delete(id);
    if (this.resetPast.size > 0) this.resetPast.delete(id);
    this.sample();
    const publishedAt = offset === this.newest ? this.newestAt : this.unfinished.get(offset);
    if (publishedAt === undefined) return;
    if (offset === this.newest) this.newest = -1;
    else this.unfinished.delete(offset);
    this.meter.completed();
    if (outcome === 'moved') this.retried.set(id, publishedAt);
    else {
      if (this.route.delay > 0) this.retried.delete(id);
      ctx.measure('done', outcome === 'done' ? Math.max(0, ctx.wallClock() - publishedAt) : Infinity, {
        message: id,
      });
    }
  }

  sample(): void {
    const end = this.view.endFor(this.isolation);
    if (end > this.seen) this.meter.offered(this.view.countFor(this.isolation, this.seen, end));
    this.seen = end;
    if (this.route.delay === 0) this.meter.queued(this.lag);
  }

  /**
   * Measures the unfinished records at the end of a run. Records from `pendingFrom` on count with their age, and
   * earlier records count as never finished.
   */
  ended(pendingFrom: number, now: Instant, to: Recorder): void {
    const { view } = this;
    const note = (offset: number, publishedAt?: Instant) => {
      const record = offset < view.start ? undefined : view.recordAt(offset);
      const at = publishedAt ?? record?.timestamp;
      const age = offset < pendingFrom || at === undefined ? Infinity : Math.max(0, now - at);
      to.measure('done', age, { message: record?.id ?? Number.NaN });
    };
    for (const [offset, publishedAt] of this.unfinished) note(offset, publishedAt);
    if (this.newest >= 0) note(this.newest, this.newestAt);
    for (let offset = this.fresh; offset < view.highWatermark; offset++)
      if (!this.isHidden(offset)) note(offset);
    if (this.revokedAt !== undefined) to.measure('unassigned', now - this.revokedAt);
    if (this.blockedAt !== undefined) to.measure('blocked', now - this.blockedAt);
  }

  private unblock(now: Instant, to: Recorder): void {
    if (this.blockedAt !== undefined) to.measure('blocked', now - this.blockedAt);
    this.blockedAt = undefined;
  }

  /** Advances past records that were deleted, or whose offsets were committed before they were processed. */
  private skipTo(offset: number, ctx: Ctx): void {
    if (offset <= this.fresh) return;
    const skipped = this.view.countFor(this.isolation, this.fresh, offset);
    if (skipped > 0) {
      ctx.count('records never processed', skipped);
      this.meter.rejected(skipped);
    }
    for (; this.fresh < offset; this.fresh++)
      if (!this.isHidden(this.fresh)) ctx.measure('done', Infinity, this.messageAt(this.fresh));
  }

  /** Whether the offset holds a marker, or an aborted record that the group skips. */
  private isHidden(offset: number): boolean {
    return this.view.countFor(this.isolation, offset, offset + 1) === 0;
  }

  /** A record that the log has deleted has no id. */
  private messageAt(offset: number) {
    return { message: (offset < this.view.start ? undefined : this.view.recordAt(offset)?.id) ?? Number.NaN };
  }
}
