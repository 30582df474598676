/** Fetch counts and times measured on Varnish 7.1.1, nginx 1.22.1, Squid 5.7 and Traffic Server 9.2; notation in recorded.txt. */
import { describe, expect, test } from 'vitest';
import { run } from '../../../sim/calls/running.js';
import { play } from './play.js';

const VARNISH = 'like: varnish';
const NGINX = 'like: nginx@1.22';
const SQUID = 'like: squid';
const ATS = 'like: trafficserver';
const LOCK = `${NGINX}, collapse: true`;
const COLLAPSED = `${SQUID}, collapse: true`;
const GOOD = '200 1s max-age=60';

const fetches = (...script: Parameters<typeof play>) => play(...script)[0];
const responsesOf = (...script: Parameters<typeof play>) => play(...script)[1].split('; ');
const count = (...script: Parameters<typeof play>) =>
  fetches(...script)
    .split(' ')
    .reduce((sum, word) => sum + Number(/(\d+)\*/.exec(word)?.[1] ?? 1), 0);

describe('Varnish', () => {
  test('50 clients share one fetch', () => {
    expect(play(VARNISH, `0: ${GOOD}`, '0: 50')).toEqual(['0.0', '50*v0.0@1.0']);
  });

  test.each([
    [9, '0: 10', '0.0 9*1.0'],
    [9, '0: 50; 5: 50', '0.0 9*1.0 40*2.0 50*5.0'],
    [9, '0: 100', '0.0 9*1.0 81*2.0 9*3.0'],
    [6, '0: 50', '0.0 6*1.0 36*2.0 7*3.0'],
    [15, '0: 50', '0.0 15*1.0 34*2.0'],
  ])('a cookie releases clients in rounds: rush %i, %s', (rush, requests, expected) => {
    expect(fetches(`${VARNISH}, rush: ${rush}`, `0: ${GOOD} set-cookie`, requests)).toBe(expected);
  });

  test.each(['private', 'no-store', 'no-cache', 'max-age=0', 's-maxage=0'])(
    'clients are also released in rounds with %s',
    (header) => {
      expect(fetches(VARNISH, `0: 200 1s ${header}`, '0: 20')).toBe('0.0 9*1.0 10*2.0');
    },
  );

  test.each([
    ['3.6: 1; 4.4: 1; 4.7: 1', 'v0.0@3.6 v0.0@4.4 v3.6@4.7'],
    ['12.5: 1', 'v0.0@12.5'],
    ['13.5: 1', 'v13.5@14.5'],
    ['16: 1', 'v16.0@17.0'],
  ])('grace of a response that arrives at 1 s: %s', (requests, expected) => {
    expect(responsesOf(VARNISH, '0: 200 1s max-age=2', `0: 1; ${requests}`).slice(1).join(' ')).toBe(
      expected,
    );
  });

  test('one 500 ends collapsing for 130 s', () => {
    const after = (at: number) => count(VARNISH, `0: 500 0s; 0.5: ${GOOD}`, `0: 1; ${at}: 20`) - 1;
    expect([1, 60, 115, 126, 134, 140].map(after)).toEqual([20, 20, 20, 20, 1, 1]);
    expect(fetches(VARNISH, '0: 500 0s; 0.5: 200 1s max-age=1', '0: 1; 1: 1; 20: 20')).toBe('0.0 1.0 20.0');
  });

  test.each([
    ['close', '0.0 2.0 10.5 11.5', 'v0.0@10.5; 503@11.5'],
    ['503', '0.0 2.0 10.5 11.5', '503@10.5; 503@11.5'],
    ['404', '0.0 2.0', '404@10.5; 404@11.5'],
  ])('grace hides a failed fetch, but not an error response: %s', (status, fetched, later) => {
    expect(play(VARNISH, `0: 200 0s max-age=1; 1: ${status} 0s`, '0: 1; 2: 1; 10.5: 1; 11.5: 1')).toEqual([
      fetched,
      `v0.0@0.0; v0.0@2.0; ${later}`,
    ]);
  });

  test.each([
    ['0: 1; 1.1: 1', '503@1.0; v1.1@1.1'],
    ['0: 20; 1.1: 1', '20*503@1.0; 503@1.1'],
    ['0: 2; 2.5: 1; 2.6: 1', '2*503@1.0; 503@2.5; v2.5@2.6'],
    ['0: 2; 6.5: 1; 6.6: 1', '2*503@1.0; 503@6.5; v6.5@6.6'],
    ['0: 2; 7.5: 1', '2*503@1.0; v7.5@7.5'],
  ])('a failed fetch is cached if a second client waits: %s', (requests, expected) => {
    expect(play(VARNISH, '0: close 1s; 0.5: 200 0s max-age=60', requests)[1]).toBe(expected);
  });
});

