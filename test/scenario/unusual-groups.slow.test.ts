/** Groups that are connected in unusual ways give a result or an error message, and never an exception. */
import { expect, test } from 'vitest';
import { designs } from '../support/designs.js';
import { parsed } from '../support/evaluated.js';

const { runCommand } = designs();

test('a station with a limited queue may receive no requests', () => {
  const text = `duration: 2s
nodes:
  used: { model: queueing/station, params: { service: 1ms } }
  idle: { model: queueing/station, params: { service: 1ms, queueLimit: 5 } }
clients:
  users: { target: used, arrivals: poisson(100/s), operations: { request: 100% } }
expect: [ mean(users) < 1s ]`;
  expect(runCommand('run', text).json).toMatchObject({ verdict: 'pass' });
});

test('the upstream of a resolver must answer queries for names', () => {
  const text = `nodes:
  resolver: { model: regions/resolver, params: { upstream: api } }
  api: { model: service }
clients:
  users: { target: resolver, arrivals: poisson(1/s) }`;
  expect(parsed(text)).toMatchObject({
    problems: [{ line: 2, expected: expect.stringContaining('one DNS record or another resolver') }],
  });
});
