/** State and messages of the router. */
import {
  type Context,
  count,
  duration,
  type Json,
  type Message,
  type NodeId,
  type Request,
  share,
} from '../../../src/model/index.js';
import {
  countMin,
  keyOf,
  layoutOf,
  member,
  partitionerOf,
  replicasOf,
  spaceSaving,
} from '../../kit/partitioners/index.js';
import type { Cell, Drop } from '../shard.js';
import type { params } from './params.js';
import type { Acknowledged } from './staleness.js';

/** The timer that marks the end of a counting window. */
interface Fade extends Message {
  readonly kind: 'fade';
}

/** A message from the router to itself, which merges the parts of a key that is no longer hot. */
interface Merge extends Message {
  readonly kind: 'merge';
  readonly key: string;
}

export const measures = {
  busiest: count('load of the busiest shard relative to the mean'),
  work: count('shard requests per client request'),
  stale: share('reads that missed an acknowledged write'),
  staleness: duration('staleness of stale reads'),
  hot: share('requests for hot keys'),
  found: duration('time to detect a hot key'),
  cooled: duration('time until a key is no longer treated as hot'),
};

export const RULES = ['reads-see-what-was-acknowledged'] as const;

export interface HotKeys {
  params: typeof params;
  state: State;
  messages: Request | Fade | Merge;
  sends: Drop;
  measures: keyof typeof measures;
  conditions: 'a key is detected as hot' | 'a key cools down' | 'the parts of a key are merged';
  rules: (typeof RULES)[number];
}
export type Ctx = Context<HotKeys>;

export interface State {
  readonly sketch: countMin.CountMin;
  readonly frequent: spaceSaving.SpaceSaving;
  readonly hot: Map<string, HotKey>;
  /** Returns `count` shards for a key. The first shard is the key's owner. */
  readonly shardsOf: (key: string, count: number) => readonly NodeId[];
  /** Cached responses, by process and key. */
  readonly cache: Map<string, CachedResponse>;
  /** Number of writes in progress, by key. */
  readonly writing: Map<string, number>;
  /** For each key, the version of its newest write with an unknown outcome, unless a newer write has succeeded. */
  readonly unknownWrite: Map<string, number>;
  /** The last version assigned. */
  version: number;
  /** The number of times so far that any key has become hot. */
  periods: number;
  requests: number;
  /** Number of requests sent to each shard. */
  readonly sent: Map<NodeId, number>;
  /** Acknowledged writes by key. */
  readonly acknowledged: Map<string, Acknowledged>;
  /** `strict` counts reads that must see every acknowledged write; `missed` counts strict reads that missed one. */
  readonly reads: { strict: number; missed: number };
  readonly fade: () => void;
}

/** State of a hot key. */
export interface HotKey {
  /**
   * A number that identifies this period of being hot. It is included in the storage keys of parts and copies, so
   * that data left over from an earlier period is never read.
   */
  readonly period: number;
  /** The last time at which the key's share of requests exceeded `hotAbove`. */
  hotAt: number;
  /** Whether the key is no longer hot and its parts are being merged. During the merge, writes go only to the owner. */
  cooling: boolean;
  /** The number of writes to the key's parts that are in progress. */
  writes: number;
  /** The number of reads of the key's parts or copies that are in progress. */
  reads: number;
  merging: boolean;
}

/**
 * A shard and the name under which it stores a key. The owner uses the key itself. Other shards use the key and the
 * number of the hot period.
 */
export interface Place {
  readonly to: NodeId;
  readonly key: Json;
}

export interface CachedResponse {
  readonly cell: Cell | undefined;
  readonly until: number;
}

export function start(ctx: Ctx): State {
  const { upstream, partitioner, virtualNodes, sketchWidth, sketchDepth, topK, window } = ctx.params;
  ctx.setTimer({ kind: 'fade' }, window);
  const layout = layoutOf(
    partitioner,
    upstream.map((shard) => member(ctx.address(shard))),
    { points: virtualNodes },
  );
  const lookup = partitionerOf(layout);
  const sketch = countMin.create(sketchWidth, sketchDepth);
  const frequent = spaceSaving.create(topK);
  return {
    sketch,
    frequent,
    hot: new Map(),
    shardsOf: (key, count) =>
      replicasOf(lookup, keyOf(key, layout.settings.hash), count).map((place) => upstream[place]!),
    cache: new Map(),
    writing: new Map(),
    unknownWrite: new Map(),
    version: 0,
    periods: 0,
    requests: 0,
    sent: new Map(upstream.map((shard) => [shard, 0])),
    acknowledged: new Map(),
    reads: { strict: 0, missed: 0 },
    fade() {
      countMin.halve(sketch);
      spaceSaving.halve(frequent);
    },
  };
}

export const ownerOf = ({ shardsOf }: State, key: string): Place => ({ to: shardsOf(key, 1)[0]!, key });

/** The places of a hot key's parts or copies, the owner first. */
export const placesOf = ({ shardsOf }: State, key: string, { period }: HotKey, ctx: Ctx): readonly Place[] =>
  shardsOf(key, ctx.params.copies).map((to, i) => ({ to, key: i === 0 ? key : [key, period] }));

/** Whether no write of the key is in progress or has an unknown outcome, so that all copies are equal. */
export const isClean = ({ writing, unknownWrite }: State, key: string): boolean =>
  !writing.has(key) && !unknownWrite.has(key);

/** Returns the key under which a router process caches a response. */
export const slotOf = (process: number, key: string): string => `${process} ${key}`;
export const processOf = ({ session }: Request, ctx: Ctx): number => session % ctx.params.processes;
