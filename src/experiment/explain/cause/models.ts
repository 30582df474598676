/** Asks the model families why a bound failed. A family may repeat the run with modified node groups. */
import type { ModelCause } from '../../../analysis/results/cause.js';
import type { Result } from '../../../analysis/results/result.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import type { NodeGroup } from '../../../scenario/scenario.js';
import { type Setup, type ShownRun, trialOf } from '../cause.js';
import { ofExpectation } from './symptom.js';

export function modelCauseOf(
  setup: Setup,
  { record, evaluations }: ShownRun,
  result: Result,
): ModelCause | undefined {
  const { scenario } = setup;
  // Choose the same expectation that `failureOf` explains.
  const broken = scenario.expect.findIndex(
    (each, i) => !isMetric(withoutWindow(each)) && evaluations[i]!.verdict === 'fail',
  );
  const index = broken >= 0 ? broken : result.expectations.findIndex(({ verdict }) => verdict === 'fail');
  const expectation = scenario.expect[index];
  if (expectation === undefined) return undefined;
  if (expectation.kind !== 'recovers' && boundedBy(expectation) === undefined) return undefined;
  if (record.stopped !== undefined || record.violations.length > 0) return undefined;
  const symptom = ofExpectation(expectation, index, evaluations[index]!);
  const isShown = symptom.isIn({ record, evaluation: (i) => evaluations[i]!, timeline: () => [] });
  const isPreventedBy = (nodes: readonly NodeGroup[]): boolean => {
    if (!isShown) return false;
    const trial = trialOf({ ...setup, scenario: { ...scenario, nodes } }, record, new Set(), false);
    return trial.record.stopped === undefined && !symptom.isIn(trial);
  };
  for (const find of scenario.families.flatMap(({ causes }) => causes)) {
    const cause = find({ scenario, record, expectation, isPreventedBy });
    if (cause !== undefined) return cause;
  }
  return undefined;
}
