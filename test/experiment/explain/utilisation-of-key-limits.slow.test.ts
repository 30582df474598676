/** A limit per key is the busiest resource only if it holds back the keys that the expectations are about. */
import { expect, test } from 'vitest';
import { resourcesOf } from '../../../src/experiment/explain/utilisation.js';
import { evaluated } from '../../support/evaluated.js';

const LIMIT = 'gateway limit per key to api';

/** One key sends 200 requests per second, and 100 other keys send as many in total. A request takes 20 ms. */
function busiest(slots: number, threads: number, subject: string): string {
  const { scenario, metrics } = evaluated(`
duration: 4s
warmUp: 1s
keyClasses: { noisy: top(1), quiet: rest }
nodes:
  gateway:
    model: traffic/gateway
    params: { upstream: api, limit: unlimited }
    calls: { api: { keyLimit: "pool(${slots}, queueLimit=10)" } }
  api: { model: service, params: { threads: ${threads}, operations: [ compute 20ms ] } }
clients:
  users: { target: gateway, arrivals: poisson(400/s), keys: "hot(101, 1, 50%)", operations: { read: 100% } }
expect: [ availability(${subject}) > 99% ]`);
  const [first] = resourcesOf(scenario, metrics, [], undefined);
  return `${first!.group} ${first!.resource}`;
}

test.each([
  ['the limit, if it rejects a busy key', 2, 12, 'users', LIMIT],
  ['the limit, for the class that it rejects', 2, 12, 'users.noisy', LIMIT],
  ['the threads, for a class that the limit does not affect', 2, 12, 'users.quiet', 'api threads'],
  ['the threads, if no key reaches the limit', 20, 12, 'users', 'api threads'],
])('the busiest resource is %s', (_, slots, threads, subject, expected) => {
  expect(busiest(slots, threads, subject)).toBe(expected);
});
