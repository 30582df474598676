/** Names the loop that sustains a collapse, and its remedies, by the search that `foretell run` uses after a failure. */

import type { Advised } from '../analysis/results/advice.js';
import type { Override } from '../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../scenario/source.js';
import { examine } from './collapse/examine.js';
import { type Trial, withTrial } from './collapse/trial.js';
import { allTrialsOf, shortestSizeOf } from './collapse/triggers.js';
import { withAdvice } from './explain/interventions/advise.js';
import { createBench } from './explain/interventions/bench.js';
import { breaksLoop } from './explain/interventions/candidate.js';
import { withoutPlan } from './run/run-plan.js';
import { seedsOf } from './run/simulate.js';
import { runScenario } from './run-scenario.js';
import type { Laboratory } from './search/limit/laboratory.js';
import { SEEDS } from './verdict/constants.js';

/** A longer timeout must not pass merely because the trigger no longer outlasts it. */
function outlasting(trial: Trial, { scenario }: Pick<LoadedScenario, 'scenario'>): Trial {
  const size = trial.size && Math.max(trial.size, shortestSizeOf(scenario));
  return { ...trial, size, after: Math.max(trial.after, 4 * size) };
}

/**
 * Searches among the changes that break a loop. More capacity would only move the load at which the design is vulnerable.
 * No trigger may make the changed design collapse, and it must not fail at the load of the file.
 */
export async function loopOf(lab: Laboratory, trial: Trial): Promise<Advised | undefined> {
  const { runner, load } = lab;
  const settings = lab.settingsAt(load);
  const loadAgain = (all: readonly Override[]): LoadedScenario => {
    const design = lab.designAt(load, all.slice(settings.length));
    // A trial has its own times, which a verdict must not change.
    return {
      ...design,
      scenario: { ...withoutPlan(withTrial(design.scenario, outlasting(trial, design))), timing: undefined },
    };
  };
  const source: ScenarioFile = { ...lab.source, loadAgain };
  const ran = await runScenario(source, loadAgain(settings), { settings, runs: 1 }, runner);
  if (runner.stopped || ran?.result.expectations[0]?.verdict !== 'fail') return undefined;
  const { advice = [], diagnosis } = (
    await withAdvice(ran.report, { source, settings, shown: ran.scenario }, runner, undefined, breaksLoop)
  ).result;
  const survives = async (changes: readonly Override[]) => {
    const design = lab.designAt(load, changes);
    for (const each of allTrialsOf(design)) {
      const found = await lab.run(design, examine(design, each));
      if (found === undefined || found.outcome === 'collapses') return false;
    }
    return true;
  };
  // A trial checks only the recovery, and the SLO may need the retries that a remedy takes away.
  const planned = { source: lab.source, settings: lab.settingsAt(Math.min(load, lab.stated)) };
  const bench = createBench(planned, 'checking the SLO with a remedy', runner);
  const remedies = [];
  for (const remedy of advice) {
    const changes = Object.entries(remedy.set).map(([path, value]) => ({ path, value }));
    const [calm] = await bench.observe([changes], seedsOf(lab.seed, SEEDS.min));
    if (calm && calm.verdict !== 'fail' && (await survives(changes))) remedies.push(remedy);
  }
  return { advice: remedies, diagnosis: diagnosis! };
}
