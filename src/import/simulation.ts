/** What the import reads from the first run of its scenario. */
import type { Counts } from '../analysis/stats/share-interval.js';
import type { Duration } from '../kernel/time.js';

/** The requests that enter at a node group (by default of all operations), or the measure `done` of a node group. */
export type Subject = { readonly target: string; readonly operation?: string } | { readonly done: string };

export interface Simulation {
  /** Whether the run reached its limit of events before its end. */
  readonly isStopped: boolean;
  of(subject: Subject): Simulated | undefined;
  /** The attempts that one node group sent to another, and the requests that the caller received. */
  calls(caller: string, callee: string): { readonly attempts: number; readonly requests: number };
}

/** Latencies are those of the requests that succeeded. */
export interface Simulated {
  readonly succeeded: number;
  readonly mean: Duration | undefined;
  /** Needs at least one success. */
  quantile(q: number): Duration;
  /** The failed requests among all requests, if they are known. */
  readonly failures: Counts | undefined;
}
