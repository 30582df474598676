/** No replicated store passes only because its replication takes no processor time. */
import { describe, expect, test } from 'vitest';
import { estimate } from '../../../src/experiment/predict/estimate/estimate.js';
import { runOne } from '../../../src/experiment/run-one.js';
import { decidedBy } from '../../support/decided.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

const COST = 'nodes.db.params.servicePerReplica';

/** If messages are free, the 20 µs of a write leave the core nearly idle. */
const scenarioOf = (model: string, count: number, own: string, settings: Record<string, string> = {}) =>
  parsed(
    `
duration: 600ms
warmUp: 100ms
continue: false
network: { latency: 50us }
nodes:
  db: { model: ${model}, count: ${count}, bandwidth: unlimited, disk: { sync: 100us }, params: { cores: 1, service: 20us, ${own} } }
clients:
  app: { target: db, count: 50, arrivals: poisson(1000/s), operations: { write: 100% }, keys: uniform(100k) }
expect: [ "p90(app) < 20ms" ]`,
    settings,
  ).scenario;

const run = (scenario, seed = '1') => runOne(scenario, models, seed, { histories: 'needed' });

describe.each([
  ['consensus/paxos', 3, 'applyTime: 0ms'],
  ['consensus/vr', 3, 'applyTime: 0ms'],
  ['consensus/zab', 3, 'applyTime: 0ms'],
  ['consensus/pbft', 4, ''],
  ['replication/chain', 4, 'applyTime: 0ms'],
  ['replication/multi-leader', 3, 'applyTime: 0ms'],
  ['replication/leaderless', 3, 'applyTime: 0ms'],
  ['partitioning/sharded-store', 4, 'applyTime: 0ms'],
  ['transactions/store', 3, 'replicas: 3'],
])('%s', (model, count, own) => {
  const verdictWith = (cost: string) =>
    run(scenarioOf(model, count, own, { [COST]: cost })).summary.evaluations[0].verdict;

  test('costly messages overload its core', () => {
    expect([verdictWith('10us'), verdictWith('5ms')]).toEqual(['pass', 'fail']);
  });

  test('the estimate names a stated cost as ignored', () => {
    const ignoredWith = (cost: string) =>
      estimate(scenarioOf(model, count, own, { [COST]: cost }), models, {
        utilisation: 0.7,
        nodeAvailability: 0.999,
      }).ignored.filter((each) => each.includes('cost of replication'));
    expect([ignoredWith('0ms').length, ignoredWith('10us').length]).toEqual([0, 1]);
  });
});

test('a leader that six replicas may overload asks for the cost, and a stated one is not questioned', () => {
  const decidedWith = (settings: Record<string, string>) =>
    decidedBy(
      run,
      scenarioOf('consensus/paxos', 7, 'applyTime: 0ms', settings),
      3,
      models,
      undefined,
      'checked',
    );
  expect(decidedWith({}).reasons).toMatchObject([{ kind: 'unstated facts', facts: [{ setting: COST }] }]);
  expect(decidedWith({ [COST]: '50us' }).verdict).toBe('pass');
});
