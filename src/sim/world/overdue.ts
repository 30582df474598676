/**
 * Tells stalled work from the ordinary work that is in progress at the end of a run.
 *
 * Both count with their age, which is only a lower limit. That is harmless if the finished work shows how such work
 * ends. Work is overdue if more of it has reached some age than has finished after a comparable time. That time is the
 * power of two between a quarter and a half of the age. The margin is a choice: it keeps the oldest ordinary work of a
 * run from counting as overdue.
 */
import { highWord } from '../../kernel/math/bits.js';
import type { Duration, Instant } from '../../kernel/time.js';

/** The binary exponent of a duration, or 0 below 1 ns. */
const magnitudeOf = (time: Duration): number => (time < 1 ? 0 : (highWord(time) >> 20) - 1023);

export class OverdueWork {
  /** The number of finished values of each magnitude. */
  private readonly finished = new Float64Array(64);
  private readonly ages: Duration[] = [];

  /** @param since the start of the last fault that outlasts the run. Earlier work says nothing about the system after it. */
  constructor(private readonly since: Instant) {}

  addFinished(now: Instant, time: Duration): void {
    if (now >= this.since) this.finished[magnitudeOf(time)]!++;
  }

  addPending(age: Duration): void {
    this.ages.push(age);
  }

  /** The ages of the overdue work. */
  overdue(): readonly Duration[] {
    const atLeast = this.finished.slice();
    for (let i = atLeast.length - 2; i >= 0; i--) atLeast[i]! += atLeast[i + 1]!;
    const oldestFirst = this.ages.toSorted((a, b) => b - a);
    const last = oldestFirst.findLastIndex((age, older) => older >= atLeast[magnitudeOf(age / 2)]!);
    return oldestFirst.slice(0, last + 1);
  }
}
