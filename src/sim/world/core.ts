/**
 * The state and the services that the world offers to its parts.
 *
 * `World` implements it and creates the parts, so the parts do not import `World`. Each picks the members that it needs.
 */

import type { OrderRecord } from '../../analysis/history/version-order.js';
import type { SeriesRecorder } from '../../analysis/record/recorder.js';
import type { SeriesPoint } from '../../analysis/run-record.js';
import type { Stream } from '../../kernel/random.js';
import type { Duration } from '../../kernel/time.js';
import type { KeyClasses } from '../../language/keys/classes.js';
import type { Message, NodeId } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Topology } from '../places/regions.js';
import type { Conditions } from './conditions.js';
import type { Episodes } from './episodes.js';
import type { FamilyObservers } from './family-observers.js';
import type { Inboxes } from './inbox.js';
import type { MeasureRegistry } from './measures.js';
import type { Meters } from './meters.js';
import type { Network } from './network.js';
import type { Group, Node } from './node.js';
import type { TimerPort } from './node-timers.js';
import type { LineageHooks, Observer } from './observer.js';
import type { Stations } from './stations.js';
import type { StoredValues } from './stored-values.js';
import type { Tracer } from './trace.js';

export interface WorldCore extends TimerPort {
  readonly network: Network;
  /** All nodes, indexed by id. */
  readonly nodes: Node[];
  readonly groups: ReadonlyMap<string, Group>;
  readonly kinds: OperationKinds;
  readonly keyClasses: KeyClasses;
  /** `undefined` in a scenario without regions. */
  readonly topology: Topology | undefined;
  readonly inboxes: Inboxes;
  readonly stations: Stations;
  /** Whether messages and disk records are frozen, to detect models that modify them. */
  readonly freeze: boolean;
  /** The operation that the current message belongs to. Set only with the option `byOperation`. */
  readonly operation: string | undefined;

  // ---- what a run records

  readonly recorder: SeriesRecorder;
  readonly trace: Tracer | undefined;
  readonly spans: Observer | undefined;
  readonly observers: FamilyObservers | undefined;
  /** Only a run that bounds the measure `end-to-end` has one. */
  readonly lineage: LineageHooks | undefined;
  readonly series: SeriesPoint[];
  readonly conditions: Conditions;
  readonly measures: MeasureRegistry;
  readonly meters: Meters;
  readonly episodes: Episodes;
  /** The recorded order of versions by group, if an expectation needs it. */
  readonly orders: ReadonlyMap<string, OrderRecord>;
  /** The current values in the stores, if a model reads them with `ctx.storedValue`. */
  readonly storedValues: StoredValues | undefined;

  // ---- services

  /** The random stream for this purpose. */
  stream(purpose: string): Stream;
  /** See `Context.address`. */
  addressOf(node: NodeId): string;
  /** Ends the run after the current event. */
  giveUp(reason: string): void;
  /** Ends the run after the current event if there are more than `max` of `what`; see `guards.ts`. */
  guard(count: number, what: string, max?: number): void;
  /** Runs a model's code in the context of a node, so that exceptions can be attributed. */
  asNode<T>(node: Node, run: () => T): T;
  /** Like `asNode`, for code that may change the node's state: calls the monitor afterwards. */
  step(node: Node, run: () => void): void;
  /** Resumes a process of the node. */
  callback(node: Node, run: () => void): void;
  /** Runs a function in the context of the node after a time on its clock, unless it has crashed. */
  later(node: Node, delay: Duration, run: () => void): void;
  send(from: NodeId, to: NodeId, message: Message): void;
  /** Delivers a message to the node after a time on its clock, unless it has crashed. */
  sendToSelfLater(id: NodeId, delay: Duration, message: Message): void;
  /** Starts a sync of the node's disk, and delivers `done` when it is complete. */
  sync(id: NodeId, done: Message, isGroupCommit: boolean): void;
}
