/** Records a counter of one node. */
import { COUNT, type Timeline, Track } from './track.js';

export class CounterRecorder extends Track<{ sum: number }> {
  /** The sum of the whole run. Adding up the cells would round fractions differently on each grid. */
  sum = 0;

  constructor(
    timeline: Timeline,
    readonly node: string,
    readonly name: string,
  ) {
    super(timeline, COUNT);
  }

  add(amount: number): void {
    this.at(this.clock.now).sum += amount;
    this.sum += amount;
  }
}
