/** Short names of models, American spellings, aliases of metrics and short forms of arrivals give the same scenario. */
import { expect, test } from 'vitest';
import { american } from '../../src/language/spelling.js';
import { withDeclaredMetric } from '../../src/scenario/other-names.js';
import { parsed } from '../support/evaluated.js';

const TEXT = `duration: 60s
nodes:
  api: { model: service, params: { cores: 1 } }
  errors: { model: service, params: { operations: { together: [ wait 1ms ] } } }
  it: { model: service }
  prom: { model: monitoring, params: { targets: api } }
  scaler: { model: autoscaler, params: { group: api, target: 50% } }
clients: { app: { target: api, arrivals: poisson(1/s) } }
observe: [ error-rate(errors) < 1% ]
`;
const MODEL = 'nodes.it.model';
const ARRIVALS = 'clients.app.arrivals';
const ALERTS = 'nodes.prom.params.alerts';

function scenarioWith(path: string, value: string) {
  const read = parsed(TEXT, { [path]: value });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

test.each([
  [MODEL, 'queue', 'messaging/queue'],
  ['expect', '[ utilization(api) < 50% ]', '[ utilisation(api) < 50% ]'],
  ['expect', '[ errors(app) < 1% ]', '[ error-rate(app) < 1% ]'],
  [ALERTS, '{ down: { when: errors(api) > 1% } }', '{ down: { when: error-rate(api) > 1% } }'],
  ['nodes.scaler.params.metric', 'utilization(api.cores)', 'utilisation(api.cores)'],
  [ARRIVALS, 'ramp(10/s, 50/s, over=1m)', 'profile(0s 10/s, 60s 50/s)'],
  [ARRIVALS, 'ramp(9/s, 0/s, over=5s, at=2s)', 'profile(0s 9/s, 2s 9/s, 7s 0/s)'],
  [ARRIVALS, 'spike(1/s, 9/s, at=3s, for=2s)', 'profile(0s 1/s, 3s 1/s, 3s 9/s, 5s 9/s, 5s 1/s)'],
  [ARRIVALS, 'spike(1/s, 9/s, at=0s, for=2s)', 'profile(0s 1/s, 0s 9/s, 2s 9/s, 2s 1/s)'],
  [ARRIVALS, 'every(20s, batch=200)', 'constant(0.05/s, batch=200)'],
])('%s: %s means %s', (path, written, meant) => {
  const a = scenarioWith(path, written);
  const b = scenarioWith(path, meant);
  expect([a.nodes, a.clients, a.expect]).toEqual([b.nodes, b.clients, b.expect]);
});

test.each(['ramp(1/s, 5/s)', 'ramp(0/s, 0/s, over=1s)', 'spike(1/s, 9/s, at=1s, for=0s)', 'every(0s)'])(
  '%s is refused',
  (value) => {
    expect(parsed(TEXT, { [ARRIVALS]: value })).toMatchObject({ problems: [{ path: ARRIVALS }] });
  },
);

test('a full name wins over a short one, and an ambiguous name is refused with the candidates', () => {
  expect(scenarioWith(MODEL, 'service').nodes[2]!.model).toBe('service');
  expect(parsed(TEXT, { [MODEL]: 'station' })).toMatchObject({
    problems: [{ path: MODEL, expected: 'queueing/station or examples/station' }],
  });
});

test('a parameter has an American spelling only if the word has one', () => {
  for (const value of [true, false])
    expect(scenarioWith('nodes.prom.params.initialized', String(value)).nodes[3]!.params.initialised).toBe(
      value,
    );
  expect(['behaviour', 'cancelled', 'dataCentre'].map(american)).toEqual([
    'behavior',
    'canceled',
    'dataCenter',
  ]);
  for (const word of ['rise', 'promise', 'hour', 'resource', 'stalled']) expect(american(word)).toBe(word);
});

const withParams = (params: string) => TEXT.replace('targets: api', `targets: api, ${params}`);

test.each([
  ['initialized', 'initialised'],
  ['initialised', 'initialized'],
])('--set replaces %s by %s, but a file cannot have both', (first, second) => {
  const path = `nodes.prom.params.${second}`;
  const read = parsed(withParams(`${first}: true`), { [path]: 'false' });
  expect(read.ok && read.scenario.nodes[3]!.params.initialised).toBe(false);
  expect(parsed(withParams(`${first}: true, ${second}: false`))).toMatchObject({
    problems: [{ path, received: `both "${first}" and "${second}"` }],
  });
});

test('a sweep and a hunt can vary a parameter in its American spelling', () => {
  const path = 'nodes.prom.params.initialized';
  const values = `{ ${path}: [ true, false ] }`;
  expect(parsed(`${TEXT}sweep: ${values}\nhunt: { vary: ${values} }`)).toMatchObject({
    sweep: [{ path, values: ['true', 'false'] }],
    hunt: { vary: [{ path, values: ['true', 'false'] }] },
  });
});

test('an expectation outside a file accepts other names of its metric, and keeps the name of its group', () => {
  expect(withDeclaredMetric('errors(errors) < 1%')).toBe('error-rate(errors) < 1%');
  expect(withDeclaredMetric('utilization(utilization) < 1%')).toBe('utilisation(utilization) < 1%');
});
