/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const ORIGIN = `origin:
  model: caching/http-origin
  params:
    headers: [ max-age=60 ]
    service: 50ms`;

export const products: readonly Product[] = [
  {
    names: ['redis'],
    model: 'caching/cache',
    like: 'redis',
    about: 'Redis as a cache, with the measured eviction behaviour of Redis 7.0.',
    snippet: `cache:
  model: caching/cache
  params:
    like: redis
    capacity: 100000
    ttl: 5min
    # Set upstream to the backing store. Otherwise callers must fill the cache with the step "call cache.fill".
    # upstream: db`,
  },
  {
    names: ['valkey', 'elasticache'],
    model: 'caching/cache',
    like: 'redis',
    about: 'A Redis-compatible cache.',
    approximation: 'The preset was measured on Redis 7.0, not on this product.',
    snippet: `cache:
  model: caching/cache
  params:
    like: redis
    capacity: 100000
    ttl: 5min
    # Set upstream to the backing store. Otherwise callers must fill the cache with the step "call cache.fill".
    # upstream: db`,
  },
  {
    names: ['memcached'],
    model: 'caching/cache',
    like: 'memcached',
    about: 'A cache with the measured eviction behaviour of memcached 1.6.',
    snippet: `cache:
  model: caching/cache
  count: 2
  params:
    like: memcached
    capacity: 100000
    ttl: 5min
    # Set upstream to the backing store. Otherwise callers must fill the cache with the step "call cache.fill".
    # upstream: db`,
  },
  {
    names: ['varnish'],
    model: 'caching/http-proxy',
    like: 'varnish',
    about: 'Varnish as a caching HTTP proxy in front of an origin server.',
    snippet: `proxy:
  model: caching/http-proxy
  params:
    like: varnish
    upstream: origin
${ORIGIN}`,
  },
  {
    names: ['nginx'],
    model: 'caching/http-proxy',
    about: 'nginx as a caching HTTP proxy in front of an origin server.',
    snippet: `proxy:
  model: caching/http-proxy
  params:
    like: nginx
    upstream: origin
${ORIGIN}`,
  },
  {
    names: ['squid'],
    model: 'caching/http-proxy',
    like: 'squid',
    about: 'Squid as a caching HTTP proxy in front of an origin server.',
    snippet: `proxy:
  model: caching/http-proxy
  params:
    like: squid
    upstream: origin
${ORIGIN}`,
  },
  {
    names: ['trafficserver'],
    model: 'caching/http-proxy',
    like: 'trafficserver',
    about: 'Apache Traffic Server as a caching HTTP proxy in front of an origin server.',
    snippet: `proxy:
  model: caching/http-proxy
  params:
    like: trafficserver
    upstream: origin
${ORIGIN}`,
  },
  {
    names: ['cdn', 'cloudfront', 'cloudflare', 'fastly', 'akamai'],
    model: 'caching/http-proxy',
    about:
      'A CDN in front of a load balancer or a service. To derive the hit ratio from the keys, replace hitRatio with capacity and ttl.',
    approximation:
      'No CDN was measured, so the parameter "like" has no preset for it. Copy the TTLs and the rules for stale responses from your configuration.',
    snippet: `cdn:
  model: caching/http-proxy
  params:
    upstream: origin
    hitRatio: 85%
origin:
  model: service`,
  },
  {
    names: ['jwks', 'jwt'],
    model: 'caching/service',
    about:
      'Verifiers of tokens that cache the key set of the issuer. A write to the issuer publishes a new signing key. See scenarios/caching/signing-key-rotation.yaml.',
    approximation:
      'No library was measured. These verifiers do not fetch the key set again when a token names an unknown key, as some libraries do.',
    snippet: `verifiers:
  model: caching/service
  count: 3
  params:
    upstream: issuer
    ttl: 10min
    operations: [ call issuer.read, if missing: [ fail ] ]
issuer:
  model: database`,
  },
  {
    names: ['telemetry', 'cardinality', 'tsdb'],
    model: 'caching/cache',
    about:
      'The memory of a metrics server such as Prometheus, with one key for each active time series. Let clients send `write`, with as many `keys` as there are combinations of labels, and expect `restarts(metrics) <= 0`. See scenarios/capacity/label-cardinality.yaml.',
    approximation:
      'Only the resident memory per series was measured. Queries and the storage of samples are left out.',
    snippet: `metrics:
  model: caching/cache
  resources: { limits: { memory: 1Gi } }
  runtime: { memory: { base: 200Mi, perEntry: 2600 } }
  # A limited capacity is a budget that drops new series.
  params: { start: cold, ttl: 2h, capacity: unlimited, eviction: redis-noeviction }`,
  },
  {
    names: ['erasure', 'gdpr', 'delete', 'tombstone'],
    model: 'caching/cache',
    about:
      'Deletes that must reach a database and a cache. Let clients send `read`, `write` and `delete`, and expect `erasure(users) < 5s`. See docs/components/databases.md and scenarios/caching/erasure.yaml.',
    approximation: 'Logs, queues and backups are not searched for the deleted value.',
    snippet: `api:
  model: service
  params:
    operations:
      read: [ call cache, if missing: [ call db, call cache.fill ] ]
      write: [ call db, call cache.invalidate ]
      delete: [ call db.write, call cache.invalidate ]
cache:
  model: caching/cache
  params: { holdOff: 1s } # a tombstone that refuses late fills
db:
  model: database`,
  },
];
