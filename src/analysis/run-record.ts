/**
 * The record of one run: histories, series, counters, faults and violated rules, as plain data.
 *
 * Metrics, measures and counters are those of the measured period, as queried from `timeSeries`. Times are in ns.
 */

import type { Json } from '../kernel/json.js';
import type { Duration, Instant } from '../kernel/time.js';
import type { CostRecord } from './cost.js';
import type { Operation } from './history/history.js';
import type { OrderRecord } from './history/version-order.js';
import type { ResourceMetrics } from './metrics/resource.js';
import type { Sample } from './metrics/sample.js';
import type { StationMetrics, VersionUsage } from './metrics/station.js';
import type { Observed } from './observed.js';
import type { DeferredWork } from './record/deferred.js';
import type { ImpliedEpisode } from './record/implied-episodes.js';
import type { KeyTally } from './record/key-tally.js';
import type { PreparedStart } from './record/prepared-start.js';
import type { Slices } from './record/slices.js';
import type { TimeSeries } from './record/time-series.js';
import type { Misfit } from './results/machines.js';
import type { PodUse } from './results/pods.js';

/** A long pause of a node for garbage collection. */
export interface GcPause {
  readonly node: string;
  readonly from: Instant;
  readonly to: Instant;
}

export interface RunRecord extends Observed {
  readonly seed: string;
  /** Which engine ran, and why. Only `rules` depends on it, because the compiled tier runs no monitors. */
  readonly engine: { readonly name: 'compiled' | 'general'; readonly reason: string };
  /** Digest of every client operation and of the totals of the record, 16 hex digits. */
  readonly digest: string;
  /** Number of events. */
  readonly events: number;
  /** End of the run; before the scenario's duration if it was stopped. */
  readonly endedAt: Instant;
  /** Set if the run has gone on after the measured period, and not merely waited for its work. */
  readonly isPast?: true;
  /** The reason why the run was stopped early, or `undefined` if it ran to the end. */
  readonly stopped: string | undefined;
  /** Set if a guard of the simulator has stopped the run, such as `maxEvents`. */
  readonly isAtGuard?: true;
  /**
   * Set if a program aborted the run, so that no verdict is possible. The program either used something that is not
   * simulated, or hung. Detecting a hang takes seconds of real time.
   */
  readonly aborted?: 'unsimulated' | 'hung';
  /** What the run has used although the seed does not determine it, such as `txid_current`. The run may not replay. */
  readonly uncontrolled?: readonly string[];
  /** The SQL statements that never succeeded because they are wrong; see `ServerHost.reportErrors`. */
  readonly sqlErrors?: readonly {
    readonly text: string;
    readonly preventsWrites: boolean;
    readonly isTableMissing: boolean;
  }[];
  /** The history of each client group. Groups that record no history have an empty list of operations. */
  readonly clients: readonly ClientRecord[];
  readonly outages: readonly LongestOutage[];
  readonly faults: readonly FaultRecord[];
  readonly timeSeries: TimeSeries;
  readonly series: readonly SeriesPoint[];
  readonly counters: readonly { readonly node: string; readonly name: string; readonly value: number }[];
  /** Values of each group's measures; durations in ns. */
  readonly measures: readonly MeasureRecord[];
  readonly violations: readonly ViolationRecord[];
  /** How often each rule of each group's monitor was checked. */
  readonly rules: readonly { readonly group: string; readonly rule: string; readonly checked: number }[];
  /** The `sometimes` conditions of each group's model, whether reached or not. */
  readonly conditions: readonly ConditionRecord[];
  /** The liveness conditions that expectations refer to, if there are any. */
  readonly unmet?: readonly UnmetRecord[];
  /** The deletes of the client groups whose `erasure` is bounded, if there are any. */
  readonly erasures?: readonly ErasureRecord[];
  /** The order of versions, for groups with expectations about staleness. */
  readonly orders: readonly OrderRecord[];
  /** Contents of replicas, for groups with expectations about them. */
  readonly contents: readonly ContentsRecord[];
  /** Metrics of each group's resources. */
  readonly stations: readonly StationMetrics[];
  /** Metrics of pools, and of the resources that models report with `ctx.meter`. */
  readonly meters: readonly ResourceMetrics[];
  /** The requests that timed out, were refused or were shed, if there are any. */
  readonly failedCalls?: readonly FailedCalls[];
  /** The work that timers have put off in the measured period, if there is any. */
  readonly deferred?: readonly DeferredWork[];
  /** The groups that change size, if there are any. */
  readonly deployments?: readonly DeploymentRecord[];
  /** Present if nodes did not fit on their machines. */
  readonly misfits?: readonly Misfit[];
  /** The memory and the restarts of the groups that have any. */
  readonly pods?: readonly PodUse[];
  /** The episodes that the mechanisms have declared. Absent if there are none. */
  readonly implied?: readonly ImpliedEpisode[];
  readonly pauses?: readonly GcPause[];
  /** The items of the bill, if the scenario has prices. */
  readonly costs?: readonly CostRecord[];
  /** The scheduled operations, if there are any. */
  readonly schedules?: readonly ScheduleRecord[];
  /** The messages that ended or stalled before they could be pushed to sessions, if there are any. */
  readonly unpushed?: readonly UnpushedRecord[];
  /** The time slices for each bound that applies to every window, keyed by the text of the expectation. */
  readonly slices?: ReadonlyMap<string, Slices>;
  /** The per-key values for each bound on the worst key, keyed by the text of the expectation. */
  readonly keyTallies?: ReadonlyMap<string, KeyTally>;
  /** What the families' preparations report about the initial state of each node group. */
  readonly prepared?: ReadonlyMap<string, unknown>;
  readonly starts?: readonly PreparedStart[];
  /** The same run in each outage, if bounds are read there. */
  readonly duringOutages?: readonly RunRecord[];
  /** If the run ended with final reads, the parts that they have extended. No other field of the record includes those reads. */
  readonly afterFinalReads?: Pick<
    RunRecord,
    'clients' | 'faults' | 'series' | 'orders' | 'observed' | 'contents' | 'endedAt'
  >;
  /** The losses of the stores behind the histories that are checked, if there are any. */
  readonly lostWrites?: readonly LostWritesRecord[];
}

