/** The choice of the engine. */

import { expect, test } from 'vitest';
import { builtinFamilies } from '../../../models/index.js';
import { withClockListener } from '../../../src/experiment/run/simulate/clock-listener.js';
import { engineOf, soleRefusalOf } from '../../../src/experiment/run/simulate/engine.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { ceilingOf } from '../../../src/experiment/verdict/budget.js';
import { CEILING } from '../../../src/experiment/verdict/constants.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';
import { compareEngines } from './difference.js';
import {
  BALANCER,
  BROKER,
  CACHE,
  CONSUMER,
  DATABASE,
  GATE,
  GATEWAY,
  LOG,
  MONITORING,
  ORDER,
  ROLLOUT,
  SCRAPES,
  STRATEGY,
} from './systems.js';

const TEXT = `
duration: 1s
nodes:
  api: { model: service, params: { operations: [ compute 1ms, call db.write ] } }
  db: { model: database, count: 2 }
clients: { users: { target: api, arrivals: poisson(20/s) } }`;

function scenarioWith(settings: Record<string, string> = {}, more = ''): Scenario {
  const read = parsed(`${TEXT}\n${more}`, settings);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

const reasonFor = (scenario: Scenario, all = models) => engineOf(scenario, all, {}).reason;

test('a plain system is compiled, unless the general engine is asked for', () => {
  expect(compareEngines(scenarioWith(), '1')).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
  expect(simulate(scenarioWith(), models, { seed: '1', engine: 'general' }).record.engine.name).toBe(
    'general',
  );
});

test.each([
  ['network.duplicate', '1%'],
  ['nodes.api.bandwidth', '1Gbps'],
  ['nodes.db.params.statementTimeout', '1s'],
])('the setting %s is named as the reason for the general engine', (path, value) => {
  expect(reasonFor(scenarioWith({ [path]: value }))).toBe(`the compiled tier does not support ${path}`);
});

test('a long run reports the setting that keeps it from being compiled, if there is only one', () => {
  const reported = (settings: Record<string, string>) => {
    const scenario = scenarioWith({
      'nodes.db.count': '1',
      'clients.users.arrivals': 'poisson(90000/s)',
      'nodes.api.params.queueLimit': '0',
      'nodes.api.params.threads': '1',
      warmUp: '0s',
      ...settings,
    });
    const all = new Set<string | undefined>();
    withClockListener(
      ({ refused }) => all.add(refused),
      () => simulate(scenario, models, { seed: '1' }),
    );
    return [...all];
  };
  const one = { 'nodes.db.params.statementTimeout': '1s' };
  expect(reported(one)).toEqual([undefined, 'nodes.db.params.statementTimeout']);
  expect(
    soleRefusalOf(scenarioWith({ ...one, 'nodes.db.params.waitTimeout': '1s' }), models),
  ).toBeUndefined();
});

test('an autoscaler does not see an operation that its client sheds', () => {
  const read = parsed(`
duration: 1s
nodes:
  api: { model: service, params: { operations: [ wait 50ms ] } }
  hpa: { model: autoscaler, params: { group: api, decisionInterval: 100ms, metric: p50(users), target: 20ms } }
clients: { users: { target: api, arrivals: constant(500/s), maxInFlight: 2 } }`);
  expect(read.ok && compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
});

test('a setting that the lowering does not know is refused at every level', () => {
  const scenario = scenarioWith();
  const future = <T>(settings: T): T => ({ ...settings, future: 1 });
  const changed: Scenario[] = [
    future(scenario),
    { ...scenario, network: future(scenario.network) },
    { ...scenario, clients: scenario.clients.map(future) },
    { ...scenario, nodes: scenario.nodes.map(future) },
    { ...scenario, nodes: scenario.nodes.map((each) => ({ ...each, params: future(each.params) })) },
    { ...scenario, nodes: scenario.nodes.map((each) => ({ ...each, calls: { db: future({}) } })) },
  ];
  for (const each of changed) expect(reasonFor(each)).toMatch(/future$/);
});

test('a copy of a model is not compiled', () => {
  expect(reasonFor(scenarioWith(), new Map(models).set('service', { ...models.get('service')! }))).toMatch(
    /the model service$/,
  );
});

test('a run that the tier gives up on the way has the record of the general engine', () => {
  const scenario = scenarioWith({ 'network.latency': '400ms', 'nodes.db.params.failoverAfter': '200ms' });
  const [auto, general] = (['auto', 'general'] as const).map(
    (engine) => simulate(scenario, models, { seed: '1', engine }).record,
  );
  expect(engineOf(scenario, models, {}).name).toBe('compiled');
  expect(auto!.engine.reason).toMatch(/seems to have failed$/);
  expect(auto!.digest).toBe(general!.digest);
});

test.each([
  ['1ms', 'compiled'],
  ['3s', 'general'],
])('a dead letter that takes %s, and is resent if it is late, runs %s', (time, name) => {
  const read = parsed(`
duration: 8s
nodes:
  jobs: { model: queue, params: { consumers: api, maxDeliveries: 1, deadLetters: db } }
  api: { model: service, params: { operations: [ fail 100% ] } }
  db: { model: database, params: { service: ${time} } }
clients: { users: { target: jobs, arrivals: constant(2/s) } }`);
  expect(read.ok && compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name },
    difference: undefined,
  });
});

