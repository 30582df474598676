/** Names of the session guarantees; `check/session-guarantees.ts` defines them. */

export const GUARANTEE_NAMES = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
] as const;

export type GuaranteeName = (typeof GUARANTEE_NAMES)[number];

/** Names of the consistency models; `check/consistency.ts` defines them. */
export const CONSISTENCY_NAMES = ['sequential', 'causal', 'no-lost-updates'] as const;

export type ConsistencyName = (typeof CONSISTENCY_NAMES)[number];

/** Maximum staleness of reads, in ns or in versions. */
export interface StalenessBound {
  readonly unit: 'time' | 'versions';
  readonly limit: number;
  /** Whether the maximum itself is allowed. */
  readonly inclusive: boolean;
}

/** The object types for which a read can be traced to the write that it saw. */
export const GUARANTEE_OBJECTS = ['register', 'cas-register', 'list-append'] as const;
