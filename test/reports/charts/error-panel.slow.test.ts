/** The error panel of a chart of group sizes belongs to the clients whose expectation failed. */
import { expect, test } from 'vitest';
import { autoscaling } from '../../../reports/charts/autoscaling.js';
import { advised } from '../../support/advice.js';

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

const panelsWith = async (set: Record<string, string>) => {
  const report = await advised(TWO_GROUPS, set, { advice: false, runs: 2 });
  return { report, errors: report.sizeCourse!.metrics.filter(({ unit }) => unit === 'ratio') };
};

test('the panel shows and names the group of the failed bound, although only another group has a bound on errors', async () => {
  const { report, errors } = await panelsWith({});
  expect(errors.map(({ of, values }) => [of, values[0]])).toEqual([['sensors', 1]]);
  expect(JSON.stringify(autoscaling.spec(report))).toContain('"sensors"');
});

test('another group keeps its panel if it misses its bound on errors', async () => {
  const { errors } = await panelsWith({
    'nodes.api.params.operations': '[ fail ]',
    expect: '[ p50(sensors) < 500ms, availability(drivers) > 50% ]',
  });
  expect(errors.map(({ of }) => of)).toEqual(['sensors', 'drivers']);
});
