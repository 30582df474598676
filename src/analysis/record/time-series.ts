/**
 * The time series and events of one run, as plain data. `recorder.ts` writes them, and `series.ts` reads them.
 *
 * Work follows the RED method (rate, errors, duration; T. Wilkie, 2015), and resources follow the USE method
 * (utilisation, saturation, errors; B. Gregg, "Thinking Methodically about Performance", 2012). Times are in ns.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import type { Histogram } from '../metrics/histogram.js';
import type { Outcomes } from '../metrics/metrics.js';
import type { ResourceMetrics } from '../metrics/resource.js';
import type { Bin } from '../metrics/sample.js';
import type { Grid } from './grid.js';
import type { Scale } from './scale.js';

export interface TimeSeries {
  readonly grid: Grid;
  /** The end of the record, which is before the duration if the run was stopped. */
  readonly end: Instant;
  /** Set if the run is that of a cell. Series are read in the units of the whole system. */
  readonly scale?: Scale;
  readonly flows: readonly Flow[];
  readonly resources: readonly Resource[];
  readonly unlisted: readonly Resource[];
  readonly meters: readonly MeterSeries[];
  readonly measures: readonly Measure[];
  readonly counters: readonly Counter[];
  /** The events in time order. Only the first ones of each group and name are kept. */
  readonly events: readonly RecordedEvent[];
}

/** One entry for each cell of the grid, and one for the time after it. A cell in which nothing happened has none. */
export type Cells<Cell> = readonly (Cell | undefined)[];

/** Durations. A cell with few of them keeps them in `batch`, and needs no histogram. */
export interface Durations {
  histogram: Histogram | undefined;
  batch: number[];
  /** The number of entries of `batch` that count. */
  size: number;
  /** How many of the durations are only the age of work that had not ended with the run. */
  unfinished: number;
}

/** The operations of a client group, the calls on an edge, or the records and jobs that a consumer starts itself. */
export interface Flow {
  readonly kind: 'client' | 'edge' | 'consumer';
  readonly group: string;
  /** For an edge, the called group. For a client, the name of the operation. */
  readonly part: string;
  readonly keyClass?: string | undefined;
  /** Set if the flow has the outcomes of the operations that overlap a fault. They are `due` in the flow without this mark. */
  readonly isDuringFaults?: boolean;
  readonly cells: Cells<FlowCell>;
}

/** Work belongs to the cell in which it was due, whenever and however it ends. The durations are its latencies. */
export interface FlowCell extends Durations {
  due: number;
  failed: number;
  /** Work that succeeded with a fallback response. */
  degraded: number;
  /** The attempts of this work, including hedged requests and attempts that a breaker or a pool refused. */
  attempts: number;
  failedAttempts: number;
  hedges: number;
  /** The calls that failed on this edge, and for which the caller used a fallback with success. */
  fallbacks: number;
  /** The calls with which a model, such as a load balancer, repeats a failed call. */
  repeated: number;
  /** The requests that were forwarded, or sent without waiting for a response. They have no outcome. */
  oneWay: number;
  /** The failures by reason. An edge counts attempts here. */
  reasons: Map<string, number> | undefined;
  /** The attempts that were sent, and the work that succeeded, in this cell, whenever the work was due. */
  sent: number;
  completed: number;
  /** For clients, the other outcomes than `ok` of the operations that were due and that ended here, and how long the errors took. */
  others: { readonly due: Outcomes; readonly ended: Outcomes; readonly failures: Durations } | undefined;
}

export interface ResourceSpec {
  readonly group: string;
  readonly name: string;
  /**
   * What `busy` counts. `units` are servers or slots, `rate` is completions per second, and `memory` is bytes. A `level` is
   * any other quantity. For `nodes`, it is 1 while the node runs, `offered` counts the requests from other groups, and
   * `completed` counts all requests. For `burst`, it is the spent share of the tokens or credits of the emptiest key. A
   * station without metrics is `unlisted`.
   */
  readonly kind: 'units' | 'rate' | 'memory' | 'burst' | 'level' | 'nodes' | 'unlisted';
  /** The longest queue that one member allows. */
  readonly queueLimit?: number | undefined;
  /** Set if the capacity of 1 stands for a whole, such as a bandwidth, and not for one server. */
  readonly isShare?: true | undefined;
  /** Set if the resource serves jobs; see `StationMetrics`. */
  readonly station?: {
    readonly nodes: number;
    readonly isHeld: boolean | undefined;
    readonly isElastic?: true;
  };
}

