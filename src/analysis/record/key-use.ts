/** Records the use of a resource whose capacity applies to each key, such as a lock or a rate limit. */
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { cellAt } from './grid.js';
import type { GaugeCell, KeyUse } from './time-series.js';
import type { Timeline } from './track.js';

/** Maximum number of keys per resource. Beyond it, the less busy half of the keys is discarded. */
const KEYS_MAX = 20_000;
/**
 * After keys have been discarded, only one use in this many adds its key to the table. A busy key still enters soon
 * ("sample and hold", Estan and Varghese, 2002). The number is prime, so that it rarely matches a periodic load.
 */
const SAMPLE_INTERVAL = 31;

export class KeyUseRecorder {
  private keys = new Map<string | number, KeyUse & { total: number }>();
  /** The number of uses of keys that were not in the table. Counting starts when keys are first discarded. */
  private misses: number | undefined = undefined;
  /** The cell of the last use, and its start. */
  private last = { cell: undefined as GaugeCell | undefined, start: -0 };

  constructor(private readonly timeline: Timeline) {}

  /** Adds `area`, a time integral of the units in use, to a key in the cell of the instant `at`. */
  add(cell: GaugeCell, at: Instant, area: number, key: string | number, keyClass?: string): void {
    const known = this.keys.get(key);
    if (known === undefined && this.misses !== undefined && ++this.misses % SAMPLE_INTERVAL !== 0) return;
    if (cell !== this.last.cell)
      this.last = { cell, start: this.timeline.borders[cellAt(this.timeline, at)]! };
    const { start } = this.last;
    const use = known ?? put(this.keys, key, { keyClass, total: 0, areas: [start, 0] });
    const { areas } = use;
    let i = areas.length;
    while (i > 0 && areas[i - 2]! >= start) i -= 2;
    if (i === areas.length) areas.push(start, 0);
    else if (areas[i] !== start) areas.splice(i, 0, start, 0);
    areas[i + 1]! += area;
    use.total += area;
    cell.busiestKey = Math.max(cell.busiestKey, areas[i + 1]!);
    if (this.keys.size > KEYS_MAX) this.discard();
  }

  read(): KeyUse[] {
    return Array.from(this.keys.values(), ({ keyClass, areas }) => ({ keyClass, areas: areas.slice() }));
  }

  private discard(): void {
    const median = Float64Array.from(this.keys.values(), ({ total }) => total).sort()[KEYS_MAX / 2]!;
    this.keys = new Map([...this.keys].filter(([, { total }]) => total > median));
    this.misses ??= 0;
  }
}
