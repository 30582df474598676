/** Random, round-robin, load-based and redundant dispatch, against Markov chains and closed forms. */
import { describe, expect, test } from 'vitest';
import { sumOf } from '../../../src/kernel/collect.js';
import { chiSquare } from '../../kernel/goodness.js';
import { arrivalsByNode, jobsIn, recordOf } from '../../support/record.js';
import { shortest } from './markov.js';
import { average, LEVEL, metrics, misfits, simulated } from './simulated.js';

/** Customers arrive at 1 per ms at a dispatcher with the given number of servers. */
const farm = (servers: number, service: string, params: string, pause = 'exponential(1ms)') => `
  users: { model: test/caller, params: { pause: ${pause}, targets: [front] } }
  front: { model: queueing/dispatcher, params: { upstream: [q], ${params} } }
  q: { model: queueing/station, count: ${servers}, params: { service: ${service} } }`;

const sojourns = (nodes: string) =>
  metrics(nodes, { warmUp: 0.2, duration: 4 }, (outcome) => ({
    sojournMs: average(outcome('users.requests').sojourns) * 1e3,
    present: outcome('q.servers').present,
  }));

describe('one server per request', () => {
  test('random dispatch gives independent M/M/1 queues', () => {
    const of = sojourns(farm(2, 'exponential(1.2ms)', 'balance: random'));
    const truth = (rho: number) => ({ sojournMs: 1.2 / (1 - rho), present: (2 * rho) / (1 - rho) });
    expect(misfits(of, truth(0.6))).toEqual([]);
    expect(misfits(of, truth(0.7)).length).toBe(2);
  });

  test('round-robin gives E2/M/1 queues (Kleinrock, volume 1, §6.4)', () => {
    const of = sojourns(farm(2, 'exponential(1.2ms)', 'balance: round-robin'));
    const truth = (phases: number) => {
      let sigma = 0.5;
      // Each server's customers come every `phases` arrivals; the wait of an arrival is geometric in sigma.
      const rate = phases / 2;
      for (let i = 0; i < 200; i++) sigma = (rate / (rate + (1 - sigma) / 1.2)) ** phases;
      const sojournMs = 1.2 / (1 - sigma);
      return { sojournMs, present: sojournMs };
    };
    expect(misfits(of, truth(2))).toEqual([]);
    expect(misfits(of, truth(1)).length).toBe(2);
  });

  test('least connections on two servers matches join-the-shortest-queue', () => {
    const of = sojourns(farm(2, 'exponential(1.6ms)', 'balance: least-connections'));
    expect(
      misfits(
        of,
        shortest(2, 1.6, () => [0, 1]),
      ),
    ).toEqual([]);
    expect(
      misfits(
        of,
        shortest(2, 1.6, () => [0.5, 0.5]),
      ).length,
    ).toBe(2);
    // With only two servers, power-of-two choices is the same as least connections.
    const two = sojourns(farm(2, 'exponential(1.6ms)', 'balance: power-of-d, choices: 2'));
    expect(
      misfits(
        two,
        shortest(2, 1.6, () => [0, 1]),
      ),
    ).toEqual([]);
  });

  test('ties between servers are broken uniformly', () => {
    const nodes = farm(4, '1ms', 'balance: least-connections', '2ms');
    simulated(nodes, { seed: '1', warmUp: 0, duration: 8 }, (world) => {
      const arrivals = arrivalsByNode(recordOf(world), 'q', 'servers');
      expect(chiSquare(arrivals, [0.25, 0.25, 0.25, 0.25])).toBeGreaterThan(LEVEL);
    });
  });

  test('power of two choices among three servers', () => {
    const of = sojourns(farm(3, 'exponential(2ms)', 'balance: power-of-d, choices: 2'));
    // Join probabilities, longest queue first. The middle queue is chosen only when it is sampled with the longest.
    expect(
      misfits(
        of,
        shortest(3, 2, () => [0, 1 / 3, 2 / 3]),
      ),
    ).toEqual([]);
    expect(
      misfits(
        of,
        shortest(3, 2, () => [0, 0, 1]),
      ).length,
    ).toBe(2);
    expect(
      misfits(
        of,
        shortest(3, 2, () => [1 / 3, 1 / 3, 1 / 3]),
      ).length,
    ).toBe(2);
  });
});

