/** Chooses the symptom to explain: a failed expectation, a violated invariant, overload, or else an event of the timeline. */
import type { Evaluation } from '../../../analysis/check/evaluation.js';
import { firstOf, OF_CLIENTS } from '../../../analysis/results/first-to-fail.js';
import type { Result } from '../../../analysis/results/result.js';
import { isOvershadowed } from '../../../analysis/results/subject.js';
import type { TimelineEvent } from '../../../analysis/results/system.js';
import type { RunRecord, ViolationRecord } from '../../../analysis/run-record.js';
import { holds } from '../../../scenario/expectations/holds.js';
import { type Expectation, isMetric, withoutWindow } from '../../../scenario/expectations/index.js';

/** The findings of a run. */
export interface Findings extends Pick<RunRecord, 'violations'> {
  readonly evaluations: readonly Evaluation[];
  readonly timeline: readonly TimelineEvent[];
  /** Set if a backlog is known to grow in this run. */
  readonly isOverloaded?: true;
}

export interface Symptom {
  readonly kind: 'expectation' | 'invariant' | 'overload' | 'timeline';
  readonly text: string;
  /** A phrase that describes the absence of the symptom. It completes the sentence "without this fault, …". */
  readonly absent: string;
  isIn(run: Findings): boolean;
}

/** The symptom that the report explains first, or `undefined` if the run has none. */
export function symptomOf(
  expectations: readonly Expectation[],
  result: Pick<Result, 'expectations' | 'verdict'>,
  run: Findings,
): Symptom | undefined {
  const failed = (ofMetrics: boolean) =>
    expectations
      .map((expectation, i) => ofExpectation(expectation, i, run.evaluations[i]!))
      .filter(
        (_, i) =>
          result.expectations[i]!.verdict === 'fail' &&
          !isOvershadowed(result.expectations, i) &&
          isMetric(withoutWindow(expectations[i]!)) === ofMetrics,
      )
      .find((symptom) => symptom.isIn(run));
  const violations = result.verdict === 'fail' ? run.violations : [];
  return (
    // After an exception, all other failures of the run are its consequences.
    ofViolation(violations.find(({ rule }) => rule === 'no-exception')) ??
    failed(false) ??
    ofViolation(violations[0]) ??
    failed(true) ??
    (run.isOverloaded ? OVERLOAD : ofTimeline(run.timeline))
  );
}

/** A growing backlog fails a run even if all expectations hold. */
const OVERLOAD: Symptom = {
  kind: 'overload',
  text: 'a backlog keeps growing',
  absent: 'no backlog is found to keep growing',
  isIn: ({ isOverloaded = false }) => isOverloaded,
};

/** Creates the symptom for a failed expectation. `original` is its evaluation in the run with all faults. */
export const ofExpectation = (expectation: Expectation, index: number, original: Evaluation): Symptom => ({
  kind: 'expectation',
  text: expectation.text,
  absent: `${expectation.text} does not fail`,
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
    kind: 'invariant',
    text,
    absent: `${text} is not violated`,
    isIn: ({ violations }) =>
      violations.some(({ group, rule }) => group === violation.group && rule === violation.rule),
  };
}

/** The kinds of timeline event that count as symptoms, worst first. */
const SYMPTOMS: readonly TimelineEvent['kind'][] = [...OF_CLIENTS, 'backlog', 'breaker', 'failing'];

const ABSENT: Partial<Record<TimelineEvent['kind'], (at: string) => string>> = {
  failed: (at) => `the operations of ${at} do not fail at that time`,
  degraded: (at) => `the operations of ${at} use no fallback at that time`,
  delayed: (at) => `the operations of ${at} are not slow at that time`,
  backlog: (at) => `${at} has no backlog at that time`,
  breaker: (at) => `the breaker ${at} is not open at that time`,
  failing: (at) => `the attempts on ${at} do not fail at that time`,
};

/** The worst event that begins after the first fault. */
function ofTimeline(timeline: readonly TimelineEvent[]): Symptom | undefined {
  const firstFault = timeline.findIndex(({ kind }) => kind === 'fault');
  const later = firstFault < 0 ? [] : timeline.slice(firstFault);
  const [event] = SYMPTOMS.flatMap((kind) => firstOf(later, [kind]) ?? []);
  if (event === undefined) return undefined;
  const { kind, at, text, time_s: from, until_s: until = Infinity } = event;
  // An event that began before the first fault is a different event, even if it is still going on.
  const isSame = (other: TimelineEvent) =>
    other.kind === kind &&
    other.at === at &&
    other.time_s >= later[0]!.time_s &&
    other.time_s < until &&
    (other.until_s ?? Infinity) > from;
  return { kind: 'timeline', text, absent: ABSENT[kind]!(at), isIn: (run) => run.timeline.some(isSame) };
}
