/** Runs with span tracing, for the system view of a report. */

import type { Instant } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { type Follow, type Followed, Spans } from '../../sim/spans/index.js';
import { withoutPassingTriggers } from './disturbance.js';
import { isSystem } from './is-system.js';
import { isExempt } from './key-classes.js';
import { type Models, type Simulated, type SimulateOptions, simulate } from './simulate.js';

/**
 * Like `simulate`, and returns the same record, but also traces spans. The mode `system` traces only scenarios that get
 * the system view; the mode `spans` traces every scenario. A time of recovery takes a second run, without
 * the faults and load peaks.
 */
export function simulateAndFollow(
  scenario: Scenario,
  models: Models,
  options: SimulateOptions,
  follow: Follow | undefined,
): Simulated & Partial<Followed> {
  if (follow === undefined || (follow === 'system' && !isSystem(scenario, models)))
    return simulate(scenario, models, options);
  const traced = (variant: Scenario, own: SimulateOptions, mode: Follow) => {
    let spans: Spans | undefined;
    // The control has the time windows of the scenario, although it may be shorter.
    const run = simulate(variant, models, {
      ...own,
      spans: (world) => (spans = new Spans(world, scenario, mode)),
    });
    const meters = run.record.meters.filter((each) => !isExempt(scenario, each));
    return { run, spans: spans!, ended: { ...run.record, meters } };
  };
  const { run, spans, ended } = traced(scenario, options, follow);
  const controlUntil = (duration: Instant) => {
    const calm = isSystem(scenario, models) ? withoutPassingTriggers(scenario) : undefined;
    if (calm === undefined) return undefined;
    const { seed, queue = 'fast', shuffleTies = false } = options;
    const own = { seed, queue, shuffleTies, histories: 'needed', isShown: false } as const;
    const control = traced({ ...calm, duration }, own, 'system');
    return control.spans.asControl(control.ended, duration, calm.clients);
  };
  return { ...run, ...spans.conclude(ended, controlUntil) };
}
