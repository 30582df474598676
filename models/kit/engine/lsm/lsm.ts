/**
 * A log-structured merge tree with a write-ahead log, memtables, one flush and one compaction at a time, and write stalls.
 *
 * Source: the RocksDB wiki, "Write Stalls" and "RocksDB Tuning Guide". `npm run bench -- rocksdb` compares it with RocksDB.
 */
import { type Instant, SECOND } from '../../../../src/model/index.js';
import { KIB } from '../settings.js';
import type { Amplification, Engine, EngineKind, Host, WriteCost } from '../types.js';
import { OPERATION_MAX, type Pace, type Running } from '../volume.js';
import { Backlog, lowestCostOf, sustainableRateOf } from './backlog.js';
import { diskReads, falsePositiveRate, oddsOf, type RunOdds } from './lookups.js';
import { KEYS, type LsmSettings, readSettings, type Settings } from './settings.js';
import { needsSlowdown, treeOf } from './steady.js';
import { distinct, sum, type Tree } from './tree.js';

const BLOCK_SIZE = 4 * KIB;
/** During a slowdown, a large group of writes is admitted in parts of this size. */
const DELAYED_BYTES_MAX = 64 * KIB;
/** The factors by which the rate of a slowdown falls, and rises when it ends, as RocksDB 7.8 reports them in its log. */
const SLOWER = 0.8;
const RECOVERED = 1.4;
const DELAYED_RATE_MIN = 16 * KIB;

export const lsm: EngineKind<LsmSettings> = {
  keys: KEYS,
  read: readSettings,
  mean(settings) {
    const { read, written } = lowestCostOf(settings);
    const misses = Math.max(0, 1 - settings.cache / settings.stored);
    const lookup = { operations: misses, bytes: misses * Math.max(BLOCK_SIZE, settings.recordSize) };
    return {
      ...writeCostOf(settings, read + written),
      lookup,
      isInPlace: false,
      compactionRate: sustainableRateOf(settings),
    };
  },
  start: (settings, host) => new Lsm(settings, host),
};

/** A record is logged and flushed once. `compacted` is the bytes that compactions read and write per byte of records. */
function writeCostOf({ recordSize }: Settings, compacted: number): WriteCost {
  const bytes = recordSize * (1 + compacted);
  return { logBytes: recordSize, transfers: [{ operations: bytes / OPERATION_MAX, bytes }] };
}

class Lsm implements Engine {
  readonly blockSize: number;
  private readonly tree: Tree;
  private readonly backlog: Backlog;
  private readonly pace: Pace | undefined;
  /** The bytes in the active memtable, and the number of full memtables. */
  private active: number;
  private immutable = 0;
  private logged = 0;
  private isFlushing = false;
  private compaction: { readonly running: Running; readonly since: Instant } | undefined = undefined;
  /** The totals of finished compactions. */
  private readonly compacted = { bytes: 0, time: 0 };
  private stall: 'none' | 'slowdown' | 'stop' = 'none';
  private delayedRate: number;
  private pendingBytes = 0;
  /** Resumes the group of writes that a write stop has blocked. */
  private resume: (() => void) | undefined = undefined;
  private odds: readonly RunOdds[] | undefined = undefined;

  constructor(
    private readonly settings: Settings,
    private readonly host: Host,
  ) {
    this.tree = treeOf(settings);
    this.backlog = new Backlog(settings, host);
    this.pace = settings.rateLimit > 0 ? { rate: settings.rateLimit, freeAt: 0 } : undefined;
    this.blockSize = Math.max(BLOCK_SIZE, settings.recordSize);
    this.active = settings.memtableSize / 2;
    this.delayedRate = settings.delayedWriteRate;
  }

  write(records: number, done: () => void): void {
    const bytes = records * this.settings.recordSize;
    if (this.stall === 'none' && this.active + bytes < this.settings.memtableSize) {
      this.fill(bytes);
      this.log(bytes, done);
    } else this.admit(bytes, this.log.bind(this, bytes, done));
  }

  read(): number {
    const { settings, host } = this;
    const inMemory = this.active + this.immutable * settings.memtableSize;
    if (host.random() * (settings.stored + inMemory) < inMemory) return 0;
    this.odds ??= oddsOf(this.tree.runs(), settings);
    return diskReads(this.odds, host);
  }

  tick(): void {
    let { bytes, time } = this.compacted;
    if (this.compaction !== undefined) {
      const { running, since } = this.compaction;
      time += this.host.volume.catchUp() - since;
      bytes += running.job.read + running.job.written - running.left;
    }
    this.backlog.tick(time >= SECOND ? (bytes * SECOND) / time : undefined);
  }

