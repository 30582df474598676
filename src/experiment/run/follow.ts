/** Runs with span tracing, for the system view of a report. */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Verdict } from '../../analysis/verdict.js';
import type { Instant } from '../../kernel/time.js';
import { groupOf, keywordAndDataOf, withoutWindow } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import { type Follow, type Followed, Spans } from '../../sim/spans/index.js';
import type { Focus } from '../../sim/spans/timeline/relevance.js';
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

/**
 * Decides what a run's timeline should emphasise, based on which expectations failed.
 *
 * @param verdicts may cover more runs than the one that `evaluations` and `record` belong to
 */
export function focusOf(
  { expect, nodes, clients }: Scenario,
  verdicts: readonly { readonly verdict: Verdict }[],
  { record, evaluations }: { readonly record: RunRecord; readonly evaluations: readonly Evaluation[] },
): Focus {
  const hasFailed = (_: unknown, i: number) => i < expect.length && verdicts[i]!.verdict !== 'pass';
  const failed = expect.filter(hasFailed);
  const origins = failed.map((each) => {
    if (clients.some(({ name }) => name === groupOf(each))) return [groupOf(each)];
    const [keyword, spec] = keywordAndDataOf(withoutWindow(each)) ?? [];
    return keyword?.originsOf?.(spec!, record) ?? [];
  });
  const ends = evaluations.filter(hasFailed).map(endOfViolation);
  return {
    origins: failed.length > 0 && origins.every(({ length }) => length > 0) ? origins.flat() : undefined,
    failsUntil: failed.length > 0 ? Math.max(...ends) : Infinity,
    isAboutErrors:
      failed.length > 0 &&
      failed.every((each) => each.kind === 'bound' && ['availability', 'errors'].includes(each.metric.kind)),
    allHold: expect.length > 0 && failed.length === 0 && record.violations.length === 0,
    isAboutNodes: failed.some((each) => nodes.some(({ name }) => name === groupOf(each))),
  };
}

/** The time at which the worst violation of a bound ended, or `Infinity` if the bound applies to the whole run. */
function endOfViolation({ verdict, value, steps, worst }: Evaluation): Instant {
  if (verdict !== 'fail' || value === undefined) return Infinity;
  return steps?.at(-1)?.at ?? worst?.to ?? Infinity;
}
