/** Short names of models, American spellings and short forms of arrivals give the same scenario, without a warning. */
import { expect, test } from 'vitest';
import { RENAMES } from '../../src/host/renames.js';
import { american } from '../../src/language/spelling.js';
import { currentExpectation } from '../../src/scenario/upgrade.js';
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

function scenarioWith(path: string, value: string) {
  const read = parsed(TEXT, { [path]: value });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(read.warnings).toEqual([]);
  return read.scenario;
}

test.each([
  [MODEL, 'queue', 'messaging/queue'],
  [MODEL, 'postgres', 'database'],
  [
    'nodes.it',
    '{ model: redis, params: { hitRatio: 90% } }',
    '{ model: caching/cache, params: { hitRatio: 90% } }',
  ],
  ['expect', '[ utilization(api) < 50% ]', '[ utilisation(api) < 50% ]'],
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

test('an expectation outside a file accepts other names of its metric, and keeps the name of its group', () => {
  expect(currentExpectation('errors(errors) < 1%', RENAMES)).toBe('error-rate(errors) < 1%');
  expect(currentExpectation('utilization(utilization) < 1%', RENAMES)).toBe('utilisation(utilization) < 1%');
});
