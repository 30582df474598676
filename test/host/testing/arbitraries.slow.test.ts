/** Arbitraries generate only valid values, print them readably, and shrink them to a minimum. */

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../src/host/builtin.js';
import { faultPlans, loadScenario, networks, scenarios, workloads } from '../../../src/host/testing/index.js';
import type { Loaded } from '../../../src/host/testing/load.js';
import { printScenario } from '../../../src/scenario/print.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { FAULTS, type Fault } from '../../../src/sim/faults/index.js';
import { effort } from '../../support/effort.js';
import { runDetailsOf } from '../../support/run-details.js';
import { valuesOf } from '../../support/scenario.js';

/** Only programs have connections that can be reset. */
const KINDS = FAULTS.filter(({ name, isDrawnByDefault = true }) => isDrawnByDefault && name !== 'reset').map(
  ({ name }) => name,
);

const raft = loadScenario('scenarios/consensus/raft-leader-partition.yaml', {
  set: { faults: '[]', duration: '10s' },
});
/** Some of these tests check what a failure shrinks to. */
const FIXED = { seed: 1, numRuns: 200, endOnFailure: false };

/** Prints the scenario and parses it again. Throws if it is invalid. */
function readAgain(scenario: Scenario, { models }: Loaded): Scenario {
  const text = printScenario(scenario, models);
  const parsed = parseScenario(text, { file: 'drawn.yaml', models });
  if (!parsed.ok) throw new Error(`${JSON.stringify(parsed.problems, null, 1)}\n${text}`);
  return valuesOf(parsed.scenario);
}

/** All values that one shrink step produces. */
const stepsOf = <T>(arbitrary: fc.Arbitrary<T>, value: T): readonly T[] =>
  [...arbitrary.shrink(value, undefined)].map((step) => step.value);

/** Returns the smallest value that fast-check finds for which `isBad` is true. */
function smallest<T>(arbitrary: fc.Arbitrary<T>, isBad: (value: T) => boolean): T {
  const details = runDetailsOf(
    fc.property(arbitrary, (value) => !isBad(value)),
    { ...FIXED, numRuns: 2000 },
  );
  expect(details.failed).toBe(true);
  return details.counterexample![0];
}

describe('fault plans', () => {
  const plans = faultPlans(raft);

  test('are valid, and so is every shrunk plan', async () => {
    await fc.assert(
      fc.property(plans, fc.nat(), (faults, which) => {
        const steps = stepsOf(plans, faults);
        for (const plan of [faults, ...(steps.length === 0 ? [] : [steps[which % steps.length]!])]) {
          const scenario = { ...raft.scenario, faults: plan };
          expect(readAgain(scenario, raft)).toEqual(valuesOf(scenario));
        }
      }),
      { ...FIXED, numRuns: effort(30, 200) },
    );
    // Control: a plan for a cluster that does not exist is rejected.
    const otherCluster = {
      ...raft.scenario,
      nodes: raft.scenario.nodes.map((group) => ({ ...group, name: 'other' })),
    };
    const generated = (
      await fc.sample(faultPlans(raft, { faults: { min: 1, max: 1 } }), {
        seed: 1,
        numRuns: 1,
      })
    )[0]!;
    expect(() => readAgain({ ...otherCluster, faults: generated }, raft)).toThrow();
  });

  test('have the requested number and kinds of faults', async () => {
    const few = faultPlans(raft, { faults: { min: 1, max: 2 }, kinds: ['crash'] });
    await fc.assert(
      fc.property(few, (faults) => {
        expect([1, 2]).toContain(faults.length);
        expect(
          new Set(faults.map(({ action }) => (action.kind === 'interrupt' ? action.with : action.kind))),
        ).toEqual(new Set(['crash']));
      }),
      FIXED,
    );
  });

  test('have faults of every kind that the model tolerates', async () => {
    const generated = (await fc.sample(plans, { seed: 1, numRuns: 1000 })).flat();
    const kinds = new Set(generated.map(({ action }) => action.kind));
    expect([...kinds].sort()).toEqual([...KINDS].sort());
  });

  test('print as the texts of their faults', async () => {
    const [plan] = await fc.sample(faultPlans(raft, { faults: { min: 2, max: 2 } }), { seed: 1, numRuns: 1 });
    const words = plan!.map(({ text }) => text).join('; ');
    expect(fc.stringify(plan)).toBe(words);
    expect(`${plan}`).toBe(words);
    expect([...plan!]).toEqual(plan); // the plan is otherwise a plain array
    expect(
      fc.stringify((await fc.sample(faultPlans(raft, { faults: { min: 0, max: 0 } }), { numRuns: 1 }))[0]),
    ).toBe('no faults');
  });

  test('shrink to the smallest that fails, for known predicates', () => {
    expect(smallest(plans, (faults) => faults.length >= 2)).toHaveLength(2);
    const crashes = (faults: readonly Fault[]) => faults.filter(({ action }) => action.kind === 'crash');
    const [crash, ...others] = smallest(plans, (faults) => crashes(faults).length > 0);
    expect(others).toEqual([]);
    expect(crash!.action.kind).toBe('crash');
    const long = smallest(plans, (faults) => faults.some(({ duration = 0 }) => duration >= 0.5e9));
    expect(long).toHaveLength(1);
    expect(long[0]!.duration).toBeGreaterThanOrEqual(0.5e9);
    expect(long[0]!.duration).toBeLessThan(1.1e9);
  });

  test('also shrink if they are given as examples', async () => {
    const [plan] = await fc.sample(faultPlans(raft, { faults: { min: 3, max: 3 } }), { seed: 1, numRuns: 1 });
    expect(plans.canShrinkWithoutContext(plan)).toBe(true);
    expect(plans.canShrinkWithoutContext(['crash'])).toBe(false);
    const details = runDetailsOf(
      fc.property(plans, (faults) => faults.length < 1),
      { ...FIXED, examples: [[plan!]] },
    );
    expect(details.counterexample![0]).toHaveLength(1);
  });

  test('stop shrinking on every path', async () => {
    await fc.assert(
      fc.property(faultPlans(raft, { faults: { min: 4, max: 4 } }), fc.nat(), (first, which) => {
        let plan = first;
        let steps = 0;
        for (let smaller = stepsOf(plans, plan); smaller.length > 0; smaller = stepsOf(plans, plan)) {
          plan = smaller[which % smaller.length]!;
          steps += 1;
          expect(steps).toBeLessThan(2000);
        }
        expect(plan).toEqual([]);
      }),
      { seed: 1, numRuns: 5 },
    );
  });
});

