/**
 * Counts the distinct keys of a trace, their sizes and their requests, in bounded memory.
 *
 * When there are too many keys, half of them are dropped according to their hash, and the remaining keys count double
 * (P. Gibbons, "Distinct sampling for highly-accurate answers to distinct values queries", VLDB 2001). The estimated
 * number of keys is then off by about 0.1 %.
 */
import type { KeyClass } from '../../analysis/stats/theory/che.js';
import { KeyMap, sampleHashOf } from '../traces/key-map.js';
import type { Requests } from '../traces/requests.js';

const SALT = 0x5bd1e995;

export class Census {
  requests = 0;
  /** The share of the keys that is counted. */
  rate = 1;
  /** For each key: its number of requests, and its size in the first request. */
  private readonly seen = new KeyMap(2);
  private readonly keysMax: number;

  constructor(keysMax = 1_500_000) {
    this.keysMax = keysMax;
  }

  get keys(): number {
    return this.seen.size / this.rate;
  }

  add({ keys, sizes, length }: Requests): void {
    const { seen } = this;
    this.requests += length;
    for (let i = 0; i < length; i++) {
      if (this.rate < 1 && sampleHashOf(keys[i]!, SALT) >= this.rate) continue;
      const at = seen.place(keys[i]!);
      seen.cells[at + 1] = (seen.cells[at + 1] || 0) + 1;
      seen.cells[at + 2] ||= sizes[i]!;
      if (seen.size <= this.keysMax) continue;
      this.rate /= 2;
      seen.keep((key) => sampleHashOf(key, SALT) < this.rate);
    }
  }

  /** Groups the keys by their number of requests and by their size in bytes, rounded to a power of two. */
  classes(): KeyClass[] {
    const { cells } = this.seen;
    const classes = new Map<number, { keys: number; share: number; size: number }>();
    for (let at = 0; at < cells.length; at += 3) {
      const requests = cells[at + 1]!;
      if (Number.isNaN(requests)) continue;
      const id = 64 * requests + Math.clz32(Math.min(cells[at + 2]!, 2 ** 31));
      if (!classes.has(id)) classes.set(id, { keys: 0, share: requests / this.requests, size: 0 });
      const each = classes.get(id)!;
      each.keys += 1 / this.rate;
      each.size += cells[at + 2]! / this.rate;
    }
    return [...classes.values()];
  }
}
