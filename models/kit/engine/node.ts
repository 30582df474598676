/** Runs the engine of one node: its timers, its group commits, its meters and its metrics. */
import {
  type Context,
  type Duration,
  type Instant,
  type Message,
  type Meter,
  type MeterSpec,
  MILLISECOND,
  SECOND,
} from '../../../src/model/index.js';
import { type EngineSettings, KINDS } from './params.js';
import type { Amplification, Engine, EngineKind, Host, WriteCost } from './types.js';
import { type DiskSettings, OPERATION_MAX, peakIopsOf, Volume } from './volume.js';

// biome-ignore lint/suspicious/noExplicitAny: this works for every model that has the parameter `engine`
export type Ctx = Context<any>;

const TICK = 100 * MILLISECOND;
/** Amplification is recorded once for this many records or lookups, so that its mean is a ratio of totals. */
const SAMPLE = 32;

export class EngineNode implements Host {
  readonly volume: Volume;
  /** The records that no sync covers yet. */
  unsynced = 0;
  readonly demand: Demand;
  /** The messages of completed syncs that have not been delivered to the store yet. */
  readonly synced: Message[] = [];
  private readonly engine: Engine;
  private readonly callbacks: ((() => void) | undefined)[] = [];
  /** One reusable timer message for each slot. */
  private readonly timers: Message[] = [];
  private readonly onTick = this.tick.bind(this);
  private readonly onCommitted = this.committed.bind(this);
  private diskMeter: Meter | undefined = undefined;
  private readonly freeSlots: number[] = [];
  /** The syncs that wait for the next group, and their records. */
  private waiting: Message[] = [];
  private waitingRecords = 0;
  /** The syncs and the records of the group in progress. */
  private group: Message[] = [];
  private committing = 0;
  private meteredAt: Instant = 0;
  private theory: Amplification;
  private readonly sample = { records: 0, bytesWritten: 0, lookups: 0, reads: 0 };

  constructor(
    private readonly settings: EngineSettings,
    private readonly ctx: Ctx,
    readonly recordsIn: (entry: unknown) => number,
    credits = settings.disk.burstCredits,
  ) {
    this.demand = new Demand(settings.disk, credits);
    this.volume = new Volume(settings.disk, this, credits);
    this.engine = (KINDS[settings.kind] as EngineKind<object>).start(settings, this);
    this.theory = this.engine.theory();
    this.after(TICK, this.onTick);
  }

  now(): Instant {
    return Number(this.ctx.monotonicClock());
  }

  random(): number {
    return this.ctx.random();
  }

  meter(spec: MeterSpec): Meter {
    return this.ctx.meter(spec);
  }

  track(name: string, state: string): void {
    this.ctx.track(name, state);
  }

  after(delay: Duration, callback: () => void): void {
    const slot = this.freeSlots.pop() ?? this.callbacks.length;
    this.callbacks[slot] = callback;
    this.timers[slot] ??= { kind: 'engineTimer', slot, from: this.ctx.self } as Message;
    this.ctx.after(Math.ceil(delay), this.timers[slot]);
  }

  onTimer(slot: number): void {
    const callback = this.callbacks[slot]!;
    this.callbacks[slot] = undefined;
    this.freeSlots.push(slot);
    callback();
  }

  get isCommitting(): boolean {
    return this.committing > 0;
  }

  /** Commits the records, and then adds `done` to `synced`. */
  commit(records: number, done: Message): void {
    this.waiting.push(done);
    this.waitingRecords += records;
    if (this.committing === 0) this.nextGroup();
  }

  /** Returns the time that concurrent lookups wait for the disk. */
  lookUp(lookups: number): Duration {
    const { engine, sample, volume } = this;
    let reads = 0;
    let depth = 0;
    for (let i = 0; i < lookups; i++) {
      const needed = engine.read();
      reads += needed;
      depth = Math.max(depth, needed);
      sample.reads += needed;
      if (++sample.lookups < SAMPLE) continue;
      this.ctx.measure('read-amplification', sample.reads / SAMPLE, { theory: this.theory.read });
      sample.lookups = sample.reads = 0;
    }
    if (reads === 0) return 0;
    this.demand.add(reads, reads * engine.blockSize);
    return volume.read(reads, reads * engine.blockSize) + (depth - 1) * volume.settings.latency;
  }

  private nextGroup(): void {
    const { waiting, waitingRecords: records } = this;
    if (waiting.length === 0) return;
    this.waiting = this.group;
    this.group = waiting;
    this.waitingRecords = 0;
    this.committing = records;
    if (records > 0) this.demand.logWrites++;
    if (records > 0) this.engine.write(records, this.onCommitted);
    else this.committed();
  }

