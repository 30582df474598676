/** The input of fault generation in hunts: which nodes can be hit, and what their models tolerate. */

import type { Duration, Instant } from '../../../kernel/time.js';
import type { Distribution } from '../../../language/distributions/index.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { AdminRequest, FaultKind } from '../../../model/model.js';
import type { Action, FaultTiming } from '../action.js';

/** A kind of message, as observed in trial runs. */
export interface SentKind {
  readonly name: string;
  /** Its weight in random choices. */
  readonly weight: number;
  readonly isFrequent: boolean;
  /** Whether a node has sent it while its disk had unsynced writes. */
  readonly isUnsynced: boolean;
  /** Whether a node has sent it to one receiver as its first message after such a write, as it would an acknowledgement. */
  readonly isEarly: boolean;
  /** Whether it usually follows a rare change of the sender's state, which a restart was seen to undo. */
  readonly isForgotten: boolean;
}

/** A node group that faults may hit. */
export interface Target {
  readonly name: string;
  readonly model: string;
  /** For a group that changes size, its initial size, but at least 1. */
  readonly count: number;
  readonly changesSize?: true;
  /** Whether the group has no traffic that a network fault could affect, as with an autoscaler. */
  readonly isOffline?: true;
  readonly runsProgram: boolean;
  /** Whether it runs a model of the user. */
  readonly hasOwnModel: boolean;
  /** Selectors that its model defines, such as `leader`. */
  readonly roles: readonly string[];
  readonly admin: readonly AdminRequest[];
  /** What its model does not tolerate (see `FaultKind`), and the names of the faults that the scenario excludes for it. */
  readonly never: ReadonlySet<string>;
  /** Clock drift that its model still tolerates; `Infinity` for no limit. */
  readonly driftMax: number;
  /** How many nodes may stay down during the liveness phase, in which the group must make progress. */
  readonly goneMax: number;
  /** How many nodes may be down or recovering at once; `Infinity` for no limit. */
  readonly downMax: number;
  /** Whether its model reports when a restarted node has recovered. */
  readonly showsRecovery: boolean;
  /** The kinds of message that the group was seen to send. */
  readonly sends: readonly SentKind[];
  /** The timeouts and periods of the groups in its protocol, or else of the group and its neighbours. Longest first. */
  readonly timeouts: readonly Duration[];
  /** Whether any of these groups has a time parameter or a measured reaction time. Otherwise only their timers are known. */
  readonly hasKnownTimeouts: boolean;
  /** The groups that it calls, with the timeout of each call. */
  readonly calls: readonly { readonly to: string; readonly timeout: Duration }[];
  /** Whether a fault may last until the end of the run on any node of the group. */
  readonly lingers: boolean;
  /** Set if only a crash may last for good. A liveness condition still sees a node that is paused or cut off. */
  readonly isGoneByCrash?: true;
  /** Whether the group reads wall clocks. It is assumed to, unless a trial run has shown otherwise. */
  readonly readsWallClock: boolean;
  readonly syncsDisk: boolean;
  /** Whether the group has resources or syncs a disk. */
  readonly works: boolean;
  /** Node groups that it exchanges messages with, possibly including itself. */
  readonly talksTo: readonly string[];
  /**
   * Node groups that its messages lead to, directly or through others. If it is among them, its nodes run a protocol with
   * each other or with those groups, as replicas do with their coordinator.
   */
  readonly reaches: readonly string[];
  /**
   * The client groups that a partition of this group may include. In a system of services, they are the group's
   * callers.
   */
  readonly clients: readonly string[];
  /** In a system of services, the node and client groups that this group calls or is called by. Empty for a store. */
  readonly edges: readonly string[];
}

export interface Cluster {
  readonly duration: Instant;
  /** The models' timeouts and lease durations that a fault in this run can exceed, longest first. */
  readonly times: readonly Duration[];
  /**
   * The durations in `times` plus the observed timers, longest first. If there are none, the list holds a fraction of
   * the run's duration.
   */
  readonly timeouts: readonly Duration[];
  /** The leases that node groups grant to their callers. */
  readonly leases: readonly { readonly group: string; readonly length: Duration }[];
  /** The timeouts of programs and of their calls, limited to those that a fault in this run can exceed. */
  readonly programTimeouts: readonly Duration[];
  /**
   * The time by which faults must have ended, or `undefined` for no limit. Faults on a minority of nodes may last
   * longer.
   */
  readonly healedAt: Instant | undefined;
  /** If replicas must converge, the time by which schedules end, so that the time limit fits into the run. */
  readonly settlesFrom: Instant | undefined;
  readonly groups: readonly Target[];
  /** Number of client groups. */
  readonly clients: number;
  /** Kinds of message fault that at least one model does not tolerate. */
  readonly never: ReadonlySet<FaultKind>;
  /** The names of the kinds of fault that the hunt generates. */
  readonly allowed: readonly string[];
  /** The usual latency of a message. */
  readonly latency: Distribution;
  /** Set if a group never loses a message, so that the network as a whole must not. */
  readonly hasLosslessGroup?: true;
  /** Whether all links keep their messages in order. */
  readonly inOrder: boolean;
}

/** The timing of the fault to generate, and the other faults in the plan. */
export interface Moment extends FaultTiming {
  /** Nodes to hit; any if `undefined`. */
  readonly nodes: Selector | undefined;
  readonly others: readonly (FaultTiming & { readonly action: Action })[];
  /** For clock faults: whether to generate a jump close to a timeout or lease of the models. */
  readonly jumps?: boolean;
}
