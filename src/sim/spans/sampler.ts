/**
 * Chooses the spans whose time is broken down along the critical path, which is the most expensive part of tracing.
 *
 * A short run has all spans analysed. In a long run, each time window gets its own sample, so that a short fault is not
 * missed. A long span is more likely to be chosen than a short one. Each chosen span is weighted by the inverse of its
 * probability, which makes weighted sums unbiased: D. Horvitz and D. Thompson, "A Generalization of Sampling Without
 * Replacement From a Finite Universe", JASA 47, 1952.
 */
import type { Instant } from '../../kernel/time.js';
import { type Period, widthOf } from './series.js';
import type { Span } from './span.js';

/** A sampler chooses all spans until it has seen this many. */
export const COMPLETE_UNTIL = 10_000;
/** After that, it chooses between one and two times this many spans in each window, if the load is steady. */
const PER_WINDOW = 64;
/**
 * The multiples of the golden ratio, modulo 1, take the place of random numbers. They are evenly spread and have no
 * period that could match a pattern such as round-robin balancing.
 */
const GOLDEN = 0.618_033_988_749_894_9;

export class Sampler {
  /** Whether no span has been left out. */
  isComplete = true;
  private seen = 0;
  private draw = 0.5;
  private readonly width: number;
  private windowEnd: Instant = 0;
  /** The number and total duration of the spans in the current window, and in the last window before it that had any. */
  private count = 0;
  private time = 0;
  private countBefore = 0;
  private timeBefore = 0;

  constructor(period: Period) {
    this.width = widthOf(period);
  }

  /**
   * Returns the number of spans that this finished span represents, or 0 if it is left out.
   *
   * @param isNeeded chooses the span in any case, for a statistic that might otherwise have no sample
   */
  weigh({ from, to }: Pick<Span, 'from' | 'to'>, isNeeded = false): number {
    if (to >= this.windowEnd) this.beginWindow(to);
    const duration = to - from;
    this.count++;
    this.time += duration;
    if (++this.seen <= COMPLETE_UNTIL || isNeeded) return 1;
    const byTime = duration > 0 ? Math.max(this.time, this.timeBefore) / duration : Infinity;
    const weight = Math.min(byTime, Math.max(this.count, this.countBefore)) / PER_WINDOW;
    if (weight <= 1) return 1;
    this.draw += this.draw < 1 - GOLDEN ? GOLDEN : GOLDEN - 1;
    if (this.draw * weight < 1) return weight;
    this.isComplete = false;
    return 0;
  }

  private beginWindow(at: Instant): void {
    this.windowEnd = (Math.floor(at / this.width) + 1) * this.width;
    this.countBefore = this.count;
    this.timeBefore = this.time;
    this.count = 0;
    this.time = 0;
  }
}
