/** Both engines agree where the compiled tier keeps a cell, holds observations back, or bypasses the call engine. */

import { expect, test } from 'vitest';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { models } from '../../support/small-scenario.js';
import { compareEngines, differenceAfterReadings } from './difference.js';
import { assertShortcutsAgree } from './property.js';
import { BACKLOG, CACHED, scenarioOf, TIMING_OUT } from './shortcuts.js';

const EQUAL = { engine: { name: 'compiled' }, difference: undefined };

test('the systems that catch slips agree without one', () => {
  expect(assertShortcutsAgree).not.toThrow();
});

test('the hits of a cache are complete in each reading of a run that goes on', () => {
  const scenarios = ['860ms', '1s'].map((duration) => scenarioOf(CACHED, { duration }));
  expect(differenceAfterReadings(scenarios, '1')).toBeUndefined();
});

test.each(['sticky', 'round-robin'])('a client with the balance %s times out alike', (balance) => {
  expect(compareEngines(scenarioOf(TIMING_OUT, { 'clients.users.balance': balance }), '1')).toMatchObject(
    EQUAL,
  );
});

test.each(['crash: api', 'crash: db', 'pause: api'])(
  'calls that wait for a pool end alike after %s',
  (fault) => {
    const text = `
duration: 1s
warmUp: 0s
nodes:
  api: { model: service, params: { operations: [ call db ] }, calls: { db: { limit: pool(2), timeout: 30ms } } }
  db: { model: service, params: { operations: [ wait exponential(10ms) ] } }
clients: { users: { target: api, arrivals: poisson(300/s), timeout: 400ms } }
faults: [ { at: 500ms, ${fault}, for: 100ms } ]`;
    expect(compareEngines(scenarioOf(text), '1')).toMatchObject(EQUAL);
  },
);

test.each<Record<string, string>>([
  { faults: '[ { at: 400ms, slow: api, by: 3, for: 200ms } ]' },
  { faults: '[ { at: 400ms, pause: api, for: 200ms } ]' },
  { 'nodes.api.params.threads': '60' },
])('a long queue for the cores is served and read alike with %o', (settings) => {
  const scenarios = ['700ms', '1s'].map((duration) => scenarioOf(BACKLOG, { ...settings, duration }));
  expect(differenceAfterReadings(scenarios, '1')).toBeUndefined();
  expect(compareEngines(scenarios[1]!, '2', true)).toMatchObject(EQUAL);
});

test.each([
  'p99(api.threads) < 1s',
  'p99(api.cores) < 1s',
  'p99(api.threads) < 1s in every 200ms',
  'p99(api.cores) < 1s in every 200ms',
])('the bound %s sees a long queue for the cores alike', (bound) => {
  const scenario = scenarioOf(BACKLOG, { 'nodes.api.params.threads': '10000', expect: `[ ${bound} ]` });
  expect(compareEngines(scenario, '1')).toMatchObject(EQUAL);
});

test('work that ends on the border of a cell is recorded alike', () => {
  const text = `
duration: 1s
warmUp: 0s
network: { latency: 0ms }
nodes: { api: { model: service, params: { operations: [ wait 20ms ] } } }
clients: { users: { target: api, arrivals: constant(10/s) } }`;
  expect(compareEngines(scenarioOf(text), '1')).toMatchObject(EQUAL);
});

test('sums beyond 2^53 are rounded alike', () => {
  const text = `
duration: 10d
warmUp: 0s
nodes: { api: { model: service, params: { threads: 100, operations: [ wait exponential(5d) ] } } }
clients: { users: { target: api, arrivals: poisson(20/h), timeout: 1s } }`;
  expect(compareEngines(scenarioOf(text), '1')).toMatchObject(EQUAL);
});

test('both engines trace the same sample of the operations', () => {
  const scenario = scenarioOf(TIMING_OUT, { 'clients.users.arrivals': 'poisson(4000/s)' });
  expect(simulateAndFollow(scenario, models, { seed: '1' }, 'system').traced?.sampled).toBeDefined();
  expect(compareEngines(scenario, '1', true)).toMatchObject(EQUAL);
});

test.each(['', ', fail 100%'])(
  'an untraced response between a traced request and a health check parts them (wait 40ms%s)',
  (end) => {
    const scenario = scenarioOf(`
duration: 300ms
warmUp: 100ms
network: { latency: 5ms }
nodes:
  lb:
    model: load-balancer
    params: { upstream: api, check: request, checkOperation: ping, checkInterval: 1ms, checkTimeout: 1s }
  api: { model: service, params: { operations: { ping: [ wait 1ms ], work: [ wait 40ms${end} ] } } }
clients:
  early: { target: lb, operations: { work: 100% }, arrivals: constant(1000/s), from: 88ms, maxOperations: 1 }
  late: { target: lb, operations: { work: 100% }, arrivals: constant(1000/s), from: 138ms, maxOperations: 1 }`);
    const { traces } = simulateAndFollow(scenario, models, { seed: '1' }, 'system').traced!;
    expect(traces.flatMap(({ spans }) => spans.map(({ name }) => name))).toContain('lb → api: work');
    expect(JSON.stringify(traces)).not.toContain('ping');
    expect(compareEngines(scenario, '1', true)).toMatchObject(EQUAL);
  },
);

test('a sync that replaces a slow one does not cover the publish at which it begins', () => {
  const scenario = scenarioOf(`
duration: 10s
warmUp: 0s
nodes:
  jobs: { model: queue, params: { consumers: worker }, disk: { sync: 1200ms } }
  worker: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: jobs, arrivals: constant(7/s), timeout: 20s } }`);
  expect(compareEngines(scenario, '1')).toMatchObject(EQUAL);
});

test('a command that a service sends to a queue takes the run to the general engine', () => {
  const scenario = scenarioOf(`
duration: 1s
warmUp: 0s
nodes:
  api: { model: service, params: { operations: [ call jobs.close-channel ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { operations: [ wait 1ms ] } }
clients: { users: { target: api, arrivals: constant(10/s) } }`);
  const { name, reason } = compareEngines(scenario, '1').engine;
  expect([name, reason]).toEqual(['general', expect.stringContaining('close-channel')]);
});
