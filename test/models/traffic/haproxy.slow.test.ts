/** Compares `like: haproxy@2.6` with measurements of HAProxy 2.6.12 on loopback. */
import { describe, expect, test } from 'vitest';
import {
  atOnce,
  balance,
  command,
  countOf,
  every,
  expectShare,
  expectWithin,
  keys,
  overlapping,
  type Sent,
  type Setup,
} from './rig.js';

const haproxy = (params: string, requests: readonly Sent[], setup?: Setup) =>
  balance(`like: haproxy@2.6, ${params}`, requests, setup);
const TWO = { servers: 2 };

describe('server selection', () => {
  test.each([
    ['round-robin', '5, 1, 1', 'aaabaacaaabaac'],
    ['static-round-robin', '5, 1, 1', 'aaabaacaaabaac'],
    ['round-robin', '3, 2, 1', 'abacab'],
    ['static-round-robin', '3, 2, 1', 'aababc'],
    ['least-connections', '5, 1, 1', 'abcabcabc'],
  ])('%s with weights %s', (how, weights, order) => {
    expect(haproxy(`balance: ${how}, weights: [${weights}]`, every(0.1, order.length)).order).toBe(order);
  });

  test.each([
    [3, 0.33],
    [7, 0.71],
    [21, 0.71],
    [42, 0.71],
  ])('leastconn follows weights only under load: %i concurrent requests', (inFlight, share) => {
    expect(
      haproxy('balance: least-connections, weights: [5, 1, 1]', overlapping(inFlight, 84)).share('a'),
    ).toBeCloseTo(share, 2);
  });

  test('leastconn lets a new server catch up', () => {
    const faults = [command(0, 'disable', 3), command(1, 'enable', 3)];
    const { order } = haproxy(
      'balance: least-connections, weights: [5, 1, 1]',
      [...atOnce(24, { takes: 9 }), ...atOnce(8, { at: 2, takes: 9 })],
      { faults },
    );
    expect(order.slice(24)).toBe('ccccaaaa');
  });

  test.each([
    ['', 0.237],
    ['choices: 1', 0.503],
    ['choices: 3', 0.118],
  ])('random draws with replacement: %s', (choices, expected) => {
    const { order, share } = haproxy(
      `balance: random, weights: [100, 100], ${choices}`,
      [{ at: 0.1, takes: 20 }, ...every(0.01, 600)],
      TWO,
    );
    expectShare(share(order[0]!), expected, 600);
  });

  test('random follows weights', () => {
    expectShare(haproxy('balance: random, weights: [150, 50]', every(0.01, 600), TWO).share('a'), 0.745, 600);
  });

  test('when one of ten servers leaves, consistent hashing moves only its keys, and map-based hashing moves nearly all', () => {
    const moved = (how: string, leaver = 4) => {
      const faults = [command(1, 'disable', leaver), command(3, 'enable', leaver)];
      const { order } = haproxy(`balance: ${how}`, [...keys(600), ...keys(600, 2), ...keys(600, 4)], {
        servers: 10,
        faults,
      });
      expect(order.slice(1200)).toBe(order.slice(0, 600));
      return [...order.slice(0, 600)].filter((server, key) => server !== order[600 + key]).join('');
    };
    // The share of one server depends on the ring, so this takes the mean of five departures, as the measurement did.
    const consistent = [1, 2, 3, 4, 5].map((leaver) => moved('consistent-hash', leaver));
    expect(consistent.join(' ')).toMatch(/^a+ b+ c+ d+ e+$/);
    expectWithin(consistent.join('').length / (5 * 600), 0.07, 0.138);
    expectShare(moved('hash').length / 600, 0.915, 600);
  });

  // The model uses a different hash function, so each key was chosen to reach the servers in the measured order.
  test.each([
    [150, [1, 1, 1, 1, 1], 'dabcdbacdabdabdbacdabdabdbacda', 488],
    [125, [1, 2, 3, 1], 'bacbcccbbcacbcbcacbcbaccbbcacb', 10],
  ])('a hot key spills along the ring beyond %i percent', (bound, weights, order, key) => {
    const params = `balance: consistent-hash, weights: [${weights}]`;
    const servers = weights.length;
    expect(haproxy(`${params}, loadBound: ${bound}`, atOnce(30, { key, takes: 1 }), { servers }).order).toBe(
      order,
    );
    expect(haproxy(`${params}, loadBound: ${bound}`, every(0.1, 4, { key }), { servers }).order).toBe(
      order[0]!.repeat(4),
    );
  });

  test('only the first backup is used, unless all are enabled', () => {
    const setup = { servers: 1, spare: 2, faults: [command(0, 'disable', 1)] };
    expect(haproxy('backup: spare', every(1, 4), setup).order).toBe('bbbb');
    expect(haproxy('backup: spare, backups: all', every(1, 4), setup).order).toBe('bcbc');
  });
});

