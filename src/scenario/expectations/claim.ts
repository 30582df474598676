/**
 * Definition of a claim, such as `linearizable(app)`: its syntax, which groups it applies to, and how to judge a run.
 */

import type { ConvergenceEvidence } from '../../analysis/check/converges.js';
import type { HistoryEvidence } from '../../analysis/check/histories.js';
import type { Judgement, LinearizabilityCheck } from '../../analysis/check/judgement.js';
import type { ProgressEvidence } from '../../analysis/check/progress.js';
import type { RecoveryEvidence } from '../../analysis/check/recovery.js';
import type { SagaEvidence } from '../../analysis/check/sagas.js';
import type { Metrics } from '../../analysis/metrics/metrics.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Call } from '../../language/arguments.js';
import { type Cursor, fail } from '../../language/expression.js';
import type { Read } from '../../language/problem.js';
import type { Word } from '../../language/word.js';
import type { Group, Groups } from '../../sim/declared-groups.js';

/** The data of one run that claims are judged by. */
export interface Evidence {
  readonly scenario: HistoryEvidence['scenario'] & RecoveryEvidence['scenario'] & { readonly warmUp: number };
  readonly record: Pick<RunRecord, 'violations' | 'rules' | 'measures' | 'flows'> &
    HistoryEvidence['record'] &
    ProgressEvidence['record'] &
    SagaEvidence &
    ConvergenceEvidence['record'] &
    RecoveryEvidence['record'];
  readonly trouble?: RecoveryEvidence['trouble'];
  /** Empty in hunts, which do not judge performance. */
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

export interface ClaimData {
  readonly kind: string;
  readonly text: string;
}

export interface ClaimWord<C extends ClaimData> extends Word {
  /** Whether it is about a client group or a node group. */
  readonly groups: 'clients' | 'nodes';
  read(subject: Subject): Read<C>;
  /** The name of that group. */
  groupOf(claim: C): string;
  /** Why it is not applicable to that group, which exists and is of the right kind. */
  misuse?(claim: C, group: Group, groups: Groups): Misuse | undefined;
  judge(claim: C, evidence: Evidence): Judgement;
  /** Which figure to show if all runs are valid: the sum of operations or checks, one run's text, or the longest duration. */
  readonly tells: 'operations' | 'checks' | 'one run' | 'the longest';
  /** Whether nodes must report the order of versions or the contents of replicas, or messages be followed. */
  readonly needs: readonly ('orders' | 'contents' | 'deliveries')[];
}

export interface Misuse {
  /** The word in the expectation that the error is about. */
  readonly word: string;
  readonly expected: string;
  readonly hint: string | undefined;
}

/** Reads a claim about a whole group; an error if it names a single operation. */
export function wholeGroup({ call, of, part }: Subject, what: string, hint?: string) {
  if (part === undefined) return undefined;
  return fail(call.args[0] ?? call, `${what}, as in ${call.name}(${of})`, `${of}.${part}`, hint);
}
