/** The outcomes that the record has for edges and for consumers. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';

test('the workers of a queue have outcomes, and its one-way edge passes no bound on errors', () => {
  const { evaluations, verdicts } = evaluated(`
duration: 20s
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 20, operations: [ wait 100ms, fail 30% ] } }
clients:
  users: { target: jobs, arrivals: constant(50/s) }
expect:
  - series(worker, jobs, errors) < 1%
  - series(worker, jobs, p50) < 101ms
  - error-rate(jobs -> worker) < 1%
`);
  expect(verdicts).toEqual(['fail', 'pass', 'fail']);
  expect(evaluations[0]!.value).toBeCloseTo(0.3, 1);
  expect(evaluations[2]!.checked).toBe(0);
});

test('a fallback is an error of the edge that failed, and not of the edges before it', () => {
  const { evaluations } = evaluated(`
duration: 10s
nodes:
  api: { model: service, params: { operations: [ call store ] }, calls: { store: { fallback: value(null) } } }
  store: { model: service, params: { operations: [ fail 100% ] } }
clients:
  users: { target: api, arrivals: constant(50/s) }
expect:
  - error-rate(api -> store) < 1%
  - error-rate(users -> api) < 1%
`);
  expect(evaluations.map(({ value }) => value)).toEqual([1, 0]);
});

test('the utilisation in a window counts only the nodes that are running', () => {
  const { evaluations } = evaluated(`
duration: 40s
nodes:
  api: { model: service, count: 2, params: { cores: 1, operations: [ compute 20ms ] } }
clients:
  users: { target: api, arrivals: constant(40/s), attempts: 3 }
faults: [ { at: 10s, for: 10s, crash: api/1 } ]
expect:
  - utilisation(api.cores) < 90% in every 5s
  - utilisation(api.cores) > 10% in every 5s
`);
  expect(evaluations.map(({ value }) => value)).toEqual([expect.closeTo(0.8, 1), expect.closeTo(0.4, 1)]);
});
