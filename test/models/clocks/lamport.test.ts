/** Lamport clocks increase along every causal chain, and order all events totally. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareStamps, tick, witness } from '../../../models/clocks/lamport.js';
import { eventsOf, happenedBefore, steps } from './happened.js';

const stampsWith = (receive: (time: number, seen: number) => number) => (script: ReturnType<typeof steps>) =>
  eventsOf(script, 0, { local: tick, receive });

/** Pairs where `a` happened before `b`, but is not stamped earlier. */
const broken = (stamped: ReturnType<ReturnType<typeof stampsWith>>) =>
  happenedBefore(stamped).filter(([a, b]) => stamped[a]!.clock >= stamped[b]!.clock);

// Lamport 1978, the clock condition: a -> b implies C(a) < C(b).
test('an event that happened before another has a smaller time', async () => {
  await fc.assert(
    fc.property(fc.iterator(fc.nat(99), { minLength: Infinity }), (draws) => {
      expect(broken(stampsWith(witness)(steps(draws)))).toEqual([]);
    }),
    { seed: 1, numRuns: 100 },
  );
});

test('control: a clock that ignores received stamps violates that order', async () => {
  const careless = (time: number) => time + 1;
  const runs = await fc.sample(fc.iterator(fc.nat(99), { minLength: Infinity }), { seed: 1, numRuns: 20 });
  expect(runs.some((draws) => broken(stampsWith(careless)(steps(draws))).length > 0)).toBe(true);
});

test('equal times are ordered by node', () => {
  expect(compareStamps({ time: 3, node: 1 }, { time: 3, node: 2 })).toBeLessThan(0);
  expect(compareStamps({ time: 4, node: 1 }, { time: 3, node: 2 })).toBeGreaterThan(0);
  expect(compareStamps({ time: 3, node: 2 }, { time: 3, node: 2 })).toBe(0);
});