export interface Resource extends ResourceSpec {
  readonly members: readonly Member[];
  readonly visits: readonly { readonly jobClass: string | undefined; readonly cells: Cells<VisitCell> }[];
}

/**
 * A job belongs to the cell in which it arrived. The durations are the response times of the jobs that were served
 * completely, and `unfinished` counts the jobs that are still present.
 */
export interface VisitCell extends Durations {
  /** The waiting times that are not 0. */
  readonly waits: Durations;
  /** The served jobs that found all servers busy. */
  delayed: number;
  /** The admitted jobs that left without complete service, and those of them that found all servers busy. */
  unserved: number;
  unservedDelayed: number;
  /** The time that these and the unfinished jobs have spent here. */
  unservedTime: Duration;
  queueFull: number;
  /** The jobs that were refused or not served, by reason. */
  dropped: Map<string, number> | undefined;
}

/** A resource that a model reports with `ctx.meter`. Its members are also among those of a {@link Resource}. */
export interface MeterSeries
  extends Pick<ResourceMetrics, 'group' | 'name' | 'capacity' | 'isRate' | 'keyClass' | 'queueLimit'> {
  readonly nodes: number;
  readonly isBatched: boolean;
  readonly members: readonly Member[];
  /** The busiest keys, if the capacity applies to each key. */
  readonly keys: KeyUse;
}

/** Read it with `areasIn`. */
export interface KeyUse {
  /** The class of each key, by its number. */
  readonly classes: readonly (string | undefined)[];
  /**
   * Four numbers for each key and cell: the number of the key, the start of the cell, the time integral of the key's units in
   * use there, and the index of the key's entry for the previous such cell, or -1.
   */
  readonly entries: Float64Array;
  /** Set if there were too many keys, so that the less busy ones are missing. */
  readonly isSampled?: true;
}

export interface Counter {
  readonly node: string;
  readonly name: string;
  readonly cells: Cells<{ sum: number }>;
}

/** A resource at one node. A node has several if, for example, it has a pool for each callee. */
export interface Member {
  readonly node: string;
  /** The limit of `busy`, or `Infinity`. */
  readonly capacity: number;
  readonly cells: Cells<GaugeCell>;
}

export interface GaugeCell {
  /** The time integrals of the units in use, of the work that waits, and of all work that is present. */
  busy: number;
  waiting: number;
  present: number;
  busyMax: number;
  /** The most work that was present without a unit of its own. */
  queueMax: number;
  /** For a resource whose capacity applies to each key, the largest part of `busy` that belongs to one key. */
  busiestKey: number;
  /** The part of `busy` that stands for empty places in batches. */
  spare: number;
  offered: number;
  completed: number;
  rejected: number;
}

/** A measure of a model. */
export interface Measure {
  readonly group: string;
  readonly name: string;
  readonly description: string;
  readonly unit: 'duration' | 'share' | 'count';
  readonly cells: Cells<MeasureCell>;
}

/** An elapsed time belongs to the cell in which it began. */
export interface MeasureCell {
  /** The finite values, as in `metrics/sample.ts`, with their number and sum. */
  readonly values: number[];
  bins: Map<number, Bin> | undefined;
  count: number;
  sum: number;
  /** The ages of the work in progress, and the latest values of the undecided cases. */
  readonly ages: number[];
  readonly undecided: number[];
  /** The number of infinite values, which stand for work that was lost. */
  lost: number;
}

export interface RecordedEvent {
  readonly at: Instant;
  readonly kind: 'fault' | 'failover' | 'kill' | 'scaling' | 'state';
  /** A node or a group. For a fault, the nodes that it affected. */
  readonly of: string;
  /** What changed, and its new state. */
  readonly name: string;
  readonly value: string;
  /** The end of a fault. */
  readonly until?: Instant;
  /** The number of later events of the same group and name that were not kept. */
  omitted?: number;
}

/** The name of the level that is the share of a caller's breakers to a group that are open or half-open. */
export const breakerLevelOf = (callee: string): string => `open breaker to ${callee}`;

/** The group of a node, such as `db` for `db/2`. */
export const groupOfNode = (node: string): string => node.split('/')[0]!;
