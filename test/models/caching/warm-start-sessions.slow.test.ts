/** A cache also starts warm if its clients have sessions, and if its callers push messages. */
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
