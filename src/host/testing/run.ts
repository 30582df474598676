/** Runs scenarios for tests, and returns records for matchers. */

import type { RunRecord } from '../../analysis/run-record.js';
import { seedsOf, simulate } from '../../experiment/simulate.js';
import { withWarmUp } from '../../experiment/warm-up.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Loaded } from './load.js';

/** A scenario to run: from {@link loadScenario}, or drawn by an arbitrary. */
export type Runnable = Pick<Loaded, 'scenario' | 'models'> & Partial<Pick<Loaded, 'file' | 'settings'>>;

/** One run, for matchers. */
export interface Run extends Runnable {
  /** The run's record: histories, violations, faults, metrics. */
  readonly record: RunRecord;
}

/** Parts that replace those of the scenario, for example drawn by arbitraries. */
export type Parts = Partial<Pick<Scenario, 'faults' | 'clients' | 'network'>>;

export interface RunOneOptions extends Parts {
  /** Default: the scenario's own seed. */
  readonly seed?: string | number;
}

/**
 * Runs the scenario once.
 *
 *     const run = runScenario(loaded, { seed: 7 });
 *     expect(run).toBeLinearizable();
 */
export function runScenario(what: Runnable, { seed, ...parts }: RunOneOptions = {}): Run {
  const [run] = runAll(what, parts, [String(seed ?? what.scenario.seed)]);
  return run!;
}

/**
 * Runs the scenario with as many seeds as it states, like `foretell run`. Pass all runs to a matcher to judge figures
 * over all of them.
 */
export function runScenarios(
  what: Runnable,
  { seed, runs = what.scenario.runs, ...parts }: RunOneOptions & { readonly runs?: number } = {},
): readonly Run[] {
  return runAll(what, parts, seedsOf(String(seed ?? what.scenario.seed), runs));
}

function runAll(what: Runnable, parts: Parts, seeds: readonly string[]): readonly Run[] {
  const { models, file, settings } = what;
  const own = Object.keys(parts).length === 0;
  const scenario = withWarmUp({ ...what.scenario, ...parts }, models, seeds);
  // With replaced parts, no command can reproduce it from the file.
  const origin = own && file !== undefined ? { file, settings: settings ?? [] } : {};
  return seeds.map((seed) => ({
    ...origin,
    scenario,
    models,
    record: simulate(scenario, models, { seed }).record,
  }));
}
