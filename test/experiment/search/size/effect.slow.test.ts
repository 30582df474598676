/** A search does not credit a value that had no effect, or blame a queue that is behind only because of a crash. */
import { expect, test } from 'vitest';
import { sizingResult } from '../../../../src/analysis/results/sweep.js';
import { resourcesOf } from '../../../../src/experiment/explain/utilisation.js';
import { designs } from '../../../support/designs.js';
import { evaluated } from '../../../support/evaluated.js';

const { runCommand } = designs();

function minimum(count: number, range: string) {
  const text = `
duration: 3s
nodes:
  api: { model: service, count: ${count}, params: { cores: 1, operations: [ compute 10ms ] } }
  hpa: { model: scaling/autoscaler, params: { group: api, min: 1, max: 30, target: 60% } }
clients:
  users: { target: api, balance: random, operations: { get: 100% }, arrivals: poisson(30/s), timeout: 1s }
expect: [ mean(users) < 100ms ]`;
  const { json, status } = runCommand('size', text, '--vary', `nodes.hpa.params.min=${range}`);
  return { ...sizingResult.parse(json), status };
}

test.each(['1..5', '1..30'])('a minimum in %s that the group never reaches has no effect', (range) => {
  const result = minimum(3, range);
  expect(result.status).toBe(2);
  expect(result).toMatchObject({ answer: { number: 1 }, identicalTo: 2 });
  expect(result.notes).toContainEqual(expect.stringMatching(/^api starts with 3 nodes .* count to 1$/));
});

test('a minimum at which the group starts has an effect', () => {
  const result = minimum(1, '1..30');
  expect(result.status).toBe(0);
  expect([result.goal, result.answer?.number, result.identicalTo]).toEqual(['smallest', 1, undefined]);
});

const crashed = (rate: number) =>
  evaluated(`
duration: 10s
warmUp: 1s
nodes:
  gateway: { model: traffic/gateway, params: { upstream: db, limit: 50 } }
  db: { model: database, count: 3, params: { service: 3ms, replication: semi-sync, failoverAfter: 1s } }
clients:
  users: { target: gateway, arrivals: constant(${rate}/s), operations: { write: 100% }, keys: uniform(1000), timeout: 1s }
faults: [ { at: 4s, crash: primary(db) } ]`);

test('a queue that is behind because of a crash is not the bottleneck', () => {
  const { scenario, metrics } = crashed(45);
  const beyond = crashed(55).metrics;
  const queue = [...beyond.meters.values()].find(({ name }) => name === 'replication')!;
  expect(queue.completed / queue.offered).toBeLessThan(0.9);
  const resources = resourcesOf(scenario, metrics, [beyond], 45).map(({ resource }) => resource);
  expect(resources[0]).toBe('rate limit');
  expect(resources).not.toContain('replication');
});
