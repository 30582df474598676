/** Runs the values of a search, and shows the progress of the whole search on one line. */

import { formatCount } from '../../../analysis/format.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import type { Point } from '../../run/job.js';
import type { Progress, Runner } from '../../run/runs.js';
import type { Purpose } from '../../verdict/trials.js';
import { type Collector, runProcedure, runVariant } from '../../verdict/variants.js';
import { decide } from '../../verdict/verdict.js';
import type { Decide } from './decide.js';

/** A value of a search, and the number of values that were evaluated before it. */
export interface Position {
  readonly number: number;
  readonly tried: number;
}

/** Runs the scenario of one value, as `runVariant` does. */
export type RunValue = <C extends Collector>(
  scenario: Scenario,
  seeds: readonly string[],
  value: Position,
  collect: (warm: Scenario) => C,
) => Promise<C | undefined>;

/** @param nameOf names a value in errors */
export function createValueRuns(
  file: string,
  loaded: LoadedScenario,
  nameOf: (number: number) => string,
  runner: Runner,
  purpose: Purpose = {},
) {
  const whole = runner.progress({ label: file, runs: undefined });
  let done = 0;
  const run: RunValue = (scenario, seeds, { number, tried }, collect) => {
    const earlier = done;
    const progress: Progress = {
      update(own, text, clocks) {
        done = earlier + own;
        whole.update(done, text, clocks);
      },
      end() {},
    };
    const before = () => `${formatCount(tried, 'value')} tested, `;
    const plan = {
      ...purpose,
      seeds,
      isPart: true,
      before,
      progress,
      collect: (warm: Point) => collect(warm.scenario),
    };
    return runVariant({ ...loaded, scenario, name: `${file}: ${nameOf(number)}` }, plan, runner);
  };
  const decideAt: Decide = (question, measured, number) =>
    runProcedure(
      decide({ ...question, ...purpose, models: loaded.models }, measured),
      { ...loaded, name: `${file}: ${nameOf(number)}` },
      runner,
    );
  return { run, decide: decideAt, budget: runner.budget, end: whole.end };
}
