/** Tests the generic HTTP proxy (no `like` preset): RFC rules, use in front of other models, and configuration errors. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { printScenario } from '../../../../src/scenario/print.js';
import { caseOf } from '../../../sim/calls/behind.js';
import { run } from '../../../sim/calls/running.js';
import { effort } from '../../../support/effort.js';
import { models, parsed, resultOf } from '../../../support/queues.js';
import { valuesOf } from '../../../support/scenario.js';
import { pointOf, textOf } from '../../../support/small-scenario.js';
import { play } from './play.js';

// Columns: rule | parameters | origin responses | requests | fetches | client responses. See recorded.txt for the notation.
const RULES = `
RFC 9111 §4.2.3: Age and the fetch count | | 0: 200 1s max-age=5 age=2 | 0: 9; 2.9: 1; 3.1: 2 | 0.0 3.1 | 9*v0.0@1.0; v0.0@2.9; 2*v3.1@4.1
§4: a late client gets nothing that expired on its way | | 0: 200 3s max-age=1 | 0: 1; 0.5: 1; 2: 2 | 0.0 3.0 | v0.0@3.0; v0.0@3.0; 2*v3.0@6.0
§5.1: tiers add up the age | staleWhileRevalidate: 0s > staleWhileRevalidate: 0s | 0: 200 0s max-age=4 | 0: 1^; 3.9: 1; 4.1: 1 | 0.0 4.1 | v0.0@0.0; v0.0@3.9; v4.1@4.1
§4.2.2: a tenth of the time since the change | | 0: 200 0s last-modified=50 | 0: 1; 4.9: 1; 5.1: 1 | 0.0 5.1 | v0.0@0.0; v0.0@4.9; v5.1@5.1
§5.2.2.7: private is never shared | | 0: 200 1s private | 0: 20; 5: 3 | 0.0 19*1.0 3*5.0 | v0.0@1.0 19*v1.0@2.0; 3*v5.0@6.0
§5.2.2.2: must-revalidate ends grace | staleWhileRevalidate: 1h | 0: 200 1s max-age=2 must-revalidate | 0: 1; 3: 1 | 0.0 3.0 | v0.0@1.0; v3.0@4.0
§4.4: a write invalidates | | 0: 200 0s | 0: 1; 1: write; 2: 1 | 0.0 2.0 | v0.0@0.0; -; v2.0@2.0
RFC 5861 §3: a refresh in the background | | 0: 200 0s max-age=1 stale-while-revalidate=5; 1: 503 1s | 0: 1; 2: 3; 4: 1; 6.1: 1 | 0.0 2.0 4.0 6.1 | v0.0@0.0; 3*v0.0@2.0; v0.0@4.0; 503@7.1
§4: stale-if-error ends | | 0: 200 0s max-age=1 stale-if-error=5; 1: 503 1s; 3: close 1s | 0: 1; 2: 3; 4: 1; 6: 2 | 0.0 2.0 4.0 6.0 | v0.0@0.0; 3*v0.0@3.0; v0.0@5.0; 2*502@7.0
a 404 removes the old response | | 0: 200 0s max-age=1 stale-if-error=60; 1: 404 0s; 3: 503 0s | 0: 1; 2: 1; 4: 1 | 0.0 2.0 4.0 | v0.0@0.0; 404@2.0; 503@4.0
negative caching | negativeTtl: 5s, errorTtl: 1s | 0: 503 1s; 1: 404 0s | 0: 1; 1.5: 1; 3: 1; 7: 1 | 0.0 3.0 | 503@1.0; 503@1.5; 404@3.0; 404@7.0
a timeout is shared | timeout: 2s | 0: 200 9s | 0: 5 | 0.0 | 5*504@2.0
a header can be ignored | ignoreHeaders: set-cookie | 0: 200 1s set-cookie | 0: 5 | 0.0 | 5*v0.0@1.0
a fetch from before a purge is not stored | | 0: 200 3s; 1: 200 0s | 0: 2; 1: purge; 2: 1; 4: 1 | 0.0 2.0 | 2*v0.0@3.0; -; v2.0@2.0; v2.0@4.0`;

test.each(
  RULES.trim()
    .split('\n')
    .map((line) => line.split('|').map((part) => part.trim())),
)('%s', (_, params, responses, requests, fetches, expected) => {
  expect(play(params, responses, requests)).toEqual([fetches, expected]);
});

test('every read gets a response, for any parameters and origin responses', async () => {
  const one = (...words: string[]) => fc.constantFrom(...words);
  const settings =
    'collapse: true|lockPoll: 0s|lockTimeout: 700ms|lockAge: 0s|rush: 1|capacity: 0|staleWhileRevalidate: unlimited|errorTtl: 1s|uncacheableTtl: 0s|backgroundUpdate: false|inactive: 0s';
  const params = fc.tuple(
    one('none', 'varnish', 'nginx', 'squid', 'trafficserver'),
    fc.subarray(settings.split('|')),
  );
  const response = one(
    '200 0.6s max-age=1',
    '200 1s max-age=1 age=5',
    '200 1s private',
    '503 0s',
    'close 0.3s',
    '404 1s',
  );
  const steps = fc.array(one('1', '3', '3', 'write', 'purge'), { minLength: 8, maxLength: 8 });
  const property = fc.property(params, response, response, steps, ([like, rest], first, second, actions) => {
    const requests = actions.map((what, i) => `${i / 2}: ${what}`).join('; ');
    const responsesWith = (kept: readonly string[]): string => {
      try {
        return play([`like: ${like}`, ...kept].join(), `0: ${first}; 2: ${second}`, requests)[1]!;
      } catch (error) {
        // A setting without effect is refused, and the hint names it.
        const effective = kept.filter((each) => !String(error).includes(`remove ${each.split(':')[0]}"`));
        if (effective.length === kept.length) throw error;
        return responsesWith(effective);
      }
    };
    expect(responsesWith(rest)).not.toMatch(/timeout|NaN/);
  });
  await fc.assert(property, { numRuns: effort(40, 1000), seed: 1 });
});

const site = ({ proxy = 'upstream: origin', headers = 'max-age=3', fault = '', users = '' }) => `
duration: 10s
nodes:
  cdn: { model: caching/http-proxy, count: 2, params: { start: cold, ${proxy} } }
  lb: { model: traffic/load-balancer, params: { upstream: gateway } }
  gateway: { model: traffic/gateway, params: { upstream: origin } }
  origin: { model: caching/http-origin, params: { headers: ${headers} } }
clients: { users: { target: cdn, balance: round-robin, arrivals: constant(10/s), operations: { read: 100% }, keys: uniform(1), ${users} } }
faults: [${fault && `{ at: 5s, ${fault} }`}]`;
const misses = (parts: Parameters<typeof site>[0]) =>
  run(site(parts), {}).measures[0]!.values.filter((hit) => hit === 0).length;

test('headers pass a balancer and a gateway', () => {
  expect(misses({ proxy: 'upstream: lb' })).toBe(2 * 4);
});

test('a fetch outlives the deadline and the cancellation of its client', () => {
  const { operations } = run(site({ headers: 'max-age=60', users: 'deadline: 5ms, cancel: on-answer' }), {});
  expect(operations.filter(({ error }) => error !== undefined)).toHaveLength(2);
});

test.each([
  ['request: cdn, f: purge', 2],
  ['request: cdn, f: purge, value: 0', 2],
  ['request: cdn, f: purge, value: 7', 0],
  ['request: cdn/2, f: purge-node', 1],
  ['crash: cdn, for: 1s', 2],
])('%s empties %i caches', (fault, emptied) => {
  expect(misses({ headers: 'max-age=60', fault })).toBe(2 + emptied);
});

test.each([
  [{ headers: 'maxage=3' }, 'did you mean max-age?'],
  [{ headers: 'max-age=3s' }, 'whole seconds without a unit'],
  [{ headers: '{ max-age: 3 }' }, 'cache headers, such as'],
  [{ fault: 'respond: origin, headers: [private=1]' }, 'private without a value'],
  [{ fault: 'respond: lb, status: 503' }, 'nodes of the model caching/http-origin'],
  [{ proxy: 'upstream: cdn' }, 'other than the proxy itself'],
  [{ proxy: '' }, 'the node group that the proxy fetches from'],
])('%o is rejected', (parts, message) => {
  expect(() => parsed(site(parts))).toThrow(message);
});

test('headers and the respond fault survive printing and parsing', () => {
  const fault = 'respond: origin, status: 404, headers: "max-age=5, Set-Cookie", service: 1s, close: true';
  const scenario = parsed(site({ fault }));
  expect(valuesOf(parsed(printScenario(scenario, models)))).toEqual(valuesOf(scenario));
});

test('in front of Raft, one proxy keeps read-your-writes only if writes invalidate', () => {
  const failures = (invalidate: boolean) => {
    const tree = parse(textOf('cdn/tiers-hunt.yaml'));
    const nodes = {
      edge: { model: 'caching/http-proxy', params: { upstream: 'db', invalidate, timeout: '300ms' } },
      db: { model: 'consensus/raft', count: 3 },
    };
    const scenario = parsed(JSON.stringify({ ...tree, nodes, hunt: {}, expect: ['read-your-writes(app)'] }));
    const seeds = Array.from({ length: invalidate ? effort(10, 1000) : 5 }, (_, i) => i + 1);
    return seeds.flatMap((seed) => caseOf(scenario, seed).failures.map(({ signature }) => signature));
  };
  expect(failures(true)).toEqual([]);
  expect(failures(false)).toContain('read-your-writes(app)');
});

test.each([
  ['two-tiers', { tiers: 'nginx' }, 'max(edge.age) > 115s'],
  ['origin-503', { proxy: 'nginx' }, 'availability(users) < 75%'],
  ['origin-503', { proxy: 'Varnish that abandons a 5xx' }, 'availability(users) > 99%'],
])('%s with %o: %s', (file, variant, expectation) => {
  expect(pointOf(`cdn/${file}.yaml`, variant, { runs: 1, expect: [expectation] }).verdict).toBe('pass');
});

test('Varnish fetches an uncacheable page for 50 clients in three rounds', () => {
  const text = `
duration: 10s
nodes:
  proxy: { model: caching/http-proxy, params: { like: varnish, upstream: origin } }
  origin: { model: caching/http-origin, params: { service: 1s, headers: [ max-age=60, set-cookie ] } }
clients:
  crowd:
    target: proxy
    arrivals: constant(1/s, batch=50)
    maxOperations: 50
    operations: { read: 100% }
    keys: uniform(1)
    timeout: 1min
expect:
  - max(crowd) > 3s
  - max(crowd) < 3.1s
`;
  expect(resultOf(parsed(text), 1).reasons).toEqual([]);
});
