/**
 * A B-tree that updates pages in place, with a write-ahead log, a buffer pool and checkpoints.
 *
 * Source: PostgreSQL 17 manual, chapter 28 (reliability and the write-ahead log). Keys are uniform over `stored`, and
 * inner pages are always in memory. Each page is in the pool with the probability `cache / size`.
 */
import { type Duration, type Instant, SECOND } from '../../../src/model/index.js';
import { type BTreeSettings, KEYS, readSettings, type Settings } from './b-tree/settings.js';
import { costOf, type Shape, shapeOf, transfersOf } from './b-tree/theory.js';
import type { Amplification, Engine, EngineKind, Host, WriteCost } from './types.js';
import type { Running } from './volume.js';

/**
 * The pages that a checkpoint keeps in the disk's queue. A spread checkpoint writes PostgreSQL's `checkpoint_flush_after`
 * at a time, and an immediate one fills the queue of the block device.
 */
const SPREAD_PAGES = 32;
const IMMEDIATE_PAGES = 256;
/** The rates that the formulas use are moving averages over about this time. */
const SMOOTHING = 5 * SECOND;

export const bTree: EngineKind<Settings> = {
  keys: KEYS,
  read: readSettings,
  mean(settings, writes, reads) {
    const shape = shapeOf(settings);
    const misses = (writes + reads) * (1 - shape.poolPages / shape.pages);
    return { ...transfersOf(settings, shape, costOf(settings, shape, writes, misses)), isInPlace: true };
  },
  start: (settings, host) => new BTree(settings, shapeOf(settings), host),
};

class BTree implements Engine {
  readonly blockSize: number;
  /** The dirty pages that the next checkpoint will write. `checkpoint.left` has the dirty pages of the current one. */
  private dirty = 0;
  /** The number of pages changed and the amount of log written since the last checkpoint began. */
  private touched = 0;
  private logBytes = 0;
  private beganAt: Instant = 0;
  private checkpoint: Running | undefined = undefined;
  /** The fraction of a page that evictions have yet to write. */
  private evicted = 0;
  /** The counts since the last tick, and their moving sums. */
  private readonly recent = { at: 0, records: 0, misses: 0 };
  private readonly smoothed = { seconds: 0, records: 0, misses: 0 };

  constructor(
    private readonly settings: BTreeSettings,
    private readonly shape: Shape,
    private readonly host: Host,
  ) {
    this.blockSize = settings.pageSize * shape.pagesPerRecord;
  }

  read(): number {
    const { pages, poolPages, pagesPerRecord } = this.shape;
    if (poolPages === pages || this.host.random() * pages < poolPages) return 0;
    this.recent.misses++;
    this.evict(pagesPerRecord);
    return 1;
  }

  write(records: number, done: () => void): void {
    const { settings, host } = this;
    const { pages, pagesPerRecord } = this.shape;
    const touched = this.touched;
    let misses = 0;
    for (let i = 0; i < records; i++) {
      misses += this.read();
      this.touched += pagesPerRecord * (1 - this.touched / pages);
      this.dirty += pagesPerRecord * Math.max(0, 1 - (this.dirty + this.pagesLeft()) / pages);
    }
    const images = settings.fullPageWrites ? this.touched - touched : 0;
    const bytes = records * settings.recordSize + images * settings.pageSize;
    this.logBytes += bytes;
    this.recent.records += records;
    if (misses > 0) host.volume.read(misses, misses * this.blockSize);
    // The log record can be written only after the page has been read.
    host.after(host.volume.write(bytes) + (misses > 0 ? settings.disk.latency : 0), done);
  }

  tick(): void {
    const now = this.host.now();
    this.smoothRates(now);
    const elapsed = now - this.beganAt;
    const isDue = elapsed >= this.settings.checkpointTimeout || this.logBytes >= this.shape.logMax;
    if (isDue && this.checkpoint === undefined) this.beginCheckpoint(now, elapsed);
  }

  writeCost(): WriteCost {
    return transfersOf(this.settings, this.shape, this.cost());
  }

  bytesOnDisk(): number {
    return this.shape.pages * this.settings.pageSize;
  }

  bytesDeferred(): number {
    return (this.dirty + this.pagesLeft()) * this.settings.pageSize;
  }

  theory(): Amplification {
    const { recordSize, pageSize, fillFactor } = this.settings;
    const { logBytes, pageWrites } = this.cost();
    return {
      write: (logBytes + pageWrites * pageSize) / recordSize,
      read: 1 - this.shape.poolPages / this.shape.pages,
      space: 1 / fillFactor,
    };
  }

  private cost() {
    const { seconds, records, misses } = this.smoothed;
    return costOf(this.settings, this.shape, records / (seconds || 1), misses / (seconds || 1));
  }

  private beginCheckpoint(now: Instant, elapsed: Duration): void {
    const { checkpointTimeout, checkpointCompletionTarget, pageSize } = this.settings;
    const written = Math.floor(this.dirty) * pageSize;
    const span = checkpointCompletionTarget * Math.min(elapsed, checkpointTimeout);
    this.dirty %= 1;
    this.touched = this.logBytes = 0;
    this.beganAt = now;
    if (written === 0) return;
    this.checkpoint = this.host.volume.start({
      read: 0,
      written,
      pageSize,
      chunk: (span > 0 ? SPREAD_PAGES : IMMEDIATE_PAGES) * pageSize,
      pace: span > 0 ? { rate: (written * SECOND) / span, freeAt: now } : undefined,
      done: () => {
        this.checkpoint = undefined;
      },
    });
  }

  private smoothRates(now: Instant): void {
    const { recent, smoothed } = this;
    const seconds = (now - recent.at) / SECOND;
    const kept = Math.max(0, 1 - (now - recent.at) / SMOOTHING);
    smoothed.seconds = kept * smoothed.seconds + seconds;
    smoothed.records = kept * smoothed.records + recent.records;
    smoothed.misses = kept * smoothed.misses + recent.misses;
    recent.at = now;
    recent.records = recent.misses = 0;
  }

  private pagesLeft(): number {
    return (this.checkpoint?.left ?? 0) / this.settings.pageSize;
  }

  /** Replaces random pages of the pool. A dirty page is written first. */
  private evict(pages: number): void {
    const { pageSize } = this.settings;
    const share = Math.min(1, pages / this.shape.poolPages);
    this.evicted += share * this.dirty;
    this.dirty -= share * this.dirty;
    const { checkpoint } = this;
    if (checkpoint !== undefined && this.host.random() < share * this.pagesLeft()) {
      const bytes = Math.min(checkpoint.left, pageSize);
      checkpoint.left -= bytes;
      this.evicted += bytes / pageSize;
    }
    const whole = Math.floor(this.evicted);
    this.evicted -= whole;
    if (whole > 0) this.host.volume.write(whole * pageSize, whole);
  }
}
