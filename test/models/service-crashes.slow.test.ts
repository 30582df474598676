/** Tests the step `if concurrency above`. */
import { expect, test } from 'vitest';
import { evaluated } from '../support/evaluated.js';
import type { Settings } from '../support/small-scenario.js';

const TEXT = `
duration: 20s
nodes:
  api: { model: service, params: { operations: [ if concurrency above 5: [ crash for 1s ], wait 10ms ] } }
clients:
  users: { target: api, arrivals: "constant(30/s, batch=6)", operations: { read: 100% } }
expect:
  - availability(users) > 90%
`;

const crashes = (settings: Settings) =>
  evaluated(TEXT, settings).record.counters.some(({ name }) => name === 'crashes');

test('the nested steps run only above the limit', () => {
  expect(crashes({})).toBe(true);
  expect(crashes({ 'clients.users.arrivals': 'constant(30/s, batch=5)' })).toBe(false);
});

test('requests that wait for a thread count, and rejected requests do not', () => {
  const burst = { 'clients.users.arrivals': 'constant(20/s, batch=20)', 'nodes.api.params.threads': '1' };
  expect(crashes(burst)).toBe(true);
  expect(crashes({ ...burst, 'nodes.api.params.queueLimit': '4' })).toBe(false);
});