describe('queues', () => {
  test('one queue in order of arrival, with the connect timeout; maxqueue does not bound it', () => {
    const { times, order } = haproxy('maxConnections: 2, queueLimit: 1', atOnce(24, { takes: 2 }));
    expect(times.join('')).toBe('222222444444666666555555');
    expect(order).toMatch(/^[abc]{18}!{6}$/);
  });

  test('a hash waits for its own server, up to maxqueue', () => {
    expect(haproxy('balance: hash, maxConnections: 1, queueLimit: 1', atOnce(4, { takes: 1 })).times).toEqual(
      [1, 2, 0, 0],
    );
  });

  test.each([
    ['random', 0.25],
    ['random, choices: 1', 0.5],
    ['round-robin', 0],
    ['least-connections', 0],
  ])('the fraction of requests that queue although a server is idle: %s', (how, share) => {
    const { times } = haproxy(
      `maxConnections: 1, weights: [100, 100], balance: ${how}`,
      [{ at: 0.1, takes: 20 }, ...every(0.01, 400)],
      TWO,
    );
    expectShare(times.slice(1).filter((took) => took! > 0).length / 400, share, 400);
  });

  test.each([
    [false, 12],
    [true, 2],
  ])('abandoned requests with abortonclose %s: %i reach the server', (abort, reached) => {
    const leaving = atOnce(10, { takes: 0.05, policy: { timeout: 1e8, cancel: 'on-answer' } });
    const { order } = haproxy(
      `maxConnections: 1, ${abort ? 'abortOnClose: true' : ''}`,
      [{ at: 0.4, takes: 0.4 }, ...leaving, { at: 0.7 }],
      { servers: 1 },
    );
    expect(countOf('a', order)).toBe(reached);
  });

  test('a priority class beats the order of arrival, and an offset shifts it', () => {
    const served = (params: string, priorities: readonly number[]) => {
      const waiting = priorities.map((priority, i) => ({ at: 0.5 + i / 100, takes: 0.2, priority }));
      const { times } = haproxy(`maxConnections: 1, ${params}`, [{ at: 0.1, takes: 1 }, ...waiting], {
        servers: 1,
      });
      return [...priorities.keys()].sort((a, b) => times[a + 1]! - times[b + 1]!);
    };
    expect(served('', [0, 0, -5, 5, -5, 0, 10, -10])).toEqual([7, 2, 4, 0, 1, 5, 3, 6]);
    expect(served('priorityOffset: 1ms', [0, 0, 0, -15])).toEqual([0, 1, 3, 2]);
  });

  test('the frontend maxconn delays requests but rejects none', () => {
    expect(haproxy('maxRequests: 2', atOnce(8, { takes: 0.3 })).times).toEqual([
      0.3, 0.3, 0.6, 0.6, 0.9, 0.9, 1.2, 1.2,
    ]);
  });

  test('requests that wait for a dying server move only with redispatch', () => {
    const outcome = (redispatch: boolean) =>
      haproxy(
        `balancePer: cookie, maxConnections: 1, check: connect, checkInterval: 200ms, fall: 2, redispatch: ${redispatch}`,
        [{ at: 0.1 }, ...atOnce(4, { takes: 0.5 })],
        { ...TWO, faults: ['at: 0.55s, crash: s/1'] },
      );
    expect(outcome(true).paths).toBe('a a! b b b');
    expect(outcome(false)).toMatchObject({ paths: 'a a! ! ! !', times: [0, 0.05, 3.05, 6.05, 5] });
  });

  test.each([
    ['round-robin', 0],
    ['static-round-robin', 0],
    ['first', 0],
    ['least-connections', 1],
    ['random', 1],
  ])('whether queued requests delay the failover to the backup: %s', (how, share) => {
    const params = `balance: ${how}, backup: spare, maxConnections: 5, check: connect, redispatch: true`;
    const seen = haproxy(params, [...every(0.1, 200), { at: 30 }], {
      servers: 1,
      faults: ['at: 1s, crash: s'],
    });
    expect([seen.share('b', 10, 25), seen.share('b', 25)]).toEqual([share, 1]);
  });
});

