/** The load balancer without `like`: algorithms, levels, connections, health, queues and retries. */
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../src/host/builtin.js';
import { printScenario } from '../../../src/scenario/print.js';
import { models } from '../../support/small-scenario.js';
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
  type Setup,
} from './rig.js';

const S = 1e9;
const only = (letters: string, how: 'error' | 'hang' | 'no'): Setup => ({
  behave: (server) => letters.includes(server) && how,
});

describe('server selection', () => {
  test('round robin, with weights by server or by group', () => {
    expect(balance('', every(1, 6)).order).toBe('abcabc');
    expect(balance('weights: [3, 2, 1]', every(1, 12)).order).toBe('aababcaababc');
    expect(balance('upstream: [s, spare], weights: [1, 2]', every(1, 5)).order).toBe('dabcd');
    expect(balance('weights: [5], balance: smooth-weighted', every(1, 7)).order).toBe('aabacaa');
  });

  test('first fills one server after the other', () => {
    expect(balance('balance: first, maxConnections: 2', atOnce(5, { takes: 1 })).order).toBe('aabbc');
  });

  test.each(['random', 'power-of-d', 'hash'])('%s follows the weights', (how) => {
    const requests = every(0.01, 400).map((sent, key) => ({ ...sent, key }));
    expectShare(balance(`balance: ${how}, weights: [5, 1, 1]`, requests).share('a'), 5 / 7, 400);
  });

  test('two choices are different servers, so the busiest never wins', () => {
    const { order } = balance('balance: power-of-d', [{ at: 0.1, takes: 9 }, ...every(0.01, 100)]);
    expect(countOf(order[0]!, order)).toBe(1);
  });

  test('peak EWMA avoids a server after one slow response, and returns when that has decayed', () => {
    const behave: Setup['behave'] = (server, now) =>
      server === 'b' ? 0.002 : Math.abs(now - 2) < 0.06 ? 0.04 : 0.001;
    const { share } = balance('balance: peak-ewma, decay: 2s', every(0.1, 120), { servers: 2, behave });
    // The 40 ms sample decays to 2 ms in 2 s × ln 20 = 6 s.
    expect(share('a', 0.7, 1.8)).toBe(1);
    expect(share('a', 2.15, 8)).toBe(0);
    expect(share('a', 8, 9)).toBeGreaterThan(0);
  });

  test('peak EWMA weights latency by load', () => {
    const { order } = balance('balance: peak-ewma', [...every(0.1, 2), ...atOnce(12, { at: 1 })], {
      servers: 2,
      behave: (server) => (server === 'a' ? 0.01 : 0.03),
    });
    expect(countOf('a', order.slice(2))).toBe(9);
  });

  const all = models.get('traffic/load-balancer')!.params.balance.options as string[];
  test.each(all)('%s skips an unavailable server, and rejects requests if all are unavailable', (how) => {
    for (const like of ['none', 'nginx@1.22', 'haproxy@2.6', 'nginx@1.30', 'haproxy@3.5']) {
      const faults = [
        command(0, 'drain', 1),
        'at: 1s, request: lb, f: disable-server, nodes: s',
        command(3, 'enable', 1),
      ];
      expect(
        balance(`like: ${like}, balance: ${how}`, [...keys(9), { at: 2 }, { at: 4 }], { faults }).order,
      ).toMatch(/^[bc]{9}!a$/);
    }
  });
});

describe('priority and locality', () => {
  test('local servers come first, and others take over', () => {
    expect(
      balance('local: spare, attempts: 2', every(1, 5), { faults: ['at: 2s, crash: spare'] }).order,
    ).toBe('ddabc');
  });

  test('a priority level spills over in proportion to its missing servers', () => {
    const setup = { servers: 4, faults: [command(0, 'disable', 1), command(0, 'disable', 2)] };
    expect(balance('backup: spare', every(0.01, 50), setup).share('e')).toBe(0);
    expectShare(
      balance('backup: spare, spillBelow: 80%', every(0.01, 600), setup).share('e'),
      1 - 0.5 / 0.8,
      600,
    );
  });

  test('a backup takes over the queue', () => {
    const setup = { servers: 1, faults: [command(1, 'disable', 1)] };
    expect(balance('backup: spare, maxConnections: 1', atOnce(2, { takes: 2 }), setup)).toMatchObject({
      order: 'ab',
      times: [2, 2.5],
    });
  });
});

