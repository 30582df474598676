/** Round robin skips members that are down, and a load balancer forwards Retry-After. */
import { expect, test } from 'vitest';
import { run, server } from './running.js';

function served(down: string, attempts: number): readonly number[] {
  const api = server((request, ctx) => ctx.ok(request, null));
  run(
    `
duration: 3s
nodes: { api: { model: api, count: 4 } }
clients:
  users: { target: api, arrivals: poisson(1000/s), maxOperations: 1200, balance: round-robin, attempts: ${attempts} }
faults: [ { at: 0s, crash: ${down} } ]`,
    { api },
  );
  return [0, 1, 2, 3].map((id) => api.got.filter(({ by }) => by === id).length);
}

test('the remaining members share the load of a crashed member', () => {
  expect(served('api/1', 2)).toEqual([0, 400, 400, 400]);
});

test('with as many attempts as members, every request reaches the only live member', () => {
  expect(served('[api/1, api/2, api/4]', 4)).toEqual([0, 0, 1200, 0]);
  expect(served('[api/1, api/2, api/4]', 3)[2]).toBeLessThan(1200);
});

test('the Retry-After of a server passes through a load balancer', () => {
  const api = server((request, ctx) => ctx.fail(request, 'busy', { kind: 'throttled', retryAfter: 7e8 }));
  run(
    `
duration: 3s
network: { latency: 0ms }
nodes: { lb: { model: traffic/load-balancer, params: { upstream: api } }, api: { model: api } }
clients: { users: { target: lb, arrivals: constant(10/s), maxOperations: 1, attempts: 2, pushback: exactly } }`,
    { api },
  );
  expect(api.got[1]!.at - api.got[0]!.at).toBe(7e8);
});
