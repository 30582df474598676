/** The assumptions that a report lists. */
import { expect, test } from 'vitest';
import { assumptionsOf } from '../../src/scenario/assumptions.js';
import { models, type Settings, scenarioOf } from '../support/small-scenario.js';

const assumed = (settings: Settings = {}) =>
  Object.fromEntries(
    assumptionsOf({ scenario: scenarioOf('designs/checkout.yaml', settings), models }).map(
      ({ topic, lines }) => [topic, lines.join('\n')],
    ),
  );

test('the assumptions name the load, the parameters, the faults and what the models leave out', () => {
  const all = assumed({ 'clients.shoppers.arrivals': 'poisson(70/s)' });
  expect(all['Load from shoppers']).toContain('arrivals: poisson(70/s)');
  expect(all['Nodes of shop']).toMatch(/^3 × service; threads: 32.*\ncalls, payments: timeout: 1s/s);
  expect(all.Faults).toMatch(/^slow payments by 5/);
  const wordsIn = (text = '') => text.match(/\w+/g);
  expect(wordsIn(all['consensus/raft'])).toEqual(wordsIn(models.get('consensus/raft')!.leavesOut));
});

test('a value is listed only if it is not the default', () => {
  expect(assumed()).toMatchObject({
    'Nodes of orders': '3 × consensus/raft',
    Network: 'latency: 1ms',
  });
  expect(assumed({ 'nodes.orders.params.heartbeat': '17ms', 'network.loss': '1%' })).toMatchObject({
    'Nodes of orders': '3 × consensus/raft; heartbeat: 17ms',
    Network: 'latency: 1ms; loss: 1%',
  });
});