describe('connections', () => {
  test('a client stays with its server until its connection ends', () => {
    const order = (params: string, ...faults: string[]) =>
      balance(`balancePer: connection, ${params}`, [...every(1, 5), { at: 10 }], { faults }).order;
    expect(order('')).toBe('aaaaaa');
    expect(order('keepAliveRequests: 2')).toBe('aabbcc');
    expect(order('keepAliveTimeout: 2s')).toBe('aaaaab');
    expect(order('', 'at: 2s, crash: s/1')).toBe('aa!bbb');
    expect(order('', command(2, 'drain', 1))).toBe('aaaaaa');
  });

  test('least connections counts connections, however busy they are', () => {
    const others = [1, 2, 3].map((client) => ({ at: client, client }));
    expect(
      balance('balancePer: connection, balance: least-connections', [...atOnce(3, { takes: 9 }), ...others], {
        servers: 2,
      }).order,
    ).toBe('aaabab');
  });

  test.each([
    ['open', [0.4, 0.4]],
    ['keep-alive', [0.6, 0.4]],
    ['close', [0.6, 0.6]],
  ])('a handshake costs a round trip: %s', (how, times) => {
    expect(balance(`connections: ${how}`, every(1, 2), { servers: 1, latency: '100ms' }).times).toEqual(
      times,
    );
  });
});

describe('health', () => {
  test('rise and fall count consecutive checks', () => {
    const results = '+--+---+-++';
    const behave: Setup['behave'] = (_, now) => results[Math.round(now)] === '-' && 'error';
    expect(balance('check: request, checkInterval: 1s', atOnce(1), { servers: 1, behave }).rotation).toEqual([
      [6, 0],
      [10, 1],
    ]);
  });

  test('a paused server passes a connect check', () => {
    const faults = ['at: 1s, pause: s/1'];
    expect(balance('check: connect', atOnce(1), { faults }).rotation).toEqual([]);
    expect(balance('check: request, checkTimeout: 1s', atOnce(1), { faults }).rotation).toEqual([[9, 2]]);
  });

  test('an outlier is ejected for longer each time', () => {
    const { rotation } = balance('maxFails: 2, failTimeout: 2s', every(0.05, 160), only('a', 'error'));
    expect([0, 2, 4].map((i) => Math.round(rotation[i + 1]![0] - rotation[i]![0]))).toEqual([2, 4, 6]);
  });

  test('at most maxEjected are ejected, and none for a negative result', () => {
    expect(balance('maxFails: 1', every(0.1, 7), only('abc', 'error')).order).toBe('a!b!c!b!c!b!c!');
    expect(balance('maxFails: 1, attempts: 3, retryErrors: true', every(0.1, 4), only('a', 'no')).paths).toBe(
      'a! b c a!',
    );
  });

  test('health is ignored in panic mode', () => {
    const order = (failing: string) =>
      balance('check: request, panicBelow: 50%', every(0.1, 3, { at: 10 }), only(failing, 'error')).order;
    expect(order('a')).toBe('bcb');
    expect(order('ab')).toBe('a!b!c');
  });

  test('slow start raises the weight linearly', () => {
    const { share } = balance('slowStart: 8s', every(0.01, 1100), {
      servers: 2,
      faults: [command(0, 'disable', 2), command(1, 'enable', 2)],
    });
    for (const [at, weight] of [
      [3, 0.25],
      [5, 0.5],
      [10, 1],
    ] as const)
      expectWithin(share('b', at - 0.5, at + 0.5) - weight / (1 + weight), -0.02, 0.02);
  });

  test('a server that has drained can stop without an error', () => {
    const errors = (...faults: string[]) =>
      countOf(
        '!',
        balance('', every(0.1, 30, { takes: 0.9 }), { faults: [...faults, 'at: 2s, crash: s/1'] }).order,
      );
    expect(errors(command(1, 'drain', 1))).toBe(0);
    expect(errors(command(1.99, 'drain', 1))).toBe(3);
  });
});

