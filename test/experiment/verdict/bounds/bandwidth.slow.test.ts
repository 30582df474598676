/** The bandwidth of a node in expectations. */
import { expect, test } from 'vitest';
import { parsed } from '../../../support/evaluated.js';
import { resultOf } from '../../../support/result-of.js';

/** Each node of app has a link of its own, so nothing limits the 80/s × 1.5 MB = 960 Mbit/s that the store sends. */
const system = (store: string, bounds = 'availability(users) > 90%') => `
duration: 3s
warmUp: 1s
nodes:
  app: { model: service, count: 10, params: { operations: [ call store ] } }
  store: { model: service, params: { operations: [ wait 100us ] }, ${store} }
network: { links: [ { from: store, to: app, bandwidth: 200Mbps } ] }
clients:
  users: { target: app, balance: round-robin, arrivals: constant(80/s), operations: { read: 100% }, timeout: 2s }
expect: [ ${bounds} ]`;

test('a bound applies to each direction, and the busiest resource of a group may be its bandwidth', () => {
  const bounds = [
    'store.network-out) < 49%',
    'store.network-out) < 47%',
    'store.network-in) < 1%',
    'store) < 47%',
  ];
  const text = system(
    'responseSize: 1.5MB, bandwidth: 2Gbps',
    bounds.map((each) => `utilisation(${each}`).join(),
  );
  const { expectations, rows } = resultOf(text, 3);
  expect(expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'fail', 'pass', 'fail']);
  expect(rows.find(({ of }) => of === 'store network-out')!.value).toBeCloseTo(0.48);
});

test.each([
  ['utilisation(store.network-out) < 70%', true],
  ['utilisation(store.network-in) < 70%', false],
  ['utilisation(app.network-out) < 70%', false],
  ['p99(store.network-out) < 1s', false],
  ['utilisation(store.network-out) < 70% in every 1s', true],
])('only the utilisation of a limited direction can be bounded: %s', (bound, isValid) => {
  expect(parsed(system('bandwidth: { out: 1Gbps }', bound)).ok).toBe(isValid);
});
