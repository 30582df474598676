/**
 * When clients and balancers follow a change of a record, compared with measurements of the real programs. A client
 * pauses for 0.5 s between its requests, and the TTL is 5 s. Other callers are assumed to keep the name in the resolver's cache.
 */
import { expect, test } from 'vitest';
import { run } from '../../sim/places/support.js';
import { models, type Settings } from '../../support/small-scenario.js';
import { expectNear, GONE_FOR_7S, moveAt, NAMES, seeds, TOLERANCE } from './support.js';

const PROGRAMS = {
  fetch: 'fetch@20',
  'grpc-js': 'grpc-js@1.14',
  Java: 'java-http-client@17',
  nginx: '{ upstream: unbound, like: nginx@1.22 }',
  'nginx with a variable': '{ upstream: unbound, like: nginx@1.22, resolve: ttl }',
  HAProxy: '{ upstream: unbound, like: haproxy@2.6, resolve: poll }',
};
type Program = keyof typeof PROGRAMS;

/** The operations of one run, with times in seconds. Only the new address takes 50 ms to respond. */
function operationsOf(program: Program, set: Settings, seed = '1') {
  const like = PROGRAMS[program];
  const text = `${NAMES.replace('constant(2/s)', 'closed(think=0.5s)')}  others: { target: unbound, arrivals: constant(2/s) }`;
  const { operations } = like.startsWith('{')
    ? run(
        text.replace('clients:', `  lb: { model: traffic/load-balancer, params: ${like} }\nclients:`),
        { 'clients.users.target': 'lb', ...set },
        models,
        seed,
      )
    : run(
        text,
        { 'clients.users.like': like, 'clients.users.timeout': program === 'grpc-js' ? '1s' : '2s', ...set },
        models,
        seed,
      );
  expect(operations[0]!.isOk).toBe(true);
  return operations.map((each) => ({ ...each, at: each.at / 1000, isNew: each.isOk && each.latency >= 50 }));
}

/** The record changes when `fault` hits the old address. Returns the seconds until traffic moves. */
function delay(program: Program, fault: string, at = 12, set: Settings = {}) {
  const faults = `[${moveAt(at)}${fault === 'none' ? '' : `, { at: ${at}s, ${fault}: old }`}]`;
  return (operationsOf(program, { faults, ...set }).find(({ isNew }) => isNew)?.at ?? Infinity) - at;
}

// Each measured range is that of three or four runs, which are samples of the phases of the caches. Java's 8 to 25 s are
// samples of a uniform phase in its 30 s. The simulated changes are spread over one round of the caches. Their delays must
// cover the measured range and have their median in it. None may exceed `bound`, which is the time in the caches (6 s in
// unbound, 1 s in HAProxy, 30 s in Java) plus a request's timeout and pause.
test.each<[Program, string, number, number, number]>([
  ['fetch', 'crash', 1, 4, 6.5],
  ['fetch', 'pause', 3, 8, 8.5],
  ['nginx with a variable', 'none', 1, 7, 6.5],
  ['nginx with a variable', 'fail', 1, 7, 6.5],
  ['nginx with a variable', 'crash', 1, 4, 6.5],
  ['nginx with a variable', 'pause', 3, 6, 8.5],
  ['HAProxy', 'none', 1, 7, 7.5],
  ['HAProxy', 'fail', 1, 7, 7.5],
  ['HAProxy', 'crash', 1, 6, 7.5],
  ['HAProxy', 'pause', 5, 9, 9.5],
  ['Java', 'none', 8, 25, 36.5],
  ['Java', 'fail', 8, 25, 36.5],
  ['Java', 'crash', 8, 25, 36.5],
  ['Java', 'pause', 10, 24, 38.5],
])('%s leaves the old address (fault: %s) after %d to %d s', (program, fault, least, most, bound) => {
  const times = Array.from({ length: 15 }, (_, i) => 6 + i * (program === 'Java' ? 2 : 0.4));
  const delays = times
    .map((at) => delay(program, fault, at, { duration: `${Math.ceil(at + bound) + 2}s` }))
    .sort((a, b) => a - b);
  expect(delays[0]).toBeLessThanOrEqual(least + TOLERANCE);
  expect(delays[14]).toBeGreaterThanOrEqual(most - TOLERANCE);
  expect(delays[7]).toBeGreaterThanOrEqual(least - TOLERANCE);
  expect(delays[7]).toBeLessThanOrEqual(most + TOLERANCE);
  expect(delays[14]).toBeLessThanOrEqual(bound);
});

