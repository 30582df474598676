/** Hooks through which a family adds its own details to checkers' explanations and to the timeline of a run. */
import type { Observed, Recording } from '../observed.js';
import type { RunDetail } from '../results/result.js';
import type { RunRecord } from '../run-record.js';
import type { StaleRead } from './staleness.js';

type Record = Observed & Pick<RunRecord, 'orders'>;

export interface Explainer {
  /**
   * The recordings that `staleRead` and `versionSource` use. They are enabled whenever the version order is recorded.
   */
  readonly needs?: readonly Recording[];
  /** Sentences that explain why the read was stale, each preceded by a space. Empty if the family was not involved. */
  staleRead?(stale: StaleRead, record: Record): string;
  /** The node group, if any, whose version order also applies to the groups that forward requests to it. */
  versionSource?(record: Record): string | undefined;
  /** Builds lines for a report's timeline of the run, from the time series that the nodes recorded. */
  timeline?(series: RunDetail['series']): RunDetail['timeline'];
}

export interface Explaining {
  readonly families: readonly { readonly explanations: readonly Explainer[] }[];
}

export const explainersOf = ({ families }: Explaining): readonly Explainer[] =>
  families.flatMap(({ explanations }) => explanations);
