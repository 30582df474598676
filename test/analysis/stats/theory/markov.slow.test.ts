/** Compares the formulas for Markovian queues with numerical solutions of their Markov chains. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { equalBatches } from '../../../../src/analysis/stats/theory/batches.js';
import {
  batches,
  erlangA,
  finiteSource,
  geometricBatches,
  mg1,
  mmc,
  mmck,
  retrial,
} from '../../../../src/analysis/stats/theory.js';
import { average, explore, type Step, steady, survival } from './chain.js';
import { expectClose, relativeError, statistic } from './metrics.js';

const QUANTILES = [0.5, 0.9, 0.99];

/** The transitions of one customer's position in a FIFO queue. Position 0 is in service, and -1 has left. */
const follow =
  (service: number, servers: number, until: 'served' | 'gone'): Step<number> =>
  (place) => {
    if (place < 0 || (until === 'served' && place === 0)) return [];
    return place > 0 ? [[place - 1, servers / service]] : [[-1, 1 / service]];
  };

/** P(wait > t) and P(sojourn > t) for an arrival that finds n customers with the given weights. */
function tails(found: readonly number[], service: number, servers: number) {
  const starts = found.map((p, n) => [Math.max(0, n - servers + 1), p] as const);
  return {
    wait: (t: number) => survival(starts, follow(service, servers, 'served'), t),
    sojourn: (t: number) => survival(starts, follow(service, servers, 'gone'), t),
  };
}

describe('M/M/c/K', () => {
  for (const station of [
    { arrivals: 1.6, service: 1, servers: 2, capacity: 10 },
    { arrivals: 30, service: 0.1, servers: 3, capacity: 3 },
    { arrivals: 9, service: 0.5, servers: 1, capacity: 7 },
    { arrivals: 60, service: 1, servers: 50, capacity: 90 },
  ]) {
    const { arrivals, service, servers, capacity } = station;
    const step: Step<number> = (n) => [
      [n + 1, n < capacity ? arrivals : 0],
      [n - 1, Math.min(n, servers) / service],
    ];
    test(`${arrivals}/s at ${servers} servers with room for ${capacity}`, () => {
      const theory = mmck(station, QUANTILES);
      const mean = (f: (n: number) => number) => average(0, step, f);
      const lost = mean((n) => (n === capacity ? 1 : 0));
      expectClose(statistic(theory, 'loss probability'), lost);
      expectClose(
        statistic(theory, 'in system'),
        mean((n) => n),
      );
      expectClose(
        statistic(theory, 'queue length'),
        mean((n) => Math.max(0, n - servers)),
      );
      expectClose(statistic(theory, 'utilisation'), mean((n) => Math.min(n, servers)) / servers);
      expectClose(statistic(theory, 'sojourn'), mean((n) => n) / (arrivals * (1 - lost)));
      expectClose(
        statistic(theory, 'all busy'),
        mean((n) => (n >= servers ? 1 : 0)),
      );
      const found = steady(explore(0, step)).slice(0, capacity);
      const { wait, sojourn } = tails(found, service, servers);
      for (const quantile of QUANTILES) {
        expectClose(sojourn(statistic(theory, 'sojourn', { quantile })), 1 - quantile);
        const w = statistic(theory, 'wait', { quantile });
        if (w > 0) expectClose(wait(w), 1 - quantile);
        else expect(wait(1e-12)).toBeLessThanOrEqual(1 - quantile + 1e-12);
      }
    });
  }

  test('with a large capacity it is M/M/c; an off-by-one capacity is detected', () => {
    const station = { arrivals: 1.6, service: 1, servers: 2 };
    const open = mmc(station, QUANTILES);
    const roomy = mmck({ ...station, capacity: 400 }, QUANTILES);
    for (const metric of ['wait', 'sojourn', 'queue length'])
      expectClose(statistic(roomy, metric), statistic(open, metric));
    for (const quantile of QUANTILES)
      expectClose(statistic(roomy, 'sojourn', { quantile }), statistic(open, 'sojourn', { quantile }));
    const wrong = mmck({ ...station, capacity: 11 }, []); // one more than the correct capacity
    const right = mmck({ ...station, capacity: 10 }, []);
    expect(relativeError(statistic(wrong, 'wait'), statistic(right, 'wait'))).toBeGreaterThan(0.01);
  });

  test('ten thousand servers, far above capacity, do not overflow', () => {
    const theory = mmck({ arrivals: 20_000, service: 1, servers: 10_000, capacity: 12_000 }, [0.5]);
    expectClose(statistic(theory, 'throughput'), 10_000, 1e-6);
    expectClose(statistic(theory, 'loss probability'), 0.5, 1e-6);
  });
});

