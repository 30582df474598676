/** Chooses the symptom to explain: a failed expectation, a violated invariant, or overload. */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import type { Result } from '../../../analysis/results/result.js';
import { isOvershadowed } from '../../../analysis/results/subject.js';
import type { RunRecord, ViolationRecord } from '../../../analysis/run-record.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, isMetric, withoutWindow } from '../../../scenario/expectations/index.js';

/** The findings of a run. */
export interface Findings extends Pick<RunRecord, 'violations'> {
  readonly evaluations: readonly Evaluation[];
  /** Set if a backlog is known to grow in this run. */
  readonly isOverloaded?: true;
  /** Set if the run is too short to show whether a backlog grows. */
  readonly mayBeOverloaded?: true;
}

export interface Symptom {
  readonly text: string;
  /** A phrase that describes the absence of the symptom. It completes the sentence "without this fault, …". */
  readonly absent: string;
  /** The same for its presence. */
  readonly present: string;
  isIn(run: Findings): boolean;
}

/** The symptom that the report explains first, or `undefined` if the run has none. */
export function symptomOf(
  expectations: readonly Expectation[],
  result: Pick<Result, 'expectations'>,
  run: Findings,
): Symptom | undefined {
  const failed = (ofMetrics: boolean) =>
    expectations
      .map((expectation, i) => ofExpectation(expectation, i, run.evaluations[i]!))
      .filter(
        (_, i) =>
          result.expectations[i]!.verdict === 'fail' &&
          !isOfDetection(expectations[i]!) &&
          !isOvershadowed(result.expectations, i) &&
          isMetric(withoutWindow(expectations[i]!)) === ofMetrics,
      )
      .find((symptom) => symptom.isIn(run));
  return (
    // After an exception, all other failures of the run are its consequences.
    ofViolation(run.violations.find(({ rule }) => rule === 'no-exception')) ??
    failed(false) ??
    ofViolation(run.violations[0]) ??
    failed(true) ??
    (run.isOverloaded ? OVERLOAD : undefined)
  );
}

const isOfDetection = (expectation: Expectation) =>
  expectation.kind === 'own' && expectation.keyword.isOfDetection;

/** A growing backlog fails a run even if all expectations hold. */
const OVERLOAD: Symptom = {
  text: 'a backlog keeps growing',
  absent: 'no backlog is found to keep growing',
  present: 'a backlog keeps growing',
  isIn: ({ isOverloaded = false }) => isOverloaded,
};

/** Creates the symptom for a failed expectation. `original` is its evaluation in the run with all faults. */
const ofExpectation = (expectation: Expectation, index: number, original: Evaluation): Symptom => ({
  text: expectation.text,
  absent: `${expectation.text} does not fail`,
  present: `${expectation.text} fails`,
  isIn(run) {
    const { verdict, checked, value } = run.evaluations[index]!;
    // An expectation about faults also fails when it has nothing to check. That does not count as the original failure.
    if (verdict === 'fail') return checked > 0 || original.checked === 0;
    // A single run may be too small a sample to fail. It shows the symptom if its value violates the bound.
    const bound = withoutWindow(expectation);
    return verdict === 'inconclusive' && isMetric(bound) && value !== undefined && !holds(bound, value);
  },
});

function ofViolation(violation: ViolationRecord | undefined): Symptom | undefined {
  if (violation === undefined) return undefined;
  const text = `${violation.group}.${violation.rule}`;
  return {
    text,
    absent: `${text} is not violated`,
    present: `${text} is violated`,
    isIn: ({ violations }) =>
      violations.some(({ group, rule }) => group === violation.group && rule === violation.rule),
  };
}
