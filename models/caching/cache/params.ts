/** The parameters and measures that a cache server and a cache in a service share. */
import {
  type AppliesWhen,
  choice,
  count,
  delay,
  duration,
  flag,
  type NamedGroup,
  names,
  nodes,
  overTime,
  type ParamsOf,
  ratio,
  share,
} from '../../../src/model/index.js';
import { cacheParams, checkCacheParams } from '../../kit/cache.js';
import { rule } from '../../kit/rule.js';

export const patternParams = {
  store: nodes(
    'The node group behind the cache. A server without one is used aside: its callers fetch and fill',
  ),
  reads: names(
    'Operations whose answers are cached, by key; all others are writes. If none is named: read, r, get, peek and request',
  ),
  sets: names(
    'Operations that replace the value of their key, besides write, put and set. Only these are written behind',
  ),
  ...cacheParams,
  negativeTtl: duration(
    'unlimited',
    'Time to live of the answers null and no, if shorter than ttl; 0s: they are not cached',
    { unlimited: true },
  ),
  writes: choice(
    ['around', 'through', 'behind'],
    'around',
    'around: a write goes to the store only; through: then to the cache too; behind: it is acknowledged at once, and goes to the store after flushAfter',
  ),
  flushAfter: duration(
    '100ms',
    'writes behind: how long a write stays in memory only; also the pause after a flush that failed',
  ),
  invalidation: choice(
    ['sync', 'event', 'ttl', 'versioned-keys'],
    'sync',
    'How old entries go after a write. sync: at all nodes, before the write is acknowledged; event: by a message that nobody waits for; ttl: they expire; versioned-keys: the write changes the version of the key, which each read looks up first',
  ),
  eventDelay: delay('0s', 'invalidation by event: delay of each event. Random delays reorder events'),
  eventLoss: ratio('0%', 'invalidation by event: share of the events that are lost'),
  versions: nodes('versioned-keys: the key-value store of the versions; if left out, store'),
  leases: flag(false, 'Whether a fill is rejected if its key was invalidated since the miss'),
  holdOff: duration(
    '0s',
    'Fetches that begin within this time after an invalidation are not cached; for stores whose replicas lag',
  ),
  stampede: choice(
    ['none', 'lock', 'single-flight', 'xfetch'],
    'none',
    'none: every miss fetches; lock: one does, and the others poll; single-flight: one does, and the others share its answer; xfetch: reads miss by chance shortly before the entry expires',
  ),
  lockRetry: duration('20ms', 'lock: interval at which a waiting read looks again'),
  lockTimeout: duration('1s', 'lock: how long it lasts, and how long a read waits before it fetches itself'),
  beta: count(1, 'xfetch: how early reads miss, in multiples of the time that the last fetch took', {
    min: 1,
  }),
  refreshAhead: duration(
    '0s',
    'A hit within this time before the entry expires starts a fetch in the background',
  ),
};

export const measures = {
  hit: overTime(share('reads answered from the cache')),
  fetch: overTime(share('reads that caused a fetch')),
  wait: overTime(duration('wait of a read that missed')),
  lost: count('acknowledged writes not yet flushed at a crash'),
};

type Params = ParamsOf<typeof patternParams>;

/** Finds settings that contradict each other or would have no effect. */
export function checkPatterns(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const isQueue = (param: string) => groupsOf(param).some((group) => group.isQueue);
  const isAside = p.store.length === 0;
  const isVersioned = p.invalidation === 'versioned-keys';
  const hasDeletes = !isVersioned && p.invalidation !== 'ttl';
  return [
    ...checkCacheParams(p),
    rule(
      p.memory > 0 && p.capacity !== cacheParams.capacity.default && p.capacity < Infinity,
      'capacity',
      'either capacity or memory, because memory applies instead',
      'memory',
    ),
    rule(
      groupsOf('store').some(({ isOwn }) => isOwn),
      'store',
      'another node group than the cache itself',
    ),
    rule(
      isQueue('store') && p.writes !== 'around',
      'writes',
      'around, because the store is a queue and has no values to cache',
    ),
    rule(
      isVersioned && isQueue(p.versions.length > 0 ? 'versions' : 'store'),
      'versions',
      'a key-value store; a queue would take each version for a message',
    ),
    rule(isAside && p.writes !== 'around', 'writes', 'around, or a store beside it'),
    rule(isAside && p.refreshAhead > 0, 'refreshAhead', '0s, or a store to fetch from', 'store'),
    rule(isAside && p.stampede === 'single-flight', 'stampede', 'lock, or a store to fetch from'),
    rule(
      isAside && isVersioned && p.versions.length === 0,
      'versions',
      'the node group that stores the versions',
    ),
    rule(!hasDeletes && p.holdOff > 0, 'holdOff', '0s, or invalidation: sync or event', 'invalidation'),
    rule(
      p.ttl === Infinity && p.stampede === 'xfetch',
      'stampede',
      'a ttl beside it, because xfetch acts before an entry expires',
      'ttl',
    ),
    rule(p.refreshAhead > 0 && p.ttl === Infinity, 'refreshAhead', '0s, or a ttl beside it', 'ttl'),
    rule(p.refreshAhead > 0 && p.refreshAhead >= p.ttl, 'refreshAhead', '0s, or a longer ttl beside it'),
    rule(
      p.negativeTtl < Infinity && p.negativeTtl > p.ttl,
      'negativeTtl',
      'at most ttl, which limits all entries',
      'ttl',
    ),
    rule(p.lockRetry === 0, 'lockRetry', 'a time above 0, such as 20ms'),
    rule(p.flushAfter === 0, 'flushAfter', 'a time above 0, such as 100ms'),
  ];
}

export const appliesWhen: AppliesWhen<typeof patternParams> = {
  jitter: [{ ttl: 'limited' }, { negativeTtl: 'limited' }],
  flushAfter: { writes: ['behind'] },
  eventDelay: { invalidation: ['event'] },
  eventLoss: { invalidation: ['event'] },
  versions: { invalidation: ['versioned-keys'] },
  lockRetry: { stampede: ['lock'] },
  lockTimeout: { stampede: ['lock'] },
  beta: { stampede: ['xfetch'] },
};
