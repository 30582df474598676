/** What hunts need to know of a scenario to draw its faults: which nodes can be hit, and what their models tolerate. */

import type { Duration, Instant } from '../../../kernel/time.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { AdminRequest, FaultKind } from '../../../model/model.js';
import type { Action, When } from '../action.js';

/** A node group that faults may hit. */
export interface Target {
  readonly name: string;
  readonly model: string;
  readonly count: number;
  /** Selectors that its model defines, such as `leader`. */
  readonly roles: readonly string[];
  readonly admin: readonly AdminRequest[];
  /** Mishaps that its model does not tolerate. */
  readonly never: ReadonlySet<FaultKind>;
  /** Clock drift that its model still tolerates; `Infinity` for no limit. */
  readonly driftMax: number;
  /** How many of its nodes may stay down in a second phase in which it must still make progress. */
  readonly goneMax: number;
  /** Whether a fault of its nodes may last to the end of the run, whichever node it hits. */
  readonly lingers: boolean;
  /** Whether it reads wall clocks; true if no trial run has shown otherwise. */
  readonly readsWallClock: boolean;
  readonly syncsDisk: boolean;
  /** Whether it has resources, or syncs a disk. */
  readonly works: boolean;
  /** Node groups that it exchanges messages with, possibly including itself. */
  readonly talksTo: readonly string[];
  /** Client groups that can be partitioned from it or with it: in a system of services those that call it. */
  readonly clients: readonly string[];
  /** In a system of services: groups of nodes and clients that it calls or that call it. Empty for a store. */
  readonly edges: readonly string[];
}

export interface Cluster {
  readonly duration: Instant;
  /** The models' own times (timeouts, leases) that a fault of this run can outlast, longest first. */
  readonly times: readonly Duration[];
  /** When all faults but those of a minority must be over; `undefined` for no limit. */
  readonly healedAt: Instant | undefined;
  readonly groups: readonly Target[];
  /** Number of client groups. */
  readonly clients: number;
  /** Mishaps of messages that some model does not tolerate. */
  readonly never: ReadonlySet<FaultKind>;
  /** Whether all links keep their messages in order. */
  readonly inOrder: boolean;
}

/** Times of the fault to draw, and of the others. */
export interface Moment extends When {
  /** Nodes to hit; any if `undefined`. */
  readonly nodes: Selector | undefined;
  readonly others: readonly (When & { readonly action: Action })[];
  /** For clock faults: whether it is a jump, by about as much as the models' own times. */
  readonly jumps?: boolean;
}
