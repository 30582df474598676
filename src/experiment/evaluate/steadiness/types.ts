/** The types of steady-state findings, and the interface of the tracker that produces them. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { PlannedChange } from '../../../analysis/results/steadiness.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import type { Duration } from '../../../kernel/time.js';
import type { StationSums } from './station.js';

export type Steadiness =
  | { readonly kind: 'steady' }
  /**
   * The backlog of a node group grows, because arrivals exceed completions. `why` describes a fault or load change in
   * the scenario, if it has one. `isAtPeak` is true if the run covers only a busy moment of daily traffic, so that the
   * backlog may drain later in the day.
   */
  | ({
      readonly kind: 'growing';
      readonly why: PlannedChange | undefined;
      readonly isAtPeak: boolean;
      /** The other backlogs that grow. Those that are held back come last. */
      readonly others?: readonly Backlog[];
    } & Backlog)
  /**
   * A backlog has built up, and runs must last for `needs` to show whether it keeps growing. `isChanging` is true if
   * the load or the faults change until near the end of the run. `day` is the length of a day of daily traffic.
   * `why` is as for a growing backlog.
   */
  | ({
      readonly kind: 'unclear';
      readonly why: PlannedChange | undefined;
      readonly needs: Duration;
      readonly isChanging: boolean;
      readonly day?: Duration;
    } & Backlog)
  /**
   * The runs are too short to determine quantiles up to p99. `needs` is the required duration, and `slowest` is the
   * queue that requires it.
   */
  | { readonly kind: 'too short'; readonly needs: Duration; readonly slowest: Queue }
  /** The scenario changes its load or injects faults, so the metrics describe only these runs. */
  | { readonly kind: 'changing'; readonly why: PlannedChange };

/** The queue for a resource of a node group, and its number of servers on all nodes. */
export type Queue = Pick<StationSums, 'group' | 'resource' | 'servers'>;

export interface Backlog extends Pick<Queue, 'resource' | 'servers'> {
  readonly of: string;
  /** See `MeterSpec.keyClass`. */
  readonly keyClass?: string | undefined;
  /** Whether all servers of all nodes are busy. */
  readonly allBusy: boolean;
  /** For the input of a group that has spare capacity, the utilisation of its busiest resource. */
  readonly idleAt?: number;
  /** For the input of a group, the time for which the group has repeated its work without completing any. */
  readonly livelock?: Duration;
  /** For cores, whether a CPU limit allows less than they could do. */
  readonly isThrottled?: true;
  /** For cores, the machines on which they run, if threads wait for the CPU of these. */
  readonly shortMachines?: string;
  /** Set for one of several independent resources of a node: whether any client waits for it. */
  readonly isAwaited?: boolean;
  /** The mean number of waiting jobs over all nodes, after a third of a run (`from`) and at its end (`to`). */
  readonly from: number;
  readonly to: number;
  readonly perSecond: number;
  /** The number of jobs that may wait at each node, if the queue is limited. */
  readonly queueLimit: number | undefined;
  /** The work per second that arrived, and the work per second that was completed. */
  readonly offered: number;
  readonly completed: number;
  /** Whether the growth follows from the rates in the scenario file, rather than only from measurements. */
  readonly certain: boolean;
}

/** How reliable the metrics of a client group or station are. */
export interface Reliability {
  readonly growing: boolean;
  /**
   * The effective number of independent observations. It is 0 if the runs are too short, and `undefined` if the
   * metrics depend on no station.
   */
  readonly independent: number | undefined;
  /**
   * Rough estimates for runs that are too short: the number of independent observations, and the share by which the
   * measured values are too low.
   */
  readonly rough: { readonly independent: number; readonly missing: number };
  /** For a station: whether its queue has reached the steady state after starting empty. */
  readonly filled: boolean;
}

/** Durations that runs need after the warm-up. */
export interface Spans {
  /** The duration needed for the bias from initially empty queues to be negligible. */
  readonly start: Duration;
  /** The duration needed for all runs together to determine quantiles up to p99. */
  readonly steady: Duration;
}

export interface SteadinessTracker {
  /** Adds the next run. */
  add(metrics: Metrics, deployments?: readonly DeploymentRecord[]): void;
  /** The steadiness of the whole scenario, which is the worst among its parts. */
  readonly steadiness: Steadiness;
  /** The backlogs that grow, but only for classes of keys that the expectations do not select. */
  readonly exempt: readonly Backlog[];

  /** Whether the queue of this resource grows without bound. */
  grows(of: string, resource: string): boolean;
  /** The durations needed with this number of runs. */
  spans(runs: number): Spans;
  /**
   * Returns the reliability of a client group's metrics, or of a station's metrics if `resource` is given. For a stage of
   * a pipeline, `operation` is the key of a measure.
   */
  reliability(of: string, resource?: string, operation?: string): Reliability;
}