describe('M/M/c//N', () => {
  for (const source of [
    { customers: 20, think: 10, service: 1, servers: 2 },
    { customers: 5, think: 0.3, service: 1, servers: 1 },
    { customers: 4, think: 2, service: 1, servers: 4 },
  ]) {
    const { customers, think, service, servers } = source;
    const step =
      (n: number): Step<number> =>
      (busy) => [
        [busy + 1, (n - busy) / think],
        [busy - 1, Math.min(busy, servers) / service],
      ];
    test(`${customers} customers at ${servers} servers`, () => {
      const theory = finiteSource(source, QUANTILES);
      const mean = (f: (n: number) => number) => average(0, step(customers), f);
      const throughput = mean((n) => (customers - n) / think);
      expectClose(statistic(theory, 'throughput'), throughput);
      expectClose(
        statistic(theory, 'in system'),
        mean((n) => n),
      );
      expectClose(statistic(theory, 'sojourn'), mean((n) => n) / throughput);
      expectClose(statistic(theory, 'wait'), mean((n) => Math.max(0, n - servers)) / throughput);
      // The state that an arrival finds, weighted by the arrival rate in each state.
      const chain = explore(0, step(customers));
      const p = steady(chain);
      const found: number[] = [];
      chain.states.forEach((n, i) => {
        found[n] = (p[i]! * (customers - n)) / think / throughput;
      });
      const { wait, sojourn } = tails(found, service, servers);
      for (const quantile of QUANTILES) {
        expectClose(sojourn(statistic(theory, 'sojourn', { quantile })), 1 - quantile);
        const w = statistic(theory, 'wait', { quantile });
        if (w > 0) expectClose(wait(w), 1 - quantile);
      }
    });
  }
});

