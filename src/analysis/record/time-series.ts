/**
 * The time series and events of one run, as plain data. `recorder.ts` writes them, and `series.ts` reads them.
 *
 * Work follows the RED method (rate, errors, duration; T. Wilkie, 2015), and resources follow the USE method
 * (utilisation, saturation, errors; B. Gregg, "Thinking Methodically about Performance", 2012). Times are in ns.
 */

import type { Instant } from '../../kernel/time.js';
import type { Histogram } from '../metrics/histogram.js';
import type { Grid } from './grid.js';

export interface TimeSeries {
  readonly grid: Grid;
  /** The end of the record, which is before the duration if the run was stopped. */
  readonly end: Instant;
  readonly flows: readonly Flow[];
  readonly resources: readonly Resource[];
  readonly measures: readonly Measure[];
  /** The events in time order. Only the first ones of each group and name are kept. */
  readonly events: readonly RecordedEvent[];
}

/** One entry for each cell of the grid. A cell in which nothing happened has none. */
export type Cells<Cell> = readonly (Cell | undefined)[];

/** Durations. A cell with few of them keeps them in `batch`, and needs no histogram. */
export interface Durations {
  histogram: Histogram | undefined;
  batch: number[];
  /** How many of the durations are only the age of work that had not ended with the run. */
  unfinished: number;
}

/** The operations of a client group, the calls on an edge, or the records and jobs that a consumer starts itself. */
export interface Flow {
  readonly kind: 'client' | 'edge' | 'consumer';
  readonly group: string;
  /** For an edge, the called group. For a client, the name of the operation or the class of its key. */
  readonly part: string;
  /** Set if `part` is a class of keys. The flows of the operations count the same work. */
  readonly isKeyClass: boolean;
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
}

export interface ResourceSpec {
  readonly group: string;
  readonly name: string;
  /**
   * What `busy` counts. `units` are servers or slots, `rate` is completions per second, and `memory` is bytes. A `level` is
   * any other quantity. For `nodes`, it is 1 while the node runs, `offered` counts the requests from other groups, and
   * `completed` counts all requests. For `burst`, it is the spent share of the tokens or credits of the emptiest key.
   */
  readonly kind: 'units' | 'rate' | 'memory' | 'burst' | 'level' | 'nodes';
  /** The longest queue that one member allows. */
  readonly queueLimit?: number | undefined;
  /** Set if the capacity of 1 stands for a whole, such as a bandwidth, and not for one server. */
  readonly isShare?: true | undefined;
}

export interface Resource extends ResourceSpec {
  readonly members: readonly Member[];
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
  offered: number;
  completed: number;
  rejected: number;
}

/** A measure or a counter of a model. */
export interface Measure {
  readonly group: string;
  readonly name: string;
  readonly description: string;
  readonly unit: 'duration' | 'share' | 'count' | 'counter';
  readonly cells: Cells<MeasureCell>;
}

/** An elapsed time belongs to the cell in which it began. */
export interface MeasureCell extends Durations {
  /** The number, sum and maximum of the finite values. */
  count: number;
  sum: number;
  max: number;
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
