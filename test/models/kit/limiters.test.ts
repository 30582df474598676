/** Tests each rate limiter against hand-calculated examples. Times are in ms. */
import { expect, test } from 'vitest';
import { ALGORITHMS, type Algorithm, createLimiter, type Quota } from '../../../models/kit/limiters.js';

const MS = 1e6;
const period = 1000 * MS;

/** Replays a script. `0 5! 7+3` means requests at 0, 5 and 7 ms; the second is rejected and the third is delayed by 3 ms. */
function replay(algorithm: Algorithm, quota: Omit<Quota, 'period'> & Partial<Quota>, script: string): void {
  const limiter = createLimiter(algorithm, { period, ...quota });
  const seen = script.split(' ').map((word) => {
    const at = Number.parseFloat(word);
    const { allowed, delay } = limiter('key', at * MS);
    return `${at}${allowed ? '' : '!'}${delay > 0 ? `+${delay / MS}` : ''}`;
  });
  expect(seen.join(' ')).toBe(script);
}

test('a token bucket starts full, keeps fractions, and saves no more than its size', () => {
  replay('token-bucket', { limit: 10, burst: 2 }, '0 0 0! 99! 150 199! 200 9000 9000 9000!');
  replay('token-bucket', { limit: 3 }, '0 0 0 0! 333! 1000 1000 1000 1000!');
});

test('a leaky bucket spaces requests evenly', () =>
  replay('leaky-bucket', { limit: 10, burst: 2 }, '0 0+100 0+200 0! 99! 130+170 900'));

test('a fixed window lets twice the limit pass around its end', () =>
  replay('fixed-window', { limit: 2 }, '998 999 999! 1000 1001 1999! 2000'));

test('a sliding log counts a request for exactly one period', () => {
  replay('sliding-log', { limit: 2 }, '998 999 1000! 1997! 1998 1998! 1999');
  replay('sliding-log', { limit: 1, countRefused: true }, '0 900! 1800! 2800');
});

test('a sliding counter weighs the last window: 42 × 45/60 + 18 = 49.5 of 50 (Cloudflare)', () =>
  replay('sliding-counter', { limit: 50, period: 60 * MS }, `${'30 '.repeat(42)}${'75 '.repeat(18)}75! 76`));

test('GCRA reports limit, remaining, reset and retry after', () => {
  // The first row is the example in the README of redis-cell.
  const limiter = createLimiter('gcra', { limit: 30, period: 60 * period, burst: 15 });
  for (const [at, cost, allowed, remaining, reset, retry] of [
    [0, 1, true, 15, 2000, 0],
    [0, 17, false, 15, 2000, Infinity],
    [0, 15, true, 0, 32_000, 0],
    [500, 1, false, 0, 31_500, 1500],
    [5000, 0, true, 2, 27_000, 0],
    [5000, 4, false, 2, 27_000, 3000],
    [99_000, 1, true, 15, 2000, 0],
  ] as const)
    expect(limiter(1, at * MS, cost)).toMatchObject({
      allowed,
      limit: 16,
      remaining,
      reset: reset * MS,
      retryAfter: retry * MS,
    });
});

test('nginx rounds 1r/m down to 0.016 requests per second', () =>
  replay('limit-req', { limit: 1, period: 60 * period }, '0 60000! 62400! 62500'));

test('nginx 1.22.1, recorded with rate=100r/m burst=3 nodelay', () =>
  replay(
    'limit-req',
    { limit: 100, period: 60 * period, burst: 3, delay: 3 },
    '0 427 814 946 1338 1739 2011 2338! 2719 2932! 3066 3402! 3448! 3454! 3632 3843! 4231 4488! 4559! 4632! 4935',
  ));

test('HAProxy 2.6.12, recorded with http_req_rate(1s)', () => {
  const limiter = createLimiter('stick-table', { limit: 99, period });
  const times =
    '0 236 344 408 476 592 668 708 728 876 910 1004 1010 1096 1157 1248 1391 1463 1616 1698 1724 1826';
  const rates = times.split(' ').map((at) => 99 - limiter(1, Number(at) * MS).remaining);
  expect(rates.join(' ')).toBe('1 2 3 4 5 6 7 8 9 10 11 11 12 12 13 13 12 12 12 12 13 12');
});

test('the rate of HAProxy fades during the period after 100 requests', () => {
  const limiter = createLimiter('stick-table', { limit: 100, period: 10 * period });
  limiter(1, 3 * period, 100);
  const rates = [5, 9, 10.5, 11, 13, 15, 17, 19, 21].map(
    (s) => 100 - limiter(1, (3 + s) * period, 0).remaining,
  );
  // Measured with a spread of 1; 49 at 15 s.
  expect(rates).toEqual([100, 100, 95, 90, 70, 50, 30, 10, 0]);
});

test.each(ALGORITHMS)('%s reports remaining, reset and retry after correctly', (algorithm) => {
  const times = Array.from({ length: 60 }, (_, i) => (i * 83 + ((i * i) % 71)) * MS);
  let refusals = 0;
  for (const countRefused of [false, true])
    for (const [n, now] of times.entries()) {
      const limiter = createLimiter(algorithm, { limit: 5, period, burst: 3, countRefused });
      // Keys of each kind get the same requests, and then one probe each.
      const [decision] = [0, 5000, '0', -1, 0.5].map(
        (key) => times.slice(0, n + 1).map((at) => limiter(key, at))[n],
      );
      const { allowed, limit, remaining, reset, retryAfter } = decision!;
      if (remaining > 0) expect(limiter(0, now, remaining).allowed).toBe(true);
      expect(limiter(5000, now, remaining + 1).allowed).toBe(false);
      expect(limiter('0', now + reset, limit).allowed).toBe(true);
      if (allowed) continue;
      refusals++;
      expect(limiter(-1, now + retryAfter - 1).allowed).toBe(false);
      expect(limiter(0.5, now + retryAfter).allowed).toBe(true);
    }
  expect(refusals).toBeGreaterThan(20);
});
