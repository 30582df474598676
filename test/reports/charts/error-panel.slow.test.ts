/** The error panel of a chart of group sizes belongs to the clients whose expectation failed. */

import { expect, test } from 'vitest';
import { linearizableIn } from '../../../src/analysis/check/linearizable-object.js';
import { createAggregate } from '../../../src/experiment/explain/aggregate.js';
import { summarise } from '../../../src/experiment/run/summary.js';
import { evaluated } from '../../support/evaluated.js';

const TWO_GROUPS = `
duration: 10s
warmUp: 0s
nodes:
  ingest: { model: service, params: { operations: [ wait 2s ] } }
  hpa: { model: scaling/autoscaler, params: { group: ingest, max: 2, metric: rate(sensors), target: 100/s per node } }
  api: { model: service, params: { operations: [ wait 1ms ] } }
clients:
  sensors: { target: ingest, arrivals: constant(10/s), timeout: 1s }
  drivers: { target: api, arrivals: constant(10/s) }
expect: [ availability(drivers) > 50%, p50(sensors) < 500ms ]`;

const panelsWith = (set: Record<string, string>) => {
  const run = evaluated(TWO_GROUPS, set);
  const aggregate = createAggregate(run.scenario, '0');
  aggregate.add(summarise(run.scenario, run.record, linearizableIn(new Map())));
  return aggregate.sizeCourse(aggregate.result()).metrics.filter(({ unit }) => unit === 'ratio');
};

test('the panel shows and names the group of the failed bound, although only another group has a bound on errors', () => {
  const errors = panelsWith({});
  expect(errors.map(({ of, values }) => [of, values[0]])).toEqual([['sensors', 1]]);
});

test('another group keeps its panel if it misses its bound on errors', () => {
  const errors = panelsWith({
    'nodes.api.params.operations': '[ fail ]',
    expect: '[ p50(sensors) < 500ms, availability(drivers) > 50% ]',
  });
  expect(errors.map(({ of }) => of)).toEqual(['sensors', 'drivers']);
});
