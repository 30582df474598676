/** Reading, printing and shrinking the balancers `primary` and `read-replicas`. */
import { expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import type { AnyModel } from '../../src/model/index.js';
import { printScenario } from '../../src/scenario/print.js';
import { plainClients } from '../../src/sim/calls/longest.js';
import { valuesOf } from '../support/scenario.js';
import { models as builtin } from '../support/small-scenario.js';

const raft = builtin.get('consensus/raft')!;
const models = new Map<string, AnyModel>([...builtin, ['own', { ...raft, name: 'own', primary: 'default' }]]);

const parse = (text: string) => parseScenario(text, { file: 'x', models });

const calling = (model: string, policy: string) => `duration: 1s
nodes: { db: { model: ${model}, count: 3 } }
clients: { app: { target: db, arrivals: constant(10/s), ${policy} } }`;

function scenarioOf(text: string) {
  const read = parse(text);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario;
}

test.each([
  ['consensus/raft', 'count: 1', { kind: 'sticky' }],
  ['consensus/raft', 'balance: primary', { kind: 'primary', failoverDelay: 0 }],
  ['own', 'count: 1', { kind: 'primary', failoverDelay: 0 }],
  ['own', 'balance: sticky', { kind: 'sticky' }],
  ['own', 'like: grpc-js', { kind: 'pick-first' }],
  ['own', 'like: grpc-js, balance: primary', { kind: 'primary', failoverDelay: 0 }],
  ['own', 'balance: read-replicas(failoverDelay=5s)', { kind: 'read-replicas', failoverDelay: 5e9 }],
])('clients of %s with %s keep their balancer when the scenario is printed', (model, policy, balance) => {
  const scenario = scenarioOf(calling(model, policy));
  expect(scenario.clients[0]!.balance).toEqual(balance);
  expect(valuesOf(scenarioOf(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});

test.each([
  ['service', 'balance: primary', 'balance', /needs a model with a primary/],
  ['replication/leaderless', 'balance: read-replicas', 'balance', /needs a model with a primary/],
  ['own', 'balance: primary(5)', 'balance', /needs a unit/],
  ['own', 'failoverDelay: 5s', 'failoverDelay', /primary\(failoverDelay=5s\)/],
  ['own', 'eject: share(members=3)', 'eject', /use read-replicas/],
])('clients of %s with %s are an error', (model, policy, key, hint) => {
  expect(parse(calling(model, policy))).toMatchObject({
    problems: [{ path: `clients.app.${key}`, hint: expect.stringMatching(hint) }],
  });
});

test('shrinking removes the replicas and the delay, but keeps writes on the primary', () => {
  const plain = (policy: string) => plainClients(scenarioOf(calling('own', policy)).clients[0]!).balance;
  expect(plain('balance: read-replicas(5s)')).toEqual({ kind: 'primary', failoverDelay: 0 });
  expect(plain('balance: random')).toEqual({ kind: 'sticky' });
});
