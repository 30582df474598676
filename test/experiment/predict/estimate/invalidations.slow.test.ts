/** The estimated hit ratio follows the key distribution of the invalidations, as the simulated one does. */
import { expect, test } from 'vitest';
import { estimated } from '../../../generator/estimated.js';
import { metered } from '../../../support/metered.js';

const TEXT = `duration: 100s
warmUp: 10s
nodes:
  api:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, call cache.fill ] ]
        write: [ call cache.invalidate ]
  cache: { model: caching/cache, params: { capacity: 100 } }
  db: { model: service, params: { cores: 1, operations: [ compute 1ms ] } }
clients:
  readers: { target: api, arrivals: poisson(300/s), operations: { read: 100% }, keys: "zipf(1000, 1)" }
  writers: { target: api, arrivals: poisson(100/s), operations: { write: 100% }, keys: uniform(1000) }
`;
const SAME_KEYS = { 'clients.writers.keys': '"zipf(1000, 1)"' };

const calculated = (settings: Record<string, string>) =>
  estimated(TEXT, settings).resources.find(({ group }) => group === 'db')!.utilisation;

test.each<[string, Record<string, string>]>([
  ['uniform writes', {}],
  ['writes of the popular keys', SAME_KEYS],
  ['uniform writes and a TTL', { 'nodes.cache.params': '{ capacity: 1000, ttl: 3s }' }],
])('the load behind the cache is within 5 percent of the simulated one: %s', (_, settings) => {
  const simulated = metered(TEXT, settings)['db cores']!.utilisation!;
  expect(Math.abs(calculated(settings) / simulated - 1)).toBeLessThan(0.05);
});

test('the two distributions of writes differ by much more than that tolerance', () => {
  expect(calculated(SAME_KEYS) / calculated({})).toBeGreaterThan(1.2);
});
