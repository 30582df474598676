/** The calls that wait for a slot of a pool. Each operation takes constant time on average. */
import type { Limit } from '../../../model/policy.js';

/** Chooses one of `count` waiters. The last one is the newest, as long as no other is ever chosen. */
export type Chooser = (count: number) => number;

/** The chooser for an order. The oldest waiter needs none. */
export function chooserOf(
  { order }: Extract<Limit, { kind: 'pool' }>,
  uniform: () => number,
): Chooser | undefined {
  if (order === 'lifo') return (count) => count - 1;
  return order === 'random' ? (count) => Math.floor(uniform() * count) : undefined;
}

export class Waiters<W> {
  private readonly items = new Set<W>();
  /** It sees later additions. A new iterator would have to skip the places of all deleted items. */
  private readonly oldest: Iterator<W> | undefined;
  /** Only for a chooser. Up to half of them may have left. */
  private candidates: W[] = [];

  constructor(private readonly choose: Chooser | undefined) {
    this.oldest = choose ? undefined : this.items.values();
  }

  get size(): number {
    return this.items.size;
  }

  all(): Iterable<W> {
    return this.items;
  }

  add(item: W): void {
    this.items.add(item);
    if (this.choose !== undefined) this.candidates.push(item);
  }

  delete(item: W): boolean {
    if (!this.items.delete(item)) return false;
    if (this.candidates.length > 2 * this.size) this.candidates = [...this.items];
    return true;
  }

  /** Removes the waiter that is served next. There must be one. */
  take(): W {
    for (;;) {
      const item = this.choose === undefined ? this.oldest!.next().value : this.draw(this.choose);
      if (this.delete(item)) return item;
    }
  }

  private draw(choose: Chooser): W {
    const { candidates } = this;
    const at = choose(candidates.length);
    const item = candidates[at]!;
    candidates[at] = candidates.at(-1)!;
    candidates.pop();
    return item;
  }
}
