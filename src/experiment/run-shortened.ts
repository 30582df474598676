/** Gives a preliminary result for an experiment that was interrupted during its first run. */
import { type Instant, SECOND } from '../kernel/time.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Models } from '../scenario/source.js';
import { createExperiment, type Experiment, type ExperimentOptions } from './experiment.js';
import type { FinishedRun } from './run/job.js';
import { needsPilots } from './run/warm-up.js';
import { runJob } from './run-one.js';

/** The shortened run covers this share of the time that was measured, so that the user does not wait long for it. */
const SHARE = 0.75;

const soFar = <T extends { readonly observed: string }>(each: T): T => ({
  ...each,
  observed: `${each.observed} so far`,
});

/**
 * An abandoned run has no result, so this function repeats its beginning as a complete, shorter run. The verdict is
 * always inconclusive, and no expectation passes.
 * Returns `undefined` if the run had hardly left its warm-up, or if the scenario has faults, because a shorter run
 * would miss them.
 *
 * @param reached the simulated time that the abandoned run covered in its first second or two
 */
export function runShortened(
  full: Scenario,
  models: Models,
  options: ExperimentOptions,
  reached: Instant,
): (Experiment & { readonly scenario: Scenario }) | undefined {
  if (needsPilots(full) || full.faults.length > 0) return undefined;
  const seconds = Math.ceil((full.warmUp + SHARE * (reached - full.warmUp)) / SECOND);
  if (reached <= full.warmUp || seconds * SECOND > reached) return undefined;
  const scenario = { ...full, duration: seconds * SECOND };
  const seed = options.seeds[0]!;
  const settings = [
    ...(options.settings ?? []).filter((each) => !each.startsWith('duration=')),
    `duration=${seconds}s`,
  ];
  const experiment = createExperiment(scenario, models, { ...options, seeds: [seed], settings });
  experiment.add(runJob({ scenario, models, simulateHere: experiment.simulate }, seed) as FinishedRun);
  const concluded = experiment.conclude();
  const reason = { kind: 'shortened', covered_s: seconds, duration_s: full.duration / SECOND } as const;
  // Only the commands that reproduce the run need the shorter duration. It is not one of the user's overrides.
  const { settings: _, expectations, informational, ...rest } = concluded.result;
  const result = {
    ...rest,
    ...(options.settings?.length ? { settings: options.settings } : {}),
    expectations: expectations.map((each) =>
      each.verdict === 'pass' ? { ...soFar(each), verdict: 'inconclusive' as const } : each,
    ),
    informational: informational.map((each) =>
      each.finding === 'pass' ? { ...soFar(each), finding: 'inconclusive' as const } : each,
    ),
    verdict: 'inconclusive' as const,
    reasons: [reason, ...concluded.result.reasons],
  };
  return { ...concluded, result, report: { ...concluded.report, result }, scenario };
}
