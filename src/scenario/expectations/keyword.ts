/**
 * The definition of an expectation such as `linearizable(app)`: its syntax, its kind of group, and its evaluation.
 */

import type { ConvergenceEvidence } from '../../analysis/check/converges.js';
import type { Evaluation, LinearizabilityCheck } from '../../analysis/check/evaluation.js';
import type { FinalReads } from '../../analysis/check/final-reads.js';
import type { HistoryEvidence } from '../../analysis/check/histories.js';
import type { ProgressEvidence } from '../../analysis/check/progress.js';
import type { RecoveryEvidence } from '../../analysis/check/recovery.js';
import type { CostUnit } from '../../analysis/cost.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { Recording } from '../../analysis/observed.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Duration } from '../../kernel/time.js';
import type { Call } from '../../language/arguments.js';
import { type Cursor, fail } from '../../language/expression.js';
import type { KeyClass } from '../../language/keys/classes.js';
import type { Keyword } from '../../language/keyword.js';
import { withPlainQuantities } from '../../language/loose-quantity.js';
import type { Read } from '../../language/problem.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import type { Fault } from '../../sim/faults/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import type { NodeGroup } from '../node-group.js';
import type { Compared } from './holds.js';

/** The parts of a scenario that an expectation may read. */
export type EvidenceScenario = {
  readonly warmUp: number;
  readonly timing?: { readonly isContinued: boolean } | undefined;
  readonly nodes?: readonly NodeGroup[];
  readonly keyClasses?: readonly KeyClass[];
  readonly clients: readonly ClientGroup[];
  readonly faults: readonly Fault[];
  readonly families: readonly { readonly doubts: readonly Doubt[] }[];
} & HistoryEvidence['scenario'] &
  RecoveryEvidence['scenario'];

/** The parts of the record of a run that an expectation may read. */
export type EvidenceRecord = Pick<
  RunRecord,
  | 'aborted'
  | 'isAtGuard'
  | 'sqlErrors'
  | 'violations'
  | 'rules'
  | 'unmet'
  | 'erasures'
  | 'afterFinalReads'
  | 'lostWrites'
  | 'measures'
  | 'counters'
  | 'endedAt'
  | 'isPast'
  | 'timeSeries'
  | 'slices'
  | 'keyTallies'
  | 'faults'
  | 'costs'
  | 'deployments'
  | 'pods'
> &
  HistoryEvidence['record'] &
  ProgressEvidence['record'] &
  ConvergenceEvidence['record'] &
  RecoveryEvidence['record'];

/** The data of one run on which expectations are evaluated. */
export interface Evidence {
  readonly scenario: EvidenceScenario;
  readonly record: EvidenceRecord;
  readonly disturbance?: RecoveryEvidence['disturbance'];
  /** Runs the trials of `stable`. */
  readonly stability?: (() => Evaluation) | undefined;
  /** The metrics of the run. They are empty in hunts, which do not evaluate performance. */
  readonly metrics: Metrics;
  /** Set in a hunt, whose generated traffic and delays may be far from those of the file. */
  readonly isHunt?: boolean;
  readonly linearizable: LinearizabilityCheck;
}

/**
 * Returns an inconclusive evaluation if a pass proves nothing, because the run left out what could have failed. It is
 * called for all expectations except the bounds on a statistic, such as `p99(app) < 50ms`.
 */
export type Doubt = (passed: Passed, evidence: Evidence) => Evaluation | undefined;

export interface Passed {
  readonly expectation: ExpectationData;
  /** The client or node group to which the expectation refers. */
  readonly group: string;
  readonly isPerformance: boolean;
  readonly evaluation: Evaluation;
  /** Whether the expectation would also hold with this value of its metric. */
  holdsWith(value: number): boolean;
}

/** A parsed `name(of.part)`, such as `p99(app.write)`, with a cursor over the rest of the line. */
export interface Subject {
  readonly call: Call;
  readonly of: string;
  readonly part: string | undefined;
  readonly rest: Cursor;
  /** The whole expectation as written. */
  readonly text: string;
  /** The length of the window, if the expectation has the clause `in every`. Only a metric that is a maximum may have it. */
  readonly window?: Duration;
}

export interface ExpectationData {
  readonly kind: string;
  readonly text: string;
  /** The class of keys that the expectation selects. An unknown class is reported as an error. */
  readonly keyClass?: string;
}

