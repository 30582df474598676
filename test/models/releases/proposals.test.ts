/** The proposals for a release say what they change. */
import { expect, test } from 'vitest';
import { gatedCanary, gateOnLag, soundVersions } from '../../../models/releases/plugin/proposals.js';
import { parsed } from '../../support/evaluated.js';
import { apiOf, monitoringOf, released, rolloutOf, usersOf } from './released.js';

const STAGED = {
  strategy: 'canary',
  stages: '50%',
  bake: '10s',
  monitoring: 'prom',
  gate: 'error-rate < 1%',
};
const prom = monitoringOf({ scrapeInterval: '1s' });

function scenarioOf(tree: object) {
  const read = parsed(JSON.stringify(tree));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const serviceWith = (params: object, v2: object = { slowdown: 30 }) =>
  scenarioOf({
    duration: '3min',
    nodes: { api: apiOf(4, { v2 }), prom, deploy: rolloutOf(params) },
    clients: { users: usersOf('constant(1/s)') },
  });

test('stages are proposed only for a release that has none', () => {
  expect(gatedCanary(serviceWith({}))[0]!.label).toMatch(
    /^release to api in stages, and give deploy the gate/,
  );
  expect(gatedCanary(serviceWith(STAGED))[0]!.label).toBe(
    'add error-rate < baseline + 0.5% and mean < 1.2 x baseline to the gate of deploy',
  );
});

test('a cause says what the version changes', () => {
  const subjects = [soundVersions, gatedCanary].map((propose) => propose(serviceWith(STAGED))[0]!.subject);
  expect(subjects).toEqual([
    'version v2 of api (30 times slower)',
    'the way in which deploy checks v2 (30 times slower)',
  ]);
});

test('a version that changes nothing is not tested as a cause', () => {
  expect(soundVersions(serviceWith(STAGED, {}))).toEqual([]);
});

test('the proposed gate on the lag stops a slow consumer, which a gate on errors passes', () => {
  const consumersWith = (params: object) => ({
    duration: '25s',
    nodes: {
      log: { model: 'streaming/log', params: { partitions: 2 } },
      api: {
        model: 'streaming/consumer',
        count: 2,
        lifecycle: { start: '100ms' },
        params: { log: 'log', heartbeat: '500ms', operations: ['wait 100ms'] },
        versions: { v2: { slowdown: 20 } },
      },
      prom,
      deploy: rolloutOf({ ...STAGED, at: '4s', ...params }),
    },
    clients: { users: { target: 'log', arrivals: 'constant(4/s)', operations: { publish: '100%' } } },
  });
  const isStopped = (params: object) =>
    released(consumersWith(params)).events.some(({ what }) => what === 'fails');
  expect(gateOnLag(scenarioOf(consumersWith({}))).at(-1)!.set).toEqual({
    'nodes.deploy.params.gate': '[error-rate < 1%, lag < 2s]',
    'nodes.deploy.params.gateInterval': '2s',
  });
  expect([{}, { gate: ['error-rate < 1%', 'lag < 2s'], gateInterval: '2s' }].map(isStopped)).toEqual([
    false,
    true,
  ]);
  expect(gateOnLag(serviceWith(STAGED))).toEqual([]);
});
