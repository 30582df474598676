/** Observers that model families define. They watch the messages of a run and must not change anything. */

import type { Recording } from '../../analysis/observed.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import type { Instant } from '../../kernel/time.js';
import type { MeasureOptions } from '../../model/context.js';
import type { Channel } from '../../model/extensions.js';
import type { Message, NodeId, Request } from '../../model/message.js';
import type { AnyModel } from '../../model/model.js';
import type { OperationKinds } from '../../model/operations.js';

export interface ObservedGroup {
  readonly name: string;
  readonly members: readonly NodeId[];
  /** The group's model, or `undefined` for a client group. */
  readonly model: AnyModel | undefined;
}

export interface ObservedNode {
  readonly id: NodeId;
  readonly name: string;
  readonly group: ObservedGroup;
  readonly mode: 'up' | 'paused' | 'down';
  /** Number of crashes so far. */
  readonly incarnation: number;
  readonly state: unknown;
  readonly ctx: { readonly params: unknown };
}

/** What an observer can see of the run. */
export interface ObservedRun {
  /** Whether a chart, a measure, an explanation or an exported history needs the observer, and not only expectations. */
  readonly needsAll: boolean;
  /** All nodes, indexed by id. */
  readonly nodes: readonly ObservedNode[];
  readonly groups: ReadonlyMap<string, ObservedGroup>;
  readonly kinds: OperationKinds;
  /** The parsed expectations that need this observer. */
  readonly expectations: readonly object[];
  now(): Instant;
  /** The measured period. Read it in `finish`, because it changes when a run is continued or asked about another period. */
  readonly timing: { readonly warmUp: Instant; readonly duration: Instant };
  /** Records a value of a measure of a node group, as `ctx.measure` does; see `StepKeyword.measured`. */
  measure(group: string, key: string, value: number | boolean, options?: MeasureOptions): void;
  /**
   * Returns the `operationSeed` of the operation for which the node sent this request, even if the call policy leaves
   * the seed out of the request.
   */
  operationSeedOf(sender: NodeId, request: number): number | undefined;
}

/** An observer in one run. */
export interface Observation<Result> {
  /** A node sends a message, which may not arrive. */
  sent?(from: NodeId, to: NodeId, message: Message): void;
  /** A node's handler gets a request. */
  received?(node: ObservedNode, request: Request): void;
  /** A node calls `ctx.begin` or `ctx.end`. */
  beganOwn?(node: ObservedNode, request: Request): void;
  endedOwn?(node: ObservedNode, request: Request): void;
  /** A node calls `ctx.emit`, with any channel. */
  emitted?(node: ObservedNode, channel: Channel<unknown>, event: unknown): void;
  /** A node has crashed or been removed, has been paused, or has resumed. */
  changed?(node: ObservedNode): void;
  /** Called before `finish`. Counts the events of `DefaultRules.events` that a model does not record itself. */
  evidence?(): readonly { readonly group: string; readonly name: string; readonly value: number }[];
  /**
   * Returns plain data, which expectations and charts read with `resultOf`. The run may go on afterwards and call it
   * again, so it must not change the observer's state.
   */
  finish(faults: readonly FaultRecord[]): Result;
}

export interface FamilyObserver<Result = unknown> extends Recording {
  readonly kind: 'observer';
  start(run: ObservedRun): Observation<Result>;
  /** This field is never set. It exists only to carry the result type. */
  readonly result?: Result;
}

/** Defines an observer. `start` is called for each run in which an expectation or a chart needs it. */
export const defineObserver = <Result>(
  name: string,
  start: FamilyObserver<Result>['start'],
): FamilyObserver<Result> => ({ kind: 'observer', name, start });
