/** The sagas of a run, from what its models reported. */
import type { Json } from '../kernel/json.js';
import type { Instant } from '../kernel/time.js';

export interface SagaRecord {
  readonly id: string;
  /** Of its first event. */
  readonly beganAt: Instant;
  /** The node group that began it. */
  coordinator: string | undefined;
  groups: readonly string[];
  /** When it was first completed or compensated. */
  endedAt: Instant | undefined;
  /** The orders that were reported as completed under this id. */
  readonly completed: { readonly key: Json; readonly amount: number }[];
  isCompensated: boolean;
  /** In order of time. The last of a group is its net effect there. */
  readonly effects: {
    readonly group: string;
    readonly at: Instant;
    readonly net: number;
    readonly limit: number;
    readonly isRepeated: boolean;
  }[];
}
