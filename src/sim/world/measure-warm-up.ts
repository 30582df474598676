/** Decides which values of models' measures belong to the warm-up. */
import type { Timing } from './meters.js';

export class MeasureWarmUp<M extends { readonly values: number[] }> {
  /**
   * The measures that are durations. As with latencies, a value counts only if its interval began after the warm-up.
   */
  readonly elapsed = new Set<M>();
  /** Measures that have so far been recorded only at time 0. Their values describe the initial state and are kept. */
  private readonly initial = new Set<M>();

  /**
   * Whether a value that is recorded now counts. Values recorded at time 0 are discarded once a later value arrives.
   */
  admits(measure: M, value: number, { clock: { now }, warmUp, duration }: Timing): boolean {
    if (now >= duration) return now - value < duration || !this.elapsed.has(measure);
    if (warmUp === 0) return true;
    if (now === 0) {
      this.initial.add(measure);
      return true;
    }
    if (this.initial.size > 0 && this.initial.delete(measure)) measure.values.length = 0;
    if (now < warmUp) return false;
    // An infinite value stands for lost or unfinished work, and counts regardless of when the work began.
    return now - value >= warmUp || value === Infinity || !this.elapsed.has(measure);
  }
}
