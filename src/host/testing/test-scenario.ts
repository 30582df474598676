/**
 * Creates tests from a scenario file: one per expectation, and one that checks invariants, faults and completion.
 *
 * The file is read when the tests are collected. The simulation runs once, before the first test.
 */
import { beforeAll, describe, test } from 'vitest';
import { reasonText } from '../../../reports/reason-text.js';
import { outcomeOf } from '../../experiment/evaluate/reasons.js';
import { evaluateRuns } from './evaluate.js';
import { compose, explain, lines } from './explain.js';
import { type LoadOptions, loadScenario } from './load.js';
import { type Run, runScenarios } from './run.js';

export interface TestScenarioOptions extends LoadOptions {
  /** Number of runs with different seeds; default as in the file. */
  readonly runs?: number;
  readonly seed?: string | number;
  /** Timeout in milliseconds for all runs together; default ten minutes, for slow machines. */
  readonly timeout?: number;
}

const TIMEOUT_MS = 600_000;

/**
 * Creates tests from a scenario file. Expectations are checked over all runs, like in `foretell run`.
 *
 *     testScenario('scenarios/register.yaml', { runs: 5 });
 */
export function testScenario(file: string | URL, options: TestScenarioOptions = {}): void {
  const { timeout = TIMEOUT_MS, runs: count, seed } = options;
  const loaded = loadScenario(file, options);
  const { scenario } = loaded;
  describe(scenario.name, () => {
    let runs: readonly Run[] = [];
    beforeAll(() => {
      const overrides = { ...(count !== undefined && { runs: count }), ...(seed !== undefined && { seed }) };
      runs = runScenarios(loaded, overrides);
    }, timeout);

    for (const expectation of scenario.expect)
      test(expectation.text, { timeout }, () => {
        const evaluated = evaluateRuns(runs, expectation);
        if (evaluated.finding !== 'holds') throw new Error(explain(evaluated));
      });

    test('no rule was violated, every fault had an effect, and every run completed', () => {
      const records = runs.map(({ record }) => record);
      const { reasons } = outcomeOf(runs[0]!.scenario, [], records, []);
      if (reasons.length > 0)
        throw new Error(compose(reasons.map((reason) => lines(reasonText(reason), ''))));
    });
  });
}