describe('M/M/c+M', () => {
  for (const station of [
    { arrivals: 2.2, service: 1, servers: 2, patience: 1.5, capacity: Infinity },
    { arrivals: 12, service: 1, servers: 10, patience: 0.2, capacity: Infinity },
    { arrivals: 0.8, service: 1, servers: 1, patience: 30, capacity: Infinity },
    { arrivals: 5, service: 1, servers: 3, patience: 2, capacity: 8 },
  ]) {
    const { arrivals, service, servers, patience, capacity } = station;
    const last = Math.min(capacity, 150);
    const step: Step<number> = (n) => [
      [n + 1, n < last ? arrivals : 0],
      [n - 1, Math.min(n, servers) / service + Math.max(0, n - servers) / patience],
    ];
    test(`${arrivals}/s at ${servers} servers, patience ${patience} s, room for ${capacity}`, () => {
      const theory = erlangA(station, QUANTILES);
      const mean = (f: (n: number) => number) => average(0, step, f);
      const enter = arrivals * (1 - (capacity === Infinity ? 0 : mean((n) => (n === capacity ? 1 : 0))));
      const queue = mean((n) => Math.max(0, n - servers));
      expectClose(statistic(theory, 'queue length'), queue);
      expectClose(statistic(theory, 'wait of all'), queue / enter);
      expectClose(statistic(theory, 'abandonment'), queue / patience / enter);
      expectClose(statistic(theory, 'throughput'), mean((n) => Math.min(n, servers)) / service);
      // Follows a waiting customer. Customers ahead are served or abandon, and this one may abandon too.
      const found = steady(explore(0, step)).slice(0, capacity);
      const starts = found.map((p, n) => [Math.max(0, n - servers + 1), p] as const);
      const waiting: Step<number> = (place) =>
        place <= 0
          ? []
          : [
              [place - 1, servers / service + (place - 1) / patience],
              [-1, 1 / patience],
            ];
      // A customer who abandoned loops in a non-absorbing state, so survival means not having been served.
      const unserved: Step<number> = (place) =>
        place === 0 ? [] : place === -1 ? [[-2, 1]] : place === -2 ? [[-1, 1]] : waiting(place);
      const served = 1 - statistic(theory, 'abandonment');
      for (const quantile of QUANTILES) {
        const w = statistic(theory, 'wait of all', { quantile });
        if (w > 0) expectClose(survival(starts, waiting, w), 1 - quantile);
        const s = statistic(theory, 'wait', { quantile });
        if (s > 0) expectClose((survival(starts, unserved, s) - (1 - served)) / served, 1 - quantile, 1e-8);
      }
    });
  }

  test('the mean wait of served customers is consistent with its percentiles', () => {
    const grid = Array.from({ length: 2000 }, (_, i) => (i + 0.5) / 2000);
    const theory = erlangA(
      { arrivals: 2.2, service: 1, servers: 2, patience: 1.5, capacity: Infinity },
      grid,
    );
    const mean = grid.reduce((sum, quantile) => sum + statistic(theory, 'wait', { quantile }), 0) / 2000;
    expectClose(mean, statistic(theory, 'wait'), 1e-3);
  });

  test('with infinite patience it is M/M/c, and with zero patience Erlang’s loss system', () => {
    const station = { arrivals: 8, service: 1, servers: 10, capacity: Infinity };
    const patient = erlangA({ ...station, patience: 1e9 }, [0.99]);
    const open = mmc(station, [0.99]);
    expectClose(statistic(patient, 'wait'), statistic(open, 'wait'), 1e-6);
    expectClose(
      statistic(patient, 'wait', { quantile: 0.99 }),
      statistic(open, 'wait', { quantile: 0.99 }),
      1e-6,
    );
    const gone = erlangA({ ...station, patience: 1e-9 }, []);
    expectClose(
      statistic(gone, 'abandonment'),
      statistic(mmck({ ...station, capacity: 10 }, []), 'loss probability'),
      1e-6,
    );
  });

  test('ten thousand servers approach the fluid limit', () => {
    const theory = erlangA(
      { arrivals: 10_100, service: 1, servers: 10_000, patience: 10, capacity: Infinity },
      [0.99],
    );
    // Fluid limit: an excess of a hundred customers must abandon, so a thousand wait.
    expectClose(statistic(theory, 'queue length'), 1000, 0.02);
    expect(statistic(theory, 'wait', { quantile: 0.99 })).toBeGreaterThan(statistic(theory, 'wait'));
  });

  test('under a sixtyfold overload, a served customer waits until all but a sixtieth of its peers have left', () => {
    const theory = erlangA(
      { arrivals: 50, service: 60, servers: 50, patience: 120, capacity: Infinity },
      [0.5],
    );
    expectClose(statistic(theory, 'wait', { quantile: 0.5 }), 120 * Math.log(60), 0.01);
  });
});

describe('retrials', () => {
  const LONGEST = 500;
  for (const orbit of ['each', 'first'] as const)
    for (const [arrivals, retry] of [
      [0.5, 1],
      [0.3, 4],
      [0.8, 0.1],
    ] as const)
      test(`orbit ${orbit} at ${arrivals}/s with ${retry} s between retries agrees with its Markov chain`, () => {
        const step: Step<readonly [boolean, number]> = ([busy, n]) => {
          const tries = (orbit === 'each' ? n : Math.min(n, 1)) / retry;
          if (busy)
            return [
              [[false, n], 1],
              [[true, n + 1], n < LONGEST ? arrivals : 0],
            ];
          return [
            [[true, n], arrivals],
            [[true, n - 1], tries],
          ];
        };
        const theory = retrial({ arrivals, service: 1, retry, orbit });
        expectClose(
          statistic(theory, 'queue length'),
          average([false, 0], step, ([, n]) => n),
        );
        expectClose(
          statistic(theory, 'utilisation'),
          average([false, 0], step, ([busy]) => (busy ? 1 : 0)),
        );
      });

  test('a constant retry rate that is too low has no steady state, even if the server has spare capacity', () => {
    expect(retrial({ arrivals: 0.5, service: 1, retry: 2, orbit: 'first' })).toHaveProperty('unstable');
    expect(retrial({ arrivals: 0.5, service: 1, retry: 1.9, orbit: 'first' })).not.toHaveProperty('unstable');
    expect(retrial({ arrivals: 0.5, service: 1, retry: 2, orbit: 'each' })).not.toHaveProperty('unstable');
  });
});

