/** Compares `like: nginx@1.22` with measurements of nginx 1.22.1 on loopback. */
import { describe, expect, test } from 'vitest';
import {
  atOnce,
  balance,
  countOf,
  every,
  expectShare,
  expectWithin,
  keys,
  overlapping,
  type Sent,
  type Setup,
} from './rig.js';

const nginx = (params: string, requests: readonly Sent[], setup?: Setup) =>
  balance(`like: nginx@1.22, ${params}`, requests, setup);

describe('server selection', () => {
  test.each([
    [[5, 1, 1], 'aabacaaaabacaaaabacaa'],
    [[3, 2, 1], 'abacba'],
    [[4, 3], 'abababa'],
    [[5, 5, 1], 'ababcababab'],
  ])('smooth round robin with weights %j', (weights, order) => {
    expect(nginx(`weights: [${weights}]`, every(0.1, order.length), { servers: weights.length }).order).toBe(
      order,
    );
  });

  test('least_conn breaks ties by round robin', () => {
    expect(nginx('weights: [5, 1, 1], balance: least-connections', every(0.1, 7)).order).toBe('aabacaa');
  });

  test('random two gives the heavy server 24 % when idle and 70 % under load; random gives it 71 %', () => {
    const heavy = (how: string, inFlight: number) =>
      nginx(`weights: [5, 1, 1], balance: ${how}`, overlapping(inFlight, 600)).share('a');
    for (const [inFlight, share] of [
      [1, 0.237],
      [3, 0.435],
      [7, 0.678],
      [42, 0.698],
    ] as const)
      expectShare(heavy('power-of-d', inFlight), share, 600);
    expectShare(heavy('random', 1), 0.71, 600);
  });

  test('each worker starts at the first server, unless they share a zone', () => {
    expect(nginx('', every(0.1, 20), { servers: 10, workers: 8 }).order).toBe('aaaaaaaabbbbbbbbcccc');
    expect(nginx('', every(0.1, 10), { servers: 10 }).order).toBe('abcdefghij');
  });

  test('ip_hash sends a whole network to one server', () => {
    const clients = atOnce(30).map((sent, client) => ({ ...sent, client }));
    expect(new Set(nginx('balance: ip-hash', clients).order).size).toBe(1);
    expect(new Set(balance('balance: ip-hash', clients).order).size).toBe(3);
  });

  test('hash moves only the keys of a dead server, each to a fixed other one', () => {
    const { order } = nginx('balance: hash', [...keys(60), ...keys(60, 2), ...keys(60, 3).reverse()], {
      faults: ['at: 1s, crash: s/2'],
    });
    expect(order.slice(0, 60)).toContain('b');
    expect(order.slice(60, 120)).toMatch(new RegExp(order.slice(0, 60).replaceAll('b', '[ac]')));
    expect([...order.slice(120)].reverse().join('')).toBe(order.slice(60, 120));
  });

  test('max_conns has no queue', () => {
    const { times, order } = nginx('maxConnections: 2', atOnce(12, { takes: 1 }), { servers: 2 });
    expect(order).toBe('abab!!!!!!!!');
    expect(times.slice(4)).toEqual(new Array(8).fill(0));
  });

  test('all backups replace a full server, and replace a dead server for 11 s', () => {
    const setup = { servers: 1, spare: 2 };
    expect(
      nginx('backup: spare, maxConnections: 1', [{ at: 0.1, takes: 9 }, ...every(1, 3)], setup).order,
    ).toBe('abcb');
    expect(
      nginx('backup: spare', every(1, 13), { ...setup, faults: ['at: 0s, for: 1s, crash: s'] }).order,
    ).toBe('bcbcbcbcbcbaa');
  });
});

