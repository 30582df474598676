/**
 * A variant of a design that fails during a fault still fails if the run is ten times as long.
 * Only campaigns make these runs. `experiment/verdict/stopping.slow.test.ts` has a small case.
 */
import { describe, expect, test } from 'vitest';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runOne } from '../../src/experiment/run-one.js';
import { createEvaluator } from '../../src/experiment/verdict/evaluator.js';
import { SECOND } from '../../src/kernel/time.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { isPermanent } from '../../src/sim/faults/index.js';
import { effort } from '../support/effort.js';
import { once } from '../support/once.js';
import { createTurns } from '../support/part.mjs';
import { models, type Settings, scenarioOf, shipped } from '../support/small-scenario.js';

const EXAMPLE = 'designs/web-stack.yaml';
const BUSIER: Settings = { 'clients.users.arrivals': 'daily(480/s, peak=3, at=20:00)' };

/** A failing variant of each design, and the beginning of the bound that it violates. */
const VARIANTS: readonly (readonly [file: string, bound: string, settings: Settings])[] = [
  [
    'designs/checkout.yaml',
    'availability(shoppers)',
    { 'nodes.shop.calls.payments.breaker': 'share(10%, last=50, open=65s)' },
  ],
  [
    'designs/metrics-pipeline.yaml',
    'lag(writers)',
    { 'nodes.writers.params.operations': '[compute 75ms, call store.write]' },
  ],
  ['designs/model-inference.yaml', 'p99(users)', { 'nodes.gpus.count': '2', 'faults.0.for': '1s' }],
  ['designs/notifications.yaml', 'lag(mailers) < 10s', { 'nodes.mailers.params.threads': '6' }],
  [
    'designs/photo-feed.yaml',
    'availability(users)',
    {
      faults: '[{ at: 8s, crash: primary(postgres) }]',
      // The share of the requests that a failover loses depends neither on the load nor on the cache.
      'clients.users.arrivals': 'poisson(500/s)',
      'nodes.redis.params.capacity': '10k',
    },
  ],
];

const lengthened = (file: string, factor: number, settings: Settings): Scenario =>
  scenarioOf(file, { ...settings, duration: `${(factor * scenarioOf(file).duration) / SECOND}s` });

/** Adds runs until the bound that begins with this text is decided. */
function resultsOf(scenario: Scenario, bound: string, runsMax = 16) {
  const index = scenario.expect.findIndex(({ text }) => text.startsWith(bound));
  const evaluator = createEvaluator(scenario, { deciding: [scenario.expect[index]!], runsMax });
  for (const seed of seedsOf(scenario.seed, runsMax))
    if (evaluator.runs.length < evaluator.wanted) evaluator.add(runOne(scenario, models, seed));
  const all = evaluator.expectations();
  return { all, decided: all[index]! };
}

const isInPart = createTurns();

describe.runIf(effort(false, isInPart()))(
  'the example of the README with 20 % more load, in a run that is ten times as long',
  () => {
    const WHOLE_RUN = 'p99(users) < 800ms';
    /** No warning is given for a metric that also has a bound in every window. Reads are 98 % of the requests. */
    const UNGUARDED = 'p99(users.read) < 800ms';
    const results = once(() => {
      const bounds = [WHOLE_RUN, UNGUARDED, ...scenarioOf(EXAMPLE).expect.map(({ text }) => text)];
      const scenario = lengthened(EXAMPLE, 10, { ...BUSIER, expect: JSON.stringify(bounds) });
      return resultsOf(scenario, `${WHOLE_RUN} in every`, 1);
    });

    test('fails', () => {
      expect(results().decided.verdict).toBe('fail');
    });

    test('negative control: a bound on the whole run passes, with a warning if its metric has no other bound', () => {
      const [guarded, unguarded] = results().all;
      expect([guarded!.verdict, guarded!.dilution]).toEqual(['pass', undefined]);
      expect(unguarded).toMatchObject({
        verdict: 'pass',
        dilution: { faults: ['crash redis at 15s for 2s'] },
      });
      expect(unguarded!.dilution!.value).toBeGreaterThan(800);
    });
  },
);

test('every design with a timed fault has a failing variant', () => {
  const timed = shipped.filter(
    (file) => file.startsWith('designs/') && !scenarioOf(file).faults.every(isPermanent),
  );
  expect([EXAMPLE, ...VARIANTS.map(([file]) => file)]).toEqual(expect.arrayContaining(timed));
});

test.each(effort([], VARIANTS.filter(isInPart)))(
  'a variant of %s violates %s at both durations',
  (file, bound, settings) => {
    for (const factor of [1, 10]) {
      const { verdict, observed } = resultsOf(lengthened(file, factor, settings), bound).decided;
      expect(verdict, `${factor} times as long: ${observed}`).toBe('fail');
    }
  },
);