describe('queues and retries', () => {
  const uneven = [{ at: 0.5, takes: 5 }, ...atOnce(3, { takes: 1 })];

  test.each([
    ['queueScope: common', 'abbb', [5, 1, 2, 3]],
    ['queueScope: per-server', 'abab', [5, 1, 6, 2]],
    ['queueScope: none', 'ab!!', [5, 1, 0, 0]],
    ['queueLimit: 1', 'abb!', [5, 1, 2, 0]],
    ['queueTimeout: 1.5s', 'abb!', [5, 1, 2, 1.5]],
  ])('%s', (params, order, times) => {
    expect(balance(`maxConnections: 1, ${params}`, uneven, { servers: 2 })).toMatchObject({ order, times });
  });

  test('cancelled requests release their slots, whether queued or in progress', () => {
    const leaving = every(0.1, 6, { takes: 9, policy: { timeout: S, cancel: 'on-answer' } });
    const { times } = balance(
      'maxConnections: 1, maxRequests: 3',
      [...leaving, ...atOnce(2, { at: 3, takes: 1 })],
      { servers: 2 },
    );
    expect(times.slice(6)).toEqual([1, 1]);
  });

  test('after its deadline a request is neither sent from the queue nor retried', () => {
    const late = { at: 0.6, policy: { deadline: S } };
    expect(balance('maxConnections: 1', [{ at: 0.5, takes: 2 }, late], { servers: 1 }).paths).toBe('a !');
    expect(
      balance('attempts: 3, retryTimeouts: true, timeout: 0.6s', [late], only('abc', 'hang')).paths,
    ).toBe('ab!');
  });

  test.each([
    ['', 'a!'],
    ['idempotent: order', 'ab'],
    ['resend: all', 'ab'],
  ])('a write is sent again only if that is allowed: %s', (params, path) => {
    expect(
      balance(
        `attempts: 2, retryTimeouts: true, timeout: 10s, ${params}`,
        [{ at: 1, f: 'order' }],
        only('a', 'hang'),
      ).paths,
    ).toBe(path);
  });

  test.each(['at: 0s, crash: s/2', command(0, 'disable', 2)])(
    'a request that may have been executed keeps an unknown outcome: %s',
    (fault) => {
      const { seen } = balance('attempts: 2, retryTimeouts: true, timeout: 10s, check: none', atOnce(1), {
        ...only('a', 'hang'),
        servers: 2,
        faults: [fault],
      });
      expect(seen[0]!.status).toBe('unknown');
    },
  );
});

describe('known pitfalls', () => {
  test.each(['least-connections', 'peak-ewma'])(
    'a dead server looks idle to %s until a health check removes it',
    (how) => {
      const lost = (params: string) =>
        balance(`balance: ${how}, ${params}`, overlapping(20, 200), {
          faults: ['at: 0s, crash: s/1'],
          latency: '1ms',
        }).share('!', 1.5);
      expect(lost('check: none')).toBeGreaterThan(0.85);
      expect(lost('check: connect, checkInterval: 0.2s')).toBe(0);
    },
  );

  test('a crash resets requests at once, and a pause lets them time out', () => {
    const outcome = (fault: string) =>
      balance('timeout: 10s', [{ at: 0.5, takes: 1 }], { faults: [`at: 1s, ${fault}: s/1`] }).seen[0];
    expect(outcome('crash')).toMatchObject({ took: 0.5, status: 'unknown' });
    expect(outcome('pause')).toMatchObject({ took: 10, status: 'unknown' });
  });

  test('a hanging server is never ejected if clients hang up before the timeout', () => {
    const requests = every(1, 9, { policy: { timeout: S, cancel: 'on-answer' } });
    const lost = (timeout: string) =>
      countOf('!', balance(`maxFails: 1, timeout: ${timeout}`, requests, only('a', 'hang')).order);
    expect([lost('2s'), lost('0.5s')]).toEqual([3, 1]);
  });

  test('a restarted balancer has forgotten which server is dead', () => {
    const faults = ['at: 0s, crash: s/1', 'at: 4s, for: 0.1s, crash: lb'];
    expect(balance('maxFails: 1', every(1, 6), { faults }).order).toBe('!bcb!b');
  });

  test('the imbalance metric reveals a hot server', () => {
    expect(balance('balance: hash', atOnce(300)).imbalance).toEqual([3]);
    expect(balance('', atOnce(300)).imbalance).toEqual([1]);
  });
});

describe('scenario files', () => {
  const parse = (text: string) => parseScenario(text, { file: 'x', models });
  const file = (params: string) =>
    `duration: 1s\nnodes: { s: { model: service, count: 2 }, lb: { model: traffic/load-balancer, params: { upstream: s, ${params} } } }`;

  test('explicit parameters override the like preset, and survive printing', () => {
    const parsed = parse(file('like: nginx@1.22, maxFails: 0, weights: [2, 2]'));
    if (!parsed.ok) throw new Error('the file has problems');
    expect(parsed.scenario.nodes[1]!.params).toMatchObject({ maxFails: 0, timeout: 60 * S });
    expect(parse(printScenario(parsed.scenario, models))).toMatchObject({
      scenario: { nodes: parsed.scenario.nodes },
    });
  });

  test.each([
    'like: nginx@1.2',
    'weights: [1.5]',
    'weights: [999]',
    'loadBound: 150',
    'checkInterval: 0s',
    'attempts: unlimited, redispatch: false',
  ])('%s is refused', (params) => {
    expect(parse(file(params))).toMatchObject({
      problems: [{ path: `nodes.lb.params.${params.split(':')[0]}` }],
    });
  });

  test('a command for a node that is not a server is reported', () => {
    expect(() =>
      balance('', atOnce(1), { faults: ['at: 0s, request: lb, f: drain-server, nodes: spare'] }),
    ).toThrow(/spare.* is not a server/);
  });
});
