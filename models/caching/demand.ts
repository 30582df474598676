/** The demands of caches. Hit ratios are for the steady state, with requests that are independent of each other. */
import {
  type Demand,
  demand,
  exp,
  type KeyOverlap,
  type Load,
  type MeansOf,
  SECOND,
} from '../../src/model/index.js';
import { callOneOf } from '../kit/routing-demand.js';
import type { patternParams } from './cache/params.js';
import { headersOf } from './http-head.js';
import { beginsEmpty, hasPlainRatio } from './plain-ratio.js';

type Patterns = MeansOf<typeof patternParams>;
type Stored = Pick<Patterns, 'hitRatio' | 'capacity' | 'memory' | 'valueSize' | 'ttl' | 'eviction' | 'start'>;

interface Use {
  /** The number of separate caches that share the reads of a key. `shards` is the number of shards per cache. */
  readonly copies: number;
  readonly shards: number;
  /** Reads per second, summed over the group. */
  readonly reads: number;
  /** Whether an operation removes the entry of its key, and the number of copies that it affects. */
  readonly removes: (operation: string, kind: string) => boolean;
  readonly removedCopies: number;
}

/** Fewer removals per time to live are ignored, because the formula loses its precision. */
const NEGLIGIBLE = 1e-6;

/** Returns the demand of a cache lookup, plus the demand that `onMiss` returns for the miss ratio. */
export function lookedUp(p: Stored, load: Load, use: Use, onMiss: (share: number) => Demand): Demand {
  if (hasPlainRatio(p))
    return [
      demand.cache({ hitRatio: p.hitRatio, ...(beginsEmpty(p, 'start') && { start: p.start }) }),
      onMiss(1 - p.hitRatio),
    ];
  const { copies, shards, reads, removes, removedCopies } = use;
  const entries = shards * (p.memory > 0 ? Math.floor(p.memory / p.valueSize) : p.capacity);
  // The rates of reads and removals at one copy.
  const byKey = load
    .rateByKey(removes)
    .map((each) => ({ ...each, rate: (each.rate * removedCopies) / copies }));
  const at = { byKey, reads: reads / copies };
  const hasRemovals = reads > 0 && byKey.some(({ rate }) => rate > 0);
  // Eviction and expiry both affect unpopular keys, so take the lower hit ratio.
  const hitRatio = Math.min(
    load.keys.hitRatio(entries, hasRemovals ? at : undefined),
    unexpired(byKey, at.reads, p.ttl),
  );
  return [
    demand.cache({ hitRatio, entries, entryBytes: p.valueSize, start: p.start }),
    p.eviction !== 'lru' && demand.ignores(`the difference between ${p.eviction} and LRU`, 'all'),
    onMiss(1 - hitRatio),
  ];
}

/**
 * The hit ratio without evictions. A key that is read n times in the life of an entry has one miss for every n hits
 * (Jung, Berger and Balakrishnan, INFOCOM 2003). That life ends with the time to live, or with the first removal.
 */
function unexpired(byKey: readonly KeyOverlap[], reads: number, ttl: number): number {
  if (ttl === Infinity || reads === 0) return ttl > 0 ? 1 : 0;
  return byKey.reduce((sum, { keys, share, rate }) => {
    const removals = (rate * ttl) / SECOND;
    const life = removals > NEGLIGIBLE ? (1 - exp(-removals)) / rate : ttl / SECOND;
    const hits = share * reads * life;
    return sum + (keys * share * hits) / (1 + hits);
  }, 0);
}

/** A request to a cache server, or a call through the cache of a service. `call` goes to the backing store, if any. */
export function cached(
  p: Patterns,
  load: Load,
  layout: Pick<Use, 'copies' | 'shards'>,
  call?: Demand,
): Demand {
  const store = call ?? (p.upstream.length > 0 && callOneOf(p.upstream, load));
  const cachedOnes =
    p.cachedOperations.length > 0 ? p.cachedOperations : ['read', 'r', 'get', 'peek', 'request'];
  if (!among(cachedOnes)(load.operation, load.kind))
    return load.operation !== 'invalidate' && (p.writePolicy === 'behind' ? demand.later(store) : store);
  const reads = load.rate(...cachedOnes);
  const removes = store && p.writePolicy === 'around' ? allBut(cachedOnes) : among(['invalidate', 'delete']);
  const use = { ...layout, reads, removes, removedCopies: p.invalidation === 'ttl' ? 0 : layout.copies };
  return [
    p.invalidation === 'versioned-keys' && demand.ignores('the look-ups of versions', 'all'),
    p.holdOff > 0 && demand.ignores('the reads that miss during holdOff', 'all'),
    lookedUp(p, load, use, (missing) => (store ? demand.times(missing, store) : demand.answer({ missing }))),
  ];
}

const among = (listed: readonly string[]) => (operation: string, kind: string) =>
  listed.includes(operation) || listed.includes(kind);

export const allBut = (listed: readonly string[]) => (operation: string, kind: string) =>
  !among(listed)(operation, kind);

/** Replaces the calls to a group anywhere in a demand. */
export function withCallsTo<T>(
  group: string,
  tree: T,
  replace: (call: Demand, operation?: string) => Demand,
): T {
  if (typeof tree !== 'object' || tree === null) return tree;
  if (Array.isArray(tree)) return tree.map((each) => withCallsTo(group, each, replace)) as T;
  const node = tree as object as Exclude<Demand, false>;
  if ('kind' in node && node.kind === 'call')
    return node.group === group ? (replace(node, node.operation) as T) : tree;
  const entries = Object.entries(tree).map(([key, each]) => [key, withCallsTo(group, each, replace)]);
  return Object.fromEntries(entries);
}

/** The time to live that a group sets with its cache headers, if it has the parameter `headers`. */
export function maxAgeOf({ headers = [] }: { readonly headers?: readonly string[] }): number | undefined {
  const sent = headersOf(headers);
  const seconds =
    sent.private || sent['no-store'] || sent['no-cache'] ? 0 : (sent['s-maxage'] ?? sent['max-age']);
  return seconds && seconds * SECOND;
}
