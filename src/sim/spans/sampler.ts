/**
 * Chooses the operations that get spans, at the moment when they begin (head sampling).
 *
 * A short run has all measured operations traced. In a long run, each cell of the grid and each kind of operation has
 * its own sample, so that neither a short fault nor a rare operation is missed. Each chosen operation is weighted by the
 * inverse of its probability, which makes weighted sums unbiased: D. Horvitz and D. Thompson, "A Generalization of
 * Sampling Without Replacement From a Finite Universe", JASA 47, 1952.
 */
import { cellAt } from '../../analysis/record/grid.js';
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { SampledPeriod } from '../world/observer.js';

/** A sampler chooses all operations until it has seen this many, unless the rate of the warm-up shows that there will be more. */
export const COMPLETE_UNTIL = 2000;
/** After that, it chooses about this many in each cell if the load is steady, and at least `PER_KIND` of each kind. */
const PER_CELL = 50;
const PER_KIND = 6;
/**
 * The multiples of the golden ratio, modulo 1, take the place of random numbers. They are evenly spread and have no
 * period that could match a pattern such as round-robin balancing.
 */
const GOLDEN = 0.618_033_988_749_894_9;

/** The operations of one kind, or of all kinds. */
class Stratum {
  draw = 0.5;
  seen = 0;
  inCell = 0;
  /** The number in the current cell, if the rate of the previous cell continues. */
  expected = 0;

  constructor(
    readonly group?: string,
    readonly operation?: string,
  ) {}

  /** Counts an operation, and returns an estimate of the number in its cell. */
  add(): number {
    this.seen++;
    return Math.max(++this.inCell, this.expected);
  }
}

export class Sampler {
  /** Whether no operation has been left out. */
  isComplete = true;
  private readonly all = new Stratum();
  private readonly kinds = new Map<string, Map<string, Stratum>>();
  private last = this.all;
  private from: Instant = 0;
  private to: Instant = 0;
  private inWarmUp = 0;
  private completeUntil = COMPLETE_UNTIL;

  /** Counts an operation that begins before the first period, and returns the number so far. */
  skip(): number {
    return ++this.inWarmUp;
  }

  /** Returns the number of operations that this one represents, or 0 if it is left out. `now` is in the period. */
  weigh(group: string, operation: string, now: Instant, period: SampledPeriod): number {
    if (now >= this.to) this.beginCell(now, period);
    if (group !== this.last.group || operation !== this.last.operation)
      this.last = this.kindOf(group, operation);
    const own = this.last;
    const weight = Math.min(this.all.add() / PER_CELL, own.add() / PER_KIND);
    if (weight <= 1 || this.all.seen <= this.completeUntil) return 1;
    own.draw += own.draw < 1 - GOLDEN ? GOLDEN : GOLDEN - 1;
    if (own.draw * weight < 1) return weight;
    this.isComplete = false;
    return 0;
  }

  private kindOf(group: string, operation: string): Stratum {
    const kinds = this.kinds.get(group) ?? put(this.kinds, group, new Map<string, Stratum>());
    return kinds.get(operation) ?? put(kinds, operation, new Stratum(group, operation));
  }

  private beginCell(now: Instant, period: SampledPeriod): void {
    if (this.all.seen === 0 && this.inWarmUp * (period.to - period.from) > COMPLETE_UNTIL * period.from)
      this.completeUntil = 0;
    const cell = cellAt(period, now);
    const from = Math.max(this.to, period.borders[cell]!);
    const to = period.borders[cell + 1]!;
    // A burst in a short cell says little about a longer one.
    const scale = Math.min(1, (to - from) / (from - this.from));
    for (const each of [this.all, ...[...this.kinds.values()].flatMap((kinds) => [...kinds.values()])]) {
      each.expected = each.inCell * scale;
      each.inCell = 0;
    }
    this.from = from;
    this.to = to;
  }
}
