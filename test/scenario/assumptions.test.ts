/** The assumptions that a report lists. */
import { expect, test } from 'vitest';
import { assumptionsOf } from '../../src/scenario/assumptions.js';
import { parsed } from '../support/evaluated.js';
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

test('a group that changes size is listed with its lifecycle, and a pod with its resources and runtime', () => {
  const read = parsed(`nodes:
  render: { model: scaling/function, params: { upstream: instances } }
  instances: { model: service, count: 0, lifecycle: { start: 400ms } }
  pod: { model: service, resources: { limits: { memory: 1Gi } }, runtime: { memory: { base: 200Mi } } }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const [, instances, pod] = assumptionsOf({ scenario: read.scenario, models }).map(({ lines }) => lines);
  expect(instances).toEqual(['service, started on demand', 'lifecycle: start: 400ms']);
  expect(pod).toEqual(['1 × service', 'resources, limits: memory: 1Gi', 'runtime, memory: base: 200Mi']);
});
