/** Runs with span tracing, for the system view of a report. */

import type { Scenario } from '../../scenario/scenario.js';
import { type Follow, type Followed, Spans } from '../../sim/spans/index.js';
import { isSystem } from './is-system.js';
import { isExempt } from './key-classes.js';
import { type Models, type Simulated, type SimulateOptions, simulate } from './simulate.js';

/**
 * Like `simulate`, and returns the same record, but also traces spans. The mode `system` traces only scenarios that get
 * the system view; the mode `spans` traces every scenario.
 */
export function simulateAndFollow(
  scenario: Scenario,
  models: Models,
  options: SimulateOptions,
  follow: Follow | undefined,
): Simulated & Partial<Followed> {
  if (follow === undefined || (follow === 'system' && !isSystem(scenario, models)))
    return simulate(scenario, models, options);
  let observer: Spans | undefined;
  const run = simulate(scenario, models, {
    ...options,
    spans: (world) => (observer = new Spans(world, scenario, follow)),
  });
  const meters = run.record.meters.filter((each) => !isExempt(scenario, each));
  return { ...run, ...observer!.conclude({ ...run.record, meters }) };
}
