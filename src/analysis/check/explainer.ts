/** Hooks through which a family adds its own details to checkers' explanations. */
import type { Instant } from '../../kernel/time.js';
import type { Observed, Recording } from '../observed.js';
import type { RunRecord } from '../run-record.js';
import type { StaleRead } from './staleness.js';

export type ExplainedRecord = Observed & Pick<RunRecord, 'orders'>;

/**
 * Returns a sentence that names the store node that returned the stale value in this period. The sentence starts with a
 * space, and is empty if there is no such node.
 */
export type StoreDuring = (from: Instant, to: Instant) => string;

export interface Explainer {
  /**
   * The data that `staleRead` and `versionSource` need. A run records it whenever it records the version order.
   */
  readonly needs?: readonly Recording[];
  /** Sentences that explain why the read was stale, each preceded by a space. Empty if the family was not involved. */
  staleRead?(stale: StaleRead, record: ExplainedRecord, storeDuring: StoreDuring): string;
  /** The node group that assigns versions, if any. Groups that forward requests to it share its version order. */
  versionSource?(record: ExplainedRecord): string | undefined;
}

export interface Explaining {
  readonly families: readonly { readonly explanations: readonly Explainer[] }[];
}

export const explainersOf = ({ families }: Explaining): readonly Explainer[] =>
  families.flatMap(({ explanations }) => explanations);
