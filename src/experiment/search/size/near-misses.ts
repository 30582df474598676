/**
 * Safety bounds, such as `staleness`, that the worst run only just meets.
 *
 * One violation fails such a bound, so it has no confidence interval. A search moves its value towards the bound until
 * violations are merely too rare for its runs.
 */

import { formatCount } from '../../../analysis/format.js';
import { isBounded, isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { CLEAR_FACTOR } from '../../verdict/constants.js';
import type { Evaluator } from '../../verdict/evaluator.js';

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

export const nearMissWarnings = (scenario: Scenario, evaluator: Evaluator): readonly string[] =>
  nearMisses(scenario, evaluator).map(
    ({ text }) =>
      `The worst of ${formatCount(evaluator.runs.length, 'run')} comes close to violating ${text}, which must hold in every run. A rarer violation is possible, so leave a margin and check it with foretell hunt`,
  );
