/** A group of clients as a scenario describes it. Durations in ns. */

import type { Json } from '../../kernel/json.js';
import type { Instant } from '../../kernel/time.js';
import type { Arrivals } from '../../language/arrivals/index.js';
import type { Keys } from '../../language/keys/index.js';
import { estimable, settings, type ValuesOf } from '../../language/setting.js';
import type { Policy } from '../../model/policy.js';
import type { Placement } from '../places/placement.js';
import type { SessionsSpec } from '../sessions/spec.js';
import type { Sizes } from '../world/wire/sizes.js';
import type { WorkloadName } from './maelstrom/index.js';
import type { TransactionKinds } from './transaction-kinds/index.js';
import type { Line } from './transaction-kinds/script.js';

/** The keys that decide when, and how much, a client group sends and records. */
export const SENDING = settings({
  priority: estimable({
    kind: 'count',
    min: 0,
    max: 1000,
    optional: true,
    doc: 'The priority of the requests. It affects only models that schedule or shed requests by priority. Smaller values are more urgent. The default is 0.',
  }),
  from: estimable({
    kind: 'duration',
    default: '0s',
    compiles: true,
    doc: 'The time at which the group starts sending operations.',
  }),
  until: estimable({
    kind: 'duration',
    optional: true,
    compiles: true,
    doc: 'The time after which no new operation starts. The default is the end of the run.',
  }),
  maxInFlight: {
    kind: 'count',
    min: 1,
    max: 10_000_000,
    unlimited: true,
    default: 'unlimited',
    compiles: true,
    doc: 'The maximum number of concurrent operations in the group. Further arrivals are shed.',
  },
  maxOperations: estimable({
    kind: 'count',
    min: 1,
    unlimited: true,
    default: 'unlimited',
    compiles: true,
    doc: 'The number of operations after which the group stops.',
  }),
  history: estimable({
    kind: 'flag',
    default: true,
    compiles: true,
    doc: 'Whether operations may be recorded for checkers and reports. Without faults, transactions or an expectation that needs the history, only the first ones are kept. With false, none are kept in any case, and outages are not measured.',
  }),
});

export interface ClientGroup extends Policy, Sizes, Omit<ValuesOf<typeof SENDING>, 'until'> {
  readonly name: string;
  /** Number of client nodes. With open-loop arrivals, each has as many sessions as it needs. */
  readonly count: number;
  readonly target: string;
  readonly placement?: Placement | undefined;
  /** The path of the program that performs the operations, if any. */
  readonly driver?: string | undefined;
  /** The Maelstrom workload whose messages the clients send, if any. */
  readonly workload?: WorkloadName | undefined;
  /** In a workload with logs or transactions, the writes after which a key is replaced. */
  readonly writesPerKey?: number | undefined;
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
  /** The end of the clients' activity. */
  readonly until: Instant;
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
