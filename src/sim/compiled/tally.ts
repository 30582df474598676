/** Counts equal observations, such as the hits of a cache, and records them together. */

import type { Loop } from './loop.js';

export class Tally {
  /** The number of observations that are held back, or -1 if the next one must be recorded at once. */
  private count = -1;

  /** @param record records some observations now, and returns whether further ones may be held back */
  constructor(
    private readonly loop: Loop,
    private readonly record: (count: number) => boolean,
  ) {}

  add(): void {
    if (this.count < 0) this.open();
    else this.count++;
  }

  private open(): void {
    if (!this.record(1)) return;
    this.count = 0;
    this.loop.tallies.push(this);
  }

  flush(): void {
    if (this.count > 0) this.record(this.count);
    this.count = -1;
  }
}
