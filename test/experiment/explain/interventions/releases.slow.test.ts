/** A stall that a release causes is traced to the setting that governs it. */
import { expect, test } from 'vitest';
import { createBench } from '../../../../src/experiment/explain/interventions/bench.js';
import { candidatesOf } from '../../../../src/experiment/explain/interventions/candidates.js';
import { searchRemedies } from '../../../../src/experiment/explain/interventions/remedies.js';
import { screenOf } from '../../../../src/experiment/explain/interventions/screen.js';
import { advised, remedyPaths, sourceOfText } from '../../../support/advice.js';
import { eventsNamed, meanIn } from '../../../support/findings.js';
import { runnerOf } from '../../../support/runner.js';

const CONSUMERS = `
duration: 16s
warmUp: 1s
nodes:
  kafka: { model: streaming/log, params: { partitions: 3 } }
  billing:
    model: streaming/consumer
    count: 3
    lifecycle: { start: 2s }
    params: { log: kafka, operations: [ wait 100ms ] }
    versions: { v2: {} }
  deploy: { model: releases/rollout, params: { group: billing, version: v2, at: 2s, maxSurge: 0, maxUnavailable: 1 } }
clients:
  shop: { target: kafka, arrivals: constant(6/s), operations: { publish: 100% }, keys: uniform(1000) }
expect: [ lag(billing) < 1500ms ]`;

/** The 50 sessions of a gateway give the database 5 s of work. A drain of 40 s would outlast the run. */
const SESSIONS = `
duration: 40s
warmUp: 1s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: gateways, timeout: 30s } }
  gateways:
    model: service
    count: 2
    lifecycle: { start: 1s, preStop: 1s }
    params: { operations: { connect: [ call db ] } }
    calls: { db: { timeout: 30s } }
    versions: { v2: {} }
  db: { model: service, params: { cores: 1, operations: [ compute 100ms ] } }
  deploy: { model: releases/rollout, params: { group: gateways, version: v2, at: 2s } }
clients:
  users: { target: lb, sessions: 100, like: socket.io }
expect: [ p90(users.reconnect-time) < 3s ]`;

async function candidatesIn(text: string) {
  const source = sourceOfText(text);
  await source.load();
  return candidatesOf({ source, settings: [] });
}

test('the heartbeat is the cause of the lag in the rebalances of a release', async () => {
  const { result } = await advised(CONSUMERS);
  expect(result.diagnosis!.tried[0]).toBe('the heartbeat of billing');
  expect(result.diagnosis!.causes[0]!.map(({ subject }) => subject)).toEqual(['the heartbeat of billing']);
  expect(eventsNamed(result, 'consumer group').map(({ value }) => value)).toContain('rebalancing');
  expect(meanIn(result, 'unassigned')).toBeGreaterThan(100);
});

test('static members that a release replaces are advised to leave the group', async () => {
  const report = await advised(CONSUMERS, {
    'nodes.billing.params.staticMembership': 'true',
    'nodes.billing.params.heartbeat': '500ms',
    'nodes.billing.params.sessionTimeout': '4s',
  });
  expect(remedyPaths(report)).toContainEqual(['nodes.billing.params.staticMembership']);
  expect(report.result.diagnosis!.tried[0]).toBe('the sessionTimeout of billing');
});

test('a larger change is confirmed if fresh seeds do as well without the smallest one', async () => {
  const design = { source: sourceOfText(CONSUMERS), settings: [] };
  const clues = { scenario: (await design.source.load()).scenario, failed: [0], isOfSafety: false };
  const screen = (await screenOf(createBench(design, 'test', runnerOf()), clues, ['1', '2', '3', '4']))!;
  const heartbeat = candidatesOf(design).filter(
    ({ factor }) => factor.subject === 'the heartbeat of billing',
  );
  const effect = { verdict: 'pass', seeds: [] } as const;
  const confirmed: string[] = [];
  const { advice } = await searchRemedies(heartbeat, clues, {
    ...screen,
    isOfProperty: false,
    async confirm([setting]) {
      confirmed.push(setting!.value);
      return { effect, shortfall: confirmed.length === 1 ? 'needless' : undefined };
    },
    effectOf: async () => effect,
    runs: () => 0,
    spent: () => 0,
    isStopped: () => false,
  });
  expect(confirmed).toHaveLength(2);
  expect(advice.map(({ set }) => Object.values(set))).toEqual([[confirmed[1]]]);
});

test('a drain is the first remedy for a reconnection storm, although a generous one outlasts the run', async () => {
  const report = await advised(SESSIONS);
  expect(remedyPaths(report)[0]).toEqual(['nodes.gateways.connections.drain']);
  expect(report.result.diagnosis!.tried).toContain('the reconnect backoff of users → lb');
});

test('a maxSurge of 0 is raised by whole nodes', async () => {
  const surges = (await candidatesIn(CONSUMERS)).filter(({ factor }) => factor.subject.includes('maxSurge'));
  expect(surges.map(({ steps }) => steps[0]!.label)).toEqual(['raise the maxSurge of deploy from 0 to 1']);
});
