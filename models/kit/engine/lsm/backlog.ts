/**
 * The resource `compaction`. An LSM tree absorbs an overload for minutes or hours before it stalls, and its pending bytes
 * rise and fall with every compaction. The meter therefore charges each write at once for the compaction that it will need.
 */
import { exp, type Instant, log, type Meter, SECOND } from '../../../../src/model/index.js';
import type { Host } from '../types.js';
import type { Settings } from './settings.js';
import { bandwidthOf, type Cost, steadyCost } from './steady.js';
import { distinct } from './tree.js';

/** The cost is computed only for the sustainable rate and up to this many lower rates, spaced by a factor of √2. */
const STEPS_MAX = 24;
const STEP = Math.LN2 / 2;
/** The shortest time over which a rate is measured. */
const SPAN_MIN = SECOND / 10;
/** Caches the cost of each rate step for all nodes and runs. Step -1 stands for an unlimited rate. */
const costs = new WeakMap<Settings, Map<number, Cost>>();

/** Returns the lowest cost of compaction, which occurs at an unlimited write rate. */
export function lowestCostOf(settings: Settings): Cost {
  if (!costs.has(settings)) costs.set(settings, new Map([[-1, steadyCost(settings, Infinity)]]));
  return costs.get(settings)!.get(-1)!;
}

/** The bytes of records per second that compaction sustains if nothing else uses the disk. */
export function sustainableRateOf(settings: Settings): number {
  const { read, written } = lowestCostOf(settings);
  // The log and the flush write each byte once.
  return Math.min(
    bandwidthOf(settings) / (read + written + 2),
    (settings.rateLimit || Infinity) / (written + 1),
  );
}

export class Backlog {
  readonly sustainable: number;
  /** The total bytes that flushes and compactions will eventually write for the records so far. */
  charged = 0;
  private readonly costs: Map<number, Cost>;
  /** The bytes that compactions read and write per byte of records at the sustainable rate. */
  readonly lowestCost: number;
  /** The charge per byte of records. The first write after each tick computes it. */
  private charge: number | undefined = undefined;
  private meter: Meter | undefined = undefined;
  /** The bytes that users have written since the start, and since the last tick. */
  private total = 0;
  private written = 0;
  /** The bytes of writes that the disk has not had time to compact. */
  private debt = 0;
  private firstAt: Instant | undefined = undefined;
  private lastAt = 0;

  constructor(
    private readonly settings: Settings,
    private readonly host: Host,
  ) {
    const { read, written } = lowestCostOf(settings);
    this.costs = costs.get(settings)!;
    this.lowestCost = read + written;
    this.sustainable = sustainableRateOf(settings);
  }

  add(bytes: number): void {
    this.firstAt ??= this.host.now();
    this.total += bytes;
    this.written += bytes;
    this.charge ??= this.chargeNow();
    this.charged += bytes * this.charge;
  }

  /** `speed` is the bytes that compactions have read and written per second of running, if any has run. */
  tick(speed: number | undefined): void {
    const { recordSize } = this.settings;
    const now = this.host.now();
    const rate = Math.min(this.sustainable, (speed ?? Infinity) / this.lowestCost);
    const capacity = (rate * (now - this.lastAt)) / SECOND;
    const served = Math.min(capacity, this.debt + this.written);
    this.debt += this.written - served;
    this.meter ??= this.host.meter({ name: 'compaction', capacity: 1, isInternal: true });
    this.meter.offered(this.written / recordSize);
    this.meter.completed(served / recordSize);
    this.meter.queued(this.debt / recordSize);
    this.meter.inUse(served / capacity);
    this.written = 0;
    this.lastAt = now;
    this.charge = undefined;
  }

  /**
   * Returns the charge per byte at the mean write rate. Rounding the rate down to a step errs towards a higher cost.
   */
  private chargeNow(): number {
    const { memtableSize, stored } = this.settings;
    const rate = (this.total * SECOND) / Math.max(SPAN_MIN, this.host.now() - this.firstAt!);
    const step = Math.min(STEPS_MAX, Math.max(0, Math.ceil(log(this.sustainable / rate) / STEP)));
    return distinct(memtableSize, stored) / memtableSize + this.costAt(step).written;
  }

  private costAt(step: number): Cost {
    const cost = this.costs.get(step) ?? steadyCost(this.settings, this.sustainable * exp(-step * STEP));
    this.costs.set(step, cost);
    return cost;
  }
}
