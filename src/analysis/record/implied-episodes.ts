/** What a run records about the episodes that its mechanisms imply. */

import type { Threshold } from '../../kernel/threshold.js';
import type { Duration, Instant } from '../../kernel/time.js';
import type { Histogram } from '../metrics/histogram.js';
import type { CellKind } from './track.js';

export interface EpisodeCounts {
  /** The occurrences. One that lasts counts with its share within the period. */
  seen: number;
  /** The mean number of occurrences, unless a threshold decides them. */
  expected: number;
  attempts: number;
  failures: number;
  /** The number of runs of failures or of windows, by the failures that they lacked to reach the threshold. */
  readonly peaks: Map<number, number>;
}

/** One episode in the measured period. */
export interface ImpliedEpisode extends Readonly<EpisodeCounts> {
  readonly group: string;
  readonly name: string;
  /** The number of breakers, servers or nodes that can have it. */
  readonly units: number;
  /** The longest length that the mechanism has stated for an occurrence, or 0. */
  readonly longest: Duration;
  /** If no attempt has failed, the latencies of the calls whose timeout would count as a failure. */
  readonly latencies?: Histogram;
  readonly threshold?: Threshold | undefined;
  readonly timer?: Duration | undefined;
  /** Set if it may come again for the same request, with the time of the last forced occurrence. */
  readonly repeats?: { readonly probability: number; readonly latest: Instant };
  /** When a request that was forced to have it last came back. */
  readonly recurredAt?: Instant;
}

export const EPISODE_COUNTS: CellKind<EpisodeCounts> = {
  create: () => ({ seen: 0, expected: 0, attempts: 0, failures: 0, peaks: new Map() }),
  merge(into, from) {
    into.seen += from.seen;
    into.expected += from.expected;
    into.attempts += from.attempts;
    into.failures += from.failures;
    for (const [lacking, count] of from.peaks)
      into.peaks.set(lacking, (into.peaks.get(lacking) ?? 0) + count);
  },
};
