/** The option and result types that all consistency checkers share. */
import type { Json, Operation } from '../history/history.js';
import type { Verdict } from '../verdict.js';
import type { Explanation } from './evaluation.js';

export interface GuaranteeOptions {
  /** `register`, `cas-register` or `list-append`. */
  readonly object: string;
  /** Initial value of all registers; default `null`. */
  readonly initial?: Json;
  /** Selects the operations to check (all by default). Unselected operations still count as part of the history. */
  readonly of?: (operation: Operation) => boolean;
}

export interface SessionResult {
  readonly verdict: Verdict;
  /** Why the verdict is `inconclusive`, or why nothing was checked. */
  readonly reason?: string;
  /** Number of operations that the guarantee applies to and whose results can show a violation. */
  readonly checked: number;
  readonly failure?: Explanation;
}

export const undecided = (reason: string): SessionResult => ({ verdict: 'inconclusive', reason, checked: 0 });

export const violated = (checked: number, failure: Explanation): SessionResult => ({
  verdict: 'fail',
  checked: Math.max(1, checked),
  failure,
});
