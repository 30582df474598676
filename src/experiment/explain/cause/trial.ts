/** A trial repeats the run that the report shows, with the same seed and a changed scenario. */
import type { Scenario } from '../../../scenario/scenario.js';
import type { Point } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import type { RunSummary } from '../../run/summary.js';
import { collectFinished, runVariant } from '../../run/variants.js';
import { withOverload } from './overload.js';
import type { Findings } from './symptom.js';

export interface Setup extends Point {
  readonly seed: string;
  readonly runner: Runner;
  /** Whether a backlog grows in the original runs. If so, each trial is examined for a growing backlog too. */
  readonly isOverloaded?: boolean;
}

export interface Trial extends Findings {
  readonly summary: RunSummary;
}

/** Returns `undefined` if the run is lost or interrupted. */
export async function trialOf(
  { seed, runner, isOverloaded, ...original }: Setup,
  changes: Partial<Scenario>,
): Promise<Trial | undefined> {
  const scenario = { ...original.scenario, ...changes };
  const collect = () =>
    collectFinished(({ summary }): Trial => {
      const trial = { summary, evaluations: summary.evaluations, violations: summary.violations };
      return isOverloaded ? withOverload(scenario, original.models, trial, summary) : trial;
    });
  const plan = { label: `${original.name}: testing a cause`, seeds: [seed], isPart: true, collect };
  return (await runVariant({ ...original, scenario }, plan, runner))?.values[0];
}

export const ranToEnd = (trial: Trial | undefined): trial is Trial =>
  trial !== undefined && trial.summary.stopped === undefined;
