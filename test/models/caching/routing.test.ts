/** Callers of a sharded cache send each request to the key's owner, unless replicas need the forwarding. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { printScenario } from '../../../src/scenario/print.js';
import { parsed } from '../../support/evaluated.js';
import { models, type Settings } from '../../support/small-scenario.js';

const TEXT = `duration: 2s
nodes:
  api: { model: service, params: { operations: [ call cache ] } }
  cache: { model: caching/cache, count: 4, params: { start: cold } }
clients:
  app: { target: cache, arrivals: poisson(100/s), operations: { read: 100% }, keys: uniform(50) }`;

function scenarioOf(settings: Settings, text = TEXT) {
  const read = parsed(text, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const recordOf = (settings: Settings) => simulate(scenarioOf(settings), models, { seed: '1' }).record;

const isForwarded = (settings: Settings) =>
  recordOf(settings).timeSeries.flows.some(({ group, part }) => group === 'cache' && part === 'cache');

test.each([
  ['clients', 'cache', 'clients.app.balance'],
  ['services', 'api', 'nodes.api.calls.cache.balance'],
])('requests of %s take no second hop, unless another balance is stated', (_, target, path) => {
  expect(isForwarded({ 'clients.app.target': target })).toBe(false);
  expect(isForwarded({ 'clients.app.target': target, [path]: 'round-robin' })).toBe(true);
});

test.each<[Settings, string]>([
  [{}, 'by-key'],
  [{ 'clients.app.balance': 'sticky' }, 'sticky'],
  [{ 'nodes.cache.count': '1' }, 'sticky'],
  [{ 'nodes.cache.params.partitioner': 'none' }, 'sticky'],
  [{ 'nodes.cache.params.replicas': '2' }, 'sticky'],
])('with %j clients use %s, also in the printed scenario', (settings, kind) => {
  const scenario = scenarioOf(settings);
  for (const { clients } of [scenario, scenarioOf({}, printScenario(scenario, models))])
    expect(clients[0]!.balance).toEqual({ kind });
});

test('a client without retries reaches a replica while the owner is down, which by-key would prevent', () => {
  const down = { 'nodes.cache.params.replicas': '2', faults: '[ { at: 100ms, crash: cache/1 } ]' };
  const failures = (settings: Settings) =>
    recordOf(settings).clients[0]!.operations.filter(({ outcome }) => outcome === 'fail').length;
  expect(failures(down)).toBeLessThan(3);
  expect(failures({ ...down, 'clients.app.balance': 'by-key' })).toBeGreaterThan(20);
});
