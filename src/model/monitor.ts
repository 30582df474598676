/**
 * A monitor sees the state of all nodes in a group. It checks invariants and records metrics that need a global view.
 */
import type { Instant } from '../kernel/time.js';
import type { Context, MeasureOptions, ParamsOf } from './context.js';
import type { NodeId } from './message.js';
import type { MeasuresOf, ModelTypes, RulesOf } from './names.js';

/** A violated invariant, with an explanation for the user. */
export interface Violation<Rule extends string = string> {
  readonly rule: Rule;
  readonly explanation: string;
}

/** A conservation check for units of work. The run fails unless `entered` equals `pending` plus the sum of `ended`. */
export interface Balance {
  /** The name of the unit in the plural, such as `messages`. */
  readonly of: string;
  readonly entered: number;
  /** The number of finished units for each outcome, such as `dropped`. */
  readonly ended: Readonly<Record<string, number>>;
  /** The number of unfinished units. Count them where they are stored; do not derive this from the other fields. */
  readonly pending: number;
}

/** The group that a monitor observes. */
export interface MonitoredGroup<T extends ModelTypes> {
  readonly members: readonly NodeId[];
  name(node: NodeId): string;
  /** Checks an invariant; returns a violation if it does not hold. */
  check(rule: RulesOf<T>, holds: boolean, explanation: () => string): Violation<RulesOf<T>> | undefined;
  /**
   * How often each invariant was checked in a state where it could have failed. An invariant that was never checked does
   * not pass. {@link check} increments the count, and a monitor that does not use `check` must increment it directly.
   */
  readonly checked: Record<RulesOf<T>, number>;
  /** Returns the group's parameters. A monitor must not draw random delays from them. */
  params(): ParamsOf<T['params']>;
  /** Returns the number of messages that members have sent to other members so far, including lost ones. */
  peerMessages(): number;
  /** Whether no partition separates two nodes in this direction at present. */
  reaches(from: NodeId, to: NodeId): boolean;
  /** False once the fault `twin` has hit the node. To the monitor, the node crashes at that moment and never restarts. */
  isHonest(node: NodeId): boolean;
  /** Whether an expectation refers to the measure. If none does, a monitor may skip a costly measure. */
  isBounded(measure: MeasuresOf<T>): boolean;
  /** Records a value of a measure, as `ctx.measure` does. */
  readonly measure: RecordMeasure<MeasuresOf<T>>;
}

/** Records a value of one of the measures of a model. */
export type RecordMeasure<Name> = (measure: Name, value: number | boolean, options?: MeasureOptions) => void;

/**
 * A monitor observes all nodes of a group and checks invariants. It must not modify their state. It runs after every
 * handler of every member, so it should check only what that handler can have changed.
 */
export interface Monitor<T extends ModelTypes> {
  /** Set if no rule applies to this group, as with the rules of replication on a single node. */
  readonly hasNoRules?: boolean;
  /**
   * Called once, after the initial nodes of all groups have started. It is also called for a group without nodes, so
   * that work which waits for the group can be measured. `ctx` belongs to the first node, which may not be running.
   */
  began?(
    ctx: Pick<
      // biome-ignore lint/suspicious/noExplicitAny: models that differ in their parameters may share a monitor
      Context<any>,
      'self' | 'members' | 'params' | 'groupName' | 'controlPlane' | 'meter' | 'measure'
    >,
  ): void;
  /** Called after `node` handled a message or started; returns a violation, if any. */
  after(node: NodeId, state: T['state'], now: Instant): Violation<RulesOf<T>> | undefined;
  /**
   * The conditions that must hold eventually, after the faults end, by their names in the model's `eventually`. Each is
   * called after every step with the members that are not down. It returns `true`, or else `false` or an explanation.
   */
  readonly eventually?: Readonly<
    Record<
      string,
      (nodes: readonly { readonly id: NodeId; readonly state: T['state'] }[]) => boolean | string
    >
  >;
  /** Called when a node crashes. */
  crashed?(node: NodeId, now: Instant): void;
  /** Called when a node is paused. */
  paused?(node: NodeId, now: Instant): void;
  /** Called when a paused node resumes, before it handles any message. */
  resumed?(node: NodeId, now: Instant): void;
  /** Called after a partition has begun or ended anywhere in the network; see {@link MonitoredGroup.reaches}. */
  partitionsChanged?(now: Instant): void;
  /**
   * Called at the end of the run, for measures of the whole run and of work in progress. If the run is continued, these
   * values are withdrawn and the method is called again later. It must therefore not change the monitor's state.
   */
  ended?(now: Instant): void;
  /** Called at the end of the run. Returns conservation checks for the work that the group stores, such as messages. */
  balances?(): readonly Balance[];
}