  /** A record is flushed once, and then compacted as cheaply as on a busy disk. */
  writeCost(): WriteCost {
    return writeCostOf(this.settings, this.backlog.lowestCost);
  }

  /** The output of a compaction takes space before its inputs are deleted. */
  bytesOnDisk(): number {
    const running = this.compaction?.running;
    const output =
      running === undefined
        ? 0
        : running.job.written * (1 - running.left / (running.job.read + running.job.written));
    return sum(this.tree.runs()) + output;
  }

  /** This is negative after a compaction that has also done the work for future records. */
  bytesDeferred(): number {
    return this.logged + this.backlog.charged - this.host.volume.bytesWritten;
  }

  theory(): Amplification {
    const { tree, settings } = this;
    const blocks = 1 + falsePositiveRate(settings.bloomBitsPerKey) * (tree.runs().length - 1);
    // The log and the flush each write a record once.
    return {
      write: 2 + tree.theory.write,
      read: blocks * Math.max(0, 1 - settings.cache / settings.stored),
      space: tree.theory.space,
    };
  }

  private log(bytes: number, done: () => void): void {
    this.logged += bytes;
    this.host.after(this.host.volume.write(bytes), done);
  }

  /** Adds bytes to the memtables as fast as the stalls allow, and then calls `next`. */
  private admit(bytes: number, next: () => void): void {
    let rest = bytes;
    while (rest > 0 && this.stall === 'none') rest -= this.fill(rest);
    if (rest <= 0) next();
    else if (this.stall === 'stop') this.resume = this.admit.bind(this, rest, next);
    else {
      const part = this.fill(Math.min(rest, DELAYED_BYTES_MAX));
      this.host.after((part * SECOND) / this.delayedRate, () => this.admit(rest - part, next));
    }
  }

  /** Returns the bytes that fitted into the active memtable. */
  private fill(bytes: number): number {
    const room = this.settings.memtableSize - this.active;
    const part = Math.min(bytes, room);
    this.backlog.add(part);
    this.active += part;
    if (bytes >= room) {
      this.active = 0;
      this.immutable++;
      this.react();
    }
    return part;
  }

  /** Runs after each change of the memtables or the files. */
  private react(): void {
    this.odds = undefined;
    if (!this.isFlushing && this.immutable > 0) this.flush();
    if (this.compaction === undefined) this.compact();
    this.updateStall();
    const { resume } = this;
    this.resume = undefined;
    resume?.();
  }

  private flush(): void {
    const memtables = this.immutable;
    const written = distinct(memtables * this.settings.memtableSize, this.settings.stored);
    const done = () => {
      this.isFlushing = false;
      this.immutable -= memtables;
      this.tree.add(written);
      this.react();
    };
    this.isFlushing = true;
    this.host.volume.start({ read: 0, written, pace: this.pace, done });
  }

  private compact(): void {
    const next = this.tree.nextCompaction();
    if (next === undefined) return;
    const since = this.host.now();
    const done = () => {
      this.compacted.bytes += next.readBytes + next.writtenBytes;
      this.compacted.time += this.host.now() - since;
      this.compaction = undefined;
      next.finish();
      this.react();
    };
    this.compaction = {
      since,
      running: this.host.volume.start({
        read: next.readBytes,
        written: next.writtenBytes,
        pace: this.pace,
        done,
      }),
    };
  }

  private updateStall(): void {
    const { tree, settings, immutable, stall: before } = this;
    const { maxWriteBufferNumber: memtablesMax } = settings;
    const pending = tree.pendingBytes();
    const isStopped =
      immutable >= memtablesMax ||
      tree.level0Files() >= settings.level0StopWritesTrigger ||
      pending >= settings.hardPendingCompactionBytesLimit;
    const isSlowed = (memtablesMax > 3 && immutable >= memtablesMax - 1) || needsSlowdown(tree, settings);
    this.stall = isStopped ? 'stop' : isSlowed ? 'slowdown' : 'none';
    if (this.stall !== before) this.host.track('write stall', this.stall);
    if (before !== 'none') {
      const factor = this.stall === 'none' ? RECOVERED : pending >= this.pendingBytes ? SLOWER : 1 / SLOWER;
      this.delayedRate = Math.min(
        settings.delayedWriteRate,
        Math.max(DELAYED_RATE_MIN, this.delayedRate * factor),
      );
    }
    this.pendingBytes = pending;
  }
}
