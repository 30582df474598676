/** A cache also starts warm if its clients have sessions, if its callers push messages, and if only writes look up its keys. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';

const SYSTEM = `duration: 1s
nodes:
  gateways:
    model: service
    params: { operations: { read: [call cache, push readers], write: [push users via cache] } }
  cache: { model: caching/cache, params: { upstream: db } }
  db: { model: database }
clients:
  users: { target: gateways, sessions: 5k, keys: uniform(5k), arrivals: poisson(500/s), operations: { read: 90%, write: 10% } }
  readers: { target: gateways, sessions: 100 }
expect:
  - mean(cache.hit) > 90%
`;

test.each([
  ['warm', 'pass'],
  ['cold', 'fail'],
])('with a %s start, a bound on the hit ratio of the first second must %s', (start, verdict) => {
  expect(evaluated(SYSTEM, { 'nodes.cache.params.start': start }).verdicts).toEqual([verdict]);
});

const PAYMENTS = `duration: 2s
nodes:
  api: { model: service, params: { operations: [call accounts.read, call ledger.write] } }
  accounts: { model: caching/cache, params: { upstream: db, capacity: unlimited } }
  db: { model: database }
  ledger: { model: database }
clients:
  users: { target: api, keys: uniform(5k), arrivals: poisson(200/s), operations: { write: 100% } }
expect:
  - mean(accounts.hit) > 50%
`;

test.each([
  ['warm', 'pass'],
  ['cold', 'fail'],
])('with a %s start, a bound on the look-ups of writes must %s', (start, verdict) => {
  expect(evaluated(PAYMENTS, { 'nodes.accounts.params.start': start }).verdicts).toEqual([verdict]);
});

/** A node holds all of its keys if the balancer divides them, and half of them otherwise. */
const BALANCED = `duration: 1s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: cache, balance: consistent-hash } }
  cache: { model: caching/cache, count: 8, params: { upstream: db, partitioner: none, capacity: 2500, ttl: 1h } }
  db: { model: database }
clients:
  users: { target: lb, count: 1, keys: uniform(5k), arrivals: poisson(300/s), operations: { read: 100% } }
expect:
  - mean(cache.hit) > 90%
  - mean(cache.hit) > 30%
`;

test.each([
  ['key', 'warm', ['pass', 'pass']],
  ['client', 'warm', ['fail', 'pass']],
  ['key', 'cold', ['fail', 'fail']],
])('behind a ring that hashes the %s, a %s start gives %j', (hashBy, start, verdicts) => {
  const settings = { 'nodes.lb.params.hashBy': hashBy, 'nodes.cache.params.start': start };
  expect(evaluated(BALANCED, settings).verdicts).toEqual(verdicts);
});
