/** The thread pool of `service`: a request holds its thread while it computes and waits. */
import { describe, expect, test } from 'vitest';
import { birthDeath, expectation } from './markov.js';
import { average, type Metrics, metrics, misfits, simulated } from './simulated.js';

const pool = (params: string, population = 40) => `
  users: { model: test/caller, params: { population: ${population}, pause: 1us, targets: [app] } }
  app: { model: service, params: { operations: [compute exponential(1ms), wait exponential(4ms)], ${params} } }`;

const saturated = (threads: number): Metrics =>
  metrics(pool(`threads: ${threads}, cores: 2`), { warmUp: 0.2, duration: 4 }, (outcome) => ({
    busy: outcome('app.cores').busy,
    present: outcome('app.cores').present,
    threads: outcome('app.threads').busy,
  }));

describe('as many requests as there are threads', () => {
  /** The machine repairman model: threads alternate between waiting (4 ms) and computing on two cores (1 ms). */
  const truth = (threads: number) => {
    const p = birthDeath(
      threads + 1,
      (n) => (threads - n) / 4,
      (n) => Math.min(n, 2),
    );
    const present = expectation(p, (n) => n);
    return { present, busy: expectation(p, (n) => Math.min(n, 2)) };
  };

  test('core utilisation matches the Markov chain', () => {
    const of = saturated(6);
    expect(misfits(of, truth(6))).toEqual([]);
    expect(misfits(of, truth(7)).length).toBe(2);
    expect(average(of.threads!)).toBeGreaterThan(5.9);
  });

  test('cores x utilisation x (1 + wait / compute) threads keep them that busy', () => {
    // Goetz's rule ignores requests that wait for a core. It is an upper bound, and is close when few wait.
    const utilisation = (threads: number) => average(saturated(threads).busy!) / 2;
    const rule = (target: number) => Math.ceil(2 * target * (1 + 4));
    expect(utilisation(rule(0.3))).toBeGreaterThan(0.27);
    expect(utilisation(rule(0.3))).toBeLessThanOrEqual(0.3);
    expect(utilisation(rule(0.3) - 1)).toBeLessThan(0.27);
  });
});

test('a request computes and waits in turns, and holds its thread all the time', () => {
  const nodes = `
  users: { model: test/caller, params: { pause: 100ms, targets: [app] } }
  app: { model: service, params: { threads: 2, cores: 1, operations: [repeat 3: [compute 2ms, wait 5ms]] } }`;
  const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true });
  expect(new Set(outcome('users.requests').sojourns)).toEqual(new Set([0.021]));
  expect(new Set(outcome('app.threads').sojourns)).toEqual(new Set([0.021]));
  expect(outcome('app.cores').sojourns).toEqual(Array.from({ length: 27 }, () => 0.002));
});

test('a request may call other services, and fails if they refuse or time out', () => {
  const run = (db: string) => {
    const nodes = `
  users: { model: test/caller, params: { pause: 100ms, targets: [app] } }
  app: { model: service, params: { threads: 50, operations: [compute 2ms, call db] }, calls: { db: { timeout: 50ms } } }
  db: { model: queueing/station, params: { ${db} } }`;
    const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 1, freeze: true });
    const { sojourns, dropped } = outcome('users.requests');
    expect(outcome('app.threads').busy).toBeLessThan(1); // no thread is leaked
    return [new Set(sojourns), dropped.get('cancelled')];
  };
  expect(run('service: 7ms')).toEqual([new Set([0.009]), undefined]);
  expect(run('service: 1h, queueLimit: 0')).toEqual([new Set(), 9]);
});

test('a request that gets no thread in time is refused', () => {
  const nodes = pool('threads: 1, queueLimit: 0, cores: 1', 2);
  const outcome = simulated(nodes, { seed: '1', warmUp: 0, duration: 0.1, freeze: true });
  expect(outcome('app.threads').dropped.get('full')).toBeGreaterThan(1000);
  expect(outcome('app.threads').present).toBeLessThanOrEqual(1);
});