describe('retries', () => {
  test.each([
    ['redispatch: true', 3, 'crash: s/2', 'c', 0],
    ['redispatch: true, balance: least-connections', 3, 'crash: s/2', 'c', 0],
    ['', 3, 'crash: s/2', '!', 3],
    ['redispatch: true', 3, 'crash: s', '!', 0],
    ['redispatch: true', 1, 'crash: s', '!', 3],
    ['redispatch: true, backup: spare', 1, 'crash: s', '!', 3],
    ['redispatch: true', 3, 'partition: isolate(s/2)', 'c', 5],
    ['redispatch: true, balancePer: cookie', 3, 'crash: s/1', 'b', 2],
    ['redispatch: true, timeout: 1s', 3, 'pause: s/2', '!', 1],
  ])('%s, %i servers, %s: %s after %i s', (params, servers, fault, path, took) => {
    expect(haproxy(params, every(1, 2), { servers, faults: [`at: 1s, ${fault}`] }).seen[1]).toMatchObject({
      path,
      took,
    });
  });

  test.each([
    ['hash', 'failed'],
    ['consistent-hash', 'ok'],
  ])('with redispatch and %s, the keys of a dead server end %s after 2 s', (how, status) => {
    const { seen } = haproxy(`redispatch: true, balance: ${how}`, keys(20), {
      faults: ['at: 0s, crash: s/2'],
    });
    expect(new Set(seen.map((each) => `${each.status} ${each.took}`))).toEqual(
      new Set(['ok 0', `${status} 2`]),
    );
  });

  test('a request that was sent is retried only with retry-on, and then also a POST', () => {
    const reset = (params: string, f: string) =>
      haproxy(`redispatch: true, ${params}`, [{ at: 0.5, takes: 1, f }, ...every(1, 2, { at: 3 })], {
        ...TWO,
        faults: ['at: 1s, for: 1ms, crash: s/1'],
      }).paths;
    expect(reset('', 'get')).toBe('a! b a');
    expect(reset('retryResets: true', 'post')).toBe('ab a b');
  });

  test.each([
    ['', /^aaaa!/],
    ['redispatch: true', /^abca!/],
    ['redispatch: true, balance: consistent-hash', /^(.)\1\1(?!\1).!/],
  ])('errors are retried without a pause: %s', (params, path) => {
    const { paths, times } = haproxy(`retryErrors: true, ${params}`, atOnce(1), { behave: () => 'error' });
    expect(paths).toMatch(path);
    expect(times).toEqual([0]);
  });
});

