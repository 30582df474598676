/**
 * Evaluations: the result of checking an expectation, in one run or over many.
 *
 * An evaluation is plain data that can be sent between threads. An expectation with nothing to check fails,
 * because a test that checks nothing proves nothing.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Operation } from '../history/history.js';
import type { TimeSeries } from '../record/time-series.js';
import type { WorstWindow } from '../results/worst-window.js';
import type { Verdict } from '../verdict.js';

/** One event in the explanation of a verdict. */
export interface EvaluationStep {
  readonly at: Instant;
  readonly text: string;
}

/** The SQL transaction to which a failure is attributed. */
export interface BlamedTransaction {
  readonly node: string;
  readonly connection: number;
  readonly endedAt: Instant;
  readonly row?: string;
}

export interface Evaluation {
  readonly verdict: Verdict;
  /** The observed result: `31.2 ms`, `97.3 % (4,820 of 4,954)`. */
  readonly observed: string;
  /** Set if `observed` begins with the number in `checked` or with another count. Reports then add the verdict. */
  readonly opensWith?: 'checked' | 'count' | undefined;
  /** Number of operations examined, or of checks performed. */
  readonly checked: number;
  /** The statistic in its own unit (ns, ratio, per second), if there is one. */
  readonly value: number | undefined;
  /** Set if `value` violates the bound, and was still growing when the run ended. */
  readonly isLowerBound?: true;
  /** Set if the verdict is inconclusive only because a sample that is too small misses the bound. Other runs show whether that recurs. */
  readonly mayBeChance?: true;
  /** Why the verdict is not `pass`. */
  readonly reason: string | undefined;
  /** For a stale read, the two parts of `reason`. `culprit` names the responsible cache or replica. */
  readonly stale?: { readonly finding: string; readonly culprit: string };
  /** Time of the violation, if it is a single instant. */
  readonly at: Instant | undefined;
  /** For a condition that stayed false for too long, the step that made it false, such as storing a value. `at` is then the end of the time limit. */
  readonly onset?: { readonly at: Instant; readonly node: string };
  /** Set if nothing was checked, because the faults left too little time before the end of the run. */
  readonly lacksTime?: true;
  /** For an inconclusive verdict or an empty check, a duration of the run that would decide it. Foretell tries it if the budget allows. */
  readonly durationNeeded?: Duration | undefined;
  /** The smallest set of operations that shows the violation. */
  readonly window: readonly OperationRef[];
  /** The events of the messages involved in the violation, in time order. */
  readonly steps?: readonly EvaluationStep[];
  /** The transaction that caused the violation: the database's node, the number of the connection, its end, and the violating row as JSON. */
  readonly transaction?: BlamedTransaction | undefined;
  /** For a bound that applies to every time window, the window that `value` belongs to. */
  readonly worst?: WorstWindow;
  /** For an expectation that makes its own trials, the one that failed. */
  readonly trial?: { readonly trigger: string; readonly seed: string; readonly timeSeries: TimeSeries };
  /** An error in the expectation that shows only in a run. The command ends with this message, and without a verdict. */
  readonly mistake?: string;
  /** Rules or copies that were never tested. */
  readonly untested: readonly string[];
  /**
   * Set if the run had nothing to check or was too short, and the verdict is inconclusive for that reason alone. Random
   * faults can cause either case, so neither counts as a failure.
   */
  readonly idle?: 'nothing to check' | 'too short';
}

/** Data of a client group that checkers need. */
export interface CheckedClients {
  readonly name: string;
  /** The node group that the clients call. Client groups with the same target share its objects. */
  readonly target: string;
  readonly keys?: { readonly kind: string };
  /** Type of object behind each key: `cas-register`, `list-append`, … */
  readonly object: string;
  /** The timeout of each attempt. `attempts` is the maximum number of attempts. */
  readonly timeout: Duration;
  readonly attempts: number;
  /** The name of its Maelstrom workload, if any. */
  readonly workload?: string | undefined;
  /** The operations that are transactions, by name. */
  readonly transactions?: Readonly<Record<string, { readonly kind: string; readonly stock?: number }>>;
}

/** Identifies an operation of a run: ids start at 0 in each client group. */
export interface OperationRef {
  readonly client: string;
  readonly id: number;
}

/** Result of a linearizability checker; `window` contains ids of the operations passed to it. */
export interface LinearizabilityOutcome {
  readonly verdict: Verdict;
  readonly checked: number;
  readonly explanation: string;
  readonly window: readonly number[];
}

/** Checks a history, sorted by invocation, for objects of that type (`cas-register`, `list-append`, …). */
export type LinearizabilityCheck = (
  operations: readonly Operation[],
  object: string,
) => LinearizabilityOutcome;

/** Explains why a history violates an expectation. */
export interface Explanation {
  /** The explanation, as one paragraph. */
  readonly explanation: string;
  /** The smallest set of operations that shows the violation, sorted by invocation. */
  readonly window: readonly Operation[];
}

/** Creates an evaluation with defaults for the optional parts. */
export function evaluation(
  verdict: Verdict,
  observed: string,
  checked: number,
  parts: Partial<Omit<Evaluation, 'verdict' | 'observed' | 'checked'>> = {},
): Evaluation {
  const none = { value: undefined, reason: undefined, at: undefined, window: [], untested: [] };
  return { verdict, observed, checked, ...none, ...parts };
}

/** The evaluation of an expectation that had nothing to check. */
export function nothingChecked(why: string): Evaluation {
  const reason = `nothing was checked: ${why}`;
  return evaluation('fail', reason, 0, { reason });
}