test.each<[Program, string]>([
  ['fetch', 'none'],
  ['fetch', 'fail'],
  ['grpc-js', 'none'],
  ['grpc-js', 'fail'],
  ['grpc-js', 'pause'],
  ['nginx', 'crash'],
])('%s does not leave the old address in 330 s (fault: %s)', (program, fault) => {
  expect(delay(program, fault, 12, { duration: '342s' })).toBe(Infinity);
});

test('Java keeps an answer for exactly 30 s from its look-up', () => {
  const set = { 'nodes.www.params.ttl': '0s', duration: '80s' };
  const moved = 12 + delay('Java', 'none', 12, set);
  const faults = `[${moveAt(12)}, { at: ${(moved + 1).toFixed(1)}s, request: www, f: set-record, value: old }]`;
  const after = operationsOf('Java', { ...set, faults }).filter(({ at }) => at >= moved - 1e-6);
  expect(after.length).toBeGreaterThan(60);
  expect(after.map(({ isNew }) => isNew)).toEqual(after.map(({ at }) => at < moved + 30));
});

test('fetch without a timeout of its own fails after 301 s of silence', () => {
  const text = NAMES.replace(
    'arrivals: constant(2/s), timeout: 2s',
    'arrivals: closed(think=0.5s), like: fetch@20',
  );
  const { operations } = run(text, { duration: '320s', faults: '[{ at: 12s, pause: old }]' });
  expectNear(operations.find(({ isOk }) => !isOk)!.latency / 1000, 301);
});

test('grpc-js moves at once if a lost connection finds the new address, and otherwise after 30 s', () => {
  // The earliest measured move, with a TTL of 5 s, was after 2 s. Without a cache, the next request moves.
  expect(delay('grpc-js', 'crash', 12, { 'nodes.www.params.ttl': '0s' })).toBeLessThanOrEqual(0.5);
  const faults = `[{ at: 12s, crash: old }, ${moveAt(14)}]`;
  expectNear(delay('grpc-js', 'crash', 12, { faults }), 30.55);
});

test('HAProxy ignores a TTL of 60 s if it asks the authoritative server', () => {
  const set = { 'nodes.www.params.ttl': '60s', 'nodes.lb.params.upstream': 'www' };
  for (const at of [12, 12.5, 27, 42]) expectNear(delay('HAProxy', 'none', at, set), 1);
});

/** The seconds for which requests fail when the record is gone for 7 s, with a negative TTL of 20 s. */
function outage(program: Program, seed = '1') {
  const operations = operationsOf(program, { duration: '70s', faults: GONE_FOR_7S }, seed);
  const from = operations.find(({ isOk, at }) => !isOk && at < 65)?.at;
  return from === undefined ? 0 : operations.find(({ isOk, at }) => isOk && at > from)!.at - from;
}

test('while a name has no address, nginx with a variable fails, but fetch, grpc-js and HAProxy do not', () => {
  expectNear(outage('nginx with a variable'), 21);
  expect([outage('fetch'), outage('grpc-js'), outage('HAProxy')]).toEqual([0, 0, 0]);
});

test('while a name has no address, Java fails in steps of 10 s', () => {
  const outages = seeds(8).map((seed) => outage('Java', seed));
  for (const each of outages) expectNear(each, 10 * Math.round(each / 10));
  expect(new Set(outages.map((each) => Math.round(each / 10)))).toEqual(new Set([0, 1, 2]));
});
