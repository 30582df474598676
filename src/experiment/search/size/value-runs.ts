/** Runs the values of a search, and shows the progress of the whole search on one line. */

import { formatCount } from '../../../analysis/format.js';
import { sumOf } from '../../../kernel/collect.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { checkpointAfter } from '../../evaluate/stopping.js';
import type { Point } from '../../run/job.js';
import type { Progress, Runner } from '../../run/runs.js';
import { type Collector, runProcedure, runVariant } from '../../verdict/variants.js';
import { decide } from '../../verdict/verdict.js';
import type { Decide } from './decide.js';

/** The number of values that a search has evaluated, and an estimate of how many will follow the current one. */
export interface Values {
  readonly tried: number;
  readonly left: number;
}

/** Runs the scenario of one value, as `runVariant` does. */
export type RunValue = <C extends Collector>(
  scenario: Scenario,
  seeds: readonly string[],
  value: { readonly number: number } & Values,
  collect: (warm: Scenario) => C,
) => Promise<C | undefined>;

/** The number of runs that a value is assumed to need. */
const USUAL_RUNS = 5;

/** @param nameOf names a value in errors */
export function createValueRuns(
  file: string,
  loaded: LoadedScenario,
  nameOf: (number: number) => string,
  runner: Runner,
) {
  const whole = runner.progress({ label: file, runs: undefined });
  let done = 0;
  let simulated = 0;
  const run: RunValue = (scenario, seeds, { number, tried, left }, collect) => {
    const earlier = done;
    const past = simulated;
    const { duration } = scenario;
    const progress: Progress = {
      update(own, text, clocks = []) {
        [done, simulated] = [earlier + own, past + own * duration];
        const ofValue = Math.min(seeds.length, own <= USUAL_RUNS ? USUAL_RUNS : checkpointAfter(own));
        const total = past + ofValue * duration + left * USUAL_RUNS * loaded.scenario.duration;
        const share = (simulated + sumOf(clocks, ({ now }) => now)) / total;
        whole.update(done, text, clocks, { runs: earlier + ofValue + left * USUAL_RUNS, share });
      },
      end() {},
    };
    const before = () => `${formatCount(tried, 'value')} tested, `;
    const plan = { seeds, isPart: true, before, progress, collect: (warm: Point) => collect(warm.scenario) };
    return runVariant({ ...loaded, scenario, name: `${file}: ${nameOf(number)}` }, plan, runner);
  };
  const decideAt: Decide = (question, measured, number) =>
    runProcedure(
      decide({ ...question, models: loaded.models }, measured),
      { ...loaded, name: `${file}: ${nameOf(number)}` },
      runner,
    );
  return { run, decide: decideAt, end: whole.end };
}
