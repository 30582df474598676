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
  orNone,
  overTime,
  type ParamsOf,
  ratio,
  share,
} from '../../../src/model/index.js';
import { cachedOperations, lockTimeout, negativeTtl } from '../../kit/cache/params.js';
import { cacheParams, checkCacheParams } from '../../kit/cache.js';
import { shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';

export const patternParams = {
  upstream: shared.upstream(
    'They are the backing store of the cache. If none is set, the cache server is used cache-aside: its callers fetch values and fill the cache',
  ),
  cachedOperations: cachedOperations(
    'All other operations are writes. The default is read, r, get, peek and request',
  ),
  setOperations: names(
    'Operations that replace the value of their key, in addition to write, put and set. Write-behind applies only to operations that replace a value',
  ),
  ...cacheParams,
  negativeTtl: negativeTtl(
    'unlimited',
    'A response is negative if it is `null` or `no`. If `ttl` is shorter, `ttl` applies. With 0s, negative responses are not cached',
  ),
  writePolicy: choice(
    ['around', 'through', 'behind'],
    'around',
    'How writes are handled. around: the write goes only to the store. through: it goes to the store and then to the cache. behind: it is acknowledged immediately and goes to the store after flushAfter',
  ),
  flushAfter: duration(
    '100ms',
    'Time for which write-behind keeps a write in memory before flushing it to the store. This is also the pause after a failed flush',
  ),
  invalidation: choice(
    ['sync', 'event', 'ttl', 'versioned-keys'],
    'sync',
    'How stale entries are removed after a write. sync: all nodes delete them before the write is acknowledged. event: an asynchronous message deletes them. ttl: they expire. versioned-keys: the write changes the version of the key, and each read looks up that version first',
  ),
  eventDelay: delay('0s', 'Delay of each invalidation event. Random delays can reorder events'),
  eventLoss: ratio('0%', 'Share of the invalidation events that are lost'),
  versionStore: nodes('Key-value store that holds the versions for versioned-keys. The default is upstream'),
  leases: flag(
    false,
    'Whether the cache refuses to store a fetched value if its key was invalidated after the miss',
  ),
  holdOff: orNone(
    duration(
      'none',
      'How long the cache refrains from storing newly fetched values of a key after the key is invalidated. Use it if the replicas of the store lag',
    ),
    0,
  ),
  stampede: choice(
    ['none', 'lock', 'single-flight', 'xfetch'],
    'none',
    'Protection against cache stampedes. none: every miss causes a fetch. lock: one read fetches while the others poll. single-flight: one read fetches and the others share its response. xfetch: reads miss at random shortly before the entry expires',
  ),
  lockRetry: duration('20ms', 'Interval at which a read that waits for the lock polls the cache'),
  lockTimeout: lockTimeout('1s', 'The lock expires after this time, and the read fetches the value itself'),
  beta: count(1, 'How early xfetch refreshes an entry, as a multiple of the duration of the last fetch', {
    min: 1,
  }),
  refreshAhead: orNone(
    duration(
      'none',
      'Length of the refresh window before an entry expires. A hit in this window refreshes the entry in the background',
    ),
    0,
  ),
};

export const measures = {
  hit: overTime(share('reads served from the cache')),
  fetch: overTime(share('reads that caused a fetch')),
  wait: overTime(duration('waiting time after a miss')),
  lost: count('acknowledged writes not yet flushed at a crash'),
};

type Params = ParamsOf<typeof patternParams>;

/** Finds settings that contradict each other or would have no effect. */
export function checkPatterns(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const isQueue = (param: string) => groupsOf(param).some((group) => group.isQueue);
  const isAside = p.upstream.length === 0;
  const isVersioned = p.invalidation === 'versioned-keys';
  const hasDeletes = !isVersioned && p.invalidation !== 'ttl';
  return [
    ...checkCacheParams(p),
    rule(
      p.memory > 0 && p.capacity !== cacheParams.capacity.default && p.capacity < Infinity,
      'capacity',
      'either capacity or memory, because memory overrides capacity',
      'memory',
    ),
    rule(
      groupsOf('upstream').some(({ isOwn }) => isOwn),
      'upstream',
      'a node group other than the cache itself',
    ),
    rule(
      isQueue('upstream') && p.writePolicy !== 'around',
      'writePolicy',
      'around, because upstream is a queue and has no values to cache',
    ),
    rule(
      isVersioned && isQueue(p.versionStore.length > 0 ? 'versionStore' : 'upstream'),
      'versionStore',
      'a key-value store, because a queue would treat each version as a message',
    ),
    rule(isAside && p.writePolicy !== 'around', 'writePolicy', 'around, unless upstream is set'),
    rule(isAside && p.refreshAhead > 0, 'refreshAhead', 'none, unless upstream is set', 'upstream'),
    rule(
      isAside && p.stampede === 'single-flight',
      'stampede',
      'lock, because single-flight requires upstream',
    ),
    rule(
      isAside && isVersioned && p.versionStore.length === 0,
      'versionStore',
      'the node group that stores the versions',
    ),
    rule(
      !hasDeletes && p.holdOff > 0,
      'holdOff',
      'none, unless invalidation is sync or event',
      'invalidation',
    ),
    rule(
      p.ttl === Infinity && p.stampede === 'xfetch',
      'stampede',
      'a ttl as well, because xfetch acts before an entry expires',
      'ttl',
    ),
    rule(p.refreshAhead > 0 && p.ttl === Infinity, 'refreshAhead', 'none, unless ttl is set', 'ttl'),
    rule(p.refreshAhead > 0 && p.refreshAhead >= p.ttl, 'refreshAhead', 'none, or a time shorter than ttl'),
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
  flushAfter: { writePolicy: ['behind'] },
  eventDelay: { invalidation: ['event'] },
  eventLoss: { invalidation: ['event'] },
  versionStore: { invalidation: ['versioned-keys'] },
  lockRetry: { stampede: ['lock'] },
  lockTimeout: { stampede: ['lock'] },
  beta: { stampede: ['xfetch'] },
};