describe('failures', () => {
  // These tests use timeouts because refused connections do not appear in the paths. nginx treats both alike.
  const hangs = (letters: string): Setup => ({ behave: (server) => letters.includes(server) && 'hang' });

  test('a dead server is tried every 14 s, and no client notices', () => {
    const { seen, order } = nginx('timeout: 1ms', every(1, 35), hangs('b'));
    expect(seen.flatMap(({ path }, i) => (path.includes('b') ? [`${i + 1} ${path}`] : []))).toEqual([
      '2 bc',
      '16 ba',
      '30 ba',
    ]);
    expect(order).not.toContain('!');
  });

  test('with all servers dead, one request tries all three, and none is tried for the next 10 to 11 s', () => {
    const { seen } = nginx('timeout: 1ms', every(1, 13), hangs('abc'));
    expect(seen.map(({ path }) => path.length - 1).join('')).toBe('3000000000030');
    expect(seen[1]).toMatchObject({ took: 0, status: 'failed' });
  });

  test.each([
    [1, 50, 3],
    [2, 50, 6],
    [2, 300, 10],
  ])(
    'max_fails counts in each of %i workers: of %i requests, %i reach the server',
    (workers, count, reached) => {
      const { order } = nginx('maxFails: 3, retryErrors: true', every(0.1, count), {
        workers,
        behave: (server) => server === 'b' && 'error',
      });
      expect([countOf('b', order), countOf('!', order)]).toEqual([reached, 0]);
    },
  );

  test('one hanging GET marks all servers as failed', () => {
    const { seen } = nginx('timeout: 1s', [{ at: 0.1, takes: Infinity }, ...every(0.1, 100, { at: 3.2 })]);
    expect(seen[0]).toMatchObject({ path: 'abc!', took: 3, status: 'unknown' });
    expectWithin(seen.find(({ status }) => status === 'ok')!.at - 0.1, 11.8, 12);
  });

  test('a hanging server gets one trial every 6 s, whatever the load', () => {
    const { seen, order } = nginx('timeout: 2s, failTimeout: 3s', every(0.05, 400), hangs('b'));
    expect(
      seen.filter(({ path, at }) => at > 3 && path.includes('b')).map(({ at }) => Math.floor(at)),
    ).toEqual([8, 14, 20]);
    expect(order).not.toContain('!');
  });

  test('failures add up although requests succeed between them', () => {
    const shareAfter = (gap: number) => {
      const failures = [1, 1 + gap, 1 + 2 * gap];
      const behave: Setup['behave'] = (server, now) =>
        server === 'a' && now >= failures[0]! && failures.shift()! > 0 && 'error';
      return nginx('maxFails: 3, failTimeout: 3s, retryErrors: true', every(0.1, 150), { behave }).share(
        'a',
        1.5 + 2 * gap,
        4 + 2 * gap,
      );
    };
    expect(shareAfter(2.5)).toBe(0);
    expect(shareAfter(5)).toBeGreaterThan(0.25);
  });

  test('a single server is never disabled', () => {
    expect(nginx('', every(1, 3), { servers: 1, faults: ['at: 0s, for: 2s, crash: s'] }).paths).toBe('! ! a');
  });

  test('an error counts as a failure only if it is retried', () => {
    expect(nginx('retryErrors: true', every(0.1, 4), { behave: () => 'error' }).paths).toBe('abc! c! ! !');
    const setup: Setup = { behave: (server) => server === 'a' && 'error' };
    expect(nginx('', every(0.1, 7), setup).paths).toBe('a! b c a! b c a!');
    expect(() => nginx('retryErrors: true, attempts: 1', every(0.1, 7), setup)).toThrow('has no effect');
  });

  test.each([
    ['get', 'ab'],
    ['put', 'ab'],
    ['delete', 'ab'],
    ['post', 'a!'],
    ['patch', 'a!'],
  ])(
    'a reused connection that closes during a %s gives the path %s, and marks the server as failed',
    (f, path) => {
      const requests = [...every(0.1, 2), { at: 1, takes: 0.2, f }, ...every(1, 4, { at: 2 })];
      expect(
        nginx('connections: keep-alive', requests, { servers: 2, faults: ['at: 1.1s, for: 1ms, crash: s/1'] })
          .paths,
      ).toBe(`a b ${path} b b b b`);
    },
  );

  test('a POST is retried on the next server if the connection is refused', () => {
    expect(nginx('', [{ at: 1, f: 'post' }], { faults: ['at: 0s, crash: s/1'] }).paths).toBe('b');
  });
});
