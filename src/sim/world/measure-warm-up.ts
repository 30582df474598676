/** Decides which values of models' measures belong to the warm-up. */
import type { Timing } from './meters.js';

export class MeasureWarmUp<M extends { readonly values: number[] }> {
  /** Measures of elapsed time. Like a latency, a value counts if its interval began in the measured time. */
  readonly elapsed = new Set<M>();
  /** Measures that have so far been recorded only at time 0. Their values describe the initial state and are kept. */
  private readonly initial = new Set<M>();

  /** Whether a value that is recorded now counts. Discards the measure's values of time 0 when a later one arrives. */
  admits(measure: M, value: number, { clock: { now }, warmUp, duration }: Timing): boolean {
    if (now >= duration) return now - value < duration || !this.elapsed.has(measure);
    if (warmUp === 0) return true;
    if (now === 0) {
      this.initial.add(measure);
      return true;
    }
    if (this.initial.size > 0 && this.initial.delete(measure)) measure.values.length = 0;
    if (now < warmUp) return false;
    // Lost work, like work that is unfinished at the end, counts regardless of when it began.
    return now - value >= warmUp || value === Infinity || !this.elapsed.has(measure);
  }
}
