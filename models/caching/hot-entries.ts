/** The expiry of a cache's hottest entry, which is an episode: with a long time to live, no run may see it. */

import { type Duration, type Episode, type EpisodeSpec, SECOND } from '../../src/model/index.js';

/** The keys of one space that are at least half as popular as any other. */
export interface Hottest {
  readonly space: string;
  readonly first: number;
  readonly end: number;
  /** The lookups of the first key per ns, and the expiries of all of them at this node. */
  readonly lookups: number;
  readonly expiries: number;
  readonly ttl: Duration;
}

export interface Ageing {
  now(): Duration;
  declare(spec: EpisodeSpec): Episode;
  /** Whether the node holds a key, if the group assigns keys to nodes. */
  readonly holds: ((key: number) => boolean) | undefined;
  /** Makes the entry of a key about to expire. Returns the time until a lookup may fetch it again at the latest. */
  age(key: number): Duration;
}

/** A forced expiry lasts for this many lookups of its key, so that one of them meets it. */
const LOOKUPS = 4;

export class HotEntries {
  private readonly episode: Episode;
  /** Every run has many expiries otherwise, and counting them would only cost time. */
  readonly isRare: boolean;
  /** For each hot key that the node has used, the time from which a new entry replaces one that is due. */
  private readonly dueAt = new Map<number, Duration>();

  constructor(
    private readonly hottest: Hottest,
    private readonly cache: Ageing,
  ) {
    this.isRare = hottest.expiries * SECOND < 1;
    this.episode = cache.declare({
      name: 'expiry of the hottest entry',
      rate: () => (this.isRare ? hottest.expiries : 0),
      timer: hottest.ttl,
      force: () => this.force(),
      isJoint: cache.holds !== undefined,
    });
  }

  has({ space, key }: { readonly space: string; readonly key: number }): boolean {
    const { hottest } = this;
    return space === hottest.space && key >= hottest.first && key < hottest.end;
  }

  /** The node has an entry from before the run, or has dropped one. */
  holdsUntil(key: number, dueAt: Duration): void {
    this.dueAt.set(key, dueAt);
  }

  stored(key: number, dueAt: Duration): void {
    if (this.cache.now() >= (this.dueAt.get(key) ?? -Infinity)) this.episode.occurred();
    this.dueAt.set(key, dueAt);
  }

  private force(): boolean {
    const { hottest, cache, dueAt } = this;
    const key = cache.holds ? hottest.first : Math.min(...dueAt.keys());
    if (key === Infinity || cache.holds?.(key) === false) return false;
    this.episode.occurred(cache.age(key) + LOOKUPS / hottest.lookups);
    dueAt.set(key, Infinity);
    return true;
  }
}
