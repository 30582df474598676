/** Estimates, runs and advice describe the machine and the memory that the pods really have. */
import { describe, expect, test } from 'vitest';
import { estimate } from '../../../../src/experiment/predict/estimate/estimate.js';
import { changeOf } from '../../../../src/experiment/run/constant-load.js';
import { advised } from '../../../support/advice.js';
import { evaluated } from '../../../support/evaluated.js';
import { models } from '../../../support/small-scenario.js';

type Settings = Record<string, string>;

/** Both pods of batch go to the machine that api leaves empty, and need 1.2 cores there. */
const FILE = `
duration: 40s
warmUp: 5s
nodes:
  pool: { model: scaling/machine, count: 2, params: { allocatableCpu: 1 } }
  api:
    model: service
    lifecycle: { machines: pool }
    resources: { requests: { cpu: 600m } }
    params: { cores: 1, operations: [ compute 100ms ] }
  batch:
    model: service
    count: 2
    lifecycle: { machines: pool }
    resources: { requests: { cpu: 200m } }
    params: { cores: 2, operations: [ compute 100ms ] }
clients:
  users: { target: api, arrivals: constant(5/s) }
  jobs: { target: batch, arrivals: constant(12/s), balance: round-robin }
expect: [ p50(users) < 300ms ]
`;
const SCALER = { 'nodes.scaler': '{ model: scaling/autoscaler, params: { group: pool, max: 2 } }' };

function estimated(set: Settings) {
  const { scenario, record } = evaluated(FILE, { duration: '7s', ...set });
  return { ...estimate(scenario, models, { utilisation: 0.7, nodeAvailability: 0.999 }), scenario, record };
}
const run = async (set: Settings) => (await advised(FILE, set, { advice: false })).result;

describe('a pool with uneven load', () => {
  test('is estimated at its busiest machine', () => {
    expect(estimated({}).resources[0]).toMatchObject({
      group: 'pool',
      scope: 'node',
      rate: expect.closeTo(12, 6),
      utilisation: expect.closeTo(1.2, 6),
      saturatesAt: expect.closeTo(1 / 1.2, 6),
      nodesNeeded: 3,
    });
  });

  test('is estimated as a whole if an autoscaler decides the placement', () => {
    const { resources, ignored } = estimated(SCALER);
    expect(resources[0]).toMatchObject({ scope: 'group', utilisation: expect.closeTo(0.85, 6) });
    expect(ignored).toContain('the uneven load of machines (pool)');
  });

  test('is measured at its busiest machine, where a backlog grows', async () => {
    const { resources, steadiness } = await run({});
    expect(resources!.find(({ group }) => group === 'pool')!.utilisation).toBeCloseTo(1, 2);
    expect(steadiness).toMatchObject({ kind: 'growing', backlog: { group: 'batch' } });
  });

  test('is not saturated if the cores of the nodes are the limit', async () => {
    const { resources, steadiness } = await run({
      'nodes.pool.params.allocatableCpu': '8',
      'clients.jobs.arrivals': 'constant(48/s)',
    });
    expect(steadiness).toMatchObject({ backlog: { group: 'batch', resource: 'cores' } });
    expect(resources!.find(({ group }) => group === 'pool')!.utilisation).toBeLessThan(0.9);
  });

  test('can change its size only with an autoscaler', () => {
    const kinds = [{}, SCALER].map((set) => changeOf(estimated(set).scenario)!.why.kind);
    expect(kinds).toEqual(['shared machines', 'group size']);
  });
});

describe('memory', () => {
  const withRuntime = (runtime: string, limit: string) => ({
    'nodes.pool.params.allocatableCpu': '8',
    'nodes.api.resources.limits.memory': limit,
    'nodes.api.runtime': runtime,
  });

  test.each([
    ['{ base: 700Mi, perRequest: 2Mi }', 'cores'],
    ['{ base: 200Mi, perRequest: 800Mi }', 'memory'],
  ])('of %s leaves %s as the busiest resource', async (memory, resource) => {
    const { resources } = await run(withRuntime(`{ memory: ${memory} }`, '1Gi'));
    expect(resources![0]).toMatchObject({ group: 'api', resource });
  });

  const JVM = '{ memory: { base: 120Mi }, gc: { like: jvm-g1@17, heap: 256Mi, allocation: 2Mi } }';

  test('under a garbage collector is estimated at the resident size of a run', () => {
    const { resources, record } = estimated(withRuntime(JVM, '320Mi'));
    const { busy, time } = record.meters.find(({ name }) => name === 'memory')!;
    expect(resources.find(({ resource }) => resource === 'memory')).toMatchObject({
      utilisation: expect.closeTo(busy / time, 2),
      nodesNeeded: 1,
    });
  });

  test('is overloaded if the resident size exceeds the limit', () => {
    const [first] = estimated(withRuntime(JVM, '256Mi')).resources;
    expect(first).toMatchObject({ resource: 'memory', saturatesAt: 0, nodesNeeded: null });
  });
});