describe('batches', () => {
  const LONGEST = 600;
  const chainOf =
    (arrivals: number, sizes: readonly number[]): Step<number> =>
    (n) => [
      [n - 1, n > 0 ? 1 : 0] as const,
      ...sizes.map((p, size) => [Math.min(LONGEST, n + size), arrivals * p] as const),
    ];
  const exponential = { kind: 'exponential', mean: 1 } as const;

  test('of three agree with a Markov chain in means and percentiles', () => {
    const theory = batches({ arrivals: 0.2, service: exponential, sizes: equalBatches(3) }, QUANTILES);
    const chain = chainOf(0.2, [0, 0, 0, 1]);
    expectClose(
      statistic(theory, 'in system'),
      average(0, chain, (n) => n),
    );
    // The first of the three waits only if the server is busy. The others always wait.
    const busy = average(0, chain, (n) => (n > 0 ? 1 : 0));
    expectClose(statistic(theory, 'wait probability'), (busy + 2) / 3);
    const explored = explore(0, chain);
    const p = steady(explored);
    const starts = [0, 1, 2].flatMap((mates) =>
      explored.states.map((n, i) => [n + mates, p[i]! / 3] as const),
    );
    for (const quantile of QUANTILES) {
      const w = statistic(theory, 'wait', { quantile });
      if (w > 0) expectClose(survival(starts, follow(1, 1, 'served'), w), 1 - quantile);
    }
  });

  test('of geometric size agree with a Markov chain', () => {
    const theory = batches({ arrivals: 0.3, service: exponential, sizes: geometricBatches(2) }, QUANTILES);
    const sizes = Array.from({ length: 60 }, (_, n) => (n === 0 ? 0 : 0.5 * 0.5 ** (n - 1)));
    expectClose(
      statistic(theory, 'in system'),
      average(0, chainOf(0.3, sizes), (n) => n),
      1e-8,
    );
  });

  test('of one are M/M/1; with general service, the mean is that of Pollaczek-Khinchine for whole batches', () => {
    const one = batches({ arrivals: 0.7, service: exponential, sizes: equalBatches(1) }, QUANTILES);
    const markov = mmc({ arrivals: 0.7, service: 1, servers: 1 }, QUANTILES);
    expectClose(statistic(one, 'wait'), statistic(markov, 'wait'), 1e-12);
    for (const quantile of QUANTILES)
      expectClose(statistic(one, 'sojourn', { quantile }), statistic(markov, 'sojourn', { quantile }), 1e-11);
    // A batch of two constant services acts as one customer of twice the length. The second waits one service longer.
    const constant = { kind: 'constant', value: 1 } as const;
    const two = batches({ arrivals: 0.3, service: constant, sizes: equalBatches(2) }, []);
    const whole = mg1({ arrivals: 0.3, service: { kind: 'constant', value: 2 } }, []);
    expectClose(statistic(two, 'wait'), statistic(whole, 'wait') + 0.5, 1e-12);
  });
});

test('properties: Little’s law holds for M/M/c/K and M/M/c+M', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 30 }),
      fc.integer({ min: 0, max: 30 }),
      fc.double({ min: 0.05, max: 3, noNaN: true }),
      fc.double({ min: 0.01, max: 10, noNaN: true }),
      (servers, room, load, patience) => {
        const station = { arrivals: load * servers, service: 1, servers };
        const limited = mmck({ ...station, capacity: servers + room }, []);
        expectClose(
          statistic(limited, 'in system'),
          statistic(limited, 'throughput') * statistic(limited, 'sojourn'),
          1e-12,
        );
        expectClose(statistic(limited, 'sojourn'), statistic(limited, 'wait') + 1, 1e-9);
        const impatient = erlangA({ ...station, patience, capacity: Infinity }, []);
        expectClose(
          statistic(impatient, 'queue length'),
          statistic(impatient, 'wait of all') * station.arrivals,
          1e-12,
        );
        const gone = statistic(impatient, 'abandonment') * station.arrivals;
        expectClose(statistic(impatient, 'throughput') + gone, station.arrivals, 1e-9);
      },
    ),
    { numRuns: 200, seed: 2 },
  );
});
