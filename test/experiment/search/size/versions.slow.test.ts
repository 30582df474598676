/** A search names the version whose nodes saturate first. */
import { expect, test } from 'vitest';
import { resourcesOf } from '../../../../src/experiment/explain/utilisation.js';
import { evaluated } from '../../../support/evaluated.js';

function busiest(slowdown: number) {
  const { scenario, metrics } = evaluated(`
duration: 12s
warmUp: 1s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    lifecycle: { start: 1s }
    params: { cores: 1, operations: [ compute 8ms ] }
    versions: { v2: { slowdown: ${slowdown} } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 6s } }
clients:
  users: { target: lb, operations: { get: 100% }, arrivals: constant(100/s) }`);
  return resourcesOf(scenario, metrics, [], undefined)[0]!;
}

test('the utilisation of a slow version counts while its nodes exist', () => {
  const { node, utilisation } = busiest(2);
  expect(node).toBe('the nodes with v2');
  expect(utilisation).toBeCloseTo((100 / 2) * 0.016, 1);
  expect(busiest(1).utilisation).toBeCloseTo((100 / 2) * 0.008, 1);
});
