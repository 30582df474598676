/** Records and resolvers, compared with measurements of gdnsd 3.8.1, unbound 1.17.1 and dnsmasq 2.90. */
import { expect, test } from 'vitest';
import { distinct } from '../../sim/places/support.js';
import type { Settings } from '../../support/small-scenario.js';
import { dig, expectNear, GONE_FOR_7S, moveAt, seeds, TOLERANCE } from './support.js';

const TTL_10S = { 'nodes.www.params.ttl': '10s' };
const SERVE_EXPIRED = { ...TTL_10S, 'nodes.unbound.params.serveExpired': 'true' };

/** The seconds from a change of the record until `name` gives the new address. */
const delay = (name: string, set: Settings, seed: string, at = 40) =>
  dig(name, { duration: `${at + 65}s`, faults: `[${moveAt(at)}]`, ...set }, seed).find(
    ({ group }) => group === 'new',
  )!.at - at;

function expectSpread(delays: readonly number[], least: number, most: number): void {
  const third = (most - least) / 3;
  expect(Math.min(...delays)).toBeGreaterThanOrEqual(least - TOLERANCE);
  expect(Math.max(...delays)).toBeLessThanOrEqual(most + TOLERANCE);
  expect(distinct(delays.map((each) => Math.min(2, Math.floor((each - least) / third))))).toEqual([0, 1, 2]);
}

test.each([
  ['unbound', 10.1],
  ['dnsmasq', 11.1],
])('the TTLs of caches do not add up: %s has a change after 0 to %d s', (name, most) => {
  expectSpread(
    seeds(20).map((_, i) => delay(name, TTL_10S, '1', 20 + 0.55 * i)),
    0,
    most,
  );
});

test('the first answer of a resolver has a uniformly distributed age', () => {
  const set = { duration: '2s', 'nodes.www.params.ttl': '400s' };
  const quarters = seeds(100).map((seed) => Math.floor(dig('unbound', set, seed)[0]!.ttl / 100.25));
  for (const quarter of [0, 1, 2, 3]) {
    const count = quarters.filter((each) => each === quarter).length;
    expect(Math.abs(count - 25)).toBeLessThan(3 * Math.sqrt(100 * 0.25 * 0.75));
  }
});

test.each(['unbound', 'dnsmasq'])('%s fails for 21 s when a record is gone for 7 s', (name) => {
  expectNear(dig(name, { faults: GONE_FOR_7S }).filter(({ group }) => group === undefined).length, 21);
});

test('serveExpired gives the old address once more, with a TTL of 30 s', () => {
  const answers = dig('unbound', { ...SERVE_EXPIRED, faults: `[${moveAt(40)}]` });
  expect(answers.findLast(({ group }) => group === 'old')!.ttl).toBe(30);
  expect(delay('unbound', SERVE_EXPIRED, '1') - delay('unbound', TTL_10S, '1')).toBeCloseTo(1);
});

// The 20 measured delays, from 30 to 58 s, are samples of a phase in the second cache's round of 30 s.
test('a cache behind serveExpired is always one round behind', () => {
  expectSpread(
    seeds(20).map((_, i) => delay('dnsmasq', SERVE_EXPIRED, '1', 40 + 1.5 * i)),
    30,
    60,
  );
});

test('with serveExpired, no query fails while the server is silent for 300 s', () => {
  const silence = { duration: '320s', faults: '[{ at: 5s, for: 300s, pause: www }]' };
  const groups = (set: Settings) =>
    distinct(dig('unbound', { ...silence, ...set }).map(({ group }) => group));
  expect(groups(SERVE_EXPIRED)).toEqual(['old']);
  expect(groups(TTL_10S)).toEqual(['old', undefined]);
});

// unbound's first timeout was fitted to the first two rows. The cached answer is assumed to expire as the silence begins.
test.each([
  ['unbound@1.17', 20, 2],
  ['unbound@1.17', 60, 22],
  ['unbound@1.17', 300, 595],
  ['none', 300, 0],
])(
  'with like: %s and a server that was silent for %d s, answers return after %d s',
  (like, silence, measured) => {
    const answers = dig('unbound', {
      duration: `${silence + measured + 15}s`,
      'nodes.www.params.ttl': '1ms',
      'nodes.unbound.params.like': like,
      faults: `[{ at: 5s, for: ${silence}s, pause: www }]`,
    });
    expectNear(answers.find(({ at, group }) => at > 6 && group !== undefined)!.at - 5 - silence, measured);
  },
);

const GDNSD = { 'nodes.www.params': '{ upstream: [old, new], like: gdnsd@3.8, ttl: 60s }' };

// The measured 96 s and 196 s include 6 s until the first check, which is a phase between 0 and 10 s.
test('gdnsd fails over at the 10th bad check and back at the 20th good one, and shortens the TTL before', () => {
  const answers = dig('www', { ...GDNSD, duration: '360s', faults: '[{ at: 10s, for: 140s, crash: old }]' });
  const over = answers.find(({ group }) => group === 'new')!;
  const back = answers.find(({ at, group }) => at > over.at && group === 'old')!;
  const phase = over.at - 10 - 90;
  expect(phase).toBeGreaterThanOrEqual(0);
  expect(phase).toBeLessThanOrEqual(11);
  expectNear(back.at - 150 - phase, 190);
  const ttlAfter = (checks: number) => answers.find(({ at }) => at > 10 + phase + 10 * checks - 5)!.ttl;
  expect([1, 4, 5, 6, 7, 9, 10].map(ttlAfter)).toEqual([60, 60, 50, 40, 30, 30, 60]);
});

test('gdnsd names the primary if both addresses are down', () => {
  const faults = '[{ at: 0s, crash: old }, { at: 30s, crash: new }]';
  const answers = dig('www', { ...GDNSD, duration: '150s', faults });
  expect([answers[110]!.group, answers.at(-1)!.group]).toEqual(['new', 'old']);
});
