/** Tests whether the failure of a case replays. Only a case with a real server may fail to. */
import type { NotRepeated } from '../../analysis/results/uncontrolled.js';
import type { Scenario } from '../../scenario/scenario.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import type { Models } from '../run/simulate.js';
import { type CaseOptions, type CaseOutcome, type Failure, runCase } from './case.js';

/** The runs that confirm a case with something uncontrolled. A failure with even odds passes them 1 time in 64. */
const REPEATS_MAX = 6;

/**
 * Returns `undefined` if the case gives the same digest, number of events and failure again. The digest alone would not do,
 * because it does not cover data that no program reads. What `first` omits is taken from the first repeated run.
 */
export function repeatCase(
  scenario: Scenario,
  models: Models,
  first: Pick<Failure, 'signature'> &
    Partial<Pick<Failure, 'explanation'> & Pick<CaseOutcome, 'digest' | 'events'>>,
  options?: CaseOptions,
): NotRepeated | undefined {
  let expected = first;
  for (let i = 0; i < REPEATS_MAX && hasRealServer(scenario, models); i++) {
    const { digest, events, failures, uncontrolled } = runCase(scenario, models, options);
    const failure = failures.find(({ signature }) => signature === first.signature);
    if (failure === undefined) return 'passes';
    expected = { digest, events, explanation: failure.explanation, ...expected };
    if (
      digest !== expected.digest ||
      events !== expected.events ||
      failure.explanation !== expected.explanation
    )
      return 'differs';
    if (uncontrolled === undefined && (i > 0 || first.digest !== undefined)) break;
  }
  return undefined;
}
