/** Compares multilevel splitting with exact first-passage times, and with an independent simulation of a collapse. */

import { expect, test } from 'vitest';
import { mean, meanInterval } from '../../../src/analysis/stats/interval.js';
import { processOf } from '../../../src/experiment/collapse/excursions.js';
import { ladderOf, type Process, rateOf } from '../../../src/experiment/collapse/splitting.js';
import { runProcedureHere } from '../../../src/experiment/run-one.js';
import { meanTimeOf } from '../../../src/experiment/verdict/probes/mean-time.js';
import { createStreams } from '../../../src/kernel/random.js';
import { SECOND } from '../../../src/kernel/time.js';
import { effort } from '../../support/effort.js';
import { models, type Settings } from '../../support/small-scenario.js';
import { RARE_COLLAPSE, scenarioOf } from './designs.js';

/** The mean time in which an M/M/1 queue grows from 0 to `size` jobs. A step up from n takes (1 + mu t(n - 1)) / lambda. */
function firstPassage(lambda: number, mu: number, size: number): number {
  let step = 0;
  let total = 0;
  for (let n = 0; n < size; n++) {
    step = (1 + mu * step) / lambda;
    total += step;
  }
  return total;
}

/** The uniformised chain of that queue, in which a step takes 1 / (lambda + mu). */
function chain(lambda: number, mu: number, size: number): Process<number> {
  const moves = (seed: string) => {
    const draw = createStreams(seed).named('chain');
    return (n: number) => (draw() < lambda / (lambda + mu) ? n + 1 : Math.max(0, n - 1));
  };
  return {
    sample(seed) {
      const move = moves(seed);
      const all = [0];
      while (all.length < 1200) all.push(move(all.at(-1)!));
      const levels = all.slice(200);
      return { levels, time: levels.length / (lambda + mu), stateAt: (i) => levels[i]! };
    },
    follow(from, seed, floor, ceiling) {
      const move = moves(seed);
      let n = from;
      let highest = from;
      while (n > floor && n < Math.min(size, ceiling)) {
        n = move(n);
        highest = Math.max(highest, n);
      }
      return {
        isEvent: n >= size,
        highest,
        stateAt: (level) => (highest >= level && level < size ? level : undefined),
      };
    },
  };
}

/** The mean time and its interval, from 12 replications. */
function timeOf<S>(process: Process<S>, seed: string) {
  const ladder = ladderOf(process, seed, () => true)!;
  const rates = Array.from({ length: 12 }, (_, i) => rateOf(process, ladder, `${seed}/${i}`));
  const { low, high } = meanInterval(rates)!;
  return { mean: 1 / mean(rates), low: 1 / high, high: 1 / Math.max(0, low) };
}

test('the intervals cover the exact first-passage time of a Markov chain, and the estimates are unbiased', () => {
  const exact = firstPassage(6, 10, 25);
  const found = Array.from({ length: 20 }, (_, seed) => timeOf(chain(6, 10, 25), `${seed}`));
  expect(found.filter(({ low, high }) => low < exact && exact < high).length).toBeGreaterThanOrEqual(16);
  expect(mean(found.map((each) => exact / each.mean))).toBeCloseTo(1, 0.7);
});

test('there is no estimate if the levels make no progress', () => {
  expect(ladderOf(chain(1, 10, 500), '1', () => true)).toBeUndefined();
});

const designAt = (rate: number, settings: Settings = {}) =>
  scenarioOf(RARE_COLLAPSE, { 'clients.c.arrivals': `poisson(${rate}/s)`, ...settings });

test.runIf(effort(false, true))(
  'replayed prefixes give the exact first-passage time of a simulated M/M/1 queue',
  () => {
    const scenario = designAt(4, { 'clients.c.attempts': '1', 'clients.c.timeout': 'unlimited' });
    const plan = {
      start: 10 * SECOND,
      sampled: 50 * SECOND,
      horizon: 150 * SECOND,
      rateMin: 0,
      work: Infinity,
    };
    const { process } = processOf({ scenario, models }, plan);
    // A request is in two resources of the service while it is served, so 8 jobs are the level 9.
    const upTo9: typeof process = {
      ...process,
      follow(from, seed, floor, ceiling) {
        const ended = process.follow(from, seed, floor, Math.min(9, ceiling));
        const stateAt = (level: number) => (level < 9 ? ended.stateAt(level) : undefined);
        return { ...ended, stateAt, isEvent: ended.highest >= 9 && ceiling >= 9 };
      },
    };
    const time = timeOf(upTo9, '1');
    const exact = firstPassage(4, 10, 8) * SECOND;
    expect([time.low < exact, exact < time.high]).toEqual([true, true]);
    expect(Math.abs(Math.log2(time.mean / exact))).toBeLessThan(1 / 2);
  },
);

const HOUR_S = 3600;

test.each(
  effort(
    [],
    [
      [7, 10.5 * HOUR_S],
      [6, 18 * 24 * HOUR_S],
    ],
  ),
)(
  'at %i a second, the time to a collapse is within a factor of 2 of an independent simulation',
  (rate, reference) => {
    const procedure = meanTimeOf(designAt(rate), { rate, response: 3 * SECOND }, '1', { work: Infinity });
    const { time, events } = runProcedureHere(procedure, models);
    const [mean, low, high] = [time!.mean, time!.low, time!.high].map((each) => each / SECOND);
    expect(Math.abs(Math.log2(mean / reference))).toBeLessThan(1);
    // Plain runs need (1.96 / e)² collapses for the relative error e, and each operation takes at least three events.
    const error = (1 / low - 1 / high) / 2 / (1 / mean);
    const share = events / ((1.96 / error) ** 2 * reference * rate * 3);
    globalThis.process.stdout.write(
      `${rate}/s: ${mean / HOUR_S} h (${low / HOUR_S} to ${high / HOUR_S}), ${share} of the events of plain runs\n`,
    );
    if (rate === 6) expect(share).toBeLessThan(0.1);
  },
  600_000,
);