test('a request that a cache forwards keeps its identity in a fallback', () => {
  const read = parsed(`
duration: 500ms
nodes:
  cache: { model: caching/cache, count: 2, calls: { cache: { fallback: call(db) } } }
  db: { model: database }
clients: { users: { target: cache, balance: in-order, arrivals: poisson(200/s), keys: uniform(50), operations: { write: 100% } } }
faults: [ { at: 10ms, crash: cache/2 } ]`);
  expect(read.ok && compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
});

test.each([
  [
    'a request without an idempotency key gets one within a cache',
    `
  front:
    model: caching/cache
    count: 2
    params: { start: cold, partitioner: modulo }
    calls: { front: { timeout: 10ms, fallback: call(db) }, db: { timeout: 4ms, attempts: 3 } }
  db: { model: database, params: { service: 5ms } }
faults: [ { at: 100ms, pause: front/1, for: 500ms } ]`,
  ],
  [
    'a request that a gateway has sent to itself is its own',
    `
  front: { model: gateway, count: 2, params: { upstream: db }, calls: { db: { timeout: 4ms, attempts: 2, fallback: call(front) } } }
  db: { model: database, params: { service: exponential(2ms) } }`,
  ],
  [
    'proxies pass on that a message is redelivered',
    `
  front: { model: queue, params: { consumers: lb, maxDeliveries: 2 } }
  lb: { model: load-balancer, params: { upstream: gw } }
  gw: { model: gateway, params: { upstream: next } }
  next: { model: queue, params: { consumers: worker, queueLimit: 1 } }
  worker: { model: service, params: { operations: [ wait 30ms ] } }
faults: [ { at: 500ms, for: 200ms, degrade: gw, loss: 1% } ]
expect: [ lag(worker) < 1s ]`,
  ],
])('in both engines, %s', (_, nodes) => {
  const read = parsed(`
duration: 1s
warmUp: 0s
clients:
  users: { target: front, balance: round-robin, idempotencyKeys: false, arrivals: constant(50/s), operations: { write: 100% }, keys: uniform(20) }
nodes:${nodes}`);
  expect(read.ok && compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
});

test('a consumer, which runs unchanged, fills a compiled cache with the token of its miss', () => {
  const read = parsed(`
duration: 1s
warmUp: 0s
nodes:
  events: { model: log }
  worker: { model: consumer, params: { log: events, operations: [ call cache.read, if missing: [ call cache.fill ] ] } }
  cache: { model: caching/cache, params: { start: cold } }
clients: { users: { target: events, arrivals: constant(20/s), keys: uniform(2) } }`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  expect(compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
  expect([ceilingOf(read.scenario), ceilingOf(scenarioWith())]).toEqual([CEILING.general, CEILING.compiled]);
});

test.each([
  ['publish', 'compiled'],
  ['shut-down', 'general'],
])('a log without faults that gets the operation %s ends on the %s engine', (operation, name) => {
  const read = parsed(`
duration: 2s
warmUp: 0s
nodes:
  api: { model: service, params: { operations: [ call events.${operation} ] } }
  events: { model: log, count: 3 }
clients: { users: { target: api, arrivals: constant(20/s), keys: uniform(2) } }
expect: [ max(events.lost-writes) < 1 ]`);
  expect(read.ok && compareEngines(read.scenario, '1')).toMatchObject({
    engine: { name },
    difference: undefined,
  });
});

test('the work of a handshake belongs to no trace in either engine', () => {
  const read = parsed(`
duration: 500ms
warmUp: 0s
nodes: { db: { model: database, params: { service: 1ms } } }
clients: { users: { target: db, arrivals: constant(500/s), connection: postgres, count: 100 } }`);
  expect(read.ok && compareEngines(read.scenario, '1', true)).toMatchObject({
    engine: { name: 'compiled' },
    difference: undefined,
  });
});

test('a parallel step without branches is an error', () => {
  expect(parsed(TEXT.replace('compute 1ms', 'parallel: []'))).toMatchObject({
    problems: [{ expected: 'at least one step' }],
  });
});

test('both engines draw one key for each operation, which the warm start of a cache counts', () => {
  for (const engine of ['auto', 'general'] as const) {
    let drawn = 0;
    const scenario = scenarioWith();
    const keys = {
      kind: 'own',
      keyword: { picker: () => () => drawn++ },
      of: { kind: 'counted' },
      count: 1000,
    } as never;
    const clients = scenario.clients.map((each) => ({ ...each, keys }));
    const { record } = simulate({ ...scenario, clients }, models, { seed: '1', engine });
    expect([record.engine.name === 'general', drawn]).toEqual([
      engine === 'general',
      record.clients[0]!.operations.length,
    ]);
  }
});

/** A cluster of brokers runs unchanged. */
const OF_CLUSTERS = Object.fromEntries(
  [
    'replication',
    'nodeTimeout',
    'partitionHandling',
    'connectTo',
    'defect',
    'electionTimeout',
    'heartbeat',
    'preVote',
    'electionAfterCrash',
  ].map((name) => [name, []]),
);

test.each([
  ['traffic/load-balancer', { ...BALANCER, upstream: [] }],
  ['caching/cache', CACHE],
  ['database', DATABASE],
  ['traffic/gateway', { ...GATEWAY, upstream: [], limit: [], burst: [] }],
  ['messaging/queue', { ...BROKER, ...OF_CLUSTERS, consumers: [], maxDeliveries: [] }],
  ['streaming/log', LOG],
  ['releases/rollout', { ...STRATEGY, ...ROLLOUT, ...GATE, group: [], version: [], at: [] }],
  ['releases/monitoring', { ...MONITORING, ...SCRAPES, targets: [], alerts: [] }],
  [
    'streaming/consumer',
    { ...CONSUMER, ...Object.assign({}, ...ORDER), log: [], operations: [], maxDeliveries: [] },
  ],
])('the generator has values for each parameter of %s that is accepted', (name, drawn) => {
  const lowering = builtinFamilies
    .flatMap(({ lowerings }) => lowerings)
    .find(({ model }) => model.name === name)!;
  expect(lowering.params(2).any.filter((param) => !(param in drawn))).toEqual([]);
});
