/** The events that rollouts and monitoring report, for expectations and charts. */
import { defineChannel } from '../../src/model/index.js';

export interface ReleaseEvent {
  /** The group that is released to, and the version that is released. */
  readonly of: string;
  readonly version: string;
  readonly what: 'begins' | 'bakes' | 'passes' | 'fails' | 'stalls' | 'is complete' | 'is rolled back';
  /** The share of the nodes for `bakes`, and what the gate saw for `passes` and `fails`. */
  readonly detail: string;
  /** The first percentile in `detail`. */
  readonly percentile?: Percentile;
}

/** A percentile as a gate saw it, and the bounds of the bucket in which it was interpolated, in ns. */
export interface Percentile {
  readonly name: string;
  readonly quantile: number;
  readonly value: number;
  readonly bucket: readonly [number, number];
}

/** The operations of all clients in a period. */
export interface Outcomes {
  readonly ended: number;
  readonly failed: number;
}

/** The outcomes before a release, since it began, and since it or its rollback was finished. */
export interface ReleaseTotals extends Readonly<Record<'before' | 'since' | 'afterwards', Outcomes>> {
  /** Whether the run ends here. Otherwise the next release begins. */
  readonly isLast: boolean;
  /** Whether the run ends before the release is complete or a rollback has begun. */
  readonly isInProgress: boolean;
  readonly isAborted: boolean;
}

export const releaseTotals = defineChannel<ReleaseTotals>('releases/totals');

export const releaseEvents = defineChannel<ReleaseEvent>('releases/events');

/** The numbers of instances by version, whenever they change. Terminating instances are not counted. */
export const versionCounts = defineChannel<{
  readonly of: string;
  readonly counts: Readonly<Record<string, { readonly all: number; readonly ready: number }>>;
}>('releases/version-counts');

export const alertEvents = defineChannel<{ readonly alert: string; readonly isFiring: boolean }>(
  'releases/alerts',
);

/** What a dashboard shows for a group at one evaluation. A panel without data is `undefined`. `p99` is in ns. */
export const dashboard = defineChannel<
  { readonly of: string } & Readonly<Record<'rate' | 'errors' | 'p99', number | undefined>>
>('releases/dashboard');
