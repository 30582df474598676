/** A search names the faults if they are why no value passes, and the version whose nodes saturate first. */
import { expect, test } from 'vitest';
import { sizingResult } from '../../../src/analysis/results/sweep.js';
import { resourcesOf } from '../../../src/experiment/explain/bottleneck.js';
import { designs } from '../../support/designs.js';
import { evaluated } from '../../support/evaluated.js';

const { runCommand } = designs();

const paused = (bound: string) => `
duration: 3s
nodes:
  api: { model: service, params: { threads: 4, operations: [ wait 10ms ] } }
clients:
  users: { target: api, operations: { get: 100% }, arrivals: poisson(50/s), timeout: 5s }
faults: [ { at: 1s, for: 1s, pause: api } ]
expect: [ mean(users) < ${bound} ]`;

const causeOf = (bound: string) =>
  sizingResult.parse(runCommand('size', paused(bound), '--vary', 'nodes.api.params.threads=4..8').json)
    .faultCause;

test('the faults are the cause only if the bound holds without them', () => {
  expect(causeOf('20ms')).toEqual({
    text: expect.stringContaining('= 8, the same runs meet mean(users) < 20ms without the faults'),
    command: expect.stringMatching(/^foretell run .* --set nodes.api.params.threads=8$/),
  });
  expect(causeOf('5ms')).toBeUndefined();
});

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
