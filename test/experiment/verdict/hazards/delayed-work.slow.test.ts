/** Answers that would be wrong because a run, or a mean over time, misses rare or late work. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../../src/experiment/experiment.js';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { runOne } from '../../../../src/experiment/run-one.js';
import { decided } from '../../../support/decided.js';
import { evaluated, parsed } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

const RELEASED = `
duration: 60s
warmUp: 5s
nodes:
  api:
    model: service
    count: 2
    params: { operations: [ compute 1ms ] }
    versions: { v2: { errors: 100%, after: 2m } }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 10s } }
  report:
    model: service
    resources: { limits: { memory: 256Mi } }
    runtime: { memory: { base: 100Mi, perRequest: 100Mi } }
    params: { schedule: { monthly: 20s }, operations: { monthly: [ compute 10ms ] } }
clients:
  users: { target: api, arrivals: constant(20/s), balance: round-robin }
expect: [ "availability(users) > 50%" ]
`;

function reasonsOf(settings: Settings) {
  const { scenario } = evaluated(RELEASED, settings);
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: 'test', file: 'test.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  return experiment.result().reasons;
}

test('a run that ends before a delayed defect begins is inconclusive', () => {
  const [reason] = reasonsOf({});
  expect(reason).toMatchObject({ kind: 'dormant defect', group: 'api', version: 'v2' });
  const duration = `${(reason as { needs_s: number }).needs_s}s`;
  expect(reasonsOf({ duration }).map(({ kind }) => kind)).not.toContain('dormant defect');
  expect(reasonsOf({ 'nodes.api.versions.v2.after': '20s' })).not.toContainEqual(reason);
});

test('a defect fails in the continuation even if the run is longer than its delay', () => {
  const late = {
    'nodes.deploy.params.at': '200s',
    'nodes.api.versions.v2.after': '100s',
    warmUp: '200s',
    duration: '280s',
  };
  expect(decided(evaluated(RELEASED, late).scenario, 3).verdict).toBe('fail');
});

test('an estimate reports a rare job that does not fit in memory by itself', () => {
  const memoryAt = (perRequest: string) => {
    const { scenario } = evaluated(RELEASED, { 'nodes.report.runtime.memory.perRequest': perRequest });
    const { resources } = estimate(scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 });
    return resources.find(({ group, resource }) => group === 'report' && resource === 'memory')!.utilisation;
  };
  expect(memoryAt('412Mi')).toBe(2);
  expect(memoryAt('100Mi')).toBeLessThan(0.4);
});

test('the end-to-end time of a service is refused', () => {
  const read = parsed(RELEASED.replace('availability(users) > 50%', 'p99(api.end-to-end) < 1s'));
  expect(read).toMatchObject({ ok: false, problems: [{ hint: expect.stringContaining('of that queue') }] });
});
