/** Every count parameter of a built-in model has an upper bound, and extreme values cause no internal errors. */
import { expect, test } from 'vitest';
import { theoryOf } from '../../src/experiment/predict/theory.js';
import { runOne } from '../../src/experiment/run-one.js';
import type { ParamsSpec } from '../../src/model/params.js';
import { evaluated, parsed } from '../support/evaluated.js';
import { models } from '../support/small-scenario.js';

const counts = [...models.values()].flatMap(({ name: model, params }) =>
  Object.entries(params as ParamsSpec).flatMap(([param, spec]) =>
    spec.kind === 'count' ? [{ model, param, max: spec.max! }] : [],
  ),
);

test.each(counts)('$model rejects $param above $max, and states the range', ({ model, param, max }) => {
  const isOutOfRange = (value: number) => {
    const read = parsed(`duration: 1s\nnodes: { it: { model: ${model}, params: { ${param}: ${value} } } }`);
    return !read.ok && read.problems.some(({ expected }) => expected.includes(` to ${max}`));
  };
  expect(max).toBeLessThanOrEqual(1e9);
  expect([isOutOfRange(max), isOutOfRange(max + 1)]).toEqual([false, true]);
});

test.each([
  ['nodes.it.count', 'nodes: { it: { model: consensus/raft, count: 20000 } }'],
  ['nodes.it.count', 'nodes: { it: { model: service, count: 1000000 } }'],
  ['nodes.b', 'nodes: { a: { model: service, count: 8001 }, b: { model: service, count: 12000 } }'],
  [
    'clients.a',
    `nodes: { it: { model: service } }
clients:
  a: { target: it, arrivals: poisson(1/s), count: 300000 }
  b: { target: it, arrivals: poisson(1/s), count: 100001 }`,
  ],
  [
    'nodes.it.params.virtualNodes',
    'nodes: { it: { model: partitioning/placement, params: { members: 2000, virtualNodes: 10000 } } }',
  ],
  [
    'nodes.it.params.slots',
    'nodes: { it: { model: partitioning/sharded-store, params: { slots: 1000000000 } } }',
  ],
])('%s is limited by memory and time', (path, nodes) => {
  expect(parsed(`duration: 1s\n${nodes}`)).toMatchObject({ problems: [{ path }] });
});

const station = (params: string) =>
  `duration: 1s\nnodes: { it: { model: queueing/station, params: { ${params} } } }`;
const CLIENTS = '\nclients: { users: { target: it, arrivals: poisson(10/s) } }';

test.each([
  [1000, 1],
  [1_000_001, 0],
])('a station with %i servers runs, and has %i analytical predictions', (servers, theories) => {
  const { scenario } = evaluated(station(`servers: ${servers}`) + CLIENTS);
  expect(theoryOf(scenario, models, [0.99]).theories).toHaveLength(theories);
  expect(() => runOne(scenario, models, '1')).not.toThrow();
});

test('a station without clients has no load', () => {
  const { scenario } = evaluated(station(''));
  expect(theoryOf(scenario, models, []).loads.get('it')!.load).toMatchObject({ load: 0, service: 0 });
});
