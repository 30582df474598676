/** A test version of the runner that commands pass to experiments. It takes any executor and records all messages. */

import type { RunOutcome } from '../../src/experiment/run/job.js';
import type { Executor, Runner } from '../../src/experiment/run/runs.js';
import type { SizingOptions } from '../../src/experiment/search/size/find.js';
import type { Collector } from '../../src/experiment/verdict/variants.js';
import { createInProcess } from '../../src/host/executors/in-process.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { type Models, NO_MODEL_FILES } from '../../src/scenario/source.js';

export interface TestRunner extends Runner {
  stopped: boolean;
  readonly reported: readonly string[];
}

export function runnerOf(executor: Executor = createInProcess({})): TestRunner {
  const reported: string[] = [];
  return {
    options: {},
    version: 'test',
    stopped: false,
    reported,
    executor: async () => executor,
    progress: () => ({ update() {}, end() {} }),
    report: (line) => void reported.push(line),
    within: () => () => true,
  };
}

export async function listOf<T>(source: AsyncIterable<T>): Promise<readonly T[]> {
  const list: T[] = [];
  for await (const each of source) list.push(each);
  return list;
}

/** Gives a collector as many runs as it wants. */
export function collected<C extends Collector>(
  collector: C,
  seeds: readonly string[],
  run: (seed: string, index: number) => RunOutcome,
): C {
  for (const [i, seed] of seeds.entries()) {
    collector.add(run(seed, i));
    if (i + 1 >= (collector.wanted ?? Infinity)) break;
  }
  return collector;
}

/** The variants of a search, and a runner that gets their outcomes from `run`. The name of a variant is its value. */
export const valuesOf = (
  models: Models,
  scenarioAt: (number: number) => Scenario,
  run: (scenario: Scenario, seed: string, number: number) => RunOutcome,
): Pick<SizingOptions, 'label' | 'variantAt' | 'runner'> => ({
  label: 'search',
  variantAt: (number) => ({
    name: `${number}`,
    scenario: scenarioAt(number),
    models,
    modelFiles: NO_MODEL_FILES,
  }),
  runner: runnerOf({
    atOnce: 1,
    run: async ({ point, seed }) => run(point.scenario, seed, Number(point.name)),
    async end() {},
  }),
});
