/** Shrink candidates are valid and smaller, and shrinking terminates from any starting scenario. */
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  changedParams,
  isSmaller,
  measureOf,
  measureOfPlan,
} from '../../../src/experiment/hunt/candidates/measure.js';
import type { ShrinkCandidate } from '../../../src/experiment/hunt/candidates/step.js';
import { DESIGN_PASSES, PASSES, shrinkPlans } from '../../../src/experiment/hunt/candidates.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { printScenario } from '../../../src/scenario/print.js';
import { defaultSettings } from '../../../src/scenario/read/params.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { policyOf } from '../../../src/sim/calls/defaults.js';
import { faultText } from '../../../src/sim/faults/index.js';
import { base, parsed, scenarios } from '../../scenario/arbitrary.js';
import { models } from '../../scenario/models.js';
import { effective } from '../../support/effective.js';
import { effort } from '../../support/effort.js';

const candidates = (
  scenario: Scenario,
  failedAt?: number,
  passes: typeof PASSES = [...PASSES, ...DESIGN_PASSES],
): readonly ShrinkCandidate[] =>
  passes.flatMap(({ propose }) => [...propose(scenario, { models, failedAt, first: scenario })]);

const measure = (scenario: Scenario) =>
  measureOf(scenario, ({ model }) => defaultSettings(models.get(model)!));

/** Whether the faults are unchanged after printing and parsing. Unbalanced brackets in a `request` fault are not. */
const survivesPrinting = (scenario: Scenario): boolean => {
  const text = printScenario(scenario, models);
  const result = parseScenario(text, { file: 'x.yaml', models });
  return result.ok && isDeepStrictEqual(result.scenario.faults, scenario.faults);
};

/** Every n-th item of a long list, starting at an offset. */
const everyNth = <T>(items: readonly T[], count: number, from: number): readonly T[] => {
  const step = Math.max(1, Math.floor(items.length / count));
  return items.filter((_, i) => i % step === from % step);
};

test('every candidate prints and reads back as the same scenario', async () => {
  await fc.assert(
    fc.property(scenarios, fc.nat(), fc.double({ min: 0, max: 1, noNaN: true }), (scenario, from, part) => {
      fc.pre(survivesPrinting(scenario));
      const smaller = candidates(scenario, Math.floor(scenario.duration * part));
      for (const { scenario: candidate } of everyNth(smaller, 12, from))
        expect(effective(parsed(printScenario(candidate, models)), candidate)).toEqual(effective(candidate));
    }),
    { numRuns: effort(6, 20), seed: 1 },
  );
});

test('every candidate is smaller, keeps the seed and describes what was shrunk', async () => {
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      const before = measure(scenario);
      for (const { scenario: candidate, what } of candidates(scenario)) {
        const after = measure(candidate);
        expect(isSmaller(after, before)).toBe(true);
        expect(isSmaller(before, after)).toBe(false);
        expect(candidate.seed).toBe(scenario.seed);
        expect(what).not.toBe('');
        expect(candidate.faults.filter((fault) => fault.text !== faultText(fault))).toEqual([]);
      }
    }),
    { numRuns: effort(12, 60), seed: 2 },
  );
});

test('the first stage keeps the design, apart from fewer attempts and groups of three', async () => {
  const designOf = ({ nodes }: Scenario) =>
    nodes.map(({ clock, disk, count, ...design }) => ({ ...design, count: Math.min(count, 3) }));
  await fc.assert(
    fc.property(scenarios, (scenario) => {
      for (const { scenario: candidate, what } of candidates(scenario, undefined, PASSES)) {
        expect(designOf(candidate), what).toEqual(designOf(scenario));
        for (const group of candidate.clients) {
          const own = scenario.clients.find(({ name }) => name === group.name)!;
          expect(group.target, what).toBe(own.target);
          expect(policyOf({ ...group, attempts: own.attempts }), what).toEqual(policyOf(own));
          expect(group.attempts, what).toBeLessThanOrEqual(own.attempts);
        }
      }
    }),
    { numRuns: effort(6, 30), seed: 5 },
  );
});

test('the last stage removes no fault', () => {
  const simpler = candidates(base, undefined, DESIGN_PASSES);
  expect(simpler.length).toBeGreaterThan(0);
  for (const { scenario, what } of simpler) expect(scenario.faults, what).toHaveLength(base.faults.length);
});

test('shrinking terminates whichever candidates are chosen', async () => {
  await fc.assert(
    fc.property(scenarios, fc.iterator(fc.nat(), { minLength: Infinity }), (start, choices) => {
      let scenario = start;
      let steps = 0;
      for (const choice of choices) {
        const smaller = candidates(scenario);
        if (smaller.length === 0) break;
        scenario = smaller[choice % smaller.length]!.scenario;
        expect(++steps).toBeLessThan(1000);
      }
      expect(scenario.faults).toEqual([]);
      expect(scenario.nodes.every(({ count }) => count === 1)).toBe(true);
      expect(scenario.clients).toMatchObject([
        { count: 1, maxOperations: 1, attempts: 1, balance: { kind: 'sticky' } },
      ]);
      for (const group of scenario.nodes)
        expect(changedParams(group, defaultSettings(models.get(group.model)!))).toEqual([]);
    }),
    { numRuns: effort(2, 25), seed: 3 },
  );
});

test('clients that stop soon after a fault still do so when the fault is moved', () => {
  const MS = 1e6;
  const [group] = base.clients;
  const [fault] = base.faults;
  const clients = [{ ...group!, from: 0, until: 2500 * MS }];
  const faults = [{ ...fault!, at: 2400 * MS, duration: 10 * MS }];
  const late: Scenario = { ...base, duration: 4000 * MS, clients, faults };
  const gaps = (scenario: Scenario) =>
    candidates(scenario)
      .filter(({ what }) => what.includes(' earlier, from '))
      .map(({ scenario: { duration, clients: moved, faults: plan } }) => ({
        at: plan[0]!.at / MS,
        until: moved[0]!.until / MS,
        end: duration / MS,
      }));
  expect(gaps(late)).toContainEqual({ at: 400, until: 500, end: 2000 });
  for (const { at, until, end } of gaps(late)) expect([until - at, end - at]).toEqual([100, 1600]);
  // Clients that run to the end still run to the end.
  const toTheEnd = { ...late, clients: [{ ...group!, from: 0, until: late.duration }] };
  for (const { until, end } of gaps(toTheEnd)) expect(until).toBe(end);
});

test('candidate plans are smaller, ordered by largest reduction, and generated lazily', async () => {
  await fc.assert(
    fc.property(scenarios, ({ faults }) => {
      for (const plan of shrinkPlans(faults))
        expect(isSmaller(measureOfPlan(plan, 1e15), measureOfPlan(faults, 1e15))).toBe(true);
    }),
    { numRuns: 40, seed: 4 },
  );
  const plan = base.faults;
  const [first, second] = [...shrinkPlans(plan)];
  expect(first).toEqual([]);
  expect(second).toEqual(plan.slice(1));
  const many = Array.from({ length: 10_000 }, () => plan[0]!);
  for (const empty of shrinkPlans(many)) {
    expect(empty).toEqual([]);
    break;
  }
});

test('control: nothing is smaller than itself, and more faults are not smaller than fewer', () => {
  expect(isSmaller(measure(base), measure(base))).toBe(false);
  const fewer = { ...base, faults: base.faults.slice(1), duration: base.duration * 100 };
  expect(isSmaller(measure(fewer), measure(base))).toBe(true);
  expect(isSmaller(measure(base), measure(fewer))).toBe(false);
});
