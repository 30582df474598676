/** One server under every queue discipline, against known results for waits and sojourns. */
import { describe, expect, test } from 'vitest';
import { birthDeath, expectation } from './markov.js';
import { average, metrics, misfits, type ResourceStats, simulated } from './simulated.js';

/** One customer arrives per ms, and all operations are equally likely. */
const open = (station: string, operations = '') => `
  source: { model: queueing/source, params: { interarrival: exponential(1ms), upstream: [q], operationNames: [${operations}] } }
  q: { model: queueing/station, params: { reply: false, ${station} } }`;

const measured = (
  nodes: string,
  take: (q: ResourceStats) => Readonly<Record<string, number>>,
  duration = 10,
  warmUp = 0.3,
) => metrics(nodes, { warmUp, duration }, (outcome) => take(outcome('q.servers')));

const MS = 1e3;
const ofClass = (values: readonly number[], q: ResourceStats, name: string): number =>
  MS * average(values.filter((_, i) => q.classes[i] === name));

describe('FIFO, LIFO and random order have the same mean wait but different tails', () => {
  const rho = 0.6;
  const square = (2 * rho * rho * rho) / ((1 - rho) * (1 - rho));
  const truth = {
    // Takács; Kingman, Math. Proc. Camb. Phil. Soc. 58(1), 1962, for the order at random. In ms squared.
    fifo: square,
    random: square / (1 - rho / 2),
    lifo: square / (1 - rho),
  };
  const take = (q: ResourceStats) => ({
    wait: MS * average(q.waits),
    square: MS * MS * average(q.waits.map((wait) => wait * wait)),
  });

  test.each(['fifo', 'random', 'lifo'] as const)('%s', (discipline) => {
    const of = measured(open(`service: exponential(0.6ms), discipline: ${discipline}`), take);
    expect(misfits(of, { wait: (rho * rho) / (1 - rho), square: truth[discipline] })).toEqual([]);
    const others = Object.values(truth).filter((value) => value !== truth[discipline]);
    for (const other of others) expect(misfits(of, { square: other }).length).toBe(1);
  });
});

describe('two classes, the first more urgent', () => {
  const service = '{ gold: exponential(0.5ms), other: exponential(1ms) }';
  const station = (discipline: string) =>
    open(`service: ${service}, priorities: [gold], discipline: ${discipline}`, 'plain, gold');
  const gold = 0.25;
  const plain = 0.5;
  const take = (q: ResourceStats) => ({
    goldMs: ofClass(q.sojourns, q, 'gold'),
    plainMs: ofClass(q.sojourns, q, 'plain'),
  });
  /** The mean residual work that an arrival finds in service: lambda E[S^2] / 2, with S exponential. */
  const found = { gold: 0.5 * 0.25, plain: 0.5 * 1 };

  const cobham = {
    goldMs: 0.5 + (found.gold + found.plain) / (1 - gold),
    plainMs: 1 + (found.gold + found.plain) / ((1 - gold) * (1 - gold - plain)),
  };
  const preemptive = {
    goldMs: (0.5 + found.gold - 0.5 * gold) / (1 - gold),
    plainMs: 1 / (1 - gold) + (found.gold + found.plain) / ((1 - gold) * (1 - gold - plain)),
  };

  test('non-preemptive priority (Cobham, Operations Research 2(1), 1954)', () => {
    const of = measured(station('priority'), take);
    expect(misfits(of, cobham)).toEqual([]);
    expect(misfits(of, preemptive).length).toBeGreaterThan(0);
  });

  test('preemptive priority (Kleinrock, volume 2, §3.4)', () => {
    const of = measured(station('preemptive'), take);
    expect(misfits(of, preemptive)).toEqual([]);
    expect(misfits(of, cobham).length).toBeGreaterThan(0);
  });

  test('control: under FIFO both classes wait equally long', () => {
    const of = measured(station('fifo'), take);
    expect(misfits(of, { goldMs: 0.5 + 2.5, plainMs: 1 + 2.5 })).toEqual([]);
    expect(misfits(of, cobham).length).toBe(2);
  });
});

