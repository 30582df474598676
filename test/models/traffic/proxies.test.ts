/** What proxies do with idempotency keys and with the responses 400 and 429, and how gateways divide a limit. */
import { expect, test } from 'vitest';
import { run, server } from '../../sim/calls/running.js';

const RETRYING = 'calls: { api: { attempts: 2, timeout: 100ms } }';
const PROXIES = {
  balancer:
    'model: traffic/load-balancer, params: { upstream: api, attempts: 2, retryTimeouts: true, timeout: 100ms }',
  gateway: `model: traffic/gateway, params: { upstream: api }, ${RETRYING}`,
  'HTTP proxy': `model: caching/http-proxy, params: { upstream: api }, ${RETRYING}`,
  'gateway with an HTTP library':
    'model: traffic/gateway, params: { upstream: api }, calls: { api: { like: got, timeout: 100ms } }',
};

test.each(Object.entries(PROXIES))('the retry of a %s has a key only if the client sent one', (_, proxy) => {
  const identities = (keys: boolean) => {
    const api = server((request, ctx, nth) => (nth > 1 ? ctx.ok(request, null) : undefined));
    run(
      `duration: 5s
nodes:
  edge: { model: traffic/gateway, params: { upstream: proxy } }
  proxy: { ${proxy} }
  api: { model: api, count: 2 }
clients:
  users: { target: edge, arrivals: 'trace([0s])', operations: { get: 100% }, timeout: 4s, idempotencyKeys: ${keys} }`,
      { api },
    );
    expect(api.got).toHaveLength(2);
    return new Set(api.got.map(({ session, sequence }) => `${session}/${sequence}`)).size;
  };
  expect([identities(true), identities(false)]).toEqual([1, 2]);
});

const failing = (kind: 'error' | 'permanent' | 'throttled', params: string) => {
  const api = server((request, ctx) => ctx.fail(request, 'no', { kind }));
  run(
    `duration: 2s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, ${params} } }
  api: { model: api, count: 3 }
clients: { users: { target: lb, arrivals: constant(100/s), maxOperations: 30, operations: { get: 100% } } }`,
    { api },
  );
  return api.got.length;
};

test.each([
  'like: haproxy, retryErrors: true',
  'like: nginx, retryErrors: true',
  'maxFails: 1, maxEjected: 100%',
])('with { %s }, only a 5xx is retried or ejects a server', (params) => {
  expect([failing('permanent', params), failing('throttled', params)]).toEqual([30, 30]);
  expect(failing('error', params)).not.toBe(30);
});

test('a 400 after a timeout leaves the outcome unknown', () => {
  const api = server((request, ctx, nth) =>
    nth > 1 ? ctx.fail(request, 'no', { kind: 'permanent' }) : undefined,
  );
  const { operations } = run(
    `duration: 2s
nodes:
  lb: { ${PROXIES.balancer.replace('attempts', 'resend: all, attempts')} }
  api: { model: api, count: 2 }
clients: { users: { target: lb, arrivals: 'trace([0s])', operations: { write: 100% } } }`,
    { api },
  );
  expect(api.got).toHaveLength(2);
  expect(operations).toMatchObject([{ outcome: 'info' }]);
});

test.each(['fixed-window', 'sliding-log'])('four nodes that divide a %s of 2/s allow 2/s', (algorithm) => {
  const api = server((request, ctx) => ctx.ok(request, null));
  run(
    `duration: 20s
nodes:
  gateway: { model: traffic/gateway, count: 4, params: { upstream: api, algorithm: ${algorithm}, limit: 2, divide: true } }
  api: { model: api }
clients: { users: { target: gateway, balance: round-robin, arrivals: constant(40/s), until: 19s } }`,
    { api },
  );
  expect(api.got).toHaveLength(40);
});
