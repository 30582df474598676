/**
 * Generates exponentially distributed durations in batches, for speed.
 *
 * A single draw is one long chain of dependent instructions. In a loop, the processor overlaps several draws (see the
 * row `customers` of `bench/beside.ts`). Batches start small, so that little work is wasted on a rarely used stream.
 */
import { log } from './math.js';
import type { Stream } from './random.js';
import { type Duration, wholeNs } from './time.js';

const BATCH_MAX = 64;

export class Exponentials {
  /** Precomputed values, stored in reverse order of use. */
  private readonly batch = [Number.NaN];
  private left = 0;
  private uniform: Stream | undefined = undefined;

  /** `mean` is in nanoseconds. `stream` is called once, at the first draw, to create the random stream. */
  constructor(
    private readonly mean: number,
    private readonly stream: () => Stream,
  ) {}

  /** Returns the next duration in whole ns. The n-th duration is the exponential quantile of the stream's n-th number. */
  next(): Duration {
    if (this.left === 0) this.refill();
    return this.batch[--this.left]!;
  }

  private refill(): void {
    // The sizes of the batches are 1, 2, 3 and so on. They decide what other readers of the same stream get.
    if (this.uniform !== undefined && !this.uniform.isBranching && this.batch.length < BATCH_MAX)
      this.batch.push(Number.NaN);
    this.uniform ??= this.stream();
    const { batch, mean, uniform } = this;
    this.left = batch.length;
    for (let i = batch.length - 1; i >= 0; i--) batch[i] = uniform();
    toExponential(mean, batch);
  }
}

/** Replaces uniform numbers by exponential durations. */
export function toExponential(mean: number, batch: number[]): void {
  for (let i = 0; i < batch.length; i++) batch[i] = wholeNs(0 - mean * log(1 - batch[i]!));
}
