/** The gateway in whole runs, with the sequences measured on nginx 1.22.1 and HAProxy 2.6.12. Times are in ms. */
import { expect, test } from 'vitest';
import { run, server } from '../../sim/calls/running.js';
import { type Ctx, MS, modelOf } from '../../support/world.js';

/** Returns the latency of each request, with `!` if it failed. Requests alternate between two clients and three keys. */
function send(
  params: string,
  times: readonly number[],
  { count = 1, fault = '', policy = '' } = {},
): string[] {
  const seen: string[] = [];
  const gateways = Array.from({ length: count }, (_, i) => i);
  const user = modelOf(
    {
      *send(_: unknown, { n }: { n: number }, ctx: Ctx) {
        const { ok } = yield* ctx.call(gateways, { f: 'get', key: n % 3 });
        seen[n] = `${ctx.monotonicClock() / MS - times[n]! - 1}${ok ? '' : '!'}`;
      },
    },
    {
      init(_: unknown, ctx: Ctx) {
        for (const [n, at] of times.entries())
          if (ctx.members[params.includes('limitPer:') ? n % 2 : 0] === ctx.self)
            ctx.after((at + 1) * MS, { kind: 'send', n });
      },
    },
  );
  run(
    `
duration: 20s
nodes:
  gateway: { model: traffic/gateway, count: ${count}, params: { upstream: api, ${params} } }
  counters: { model: traffic/limiter-store, count: 2, params: { service: 1ms } }
  api: { model: api }
  user: { model: user, count: 2, calls: { gateway: { timeout: 9s, ${policy} } } }
clients: { nobody: { target: api, arrivals: constant(1/s), maxOperations: 1 } }
network: { latency: 0ms }
faults: [${fault && `{ at: 0s, ${fault} }`}]`,
    { user, api: server((request, ctx) => ctx.ok(request, null)) },
  );
  return seen;
}

const every = (gap: number, length: number, from = 0) => Array.from({ length }, (_, i) => from + i * gap);
const marks = (seen: readonly string[]) => seen.map((each) => (each.endsWith('!') ? '!' : '.')).join('');
const passed = (seen: readonly string[]) => marks(seen).replaceAll('!', '').length;
const NGINX = 'like: nginx@1.22, limit: 10';

test('nginx with burst=5 nodelay admits 6 of 20 simultaneous requests, then every second request at 20/s', () => {
  const seen = send(`${NGINX}, burst: 5, undelayedBurst: unlimited`, [...every(0, 20), ...every(50, 40, 50)]);
  expect(marks(seen)).toBe('.'.repeat(6) + '!'.repeat(14) + '!.'.repeat(20));
  expect(new Set(seen)).toEqual(new Set(['0', '0!']));
});

test('nginx without burst refuses a request that is early', () => {
  expect(marks(send(NGINX, every(95, 20)))).toBe('.!'.repeat(10));
  expect([48, 60, 110].map((gap) => passed(send(NGINX, every(gap, 20))))).toEqual([7, 10, 20]);
});

test('nginx delays the part of a burst that exceeds the delay parameter', () => {
  expect(send(`${NGINX}, burst: 10, undelayedBurst: 3`, every(0, 16)).join(' ')).toBe(
    '0 0 0 0 100 200 300 400 500 600 700 0! 0! 0! 0! 0!',
  );
  expect(send(`${NGINX}, burst: 5`, every(0, 10)).join(' ')).toBe('0 100 200 300 400 500 0! 0! 0! 0!');
});

test('HAProxy locks a fast client out, unless it denies before it tracks', () => {
  const haproxy = (more: string) => send(`like: haproxy@2.6, period: 2s, ${more}`, every(50, 200));
  expect(marks(haproxy('limit: 10'))).toBe('.'.repeat(10) + '!'.repeat(190));
  expect(passed(haproxy('limit: 11, countRefused: false'))).toBe(55);
});

test.each(Object.entries({ all: 1, tenant: 1, operation: 1, client: 2, key: 3, 'tenant-and-key': 3 }))(
  'one request per %s',
  (per, count) => {
    expect(passed(send(`limit: 1, limitPer: ${per}`, every(5, 12)))).toBe(count);
    expect(
      passed(send(`limit: 1, limitPer: ${per}, limiterStore: counters`, every(5, 12), { count: 4 })),
    ).toBe(count);
  },
);

test('the shares of the nodes add up to the limit', () => {
  const of = (params: string) => passed(send(`limit: 10, ${params}`, every(0, 60), { count: 3 }));
  expect(['', 'divide: true, algorithm: fixed-window', 'divide: true, burst: 8'].map(of)).toEqual([
    30, 10, 8,
  ]);
});

test.each([
  ['open', 'slow: counters, by: 20', '20 20!'],
  ['open', 'slow: counters, by: 80', '50 50'],
  ['open', 'crash: counters', '0 0'],
  ['closed', 'pause: counters', '50! 50!'],
  ['local', 'pause: counters', '50 50!'],
])('onStoreFailure: %s with the fault %s', (mode, fault, seen) =>
  expect(
    send(`limit: 1, limiterStore: counters, onStoreFailure: ${mode}`, [0, 100], { fault }).join(' '),
  ).toBe(seen),
);

test.each([
  ['exact', 'exactly', '250'],
  ['seconds', 'exactly', '1000'],
  ['none', 'exactly', '20!'],
  ['exact', 'ignore', '20!'],
])('Retry-After: %s, with pushback: %s', (how, pushback, seen) => {
  const policy = `attempts: 2, backoff: constant(20ms), pushback: ${pushback}`;
  expect(send(`limit: 4, burst: 1, retryAfterHeader: ${how}`, [0, 0], { policy })[1]).toBe(seen);
});

test.each([
  ['algorithm: fixed-window, burst: 3', /does not use a burst size/],
  ['undelayedBurst: 3', /does not delay requests/],
  ['onStoreFailure: closed', /has no limiter store/],
  ['limiterStore: api', /supports the operation .*throttle/],
])('%s is an error', (params, error) => expect(() => send(params, [0])).toThrow(error));