/** The acknowledged writes that a store behind the history of a client group has lost, by the count of its model. */
export interface LostWritesRecord {
  readonly client: string;
  readonly store: string;
  readonly count: number;
  /** False if the store answered no final read, or had the writes again by then. They may only have been on crashed nodes. */
  readonly isConfirmed: boolean;
}

/** The record up to the end of the final reads, for the checks that use them and for their explanations. */
export function untilFinalReads<R extends Partial<Pick<RunRecord, 'faults' | 'afterFinalReads'>>>(
  record: R,
): R {
  const { afterFinalReads: after, faults: marked = [] } = record;
  if (after === undefined) return record;
  const faults = after.faults.map((each, i) =>
    marked[i]?.incidental ? { ...each, incidental: true } : each,
  );
  return { ...record, ...after, faults, afterFinalReads: undefined };
}

/** The requests from one group to another that failed in the same way, of those sent before the end of the measured period. */
export interface FailedCalls {
  readonly caller: string;
  readonly callee: string;
  /** `timeout` does not include requests that reached a deadline first. `handshake` is an expired `connectTimeout`. */
  readonly cause: 'timeout' | 'handshake' | 'refused';
  /** The timeout of their policy, or of their handshake. */
  readonly timeout: Duration;
  readonly count: number;
}

/**
 * Instance counts of a group. `up` includes unready and terminating instances, and `billed` also includes starting
 * ones.
 */
export interface Sizes {
  readonly desired: number;
  readonly ready: number;
  readonly up: number;
  readonly billed: number;
}

/** The size of a group over time. */
export interface DeploymentRecord {
  readonly group: string;
  /** The time integrals in instances × ns, after the warm-up and for each time window. */
  readonly measured: Sizes;
  readonly windows: readonly Sizes[];
  /** The initial desired size, and its first changes. */
  readonly changes: readonly { readonly at: Instant; readonly desired: number }[];
  /** The initial number of ready instances, and its first changes. */
  readonly readiness: readonly { readonly at: Instant; readonly ready: number }[];
  /** The smallest and largest number of ready instances after the warm-up. */
  readonly readyMin: number;
  readonly readyMax: number;
  /** The largest number of billed instances, and the mean number that were up, after the warm-up. */
  readonly peak: number;
  readonly meanUp: number;
  /** The number of instances that were created during the run. */
  readonly created: number;
  /** The number of starts and restarts during the run. */
  readonly starts: number;
  /** Whether the group has one version, and no node was added or removed. */
  readonly keepsNodes: boolean;
  /** Whether any of the sizes changed after the warm-up. */
  readonly hasChanged: boolean;
  /** Present if the group has versions. */
  readonly usage?: readonly VersionUsage[];
}