describe('nginx', () => {
  test.each([
    [NGINX, '1s', '50*0.0'],
    [LOCK, '1s', '0.0'],
    [LOCK, '7s', '0.0 49*5.0'],
    [`${LOCK}, lockTimeout: 20s`, '7s', '0.0 5.0'],
    [`${LOCK}, lockTimeout: 30s`, '12s', '0.0 5.0 10.0'],
  ])('50 clients, %s, origin %s', (params, service, expected) => {
    expect(fetches(params, `0: 200 ${service} max-age=60`, '0: 50')).toBe(expected);
  });

  test('waiting clients poll every 0.5 s, for 5 s', () => {
    expect(responsesOf(LOCK, '0: 200 50ms max-age=60', '0: 50')).toEqual(['v0.0@0.1 49*v0.0@0.5']);
    expect(responsesOf(LOCK, '0: 200 7s max-age=60', '0: 50')).toEqual(['v0.0@7.0 49*v5.0@12.0']);
  });

  test.each(['200 1s private', '503 1s', 'close 1s'])('%s is fetched one by one for 5 s', (response) => {
    expect(fetches(LOCK, `0: ${response}`, '0: 20')).toBe('0.0 1.5 3.0 4.5 16*5.0');
  });

  test.each([
    ['staleWhileRevalidate: unlimited', '5.0', '9*v0.0@5.0 v5.0@6.0'],
    ['staleWhileRevalidate: unlimited, backgroundUpdate: true', '5.0', '10*v0.0@5.0'],
    ['collapse: true', '10*5.0', '10*v5.0@6.0'],
    ['backgroundUpdate: true', '10*5.0', '10*v5.0@6.0'],
  ])('an expired response with %s', (params, fetched, responded) => {
    expect(play(`${NGINX}, ${params}`, '0: 200 1s max-age=1', '0: 1; 5: 10')).toEqual([
      `0.0 ${fetched}`,
      `v0.0@1.0; ${responded}`,
    ]);
  });

  test('inactive removes fresh responses', () => {
    expect(fetches(`${NGINX}, inactive: 5s`, '0: 200 0s max-age=600', '0: 1; 4: 1; 8: 1; 14: 1')).toBe(
      '0.0 14.0',
    );
  });

  test('5 MiB hold 426 responses of 10 kB, in whole blocks', () => {
    const misses = (keys: number) => {
      const { values, bins = [] } = run(
        `
duration: 5s
network: { latency: 0ms }
nodes:
  proxy: { model: caching/http-proxy, params: { like: nginx@1.22, upstream: origin, memory: 5MiB, valueSize: 10kB, start: cold } }
  origin: { model: caching/http-origin, params: { headers: max-age=600, service: 0ms } }
clients: { users: { target: proxy, arrivals: constant(1000/s), operations: { read: 100% }, keys: uniform(${keys}) } }`,
        {},
      ).measures[0]!;
      return bins.reduce(
        (all, { count, sum }) => all + count - sum,
        values.filter((hit) => hit === 0).length,
      );
    };
    expect(misses(426)).toBe(426);
    expect(misses(427)).toBeGreaterThan(427);
  });
});

test('Squid collapses requests only if configured to', () => {
  const both = (responses: string, requests: string) =>
    [SQUID, COLLAPSED].map((params) => fetches(params, responses, requests));
  expect(both(`0: ${GOOD}`, '0: 50')).toEqual(['50*0.0', '0.0']);
  expect(both('0: 200 1s private', '0: 50')).toEqual(['50*0.0', '0.0 49*1.0']);
  expect(both('0: 200 1s max-age=2', '0: 1; 5: 20')).toEqual(['0.0 20*5.0', '0.0 5.0']);
});

