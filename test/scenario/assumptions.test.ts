/** The assumptions that a report lists. */
import { expect, test } from 'vitest';
import { assumptionsOf } from '../../src/scenario/assumptions.js';
import { models, type Settings, scenarioOf } from '../support/small-scenario.js';

const assumed = (settings: Settings = {}) =>
  Object.fromEntries(
    assumptionsOf({ scenario: scenarioOf('designs/checkout.yaml', settings), models }).map(
      ({ topic, text, settings = '' }) => [topic, `${text} ${settings}`.trim()],
    ),
  );

test('the assumptions name the load, the parameters, the faults and what the models leave out', () => {
  const all = assumed({ 'clients.shoppers.arrivals': 'poisson(70/s)' });
  expect(all['Load from shoppers']).toContain('arrivals: poisson(70/s)');
  expect(all['Nodes of shop']).toMatch(/^3 × service with threads: 32, .*payments: \{ timeout: 1s/);
  expect(all.Faults).toMatch(/^slow payments by 5/);
  expect(all['The model consensus/raft leaves out']).toBe(models.get('consensus/raft')!.leavesOut);
});

test('a value is listed only if it is not the default', () => {
  expect(assumed()).toMatchObject({
    'Nodes of orders': '3 × consensus/raft with default parameters',
    Network: 'latency: 1ms',
  });
  expect(assumed({ 'nodes.orders.params.heartbeat': '17ms', 'network.loss': '1%' })).toMatchObject({
    'Nodes of orders': '3 × consensus/raft with heartbeat: 17ms',
    Network: 'latency: 1ms, loss: 1%',
  });
});
