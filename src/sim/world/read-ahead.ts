/** Draws a stream's numbers in batches. Batches start small, so that little work is wasted on a rarely used stream. */
import type { Stream } from '../../kernel/random.js';

const BATCH_MAX = 64;

export class ReadAhead {
  readonly batch = [Number.NaN];
  private taken = 1;
  private stream: Stream | undefined = undefined;

  /** @param convert replaces the uniform numbers of each new batch */
  constructor(
    private readonly create: () => Stream,
    private readonly convert?: (batch: number[]) => void,
  ) {}

  /** The index of the stream's next number in `batch`. */
  next(): number {
    if (this.taken === this.batch.length) this.refill();
    return this.taken++;
  }

  take(): number {
    if (this.taken === this.batch.length) this.refill();
    return this.batch[this.taken++]!;
  }

  private refill(): void {
    this.stream ??= this.create();
    const { batch, stream } = this;
    if (batch.length < BATCH_MAX && !stream.isBranching) batch.push(Number.NaN);
    for (let i = 0; i < batch.length; i++) batch[i] = stream();
    // If V8 inlined this call, it would have no budget left for the arithmetic in it, and would box each number.
    if (this.convert !== undefined) Reflect.apply(this.convert, undefined, [batch]);
    this.taken = 0;
  }
}
