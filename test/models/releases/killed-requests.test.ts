/** A release counts the requests that it kills, and a client group without a measured operation is reported. */
import { expect, test } from 'vitest';
import { theoryOf } from '../../../src/experiment/predict/theory.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { createPointRuns } from '../../../src/experiment/search/sweep/point.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { parsed } from '../../support/evaluated.js';
import { meanIn, warningKinds } from '../../support/findings.js';
import { models, type Settings } from '../../support/small-scenario.js';

/** Each of 100 sockets is one long request. The rollout kills every pod that holds one. */
const SOCKETS = `
duration: 40s
warmUp: 5s
nodes:
  gateway:
    model: service
    count: 2
    params: { operations: { connect: [ compute 2ms, wait 3min ], ping: [ compute 1ms ] } }
    lifecycle: { start: 0s, preStop: 2s, gracePeriod: 5s }
    versions: { v2: {} }
  deploy: { model: releases/rollout, params: { group: gateway, version: v2, at: 10s } }
clients:
  sockets: { count: 100, target: gateway, balance: random, arrivals: closed(think=100ms), operations: { connect: 100% }, timeout: unlimited }
  pings: { target: gateway, balance: round-robin, arrivals: poisson(20/s), operations: { ping: 100% } }
`;

function run(settings: Settings, bounds: readonly string[]) {
  const read = parsed(SOCKETS, { ...settings, expect: JSON.stringify(bounds) });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return resultOf(read.scenario);
}

function resultOf(scenario: Scenario) {
  const theory = theoryOf(scenario, models, []);
  const point = createPointRuns(scenario, { version: 'test', untilCi: undefined, replay: () => '', theory });
  point.add(runOne(scenario, models, '1'));
  return point.result({ at: [], text: '' });
}

const failedIn = ({ expectations }: ReturnType<typeof run>) => expectations!.at(-1)!;

test.each(['5s', '0s'])('a release counts the requests of the pods that it kills (warm-up %s)', (warmUp) => {
  const result = run({ warmUp }, ['max(deploy.failed-requests) < 1']);
  expect(failedIn(result)).toMatchObject({ verdict: 'fail', metric: { value: 100 } });
  // The callers connect again at once, so the group has measured operations.
  expect(warningKinds(result)).toEqual([]);
});

/** The sockets open during the warm-up, and the grace period outlasts them. */
const SPARED = { 'nodes.gateway.lifecycle.gracePeriod': '5min' };

test('a client group without a measured operation prevents a pass', () => {
  const result = run(SPARED, ['max(deploy.failed-requests) < 1']);
  expect(failedIn(result)).toMatchObject({ verdict: 'pass', metric: { value: 0 } });
  expect(result.reasons).toEqual([{ kind: 'unmeasured clients', clients: ['sockets'] }]);
  expect(result.verdict).toBe('inconclusive');
});

test('a client group that ends with the warm-up prevents no pass', () => {
  const result = run({ ...SPARED, 'clients.sockets.until': '5s' }, ['max(deploy.failed-requests) < 1']);
  expect(result.reasons).toEqual([]);
});

test('no bound on such a group passes', () => {
  const bounds = [
    'p99(sockets) < 1h',
    'p99(sockets) < 1h in every 10s',
    'mean(sockets) < 1h',
    'max(sockets) < 1h',
    'error-rate(sockets) < 1%',
    'availability(sockets) > 1%',
    'degraded(sockets) < 1%',
    'throughput(sockets) < 1/s',
  ];
  const { expectations } = run(SPARED, bounds);
  expect(expectations).toHaveLength(bounds.length);
  expect(expectations!.filter(({ verdict }) => verdict === 'pass')).toEqual([]);
});

test('a release whose version fails only records counts them too', () => {
  const read = parsed(`
duration: 40s
nodes:
  api: { model: service, params: { operations: [ publish log ] } }
  log: { model: streaming/log }
  worker: { model: streaming/consumer, params: { log: log, maxDeliveries: 1 }, versions: { v2: { errors: 100% } } }
  deploy: { model: releases/rollout, params: { group: worker, version: v2, at: 5s } }
clients:
  users: { target: api, arrivals: constant(2/s) }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(meanIn(resultOf(read.scenario), 'failed-requests')).toBeGreaterThan(0);
});
