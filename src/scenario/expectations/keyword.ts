/**
 * Definition of an expectation, such as `linearizable(app)`: its syntax, which groups it applies to, and how to evaluate a run.
 */

import type { ConvergenceEvidence } from '../../analysis/check/converges.js';
import type { Evaluation, LinearizabilityCheck } from '../../analysis/check/evaluation.js';
import type { HistoryEvidence } from '../../analysis/check/histories.js';
import type { ProgressEvidence } from '../../analysis/check/progress.js';
import type { RecoveryEvidence } from '../../analysis/check/recovery.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Recording } from '../../analysis/observed.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Duration } from '../../kernel/time.js';
import type { Call } from '../../language/arguments.js';
import { type Cursor, fail } from '../../language/expression.js';
import type { Keyword } from '../../language/keyword.js';
import type { Read } from '../../language/problem.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import type { Compared } from './holds.js';

/** The data of one run that expectations are evaluated by. */
export interface Evidence {
  readonly scenario: HistoryEvidence['scenario'] & RecoveryEvidence['scenario'] & { readonly warmUp: number };
  readonly record: Pick<RunRecord, 'violations' | 'rules' | 'measures' | 'endedAt'> &
    HistoryEvidence['record'] &
    ProgressEvidence['record'] &
    ConvergenceEvidence['record'] &
    RecoveryEvidence['record'];
  readonly disturbance?: RecoveryEvidence['disturbance'];
  /** Empty in hunts, which do not evaluate performance. */
  readonly metrics: Metrics;
  readonly linearizable: LinearizabilityCheck;
}

/** The syntax `name(of.part)`, with the rest of the line. */
export interface Subject {
  readonly call: Call;
  readonly of: string;
  readonly part: string | undefined;
  readonly rest: Cursor;
  /** The whole expectation as written. */
  readonly text: string;
}

export interface ExpectationData {
  readonly kind: string;
  readonly text: string;
}

/** A metric with its bound. Values are in ns, ratios from 0 to 1, per second, or plain numbers. */
export interface BoundedMetric extends Compared {
  /** The expectation without its bound, such as `lag(worker)`. Metrics with the same name are compared. */
  readonly name: string;
  readonly unit: 'duration' | 'ratio' | 'rate' | 'count';
  /**
   * Whether it is the worst case of a run, and thus describes these runs only. An expectation's value over all runs is then
   * that of the worst run, and otherwise the mean of the runs, weighted by `Evaluation.checked`.
   */
  readonly isMaximum: boolean;
  /** The name of a chart of `run` that shows it. That chart comes first if the expectation fails. */
  readonly chart?: string;
}

export interface ExpectationKeyword<C extends ExpectationData> extends Keyword {
  /** Whether it is about a client group or a node group. */
  readonly groups: 'clients' | 'nodes';
  read(subject: Subject): Read<C>;
  /** The name of that group. */
  groupOf(expectation: C): string;
  /** Why it is not applicable to that group, which exists and is of the right kind. */
  misuse?(expectation: C, group: Group, groups: Groups): Misuse | undefined;
  evaluate(expectation: C, evidence: Evidence): Evaluation;
  /** If the expectation bounds a number: that metric. `evaluate` returns its value as `Evaluation.value`, which may be `Infinity`. */
  metric?(expectation: C): BoundedMetric;
  /** Which value to show if all runs are valid: the sum of operations or checks, one run's text, or the longest duration. */
  readonly summary: 'operations' | 'checks' | 'one run' | 'the longest';
  /** What the run must record: the order of versions, the contents of replicas, channels or observers. */
  readonly needs: readonly ('orders' | 'contents' | Recording)[];
  /** Whether it is about performance. Hunts ignore it then, because random faults make any system slow. */
  readonly isPerformance?: true;
  /** For hunts: how long a run of this duration must be free of faults at its end, so that it can be checked. */
  calmAtEnd?(expectation: C, duration: number): Duration | undefined;
  /**
   * For hunts, if work continues across node groups after a client's request: how long it may take. A shrunk scenario
   * must then still pass without faults, in a run that is this much longer.
   */
  waitsFor?(expectation: C): Duration;
}

export interface Misuse {
  /** The word in the expectation that the error is about. */
  readonly keyword: string;
  readonly expected: string;
  readonly hint: string | undefined;
}

/** The text of an expectation without its comparison: `p99(app) outside faults` for `p99(app) < 5ms outside faults`. */
export const withoutBound = (text: string): string => text.replace(/\s*[<>]=?\s*\S+/, '');

/** Reads an expectation about a whole group; an error if it names a single operation. */
export function wholeGroup({ call, of, part }: Subject, what: string, hint?: string) {
  if (part === undefined) return undefined;
  return fail(call.args[0] ?? call, `${what}, as in ${call.name}(${of})`, `${of}.${part}`, hint);
}
