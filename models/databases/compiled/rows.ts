/** The values that a node has stored. Writes are indexed only when a read needs them, because many nodes are never read. */

import type { Json } from '../../../src/model/index.js';

/** Limits the memory of a node whose few keys are written again and again. */
const UNINDEXED_MAX = 2 ** 19;

export class Rows {
  private readonly indexed = new Map<Json, Json>();
  /** The keys and the values of the later writes, in turn. */
  private readonly unindexed: Json[] = [];
  private end = 0;

  set(key: Json, value: Json): void {
    this.unindexed[this.end++] = key;
    this.unindexed[this.end++] = value;
    if (this.end === UNINDEXED_MAX) this.index();
  }

  get(key: Json): Json {
    if (this.end > 0) this.index();
    return this.indexed.get(key) ?? null;
  }

  private index(): void {
    const { indexed, unindexed, end } = this;
    for (let i = 0; i < end; i += 2) indexed.set(unindexed[i]!, unindexed[i + 1]!);
    this.end = 0;
  }
}
