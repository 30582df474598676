/** Asks the model families why a bound failed. A family may repeat the run with modified node groups. */

import type { ModelCause } from '../../../analysis/results/cause.js';
import type { Result } from '../../../analysis/results/result.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { isMetric, withoutWindow } from '../../../scenario/expectations/index.js';
import type { FailedBound, NodeGroup } from '../../../scenario/scenario.js';
import type { ShownRun } from '../cause.js';
import { ofExpectation } from './symptom.js';
import { ranToEnd, type Setup, trialOf } from './trial.js';

/** Maximum number of trials for one finder. A finder that asks for more finds no cause. */
const FINDER_TRIALS_MAX = 100;

export async function modelCauseOf(
  setup: Setup,
  { record, evaluations }: ShownRun,
  result: Result,
): Promise<ModelCause | undefined> {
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
  const isShown = symptom.isIn({ evaluations, violations: [] });
  const prevents = async (nodes: readonly NodeGroup[]) => {
    const trial = isShown ? await trialOf(setup, { nodes }) : undefined;
    return ranToEnd(trial) && !symptom.isIn(trial);
  };
  for (const find of scenario.families.flatMap(({ causes }) => causes)) {
    const cause = await withTrials(
      (isPreventedBy) => find({ scenario, record, expectation, isPreventedBy }),
      prevents,
    );
    if (cause !== undefined) return cause;
  }
  return undefined;
}

/** A finder cannot wait for a trial. It is therefore called again after each trial, until it asks for no new one. */
async function withTrials(
  find: (isPreventedBy: FailedBound['isPreventedBy']) => ModelCause | undefined,
  prevents: (nodes: readonly NodeGroup[]) => Promise<boolean>,
): Promise<ModelCause | undefined> {
  const results: boolean[] = [];
  while (results.length < FINDER_TRIALS_MAX) {
    const requested: (readonly NodeGroup[])[] = [];
    const cause = find((nodes) => results[requested.push(nodes) - 1] ?? false);
    const next = requested[results.length];
    if (next === undefined) return cause;
    results.push(await prevents(next));
  }
  return undefined;
}