describe('cases', () => {
  const generated = scenarios(raft);

  test('are valid before and after shrinking, and keep their seed', async () => {
    await fc.assert(
      fc.property(generated, fc.nat(), (first, which) => {
        expect(readAgain(first.scenario, raft)).toEqual(first.scenario);
        const steps = stepsOf(generated, first);
        for (const { scenario } of steps) expect(scenario.seed).toBe(first.scenario.seed);
        if (steps.length === 0) return;
        const { scenario } = steps[which % steps.length]!;
        expect(readAgain(scenario, raft)).toEqual(valuesOf(scenario));
      }),
      { ...FIXED, numRuns: effort(12, 50) },
    );
  });

  test('print as their seed and faults', async () => {
    const [one] = await fc.sample(scenarios(raft, { faults: { min: 1, max: 1 } }), { seed: 1, numRuns: 1 });
    const { seed, faults } = one!.scenario;
    expect(fc.stringify(one)).toBe(`seed ${seed}: ${faults[0]!.text}`);
  });

  test('depend only on the seed of fast-check', async () => {
    const seedsOf = async (seed: number) =>
      (await fc.sample(generated, { seed, numRuns: 5 })).map(({ scenario }) => scenario.seed);
    expect(await seedsOf(1)).toEqual(await seedsOf(1));
    expect(await seedsOf(1)).not.toEqual(await seedsOf(2));
  });

  test('keep the network and workload of the file on request', async () => {
    const plain = scenarios(raft, { network: false, workload: false });
    for (const { scenario } of await fc.sample(plain, FIXED)) {
      expect(scenario.network).toEqual(raft.scenario.network);
      expect(scenario.clients).toEqual(raft.scenario.clients);
    }
  });
});

describe.each([
  ['networks', (loaded: Loaded) => networks(loaded).map((network) => ({ network }))],
  ['workloads', (loaded: Loaded) => workloads(loaded).map((clients) => ({ clients }))],
] as const)('%s', (_, partsOf) => {
  test('are valid, and differ', async () => {
    const generated = await fc.sample(partsOf(raft) as fc.Arbitrary<Partial<Scenario>>, {
      ...FIXED,
      numRuns: 50,
    });
    for (const parts of generated) {
      const scenario = { ...raft.scenario, ...parts };
      expect(readAgain(scenario, raft)).toEqual(valuesOf(scenario));
    }
    expect(new Set(generated.map((parts) => JSON.stringify(parts))).size).toBeGreaterThan(40);
  });
});