describe('redundant copies', () => {
  const redundant = (cancel: string) => `balance: redundant, choices: 2, cancel: ${cancel}`;

  /**
   * The mean response time for n servers of rate mu, d copies per request and a total arrival rate of 1
   * (Gardner et al. 2017, theorem 1).
   */
  function truth(n: number, d: number, mu: number) {
    const choose = (a: number, b: number): number => (b === 0 ? 1 : (choose(a - 1, b - 1) * a) / b);
    let present = 0;
    for (let i = d; i <= n; i++) {
      const rate = choose(i, d) / choose(n, d);
      present += rate / (i * mu - rate);
    }
    return { sojournMs: present };
  }

  test('match theory if cancelled when the first one completes', () => {
    const of = sojourns(farm(3, 'exponential(1.5ms)', redundant('on-completion')));
    expect(misfits(of, truth(3, 2, 1 / 1.5))).toEqual([]);
    expect(misfits(of, truth(3, 3, 1 / 1.5)).length).toBe(1);
    expect(misfits(of, truth(4, 2, 1 / 1.5)).length).toBe(1);
  });

  test('on two servers, cancelled when one starts, act as one shared queue', () => {
    const of = sojourns(farm(2, 'exponential(1.6ms)', redundant('on-start')));
    const rho = 0.8;
    expect(misfits(of, { sojournMs: 1.6 / (1 - rho * rho) })).toEqual([]); // M/M/2
    expect(misfits(of, { sojournMs: 1.6 / (1 - rho) }).length).toBe(1);
  });

  test('waste no work if cancelled in time, and waste every extra copy if never cancelled', () => {
    const busyMs = (cancel: string) => {
      const nodes = farm(4, '1.5ms', redundant(cancel), '1ms');
      const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true });
      expect(outcome('users.requests').dropped.size).toBe(0);
      expect(outcome('users.requests').sojourns.length).toBeGreaterThan(990);
      return outcome('q.servers').busy;
    };
    expect(busyMs('on-start')).toBeCloseTo(1.5, 1);
    expect(busyMs('never')).toBeCloseTo(3, 1);
  });
});

test('with many servers, two choices give much shorter queues than random dispatch', () => {
  const mean = (policy: string) => average(sojourns(farm(20, 'exponential(18ms)', policy)).sojournMs!);
  // With many servers at 90 % load, the response time is sum(rho^(2^i - 1)) = 2.6 service times, against 10 for M/M/1.
  expect(mean('balance: power-of-d')).toBeLessThan(0.4 * mean('balance: random'));
});

test.each(['random', 'least-connections', 'redundant'])(
  'the response may come from another node: %s',
  (policy) => {
    const nodes = `
  users: { model: test/caller, params: { pause: 10ms, targets: [front] } }
  front: { model: queueing/dispatcher, params: { upstream: [app], balance: ${policy} } }
  app: { model: queueing/station, count: 2, params: { service: 1ms, next: { db: 100% } } }
  db: { model: service, params: { operations: [compute 1ms, wait 1ms] } }`;
    const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true });
    expect(new Set(outcome('users.requests').sojourns)).toEqual(new Set([0.003]));
    expect(outcome('users.requests').sojourns.length).toBe(99);
  },
);

test('a server that refuses fails the request, and one that never responds times out', () => {
  const refusing = simulated(
    farm(1, '1h', 'balance: random', '1ms').replace('service: 1h', 'service: 1h, queueLimit: 0'),
    { seed: '1', warmUp: 0, duration: 1, freeze: true },
  );
  expect(refusing('users.requests').dropped.get('cancelled')).toBeGreaterThan(990);
  const silent = simulated(farm(1, '1h', 'timeout: 100ms', '1ms'), {
    seed: '1',
    warmUp: 0,
    duration: 1,
    freeze: true,
  });
  expect(silent('users.requests').dropped.get('cancelled')).toBe(900);
});

test.each(['never', 'on-start', 'on-completion'])(
  'completed requests are freed when copies are cancelled %s',
  (cancel) => {
    const nodes = farm(4, 'exponential(2.5ms)', `balance: redundant, choices: 3, cancel: ${cancel}`, '4ms');
    simulated(nodes, { seed: '1', warmUp: 0, duration: 4 }, (world) => {
      const jobs = jobsIn(recordOf(world));
      const inSystem = (group: string) => sumOf(jobs, (each) => (each.group === group ? each.inSystem : 0));
      const { underWay, revocable } = world.callers.held();
      // Each client has one call to the dispatcher in flight, and the dispatcher has one for each uncancelled copy.
      const copies = cancel === 'never' ? 3 * inSystem('users') : inSystem('q');
      expect(underWay).toBe(inSystem('users') + copies);
      expect(revocable).toBe(cancel === 'never' ? 0 : inSystem('q'));
      expect(jobs.find(({ group }) => group === 'users')!.completed).toBeGreaterThan(900);
    });
  },
);
