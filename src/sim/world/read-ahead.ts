/** Draws a stream's numbers in batches. Batches start small, so that little work is wasted on a rarely used stream. */
import type { Stream } from '../../kernel/random.js';

const BATCH_MAX = 64;

export class ReadAhead {
  readonly batch = [Number.NaN];
  private taken = 1;
  private stream: Stream | undefined = undefined;

  constructor(private readonly create: () => Stream) {}

  /** The index of the stream's next number in `batch`. */
  next(): number {
    if (this.taken === this.batch.length) this.refill();
    return this.taken++;
  }

  private refill(): void {
    this.stream ??= this.create();
    const { batch, stream } = this;
    if (batch.length < BATCH_MAX && !stream.isBranching) batch.push(Number.NaN);
    for (let i = 0; i < batch.length; i++) batch[i] = stream();
    this.taken = 0;
  }
}
