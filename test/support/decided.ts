/** The final verdict of a scenario, as the commands give it, without a report. */

import { SEEDS } from '../../src/experiment/evaluate/budget.js';
import { seedsOf } from '../../src/experiment/run/simulate.js';
import { runProcedureHere } from '../../src/experiment/run-one.js';
import { chooseTimes } from '../../src/experiment/verdict/horizon.js';
import { trialOf } from '../../src/experiment/verdict/trials.js';
import { type Decision, decide } from '../../src/experiment/verdict/verdict.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { models as builtin } from './small-scenario.js';

/** Without `runs`, the stopping rule decides the number of runs. */
export function decided(scenario: Scenario, runs?: number, models = builtin): Decision {
  const hasFixedRuns = runs !== undefined;
  const seeds = seedsOf(scenario.seed, runs ?? SEEDS.max);
  const timed = runProcedureHere(chooseTimes(scenario, models), models);
  const measured = runProcedureHere(trialOf(timed, models, seeds, hasFixedRuns ? undefined : {}), models);
  return runProcedureHere(decide({ scenario, models, hasFixedRuns }, measured), models);
}