export interface ClientRecord {
  readonly name: string;
  /** The operations, sorted by invocation, with their `key` fields set. */
  readonly operations: readonly Operation[];
  /** For the first values of `Operation.process`, the client node on which the process ran, counted from 0. */
  readonly clientOfProcess?: ReadonlyMap<number, number>;
  /** For clients in several regions: the values of `Operation.process` in each region. */
  readonly sessionsByRegion?: ReadonlyMap<string, ReadonlySet<number | string>>;
  /**
   * Other client groups that may write the same keys of a store, through another target or an undeclared operation
   * name.
   */
  readonly unseenWriters?: readonly { readonly name: string; readonly store: string }[];
  /** In place of a whole history: the start and then the latency of each operation, which is `Infinity` if it failed. */
  readonly timings?: readonly number[];
  /** With a `workload`: the messages so far from and to these clients, and those between nodes. */
  readonly messages?: { readonly clients: number; readonly servers: number };
  /** Set if the final reads went to each node in turn. */
  readonly readsNodes?: true;
}

/** See `metrics/outages.ts` for the definition. */
export interface Outage {
  readonly from: Instant;
  readonly to: Instant;
}

/** The longest outage of a client group in one run, for one operation name, one class of keys, or all operations. */
export interface LongestOutage {
  readonly client: string;
  /** The operation name, or `undefined` for all operations together. */
  readonly operation: string | undefined;
  /** It is `undefined` if there were no operations. */
  readonly longest: Duration | undefined;
}

/** The maximum number of operations in a report. */
export const OPERATIONS_SHOWN = 3000;

export interface FaultRecord {
  /** Printed form, as in the scenario. */
  readonly text: string;
  /** For a long text, the same without the settings in brackets. */
  readonly bareText?: string;
  /** `partition`, `crash`, … */
  readonly kind: string;
  readonly from: Instant;
  readonly to: Instant;
  /** The arrival time of the last message that the fault delayed. Defaults to the end of the fault. */
  readonly settledAt?: Instant;
  /** The completion time of the last disk sync that the fault slowed down. It may be after the end of the fault. */
  readonly syncedAt?: Instant;
  /** Names of the nodes that the fault affected. */
  readonly nodes: readonly string[];
  readonly affected: number;
  /** Unit of `affected`: `messages dropped`, `nodes crashed`, … */
  readonly unit: string;
  /** Why the fault affected nothing, if known. */
  readonly whyIdle?: string;
  /** For a `request` fault, the time at which the administrative request was carried out. */
  readonly doneAt?: Instant;
  /** Whether the run ended before the fault began. */
  readonly notReached?: true;
  /** Set if a rerun without this fault showed that it did not cause the failure. Explanations must then not blame it. */
  readonly incidental?: true;
  /** Effects that remain after the fault has ended. */
  readonly left?: Leftovers;
  /** For an `interrupt` with `apart`, the nodes that it isolated before and after its trigger. */
  readonly isolations?: readonly Isolation[];
  /** Set if the fault starts a job, which ends when its work is done. */
  readonly job?: JobRecord;
}

export interface JobRecord {
  /** Set if the run ended before the job had finished on every node. */
  readonly isUnfinished?: true;
  /** What the job was still waiting for at the end of the run, if it never began its work: `its table lock`. */
  readonly waitsFor?: string;
}

export interface Isolation {
  readonly nodes: readonly string[];
  /** The nodes from which they were cut off. */
  readonly peers: readonly string[];
  readonly from: Instant;
  /** `undefined` if it lasted until the end of the run. */
  readonly to: Instant | undefined;
}

/** Lasting effects of a fault. */
export interface Leftovers {
  /** The state of each affected clock when the fault ended: its offset from true time in ns, and its relative drift. */
  readonly clocks?: readonly { readonly node: string; readonly ahead: Duration; readonly gain: number }[];
  /** Number of records lost from disks, by node. */
  readonly records?: readonly { readonly node: string; readonly lost: number }[];
}

/** Whether a fault was injected but affected nothing, which means that the run tested less than intended. */
export const isIdle = ({ affected, notReached }: FaultRecord): boolean =>
  affected === 0 && notReached !== true;

/** A point in a node's time series. The value applies from this time until the next point. */
export interface SeriesPoint {
  readonly node: string;
  readonly series: string;
  readonly at: Instant;
  readonly value: number | string;
}

