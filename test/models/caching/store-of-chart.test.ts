/** The store in the chart of a cache is the group that is called after a miss. */
import { expect, test } from 'vitest';
import { createExperiment } from '../../../src/experiment/experiment.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { scenarioWith, service } from '../../sim/spans/followed.js';
import { models } from '../../support/small-scenario.js';

const OTHERS = { db: service(['wait 1ms']), busy: service(['wait 50ms']) };

test.each([
  ['the service', ['call cache', { 'if missing': ['call db', 'call cache.fill'] }, 'call busy'], {}],
  ['the cache', ['call cache', 'call busy'], { upstream: 'db' }],
])('the store is not the busiest group, but the one that %s calls after a miss', (_, steps, params) => {
  const nodes = { a: service(steps), cache: { model: 'caching/cache', params }, ...OTHERS };
  const scenario = scenarioWith(nodes, {}, { duration: '2s', report: ['cache-by-variant'] });
  const experiment = createExperiment(scenario, models, { seeds: ['1'], version: '0', file: 'a.yaml' });
  experiment.add(runOne(scenario, models, '1'));
  expect(experiment.conclude().report).toMatchObject({ cacheOverTime: { store: 'db' } });
});