test('Traffic Server collapses for 0.9 s', () => {
  const fetched = ['0.1s', '0.3s', '3s'].map((service) =>
    fetches(ATS, `0: 200 ${service} max-age=60`, '0: 50'),
  );
  expect(fetched).toEqual(['0.0', '0.0', '0.0 49*0.9']);
});

describe('the four proxies compared', () => {
  const FOUR = [VARNISH, NGINX, SQUID, ATS];

  // On closed connections, collapsed Squid made 24 to 26 fetches in one series, and 20 with the setup of record.mjs.
  test.each([
    ['0: 503 1s', [20, 20, 20, 20, 2, 20]],
    [`0: 503 1s; 0.5: ${GOOD}`, [10, 20, 2, 20, 2, 20]],
    ['0: close 1s', [1, 20, 20, 20, 20, 80]],
  ])('20 clients and a failing origin: %s', (responses, expected) => {
    const all = [VARNISH, NGINX, LOCK, SQUID, COLLAPSED, ATS];
    expect(all.map((params) => count(params, responses, '0: 20'))).toEqual(expected);
  });

  test.each([
    [VARNISH, '3.5', '5*v0.0@3.5'],
    [NGINX, '3.5', '4*v0.0@3.5 v3.5@4.5'],
    [SQUID, '5*3.5', '5*v3.5@4.5'],
    [COLLAPSED, '3.5', '5*v3.5@4.5'],
    [ATS, '3.5 4*4.4', 'v3.5@4.5 4*v4.4@5.4'],
  ])('stale-while-revalidate, %s', (params, fetched, responded) => {
    expect(play(params, '0: 200 1s max-age=1 stale-while-revalidate=10', '0: 1; 3.5: 5')).toEqual([
      `0.0 ${fetched}`,
      `v0.0@1.0; ${responded}`,
    ]);
  });

  test.each([
    ['stale-if-error=30; 2: 503', ['old 503 503', '503 503 503', '503 503 503', 'old old old']],
    ['stale-if-error=60; 2: close', ['old old 503', 'old old old', '502 502 502', 'old old old']],
    ['public; 2: 503', ['old 503 503', '503 503 503', '503 503 503', 'old old old']],
  ])('serving stale content when the origin fails: %s', (then, expected) => {
    const seen = (params: string) =>
      responsesOf(params, `0: 200 1s max-age=1 ${then} 1s`, '0: 1; 3.5: 1; 8: 1; 13.5: 1').slice(1).join(' ');
    expect(FOUR.map((params) => seen(params).replace(/@\S+/g, '').replaceAll('v0.0', 'old'))).toEqual(
      expected,
    );
  });

  test.each([
    ['404 0s', [VARNISH]],
    ['404 0s max-age=60', [VARNISH, NGINX, ATS]],
    ['500 0s max-age=60', [NGINX, ATS]],
    ['503 0s max-age=60', [NGINX, ATS]],
    ['200 0s', [VARNISH]],
    ['200 0s last-modified=864000', [VARNISH, SQUID]],
    ['500 0s', []],
    ['503 0s', []],
    ['302 0s', []],
    ['302 0s max-age=60', FOUR],
  ])('which proxies cache %s', (response, expected) => {
    expect(FOUR.filter((params) => count(params, `0: ${response}`, '0: 1; 0.5: 1') === 1)).toEqual(expected);
  });

  test('only nginx ignores Age', () => {
    expect(FOUR.map((params) => count(params, '0: 200 0s max-age=6 age=4', '0: 1; 3.1: 1'))).toEqual([
      2, 1, 2, 2,
    ]);
  });

  test.each([
    [NGINX, '7.9', '8.1'],
    [`${VARNISH}, staleWhileRevalidate: 0s`, '4.9', '5.0'],
  ])('two tiers, %s, show content with max-age=4 until %s s', (params, last, next) => {
    const seen = responsesOf(
      `${params} > ${params}`,
      '0: 200 0s max-age=4',
      `0: 1^; 3.9: 1; ${last}: 1; ${next}: 1`,
    );
    expect(seen.slice(2)).toEqual([`v0.0@${last}`, `v${next}@${next}`]);
  });
});
