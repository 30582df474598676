/**
 * Heaps of jobs with fast removal, which heap-js lacks.
 *
 * A job that leaves marks its entry as dead; dead entries are skipped at the top, and removed when they are the
 * majority. heap-js is not stable, so the order of arrival breaks ties.
 */

import { Heap } from 'heap-js';
import { invariant } from '../../../kernel/invariant.js';
import type { Entry, Job } from './job.js';

export const entryOf = (job: Job, work: number): Entry => ({
  job,
  priority: job.priority,
  work,
  order: job.order,
});

export type Compare = (a: Entry, b: Entry) => number;

/** Orders entries by priority. It compares rather than subtracts, because `Infinity - Infinity` is NaN. */
export const byPriority: Compare = (a, b) => compare(a.priority, b.priority) || a.order - b.order;
export const byWork: Compare = (a, b) => compare(a.work, b.work) || a.order - b.order;
export const reversed =
  (order: Compare): Compare =>
  (a, b) =>
    order(b, a);

const compare = (a: number, b: number) => (a < b ? -1 : a > b ? 1 : 0);

/** Minimum number of dead entries before they are removed. */
const DEAD_MIN = 64;

export class Entries {
  private heap: Heap<Entry>;
  private living = 0;

  constructor(private readonly order: Compare) {
    this.heap = new Heap(order);
  }

  /** Number of live entries. */
  get size(): number {
    return this.living;
  }

  push(entry: Entry): void {
    this.heap.push(entry);
    this.living++;
  }

  /** The first live entry. */
  peek(): Entry | undefined {
    let first = this.heap.peek();
    while (first !== undefined && first.job === undefined) {
      this.heap.pop();
      first = this.heap.peek();
    }
    return first;
  }

  /** Records that an entry of this heap was marked as dead. */
  died(): void {
    this.living--;
    invariant(this.living >= 0, 'an entry dies once');
    if (this.heap.length > 2 * this.living + DEAD_MIN) this.rebuild(this.alive());
  }

  /** Subtracts the same work from all entries, which keeps their order. */
  subtract(work: number): void {
    const living = this.alive();
    for (const entry of living) entry.work -= work;
    this.rebuild(living);
  }

  clear(): void {
    this.heap = new Heap(this.order);
    this.living = 0;
  }

  /** All live jobs, in no particular order. */
  jobs(): readonly Job[] {
    return this.alive().map(({ job }) => job!);
  }

  private alive(): Entry[] {
    return this.heap.toArray().filter(({ job }) => job !== undefined);
  }

  private rebuild(living: Entry[]): void {
    this.heap = new Heap(this.order);
    this.heap.init(living);
  }
}
