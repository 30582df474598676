/**
 * Creates tests from a scenario file: one per expectation, and one that checks invariants, faults and completion.
 *
 * The file is read when the tests are collected. The simulation runs once, before the first test.
 */
import { beforeAll, describe, test } from 'vitest';
import { explain, explainOthers } from './explain.js';
import { type LoadOptions, loadScenario } from './load.js';
import { runScenarios } from './run.js';
import { type Decided, decideRuns } from './verdict.js';

export interface TestScenarioOptions extends LoadOptions {
  /** Number of runs with different seeds; default as in the file. */
  readonly runs?: number;
  readonly seed?: string | number;
  /** Timeout in milliseconds for all runs together; default ten minutes, for slow machines. */
  readonly timeout?: number;
}

const TIMEOUT_MS = 600_000;

/**
 * Creates tests from a scenario file. They all pass if the verdict of `foretell run` is PASS.
 *
 *     testScenario('scenarios/register.yaml', { runs: 5 });
 */
export function testScenario(file: string | URL | object, options: TestScenarioOptions = {}): void {
  const { timeout = TIMEOUT_MS, runs: count, seed } = options;
  const loaded = loadScenario(file, options);
  const { scenario } = loaded;
  describe(scenario.name, () => {
    let decided: Decided;
    beforeAll(() => {
      const overrides = { ...(count !== undefined && { runs: count }), ...(seed !== undefined && { seed }) };
      decided = decideRuns(runScenarios(loaded, overrides));
    }, timeout);

    for (const [index, expectation] of scenario.expect.entries())
      test(expectation.text, { timeout }, () => {
        const evaluated = decided.evaluated(index);
        if (evaluated.finding !== 'holds') throw new Error(explain(evaluated));
      });

    test('no rule was violated, every fault had an effect, and every run completed', { timeout }, () => {
      const message = explainOthers(decided);
      if (message !== '') throw new Error(message);
    });
  });
}
