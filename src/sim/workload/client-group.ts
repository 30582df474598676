/** A group of clients as a scenario describes it. Durations in ns. */

import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { Arrivals } from '../../language/arrivals/index.js';
import type { Keys } from '../../language/keys/index.js';
import type { Policy } from '../../model/policy.js';
import type { Placement } from '../places/placement.js';
import type { SessionsSpec } from '../sessions/spec.js';
import type { Sizes } from '../world/wire/sizes.js';
import type { TransactionKinds } from './transaction-kinds/index.js';
import type { Line } from './transaction-kinds/script.js';

export interface ClientGroup extends Policy, Sizes {
  readonly name: string;
  /** Number of client nodes. With open-loop arrivals, each has as many sessions as it needs. */
  readonly count: number;
  readonly target: string;
  readonly placement?: Placement | undefined;
  /** The path of the program that performs the operations, if any. */
  readonly driver?: string | undefined;
  /** Set if the clients stay connected. If they send no operations, `maxOperations` is 0. */
  readonly sessions?: SessionsSpec | undefined;
  readonly arrivals: Arrivals;
  /** Shares by operation name; their sum is 1. */
  readonly operations: readonly { readonly f: string; readonly weight: number }[];
  /** The operations that are transactions, if any. */
  readonly transactions?: TransactionKinds;
  /** The maximum number of times that an aborted transaction is restarted. May be `Infinity`. */
  readonly restarts?: number;
  /** Statements that run once, in place of arrivals and operations. */
  readonly script?: readonly Line[];
  /** The operations in the order of their times. If it is set, `arrivals` and `operations` are derived from it. */
  readonly schedule?: readonly ScheduledOperation[] | undefined;
  readonly keys: Keys;
  /** Object type of each key for the linearizability checker: `cas-register` (read, write, cas), `list-append`, … */
  readonly object: string;
  /** Priority of requests; smaller is more urgent. */
  readonly priority: number | undefined;
  /** Start and end of the clients' activity. */
  readonly from: Instant;
  readonly until: Instant;
  /** Maximum number of concurrent operations in the group; further ones fail immediately as `shed`. */
  readonly maxInFlight: number;
  /** Maximum number of operations; `Infinity` for no limit. */
  readonly maxOperations: number;
  /** Whether to keep a history; otherwise only metrics. */
  readonly history: boolean;
}

/** Whether the group has sessions that send no operations. Its `arrivals` and `operations` are then placeholders. */
export const isListener = ({ sessions, maxOperations }: ClientGroup): boolean =>
  sessions !== undefined && maxOperations === 0;

export interface ScheduledOperation {
  readonly at: Instant;
  /** The number of the client in its group, from 1. */
  readonly client: number;
  readonly f: string;
  readonly key: Json;
  readonly value: Json;
  /**
   * The nodes that receive the first attempts, by their 1-based numbers in the target group. The balancer chooses the
   * receivers of later attempts.
   */
  readonly to: readonly number[];
}
