/** Systems in which the hit ratio of the group `cache` is compared between a warm start and a long cold run. */

export interface System {
  readonly nodes: Readonly<Record<string, object>>;
  readonly clients: Readonly<Record<string, object>>;
  readonly operations?: Readonly<Record<string, string>>;
  readonly faults?: readonly object[];
}

const WRITES = { operations: { read: '90%', write: '10%' } };
const UNIFORM = { keys: 'uniform(10000)' };
const LRU = { capacity: 5000 };
const TTL = { capacity: 'unlimited', ttl: '15s' };
const BOTH = { capacity: 4000, ttl: '15s' };
const READ = ['call cache', { 'if missing': ['call db', 'call cache.fill'] }];

const db = { model: 'service', params: { operations: ['wait 2ms'] } };
const users = (target: string, more?: object) => ({
  target,
  arrivals: 'poisson(1000/s)',
  operations: { read: '100%' },
  keys: 'zipf(50000, 0.9)',
  history: false,
  ...more,
});

export const through = (params: object, clients?: object, count = 1): System => ({
  nodes: { cache: { model: 'caching/cache', count, params: { upstream: 'db', ...params } }, db },
  clients: { users: users('cache', clients) },
});

export const aside = (params: object, clients?: object, operations?: object): System => ({
  nodes: {
    api: {
      model: 'service',
      params: { operations: { read: READ, write: ['call db', 'call cache.invalidate'], ...operations } },
    },
    cache: { model: 'caching/cache', params },
    db,
  },
  clients: { users: users('api', clients) },
});

const inProcess = (params: object, clients: object): System => ({
  nodes: {
    cache: {
      model: 'caching/service',
      count: 3,
      params: { upstream: 'db', operations: ['call db'], ...params },
    },
    db,
  },
  clients: { users: users('cache', clients) },
});

export const proxy = (params: object, clients?: object): System => ({
  nodes: { cache: { model: 'caching/http-proxy', params: { upstream: 'db', ...params } }, db },
  clients: { users: users('cache', clients) },
});

const behindCdn = (cdn: object, params: object, clients?: object, count = 1): System => ({
  nodes: {
    cdn: { model: 'caching/http-proxy', count, params: { upstream: 'api', ...cdn } },
    ...aside(params).nodes,
  },
  clients: { users: users('cdn', { balance: 'random', ...clients }) },
});

/** The usual web stack, in which 15 % of the reads pass the CDN. */
export const webStack = (params: object, clients: object, cdn = '85%'): System => ({
  operations: { view: 'read', upload: 'write' },
  nodes: {
    cdn: { model: 'caching/http-proxy', params: { upstream: 'lb', hitRatio: cdn } },
    lb: {
      model: 'traffic/load-balancer',
      params: { upstream: 'api', balance: 'least-connections', check: 'none' },
    },
    api: {
      model: 'service',
      count: 4,
      params: {
        cores: 2,
        operations: {
          view: ['compute 4ms', ...READ],
          upload: ['compute 4ms', 'call db', 'call cache.invalidate'],
        },
      },
      calls: { db: { balance: 'read-replicas' } },
    },
    cache: { model: 'caching/cache', params: { like: 'redis', ...params } },
    db: { model: 'database', count: 3, params: { cores: 4, service: 'lognormal(p50=2ms, p99=20ms)' } },
  },
  clients: { users: users('cdn', { operations: { view: '98%', upload: '2%' }, ...clients }) },
});

export const photoFeed: System = webStack(
  { capacity: '10M', ttl: '10min' },
  { arrivals: 'daily(2000/s, peak=3, at=20h)', keys: 'zipf(10M, 1)' },
);

export const CASES: Readonly<Record<string, System>> = {
  LRU: through(LRU),
  'LRU, uniform keys': through(LRU, UNIFORM),
  TTL: through(TTL),
  'TTL with 50 % jitter, uniform keys': through({ ...TTL, jitter: '50%' }, UNIFORM),
  'LRU and TTL': through(BOTH),
  'TTL and refresh-ahead': through({ ...TTL, refreshAhead: '5s' }),
  'Write-through, LRU and TTL': through({ ...BOTH, writePolicy: 'through' }, WRITES),
  'Cache-aside with 10 % writes': aside(BOTH, WRITES),
  Redis: aside({ ...LRU, like: 'redis' }),
  'Redis with TTL and a memory limit': aside({ like: 'redis', memory: '6MB', ttl: '15s' }, WRITES),
  'Redis with LFU': aside({ ...LRU, like: 'redis', eviction: 'lfu' }),
  memcached: aside({ like: 'memcached', memory: '6MB' }),
  FIFO: through({ ...LRU, eviction: 'fifo' }),
  'S3-FIFO with TTL and writes': through({ ...BOTH, eviction: 's3-fifo' }, WRITES),
  'W-TinyLFU, three shards': through({ capacity: 1000, eviction: 'w-tinylfu' }, {}, 3),
  'Admission at the second miss': through({ ...LRU, admitAfter: 2 }),
  'Four shards': through({ capacity: 1200, ttl: '15s' }, WRITES, 4),
  'Three shards, two replicas, TTL': through({ ...TTL, replicas: 2 }, { balance: 'by-key' }, 3),
  'Three shards, two replicas, LRU': through({ capacity: 3000, replicas: 2 }, { balance: 'by-key' }, 3),
  'In-process caches, round robin': inProcess(
    { capacity: 2000, ttl: '15s' },
    { ...WRITES, balance: 'round-robin' },
  ),
  'In-process caches, one sticky client': inProcess(BOTH, { ...WRITES, balance: 'sticky' }),
  'In-process caches, routed by key': inProcess({ capacity: 1500 }, { balance: 'hash' }),
  'Some operations use the cache': aside(
    TTL,
    { ...UNIFORM, operations: { read: '70%', search: '30%' } },
    { read: [{ 'by chance': { '60%': READ, '40%': ['call db'] } }], search: ['call db'] },
  ),
  'Two client groups': {
    ...aside(BOTH),
    clients: {
      users: users('api', { arrivals: 'poisson(600/s)' }),
      editors: users('api', { arrivals: 'constant(400/s)', keys: 'hot(20000, 2000, 80%)', ...WRITES }),
    },
  },
  'Closed-loop clients': through(TTL, { count: 4, arrivals: 'closed(think=2ms)' }),
  'HTTP proxy': proxy({ capacity: 5000, ttl: '15s' }, WRITES),
  'HTTP proxy whose entries do not expire': proxy({ capacity: 5000, ttl: '1000h' }),
  'Varnish with its grace period': proxy({ like: 'varnish', capacity: 50_000, ttl: '15s' }),
  'Behind a CDN with a TTL': behindCdn({ ttl: '10s' }, TTL, WRITES),
  'Behind a CDN with the same TTL': behindCdn({ ttl: '15s', capacity: 50_000 }, TTL),
  'Behind three small CDN nodes': behindCdn({ ttl: '10s', capacity: 500 }, LRU, {}, 3),
  'Web stack with daily traffic, a fixed CDN hit ratio and a database': webStack(
    TTL,
    { arrivals: 'daily(400/s, peak=3, at=20h)' },
    '50%',
  ),
};