describe('health', () => {
  test.each(['connect', 'request'])('checks by %s: down after 4 to 6 s, up after 2 to 4 s', (check) => {
    const { rotation } = haproxy(`check: ${check}`, atOnce(1), {
      servers: 10,
      faults: ['at: 5.1s, for: 10s, crash: s'],
    });
    expect(rotation.length).toBe(20);
    for (const [at] of rotation.slice(0, 10)) expectWithin(at - 5.1, 4, 6);
    for (const [at] of rotation.slice(10)) expectWithin(at - 15.1, 2, 4);
  });

  test('checks are spread over the interval, and a failed first check marks a server down immediately', () => {
    const { checks, rotation } = haproxy('check: request', atOnce(1), { faults: ['at: 0s, crash: s/2'] });
    expect(checks.slice(0, 3)).toEqual(['a 0.0', 'c 1.3', 'a 2.0']);
    expect(rotation).toEqual([[0.67, 2]]);
  });

  test('error-limit 5: five errors reach clients, and checks bring the server back', () => {
    const { order, rotation } = haproxy(
      'maxFails: 5, check: connect, checkInterval: 1s',
      every(0.01, 60, { at: 1.3 }),
      { behave: (server) => server === 'a' && 'error' },
    );
    expect(countOf('!', order)).toBe(5);
    expectWithin(rotation[1]![0] - rotation[0]![0], 1.4, 1.8);
  });

  const returning = { ...TWO, faults: [command(0, 'disable', 2), command(1, 'enable', 2)] };

  test('the traffic share of a server ramps up during slowstart', () => {
    const { share } = haproxy('slowStart: 10s', every(0.002, 5750), returning);
    for (const [second, least, most] of [
      [1, 8, 11],
      [3, 20, 24],
      [5, 32, 36],
      [8, 43, 45],
      [10, 50, 50],
    ] as const)
      expectWithin(Math.round(100 * share('b', 1 + second, 2 + second)), least, most);
  });

  test.each([
    [5, 3],
    [10, 2.2],
    [20, 1.3],
    [50, 0.7],
  ])('slowstart at %i requests a second: the first one after %f s', (rate, after) => {
    const { seen } = haproxy(
      'slowStart: 10s',
      every(1 / rate, 6 * rate, { at: 1.001 + 1 / rate }),
      returning,
    );
    // The measurement has one decimal, and the phase of its requests is unknown.
    const margin = 0.05 + 1 / rate;
    expectWithin(seen.find(({ path }) => path === 'b')!.at - 1, after - margin, after + margin);
  });

  test('slowstart also lowers maxconn', () => {
    const { times } = haproxy('slowStart: 10s, maxConnections: 20', atOnce(10, { at: 5.1, takes: 0.1 }), {
      servers: 1,
      faults: [command(0, 'disable', 1), command(1, 'enable', 1)],
    });
    expect(times.filter((took) => took === 0.1).length).toBe(8);
  });

  test.each([
    [command(1, 'drain', 1), 'abcbcaaaa'],
    ['at: 1s, request: lb, f: set-weight, value: { s/1: 0 }', 'abcbcaaaa'],
    [command(1, 'disable', 1), 'abcbcbbbb'],
  ])('routing of new clients and of a client with a cookie after %s', (fault, order) => {
    const others = [1, 2, 3, 4].map((client) => ({ at: 1 + client, client }));
    expect(
      haproxy('balancePer: cookie', [{ at: 0.5 }, ...others, ...every(1, 4, { at: 6 })], { faults: [fault] })
        .order,
    ).toBe(order);
  });

  test.each([
    [50, 0.33],
    [10, 0.09],
    [1, 0.01],
  ])('a weight of %i percent', (percent, share) => {
    const faults = [`at: 0s, request: lb, f: set-weight, value: { s/1: ${percent}% }`];
    expect(haproxy('weights: [100, 100]', every(0.01, 330), { ...TWO, faults }).share('a')).toBeCloseTo(
      share,
      2,
    );
  });
});
