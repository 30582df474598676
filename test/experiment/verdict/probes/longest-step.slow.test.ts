/** A step that outlasts a timeout only once in days still decides a correctness property. */
import { expect, test } from 'vitest';
import { decided } from '../../../support/advice.js';

const payments = (ttl, time) =>
  decided(
    `nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker:
    model: service
    params: { threads: 20, operations: [ call psp ] }
    calls: { psp: { timeout: 8s, attempts: 3, backoff: constant(1min) } }
  psp: { model: service, params: { idempotencyKeyTtl: ${ttl}, operations: [ "wait ${time}" ] } }
clients: { shop: { target: jobs, arrivals: poisson(5/s) } }
expect: [ no-duplicates(jobs) ]`,
    {},
    { runs: 3 },
  );

const SKEWED = 'lognormal(p50=100ms, p99=1s)';

test.each(['20s', 'none'])('a rare retry charges twice with an idempotencyKeyTtl of %s', async (ttl) => {
  const { verdict, followUp } = await payments(ttl, SKEWED);
  expect(verdict).toBe('fail');
  expect(followUp.episodes).toMatchObject([{ group: 'psp', name: 'longest wait', isDeciding: true }]);
});

test('a key that outlasts the backoff prevents that', async () => {
  expect((await payments('1h', SKEWED)).verdict).toBe('pass');
});

test('a step that never reaches the timeout causes no retry', async () => {
  expect((await payments('20s', 'exponential(100ms)')).verdict).toBe('pass');
});
