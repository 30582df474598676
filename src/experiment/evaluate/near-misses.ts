/**
 * Safety bounds, such as `staleness`, that the worst run only just meets.
 *
 * One violation fails such a bound, so it has no confidence interval. A search moves its value towards the bound until
 * violations are merely too rare for its runs, and therefore needs more runs there.
 */
import { formatCount } from '../../analysis/format.js';
import { sumOf } from '../../kernel/collect.js';
import { isBounded, isCorrectness } from '../../scenario/expectations/bounded.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Evaluator } from './evaluator.js';
import { affordableRuns, CLEAR_FACTOR, checkpointAfter } from './stopping.js';

/** By the rule of three, this many runs without a violation show with 95 % confidence that fewer than 5 % have one. */
const RUNS = 60;

const nearMisses = ({ expect }: Scenario, evaluator: Evaluator) =>
  evaluator
    .expectations()
    .filter(
      ({ verdict, metric }, i) =>
        isBounded(expect[i]!) &&
        isCorrectness(expect[i]!) &&
        verdict === 'pass' &&
        CLEAR_FACTOR * (metric?.value ?? 0) > (metric?.bound ?? Infinity),
    );

/** The number of runs after which to check again, or 0 if no bound is nearly missed. */
export function runsForNearMisses(scenario: Scenario, evaluator: Evaluator): number {
  const { runs } = evaluator;
  if (!scenario.expect.some((each) => isBounded(each) && isCorrectness(each))) return 0;
  if (nearMisses(scenario, evaluator).length === 0) return 0;
  const affordable = affordableRuns(sumOf(runs, ({ events }) => events) / runs.length);
  return Math.min(RUNS, affordable, checkpointAfter(runs.length));
}

export const nearMissWarnings = (scenario: Scenario, evaluator: Evaluator): readonly string[] =>
  nearMisses(scenario, evaluator).map(
    ({ text }) =>
      `The worst of ${formatCount(evaluator.runs.length, 'run')} comes close to violating ${text}, which must hold in every run. A rarer violation is possible, so leave a margin and check it with foretell hunt`,
  );
