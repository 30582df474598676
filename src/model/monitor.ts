/**
 * Monitors: observe all nodes of a group from outside.
 *
 * A monitor checks invariants, and may measure what no single node can.
 */
import type { Instant } from '../kernel/time.js';
import type { MeasureOptions } from './context.js';
import type { NodeId } from './message.js';
import type { MeasuresOf, ModelTypes, RulesOf } from './names.js';

/** A violated invariant, with an explanation for readers. */
export interface Violation<Rule extends string = string> {
  readonly rule: Rule;
  readonly explanation: string;
}

/** An account of work. The run fails unless `entered` is the sum of the other numbers. */
export interface Balance {
  /** What is counted, in the plural. */
  readonly of: string;
  readonly entered: number;
  /** By outcome, such as `dropped`. */
  readonly ended: Readonly<Record<string, number>>;
  /** Must be counted where the work waits, not computed from the other numbers. */
  readonly pending: number;
}

/** The group that a monitor observes. */
export interface Watched<T extends ModelTypes> {
  readonly members: readonly NodeId[];
  name(node: NodeId): string;
  /** Checks an invariant; returns a violation if it does not hold. */
  check(rule: RulesOf<T>, holds: boolean, explanation: () => string): Violation<RulesOf<T>> | undefined;
  /**
   * How often each invariant was checked in a case where it could fail. {@link check} counts this; monitors that create
   * violations themselves must do so too. An invariant with count 0 does not count as held.
   */
  readonly checked: Record<RulesOf<T>, number>;
  /** Records a value of a measure, as `ctx.measure` does. */
  measure(measure: MeasuresOf<T>, value: number | boolean, options?: MeasureOptions): void;
}

/**
 * Must not change the nodes' state. Called after every handler of every member, so it should check only what can have
 * changed.
 */
export interface Monitor<T extends ModelTypes> {
  /** Called after `node` handled a message or started; returns a violation, if any. */
  after(node: NodeId, state: T['state'], now: Instant): Violation<RulesOf<T>> | undefined;
  /** Called when a node crashes. */
  crashed?(node: NodeId, now: Instant): void;
  /** Called at the end of the run, for measures that need the whole run. */
  ended?(now: Instant): void;
  /** Called at the end of the run, for the audit of the work that the group keeps, such as the messages of a broker. */
  balances?(): readonly Balance[];
}