  private committed(): void {
    while (this.group.length > 0) this.synced.push(this.group.shift()!);
    this.measureWrites(this.committing);
    this.committing = 0;
    this.nextGroup();
  }

  private measureWrites(records: number): void {
    const { sample, volume, settings } = this;
    sample.records += records;
    if (sample.records < SAMPLE) return;
    const written = volume.bytesWritten + this.engine.bytesDeferred();
    const perRecord = Math.max(0, written - sample.bytesWritten) / sample.records;
    for (; sample.records >= SAMPLE; sample.records -= SAMPLE) {
      this.ctx.measure('write-amplification', perRecord / settings.recordSize, { theory: this.theory.write });
      sample.bytesWritten += perRecord * SAMPLE;
    }
  }

  private tick(): void {
    const { engine, ctx } = this;
    engine.tick();
    this.meterDisk();
    this.theory = engine.theory();
    const space = engine.bytesOnDisk() / this.settings.stored;
    ctx.measure('space-amplification', space, { theory: this.theory.space });
    this.after(TICK, this.onTick);
  }

  private meterDisk(): void {
    const { demand, ctx } = this;
    this.diskMeter ??= ctx.meter({ name: 'disk', capacity: 1, isInternal: true });
    const now = this.now();
    demand.report(this.diskMeter, now - this.meteredAt, this.engine.writeCost());
    this.meteredAt = now;
    if (this.settings.disk.burstCredits === 0) return;
    ctx.measure('burst-credits', demand.credits);
    if (demand.credits === 0) ctx.track('burst credits', 'used up');
  }
}

/**
 * The resource `disk`. It reports the long-term demand rather than the current transfers, which depend on the phase of
 * checkpoints and compactions. Each record is charged on arrival for all the I/O that it will cause.
 *
 * The backlog is the work that exceeds the sustained rates, including the work that burst credits pay for. It grows
 * only under overload, but then from the first second. Only the part that credits cannot pay for is reported as a queue.
 */
class Demand {
  /** The number of records that arrived and of log writes that began since the last report. */
  records = 0;
  logWrites = 0;
  /** The work since the last report. `seconds` is its time at the burst rate. */
  private operations = 0;
  private seconds = 0;
  /** The seconds of work that exceed even the burst rate. */
  private behind = 0;
  private readonly backlog = { operations: 0, seconds: 0 };

  constructor(
    private readonly disk: DiskSettings,
    /** The burst credits that remain once the deferred work is done. */
    public credits: number,
  ) {
    this.backlog.operations = disk.burstCredits - credits;
    this.backlog.seconds = this.backlog.operations / disk.iops;
  }

  add(operations: number, bytes: number): void {
    this.operations += operations;
    this.seconds += Math.max(operations / peakIopsOf(this.disk), bytes / this.disk.bandwidth);
  }

  report(meter: Meter, elapsed: Duration, { logBytes, transfers }: WriteCost): void {
    const { backlog, records } = this;
    const { iops, burstCredits } = this.disk;
    for (const { operations, bytes } of transfers) this.add(records * operations, records * bytes);
    // On a busy disk, group commit makes each log write full-sized. A bursting disk is not busy, so each write counts.
    const full = (records * logBytes) / OPERATION_MAX;
    this.add(burstCredits > 0 ? Math.max(full, this.logWrites) : full, records * logBytes);

    const interval = elapsed / SECOND;
    this.credits = Math.max(0, Math.min(burstCredits, this.credits + interval * iops - this.operations));
    backlog.operations += this.operations;
    backlog.seconds += Math.max(this.seconds, this.operations / iops);
    const used = Math.min(interval, backlog.seconds);
    const completed = used > 0 ? backlog.operations * (used / backlog.seconds) : 0;
    backlog.operations -= completed;
    backlog.seconds -= used;
    this.behind = Math.max(0, this.behind + this.seconds - interval);
    meter.offered(this.operations);
    meter.completed(completed);
    const beyondBurstRate = Math.min(backlog.operations, this.behind * peakIopsOf(this.disk));
    meter.queued(Math.max(backlog.operations - burstCredits, beyondBurstRate));
    const spent = burstCredits - this.credits;
    if (spent > 0) meter.spent(spent / burstCredits, (spent / iops) * SECOND);
    meter.inUse(used / interval);
    this.records = this.logWrites = this.operations = this.seconds = 0;
  }
}
