/** A test version of the runner that commands pass to experiments. It takes any executor and records all messages. */

import type { RunOutcome } from '../../src/experiment/run/job.js';
import type { Executor, Runner } from '../../src/experiment/run/runs.js';
import type { RunValue } from '../../src/experiment/search/size/value-runs.js';
import type { Collector } from '../../src/experiment/verdict/variants.js';
import { createInProcess } from '../../src/host/executors/in-process.js';
import type { Scenario } from '../../src/scenario/scenario.js';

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

/** Runs the values of a search without a runner. */
export const runValuesBy =
  (run: (scenario: Scenario, seed: string, number: number) => RunOutcome): RunValue =>
  async (scenario, seeds, { number }, collect) =>
    collected(collect(scenario), seeds, (seed) => run(scenario, seed, number));