/** A metric with its bound. Values are in ns, ratios from 0 to 1, per second, per month, in bytes, or plain numbers. */
export interface BoundedMetric extends Compared {
  /** The expectation without its bound, such as `lag(worker)`. Metrics with the same name are compared. */
  readonly name: string;
  readonly unit: 'duration' | 'ratio' | 'rate' | 'count' | 'memory' | CostUnit;
  /**
   * Whether the metric is the worst case within a run. If so, its value over all runs is the one that nine runs of ten meet,
   * or their worst value unless the keyword has `isPerformance`. Otherwise the mean is weighted by `Evaluation.checked`.
   */
  readonly isMaximum: boolean;
  /** Set if the metric is the length of an outage of a client group, including a partial one. */
  readonly isRecovery?: true;
  /** Whether each run names the key that has the value. The result of several runs then quotes a typical run. */
  readonly namesKey?: boolean;
  /** The series of the group that shows this metric over time, in the table of phases and in the dashboard. */
  readonly series?: {
    readonly name: string;
    readonly statistic: string;
    readonly outsideFaults?: boolean | undefined;
    /** The time after the last fault from which the bound applies, in ns. */
    readonly within?: number | undefined;
  };
  /** A chart that shows this metric better than the dashboard. The report of `run` puts it first if the expectation fails. */
  readonly chart?: string;
}

export interface ExpectationKeyword<C extends ExpectationData> extends Keyword {
  /** Whether the expectation refers to a client group or a node group. */
  readonly groups: 'clients' | 'nodes';
  /** Whether the name may stand alone, without parentheses. The group is then `WHOLE_SYSTEM`. */
  readonly isGroupOptional?: true;
  /** Whether a second argument may follow the group. `read` finds it in `subject.call`. */
  readonly hasSecondArgument?: true;
  read(subject: Subject): Read<C>;
  /** The name of that group. */
  groupOf(expectation: C): string;
  /** Returns why the expectation cannot apply to this group. The group is known to exist and to be of the right kind. */
  misuse?(expectation: C, group: Group, groups: Groups): Misuse | undefined;
  evaluate(expectation: C, evidence: Evidence): Evaluation;
  /** The metric that the expectation bounds, if any. `evaluate` returns it as `Evaluation.value`, possibly `Infinity`. */
  metric?(expectation: C): BoundedMetric;
  /**
   * What to show if all runs pass: the total of operations or checks, the text of one run, the longest duration, or a text
   * such as `no page` that is true of every run. With `all runs alike`, the runs share one evaluation. The mean of the runs has a confidence interval, and is also shown if
   * a run fails.
   */
  readonly summary:
    | 'operations'
    | 'checks'
    | 'one run'
    | 'all runs alike'
    | 'the longest'
    | 'the longest and the mean'
    | 'an absence';
  /** The data that the run must record for this expectation. `orders` is the order of versions of each key. */
  readonly needs: readonly ('orders' | 'contents' | Recording)[];
  /** Set for a check of a history that a lost acknowledged write violates. The run then ends with a read of each written key. */
  readonly finalReads?: FinalReads;
  /** Marks an expectation that a fault is detected. The fault is its premise, and is not named as the cause. */
  readonly isOfDetection?: true;
  /** Marks a performance expectation. Hunts ignore these, because random faults make any system slow. */
  readonly isPerformance?: true;
  /**
   * Whether the check compares operations on the same key. Clients that state no keys then use only ten. By default,
   * this is true for checks of client groups.
   */
  readonly needsSharedKeys?: boolean;
  /** Set if the check stays valid when a batch sends one request for several operations. */
  readonly allowsBulkCalls?: true;
  /** Set if the check counts the writes that the processing of each message causes. */
  readonly countsWrites?: true;
  /** Returns how long a hunt must keep the end of a run free of faults so that this expectation can be checked. */
  calmAtEnd?(expectation: C, duration: number): Duration | undefined;
  /**
   * Returns how long background work may continue after a client's request. When a hunt checks that a shrunk scenario
   * passes without faults, it extends the run by this time. `undefined` means that this expectation is about safety.
   */
  waitsFor?(expectation: C): Duration | undefined;
}

export interface Misuse {
  /** The word in the expectation that the error is about. */
  readonly keyword: string;
  readonly expected: string;
  readonly hint: string | undefined;
}

/** The text of an expectation without its comparison: `p99(app) outside faults` for `p99(app) < 5ms outside faults`. */
export const withoutBound = (text: string): string =>
  withPlainQuantities(text).replace(/\s*(?<!-)[<>]=?\s*\S+/, '');

/** Returns an error if the expectation names a single operation rather than a whole group. */
export function wholeGroup({ call, of, part }: Subject, what: string, hint?: string) {
  if (part === undefined) return undefined;
  return fail(call.args[0] ?? call, `${what}, as in ${call.name}(${of})`, `${of}.${part}`, hint);
}