describe('processor sharing', () => {
  const rho = 0.6;

  test('slows every job by the same factor, for any service distribution (Kleinrock, volume 2, §4.4)', () => {
    const service = '{ short: 0.2ms, other: 1ms }';
    const of = measured(open(`service: ${service}, discipline: processor-sharing`, 'short, long'), (q) => ({
      short: ofClass(q.sojourns, q, 'short'),
      long: ofClass(q.sojourns, q, 'long'),
      present: q.present,
    }));
    expect(misfits(of, { short: 0.2 / (1 - rho), long: 1 / (1 - rho), present: rho / (1 - rho) })).toEqual(
      [],
    );
    // Control: the Pollaczek-Khinchine formula for FIFO does not match.
    const wait = (0.5 * (0.04 + 1)) / 2 / (1 - rho);
    expect(misfits(of, { short: 0.2 + wait, long: 1 + wait, present: rho + wait }).length).toBe(3);
  });

  test('with two servers, no job runs faster than on one', () => {
    const truth = (servers: number) => ({
      present: expectation(
        birthDeath(
          300,
          () => 1,
          (n) => Math.min(n, servers) / 1.5,
        ),
        (n) => n,
      ),
    });
    const of = measured(
      open('servers: 2, service: exponential(1.5ms), discipline: processor-sharing'),
      (q) => ({
        present: q.present,
      }),
    );
    expect(misfits(of, truth(2))).toEqual([]);
    expect(misfits(of, { present: 0.75 / (1 - 0.75) }).length).toBe(1); // one server twice as fast
  });
});

test('SRPT matches Schrage and Miller, Operations Research 14(4), 1966', () => {
  const rho = 0.7;
  const step = 0.002;
  const density = (x: number) => Math.exp(-x / rho) / rho;
  // Midpoint sums of the integrals, all in one pass over the sizes.
  let load = 0;
  let second = 0;
  let inside = 0;
  let sojourn = 0;
  for (let x = step / 2; x < 25 * rho; x += step) {
    load += x * density(x) * step;
    second += x * x * density(x) * step;
    inside += step / (1 - load);
    const waiting = (second + x * x * Math.exp(-x / rho)) / (2 * (1 - load) * (1 - load));
    sojourn += (waiting + inside) * density(x) * step;
  }
  const of = measured(open('service: exponential(0.7ms), discipline: srpt'), (q) => ({
    sojournMs: MS * average(q.sojourns),
  }));
  expect(misfits(of, { sojournMs: sojourn })).toEqual([]);
  expect(misfits(of, { sojournMs: rho / (1 - rho) }).length).toBe(1); // control: any discipline that ignores job sizes
});

describe('contention and crosstalk: each job in service slows the others', () => {
  /** The Markov chain of M/M/c, with the service rate of n concurrent jobs given by Gunther's law. */
  const truth = (servers: number, kappa: number) => {
    const pace = (n: number) => 1 / (1 + 0.05 * (n - 1) + kappa * n * (n - 1));
    const served = (n: number) => Math.min(n, servers);
    const p = birthDeath(
      200,
      () => 1,
      (n) => (served(n) * pace(served(n))) / 2,
    );
    return { present: expectation(p, (n) => n), busy: expectation(p, served) };
  };

  test('FIFO with eight servers matches the Markov chain', () => {
    const params = 'servers: 8, service: exponential(2ms), contention: 5%, crosstalk: 1%';
    const of = measured(open(params), (q) => ({ present: q.present, busy: q.busy }));
    expect(misfits(of, truth(8, 0.01))).toEqual([]);
    expect(misfits(of, truth(8, 0)).length).toBe(2);
  });

  test('throughput follows the law for each number of jobs', () => {
    const throughput = (population: number) => {
      const nodes = `
  users: { model: test/caller, params: { population: ${population}, pause: 1ns, targets: [q] } }
  q: { model: queueing/station, params: { servers: unlimited, service: 10ms, contention: 5%, crosstalk: 0.5% } }`;
      const outcome = simulated(nodes, { seed: '1', warmUp: 1, duration: 20, freeze: true });
      return outcome('q.servers').sojourns.length / 20;
    };
    const law = (n: number) => (100 * n) / (1 + 0.05 * (n - 1) + 0.005 * n * (n - 1));
    for (const n of [1, 4, 14, 40]) expect(Math.abs(throughput(n) / law(n) - 1)).toBeLessThan(0.01);
    expect(throughput(14)).toBeGreaterThan(throughput(40)); // past its peak
  });
});
