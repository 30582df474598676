/** Tokens and credits that run out after the measured period prevent a pass. What fills without harm does not. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { decided } from '../../../support/advice.js';

const fileOf = (nodes: string, client = '') => `
duration: 20s
warmUp: 2s
nodes: { ${nodes} }
clients: { users: { target: front, arrivals: poisson(40/s), ${client} } }
expect: [ availability(users) > 95% ]`;
const API = '{ model: service, params: { operations: [ wait 1ms ] } }';

describe('a token bucket', () => {
  const limited = (params: string, client = '') =>
    fileOf(`front: { model: traffic/gateway, params: { upstream: api, ${params} } }, api: ${API}`, client);

  test.each([
    ['of all requests', limited('limit: 20, burst: 2000')],
    ['of each client group', limited('limit: 20, burst: 2000, limitPer: tenant, algorithm: gcra')],
  ])('%s fails when it is empty, after 100 s', async (_, text) => {
    const { verdict, followUp } = await decided(text);
    expect(verdict).toBe('fail');
    expect(Math.abs(followUp!.heldUntil_s! - 100)).toBeLessThan(20);
  });

  test('fails by projection if it lasts longer than a run can', async () => {
    const { verdict, followUp } = await decided(
      limited('limit: 20, burst: 400000, limitPer: tenant, algorithm: limit-req, undelayedBurst: unlimited'),
      {
        maxEvents: '30000',
      },
    );
    expect(verdict).toBe('fail');
    // 400,000 tokens last for 20,000 s at an excess of 20 per second.
    expect(Math.abs(followUp!.heldUntil_s! - 20_000)).toBeLessThan(4000);
  });

  test('passes if it lasts for more than 30 days', async () => {
    const { verdict, followUp } = await decided(limited('limit: 20, burst: 60000000, limitPer: tenant'));
    expect(verdict).toBe('pass');
    expect(followUp!.notReached).toMatchObject([{ kind: 'limit', name: 'rate limit burst of front' }]);
  });

  test('passes if it refills faster than it is used', async () => {
    const { verdict, followUp } = await decided(limited('limit: 50, burst: 2000'));
    expect([verdict, followUp?.notReached]).toEqual(['pass', undefined]);
  });
});

test.each([
  ['5%', 'fail'],
  ['50%', 'pass'],
])(
  'a saved retry budget that earns %s gives a %s if a fifth of the attempts fail',
  async (share, verdict) => {
    const text = fileOf(
      'front: { model: service, params: { operations: [ fail 20%, wait 1ms ] } }',
      `attempts: 4, backoff: none, operations: { read: 100% }, budget: "share(${share}, saved=600)"`,
    );
    expect((await decided(text, { continue: 'false' })).verdict).toBe('pass');
    expect((await decided(text)).verdict).toBe(verdict);
  },
);

test.each([
  [
    'a filling cache',
    'front: { model: caching/cache, params: { upstream: db, capacity: 1M, start: cold } }, db: { model: database }',
    'keys: uniform(10M)',
  ],
  ['a retained log', 'front: { model: streaming/log, count: 3 }', 'operations: { write: 100% }'],
  [
    'a collected heap',
    'front: { model: service, resources: { limits: { memory: 512Mi } }, runtime: { memory: { base: 50Mi }, gc: { like: jvm-g1@17, heap: 256Mi, allocation: 20Ki } }, params: { operations: [ compute 1ms ] } }',
    '',
  ],
])('%s passes', async (_, nodes, client) => {
  const { verdict, followUp } = await decided(fileOf(nodes, client));
  expect([verdict, followUp?.notReached]).toEqual(['pass', undefined]);
});

// 3 KiB for each of 5 requests a second use 312 MiB in 21,300 s. The run that passes this time has windows longer than 3 min.
test('a continued run finds the first outage that it has passed over, although that is short', async () => {
  const text = readFileSync(
    new URL('../../../corpus/verdicts/memory-fills-in-cycles.yaml', import.meta.url),
    'utf8',
  );
  const { verdict, followUp } = await decided(text, { duration: '3min', runs: '3' });
  expect(verdict).toBe('fail');
  expect(followUp!.heldUntil_s).toBeLessThan(22_000);
});

describe('a load that ends after the duration', () => {
  /** Ten requests a second for 45 s, and `extra` more in each of five seconds from 30 s. */
  const traceWith = (extra: number) => {
    const steady = Array.from({ length: 450 }, (_, i) => 100 * i);
    const burst = Array.from({ length: 5 * extra }, (_, i) => 30_000 + Math.round((1000 * i) / extra));
    return `trace([${[...steady, ...burst].sort((a, b) => a - b).join('ms, ')}ms])`;
  };
  const verdictOf = async (arrivals: string, bound: string, more = '') => {
    const { verdict } = await decided(`
duration: 10s
${more}
nodes: { api: { model: service, params: { cores: 1, operations: [ compute 20ms ] } } }
clients: { u: { target: api, arrivals: '${arrivals}', timeout: 60s } }
expect: [ ${bound} ]`);
    return verdict;
  };

  test.each([
    ['an overload', traceWith(90), 'mean(u) < 200ms', '', 'fail'],
    ['a slight rise', traceWith(8), 'utilisation(api.cores) < 25%', '', 'fail'],
    ['a burst at its last instant', `trace([1s, 2s${', 30s'.repeat(50)}])`, 'max(u) < 200ms', '', 'fail'],
    ['a profile', 'profile(0s 10/s, 30s 10/s, 30s 100/s, 35s 100/s, 35s 0/s)', 'mean(u) < 200ms', '', 'fail'],
    [
      'a rest out of reach',
      'profile(0s 10/s, 20d 10/s, 21d 100/s, 21d 0/s)',
      'mean(u) < 200ms',
      'effort: 0.05',
      'inconclusive',
    ],
    ['no change', traceWith(0), 'mean(u) < 200ms, throughput(u) > 9/s', '', 'pass'],
    ['an overload that does not matter', traceWith(90), 'mean(u) < 200ms', 'continue: false', 'pass'],
  ])('with %s', async (_, arrivals, bound, more, verdict) => {
    expect(await verdictOf(arrivals, bound, more)).toBe(verdict);
  });
});
