/** Miss-ratio curves: replays a trace, batch by batch, through every policy at every size. */
import type { PolicyName } from '../../../models/kit/eviction/index.js';
import type { CacheRow } from '../../analysis/results/curves.js';
import type { KeyClass } from '../../analysis/stats/theory/che.js';
import { che } from '../../analysis/stats/theory.js';
import { createStreams } from '../../kernel/random.js';
import { sampleHashOf } from '../traces/key-map.js';
import { BATCH, READ, type Requests } from '../traces/requests.js';
import { Census } from './census.js';
import { LruLog } from './lru-log.js';
import { type Plan, Point } from './point.js';

export interface CurveOptions extends Plan {
  readonly policies: readonly PolicyName[];
  /** The cache sizes in ascending order, in bytes or in entries depending on the settings. */
  readonly sizes: readonly number[];
  /** The number of requests at the start that fill the caches, but are not counted. */
  readonly warmUp: number;
}

export class Curves {
  readonly census = new Census();
  /** The number of counted reads, and the sum of their sizes. */
  requests = 0;
  bytes = 0;
  /** The number of writes and deletes in the trace. */
  changes = 0;
  readonly requested: CurveOptions;
  private readonly points: readonly Point[];
  /** The (policy, size) pairs that need their own simulated cache. All other pairs are simulated together by `lru`. */
  private readonly separate: readonly Point[];
  private readonly lru: LruLog | undefined;
  private readonly salt: number;
  private readonly sampleHashes = new Float64Array(BATCH);
  private readonly indices = new Int32Array(BATCH);

  /** @param first the first batch, used only to estimate the typical entry size */
  constructor(requested: CurveOptions, first: Requests) {
    const entrySize = requested.settings.bytes ? typicalSize(first) : 1;
    this.requested = requested;
    this.salt = 1 + Math.floor(createStreams(requested.seed).named('sample')() * 2 ** 30);
    this.points = requested.sizes.flatMap((size) =>
      requested.policies.map((policy) => new Point(policy, size, entrySize, requested)),
    );
    const shared = this.points.filter(
      ({ policy, rate }) => policy === 'lru' && rate === 1 && isPlain(requested),
    );
    this.separate = this.points.filter((point) => !shared.includes(point));
    this.lru = shared.length > 0 ? new LruLog(shared, requested.settings.bytes === true) : undefined;
  }

  /** Replays a batch of requests. Their times are in ns, starting from 0. */
  add(batch: Requests): void {
    const { sampleHashes, requested } = this;
    const countFrom = requested.warmUp - this.census.requests;
    this.census.add(batch);
    for (let i = 0; i < batch.length; i++) {
      if (requested.sample < 1) sampleHashes[i] = sampleHashOf(batch.keys[i]!, this.salt);
      if (batch.operations[i] !== READ) this.changes++;
      if (i < countFrom || (requested.operations && batch.operations[i] !== READ)) continue;
      this.requests++;
      this.bytes += batch.sizes[i]!;
    }
    this.lru?.replay(batch, countFrom);
    let rate = 0;
    let indices = this.indices;
    for (const point of this.separate) {
      if (point.rate !== rate) [rate, indices] = [point.rate, this.below(point.rate, batch.length)];
      point.replay({ batch, indices, sampleHashes, countFrom });
    }
  }

  /**
   * The results so far, by policy and size.
   *
   * @param popularity the popularity distribution of the keys, for Che's approximation
   * @param sized whether requests have sizes
   */
  rows(popularity: readonly KeyClass[], sized: boolean): CacheRow[] {
    const { requests, bytes, requested } = this;
    const theory = new Map(
      requested.sizes.map((size) => [size, isPlain(requested) ? che(popularity, size) : null]),
    );
    return requested.policies
      .flatMap((policy) => this.points.filter((point) => point.policy === policy))
      .map((point) => {
        const { count, ratio, low, high } = point.estimate(point.misses, requests);
        const byBytes = sized ? point.estimate(point.bytesMissed, bytes) : undefined;
        return {
          policy: point.policy,
          size: point.size,
          requests,
          misses: count,
          missRatio: ratio,
          low,
          high,
          bytes: sized ? bytes : null,
          bytesMissed: byBytes?.count ?? null,
          byteMissRatio: byBytes?.ratio ?? null,
          byteLow: byBytes?.low ?? null,
          byteHigh: byBytes?.high ?? null,
          refused: point.refused,
          sample: point.rate,
          che: theory.get(point.size) ?? null,
        };
      });
  }

  /** Returns the indices of the requests whose keys are sampled at this rate. */
  private below(rate: number, length: number) {
    const { sampleHashes, indices } = this;
    let count = 0;
    for (let i = 0; i < length; i++) if (sampleHashes[i]! < rate) indices[count++] = i;
    return indices.subarray(0, count);
  }
}

/** Whether every request is a read, every miss is stored, and nothing expires. */
const isPlain = ({ operations, settings: { ttl, admitAfter, admitShare, admitSize } }: Plan): boolean =>
  !(operations || ttl || admitAfter || admitShare || admitSize);

/** The byte-weighted mean entry size: the expected size of the entry that contains a randomly chosen byte. */
function typicalSize({ sizes, length }: Requests): number {
  const some = sizes.subarray(0, length);
  return some.reduce((sum, size) => sum + size * size, 0) / some.reduce((sum, size) => sum + size, 0) || 1;
}
