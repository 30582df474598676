/** Runs that end before an autoscaler has settled do not pass. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { evaluated } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** The load needs 40 millicores, so one node meets the target. */
const SCALED = `
duration: 60s
warmUp: 10s
nodes:
  api:
    model: service
    count: 4
    resources: { requests: { cpu: 200m, memory: 192Mi } }
    runtime: { memory: { base: 150Mi } }
    params: { cores: 1, operations: [ compute 20ms ] }
  hpa: { model: scaling/autoscaler, params: { like: kubernetes, group: api, min: 1, max: 30, target: 50% } }
clients:
  users: { target: api, arrivals: constant(2/s), balance: round-robin }
expect: [ "restarts(api) < 1" ]
`;

function reasonsOf(settings: Settings) {
  const { scenario } = evaluated(SCALED, settings);
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file: 'test.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.result().reasons;
}

test('a group that only the stabilisation window keeps large is inconclusive', () => {
  expect(reasonsOf({})).toMatchObject([{ kind: 'resizing', size: 4, wanted: 1, needs_s: 660 }]);
  expect(reasonsOf({ duration: '660s' })).toEqual([]);
  expect(reasonsOf({ 'nodes.api.count': '1' })).toEqual([]);
  expect(reasonsOf({ 'nodes.hpa.params.min': '4' })).toEqual([]);
});

test('a group that still grows is inconclusive', () => {
  const onMemory = { 'nodes.hpa.params.metric': 'memory(api)' };
  expect(reasonsOf({ ...onMemory, 'nodes.hpa.params.target': '70%' })).toMatchObject([{ kind: 'resizing' }]);
  expect(reasonsOf({ ...onMemory, 'nodes.hpa.params.target': '80%' })).toEqual([]);
});

test('an autoscaler need not settle under a changing load', () => {
  expect(reasonsOf({ 'clients.users.arrivals': 'profile(0s 2/s, 60s 1/s)' })).toEqual([]);
});