export interface MeasureRecord extends Sample {
  readonly group: string;
  /** Key in the model's `measures`, used by expectations and charts. */
  readonly key: string;
  /** Description. */
  readonly name: string;
  readonly unit: 'duration' | 'share' | 'count';
  /** See `MeasureSpec`. */
  readonly isAmount?: true;
  /** For a measure declared `overTime`, the count and sum of its values in each time window, including the warm-up. */
  readonly windows?: readonly { count: number; sum: number }[];
  /** The mean according to a closed form. */
  readonly theory?: number;
  /** The time since a reference event, in ns, for a measure that is plotted against that time. */
  readonly after?: Duration;
}

/** The messages of one stage that could have led to a push to one client group, but were lost or are unfinished. */
export interface UnpushedRecord {
  readonly sessions: string;
  readonly stage: string;
  /** An estimate of the pushes that one such message would have caused, as a multiple of all pushes that took place. */
  readonly weight: number;
  /** `since` is the start of the action that caused the message. A lost message has the age `Infinity`. */
  readonly messages: readonly { readonly since: Instant; readonly age: Duration }[];
}

/** The runs of one scheduled operation at all nodes of a group. */
export interface ScheduleRecord {
  readonly group: string;
  readonly operation: string;
  readonly period: Duration;
  /** The longest run. One that has not ended counts with its age. */
  readonly longest: Duration;
  /**
   * The runs that began in the measured period and have ended, and those of them that failed or crashed. If only some
   * nodes pass a step such as `if leader`, all runs of a period count as one, which fails if all of them do.
   */
  readonly ended: number;
  readonly failed: number;
  /** The periods that began in the measured time, and those of them in which no node started a run. */
  readonly due: number;
  readonly missed: number;
}

/** A condition that tests should reach, such as `a snapshot is installed`. */
export interface ConditionRecord {
  readonly group: string;
  readonly condition: string;
  /** How many times the condition was reached. */
  readonly times: number;
  /** The kinds of faults that were active at any time when the condition was reached. */
  readonly during: readonly string[];
}

/** When a liveness condition of a monitor did not hold. */
export interface UnmetRecord {
  readonly group: string;
  readonly condition: string;
  /** How often the condition was evaluated. */
  readonly checked: number;
  /** The periods that no later one exceeds in length, each with the monitor's last explanation. */
  readonly periods: readonly {
    readonly from: Instant;
    readonly to: Instant;
    /** The node after whose step the condition was first found to be false. */
    readonly node: string;
    readonly why: string | undefined;
  }[];
}

/** Contents of a group's members over time. */
export interface ContentsRecord {
  readonly group: string;
  /** The interval between samples. One additional sample is taken at the end of the run. */
  readonly every: Duration;
  /** When a member last started processing a request that may have changed something. */
  readonly requestedAt: Instant;
  readonly members: readonly {
    readonly node: string;
    /**
     * Hashes of the member's contents over time. A digest is `undefined` while the member is down or holds no replica.
     */
    readonly series: readonly { readonly at: Instant; readonly digest: string | undefined }[];
    /** The reason why the member may lag behind at the end of the run. */
    readonly out: 'down' | 'paused' | 'cut off' | 'no replica' | undefined;
    /** The member's contents at the end of the run. */
    readonly last: Json | undefined;
  }[];
}

export interface ViolationRecord {
  readonly group: string;
  readonly rule: string;
  readonly at: Instant;
  readonly node: string;
  readonly explanation: string;
}

/**
 * Disk events that can happen to nodes of any model. They are recorded like conditions, but need not occur in a run.
 */
export const DISK_EVENTS = [
  'a crash loses unsynced writes',
  // Some unsynced writes survive, and others do not.
  'a crash tears unsynced writes',
  'a record is lost from the disk',
] as const;

/** The deletes of one client group that removed a stored value. */
export interface ErasureRecord {
  readonly client: string;
  readonly deletes: readonly DeleteRecord[];
  /** The node groups that may hold copies. A store or a cache `isTested` if a value that was to be deleted was found there. */
  readonly copies: readonly {
    readonly group: string;
    readonly model: string;
    readonly isReadable: boolean;
    readonly isTested: boolean;
  }[];
}

export interface DeleteRecord {
  readonly key: Json;
  /** When the client received the acknowledgement. */
  readonly at: Instant;
  /** The last period after `at` in which a node held a deleted value. It is open if it lasted until the run ended. */
  readonly last:
    | { readonly node: string; readonly from: Instant; readonly to: Instant; readonly isOpen: boolean }
    | undefined;
}
