/** A hunt of a file with thousands of operations gives most seeds a small case. */
import { expect, test } from 'vitest';
import { inSizeOf } from '../../../src/experiment/hunt/generate/smaller-cases.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { seedsOf } from '../../../src/experiment/run/simulate.js';
import { chooseBy } from '../../../src/kernel/choose.js';
import { createStreams } from '../../../src/kernel/random.js';
import { SECOND } from '../../../src/kernel/time.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import { parsed } from '../../support/evaluated.js';
import { models } from '../../support/small-scenario.js';

/** The timeouts of the store are 20 s, 1 s, 500 ms and 50 ms. */
function casesOf(rate = 400, rest = 'expect: [ linearizable(app) ]') {
  const read = parsed(`duration: 50s
nodes:
  db: { model: replication/leaderless, count: 3 }
clients:
  app: { target: db, arrivals: constant(${rate}/s), operations: { read: 50%, write: 50% }, keys: uniform(20) }
${rest}`);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const whole = read.scenario;
  const hunting = huntingOf(whole);
  const probeResults = {
    groups: [],
    idleShare: 0.1,
    events: 500 * rate,
    operations: 50 * rate,
    responses: 0,
  };
  const sized = (seed: string) =>
    inSizeOf(seed, chooseBy(createStreams(seed).named('size')), whole, models, hunting, probeResults);
  const operationsIn = (seed: string) => {
    const { arrivals, from, until } = sized(seed).clients[0]!;
    return ((arrivals as { rate: number }).rate * (until - from)) / SECOND;
  };
  const smallest = seedsOf('1', 100).filter((seed) => operationsIn(seed) < 600);
  const smallDurations_s = [...new Set(smallest.map((seed) => sized(seed).duration / SECOND))].sort(
    (a, b) => a - b,
  );
  return {
    cases: { variants: [whole], hunting, probeResults },
    whole,
    sized,
    operationsIn,
    smallDurations_s,
  };
}

const SIZES = [500, 2000, 8000, 20_000];

function sizesOf(seeds: readonly string[]): readonly number[] {
  const { operationsIn } = casesOf();
  return seeds.map((seed) => SIZES.find((size) => Math.abs(operationsIn(seed) / size - 1) < 0.05)!);
}

test('a hunt begins with small cases, and reaches the whole file at seed 55', () => {
  const sizes = sizesOf(seedsOf('1', 64));
  expect(SIZES.map((size) => sizes.indexOf(size) + 1)).toEqual([1, 3, 8, 55]);
});

test.each(['1', '1000001', 'nightly'])(
  'from seed %s, each of four shards gets all sizes in their shares',
  (first) => {
    const sizes = sizesOf(seedsOf(first, 1024));
    for (let shard = 0; shard < 4; shard++)
      for (const [i, count] of [192, 48, 12, 4].entries()) {
        const own = sizes.filter((size, at) => at % 4 === shard && size === SIZES[i]).length;
        expect(Math.abs(own - count)).toBeLessThanOrEqual(3);
      }
  },
);

test('a file with up to 2,000 operations is always run whole', () => {
  const { whole, sized } = casesOf(40);
  expect(sized('1')).toBe(whole);
});

test('a small case is shorter, but leaves time for ten of one of the timeouts', () => {
  expect(casesOf().smallDurations_s).toEqual([1.25, 5, 10, 50]);
});

test('a file with faults keeps its duration, and gets a lower rate', () => {
  const { smallDurations_s, operationsIn } = casesOf(400, 'faults: [ { at: 40s, for: 5s, crash: db/1 } ]');
  expect(smallDurations_s).toEqual([50]);
  expect(operationsIn('1')).toBe(500);
});

test('a file keeps its duration if an expectation waits for something', () => {
  expect(casesOf(400, 'expect: [ progress(app) within 20s ]').smallDurations_s).toEqual([50]);
});

test('a generated case has the size of its seed', () => {
  const { cases } = casesOf();
  const operationsMaxIn = (seed: string) => generateScenario(cases, models, seed).clients[0]!.maxOperations;
  expect(operationsMaxIn('1')).toBeLessThanOrEqual(525);
  expect(operationsMaxIn('55')).toBeGreaterThan(19_000);
});

test('a hunt that may not vary the workload runs the whole file', () => {
  const { cases, whole } = casesOf();
  const { clients, duration } = generateScenario(
    { ...cases, hunting: { ...cases.hunting, workload: false } },
    models,
    '1',
  );
  expect([clients, duration]).toEqual([whole.clients, whole.duration]);
});
