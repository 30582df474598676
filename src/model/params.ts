/**
 * Functions that define a model's parameters. Each definition has a kind, a default value and a description.
 *
 * Scenario files, `foretell models`, the documentation and the JSON Schema take names, units and defaults from here.
 * `quantity.ts` parses the notation.
 */

import type { Duration } from '../kernel/time.js';
import type { Change } from './change.js';
import type { Fact, InnerFact } from './facts.js';
import type { CallResult, NodeId, RequestSpec } from './message.js';
import type { Callee } from './policy.js';
import type { Process } from './process.js';
import type { Scaling } from './scaling.js';
import type { StructuredSpec } from './structured.js';

/**
 * The definition of one parameter. The field `none` is set by {@link orNone}, and is the value that turns the feature
 * off. `withChanges` sets the field `changes`, `asFact` the field `fact`, and `scalesWith` the field `scales`.
 */
export type ParamSpec = KindSpec & {
  readonly none?: number;
  readonly changes?: readonly Change[];
  readonly fact?: Fact;
  readonly scales?: Scaling;
  /** The facts within a structured parameter, by their paths, such as `disk.iops`. */
  readonly innerFacts?: Readonly<Record<string, InnerFact>>;
  /** The value that a built-in model had by default up to the release `until` of Foretell. Its replay files keep it. */
  readonly former?: { readonly value: string | number | boolean; readonly until: string };
};

type Values = Readonly<Record<string, unknown>>;

type KindSpec =
  | {
      readonly kind: 'duration';
      readonly default: string;
      /** Derives the default, in ns, from the group's other parameters. If the result is `undefined`, `default` applies. */
      readonly derive?: (own: Values) => number | undefined;
      readonly unlimited?: boolean;
      readonly doc: string;
    }
  | { readonly kind: 'durations'; readonly default: ''; readonly doc: string }
  | { readonly kind: 'delay'; readonly default: string; readonly unlimited?: boolean; readonly doc: string }
  | {
      readonly kind: 'delays';
      readonly default: string;
      /** Keys that the model looks up although they are not among its `operations`. */
      readonly ownKeys?: readonly string[];
      readonly doc: string;
    }
  | { readonly kind: 'ratio'; readonly default: string; readonly doc: string; readonly max?: number }
  | { readonly kind: 'rate'; readonly default: string; readonly doc: string }
  | { readonly kind: 'size'; readonly default: string; readonly doc: string }
  | { readonly kind: 'bandwidth'; readonly default: string; readonly doc: string }
  | {
      readonly kind: 'count';
      readonly per?: string;
      readonly default: CountDefault;
      /**
       * Derives the default from the group's other parameters, or from those of the groups that a parameter names. If the
       * result is `undefined`, `default` applies. A preset of `like` takes precedence.
       */
      readonly derive?: (
        own: Values,
        named: (param: string) => readonly Values[],
        isStated: (param: string) => boolean,
      ) => number | undefined;
      readonly min?: number;
      readonly max?: number;
      readonly unlimited?: boolean;
      readonly doc: string;
    }
  | { readonly kind: 'counts'; readonly default: ''; readonly doc: string }
  | { readonly kind: 'flag'; readonly default: boolean; readonly doc: string }
  | {
      readonly kind: 'choice';
      readonly options: readonly string[];
      /** The option with which a file asks about the start of the system; see `startParam`. A stated duration then gets no warm-up. */
      readonly coldStart?: string;
      readonly default: string;
      readonly doc: string;
    }
  | { readonly kind: 'nodes'; readonly default: ''; readonly doc: string }
  | { readonly kind: 'routes'; readonly default: ''; readonly doc: string }
  | { readonly kind: 'names'; readonly default: ''; readonly ofOperations?: true; readonly doc: string }
  | {
      readonly kind: 'list';
      readonly default: '';
      readonly read: (given: unknown) => readonly string[] | ListProblem;
      readonly doc: string;
    }
  | { readonly kind: 'steps'; readonly default: string; readonly doc: string }
  | StructuredSpec;

type CountDefault = number | 'unlimited' | 'none';

/**
 * A condition on the value of a parameter. A list requires one of the listed values, and `above` requires a larger
 * number. `limited` requires any value except `unlimited`. `named` requires at least one node group.
 * `none` requires the value `none`; see {@link orNone}.
 */
export type ParamCondition =
  readonly (string | boolean)[] | { readonly above: number } | 'limited' | 'named' | 'none';

/** Conditions by parameter, which must all hold. */
export type ParamConditions<P> = { readonly [K in keyof P]?: ParamCondition };

/**
 * Maps a parameter to the conditions under which it has an effect. If a list of alternatives is given, at least one
 * alternative must hold.
 */
export type AppliesWhen<P> = { readonly [K in keyof P]?: ParamConditions<P> | readonly ParamConditions<P>[] };

/** A problem that `checkParams` finds. The text `problem` describes the value that `param` should have. */
export interface ParamProblem<Name extends string = string> {
  readonly param: Name;
  readonly problem: string;
  readonly causes?: readonly string[];
  /** A valid value that replaces the default. The problem is then an error only if the scenario sets `param`. */
  readonly fitted?: number | boolean;
}

/** The default maximum of a count parameter. */
export const COUNT_MAX = 1_000_000_000;

/** Why the value of a {@link list} is invalid. */
export interface ListProblem {
  readonly expected: string;
  readonly received: string;
  readonly hint: string | undefined;
}

export type ParamsSpec = Readonly<Record<string, ParamSpec>>;

/** Samples a random delay in ns. Each parameter of each node has its own random stream. */
export interface Draw {
  (): Duration;
  /** True if the delay is always 0, so that the model can skip the work that depends on it. */
  readonly isZero?: boolean;
  /** The delay, if it is always the same. */
  readonly constant?: Duration | undefined;
}

/** A random delay that depends on the operation. Each operation of each node has its own stream. */
export interface DrawByOperation {
  /** Draws from the operation's own delay. Falls back to the delay of its declared kind, and then to `other`. */
  (operation: string): Duration;
  /** The operations for which the scenario sets a separate delay. */
  readonly operations: readonly string[];
  /** True if the delay is always 0 for all operations. */
  readonly isZero?: boolean;
}

/** The object through which steps make their calls. The default is the node's `ctx`. */
export interface Caller {
  call(to: Callee, request: RequestSpec): Process<CallResult>;
}

/** A node group that requests may be routed to next, with its share. */
export interface Route {
  readonly group: string;
  readonly members: readonly NodeId[];
  /** A fraction from 0 to 1. The shares of all routes add up to at most 1, and the rest is not forwarded. */
  readonly share: number;
}

/** Tolerance for the sum of shares, because fractions such as 1/3 have no exact decimal form. */
export const SHARE_TOLERANCE = 1e-9;

/**
 * The definition of a metric that a model records. A share is the fraction of recorded values that are true. Durations
 * and counts have a mean and percentiles. Expectations refer to a measure by its key, as in `max(db.write-outage) < 5s`. Tables
 * and charts label it with `doc`.
 */
export interface MeasureSpec {
  readonly kind: 'share' | 'duration' | 'count';
  readonly doc: string;
  readonly default?: never;
  readonly overTime?: true;
  readonly elapsed?: true;
  /** Set if values are recorded with a key. The measure then also exists per class of keys, as in `orders.done.gold`. */
  readonly byKey?: true;
  /** Marks the time of a message in one stage of a pipeline. It leaves out the time in earlier stages. */
  readonly isOfStage?: true;
  /**
   * Marks a duration whose infinite values are work that was lost without any client seeing it. A run then warns that,
   * for example, 5 % of the `records` of the group `were skipped`.
   */
  readonly whenLost?: { readonly items: string; readonly fate: string };
  /** Marks a share whose values are parts of a whole, such as a budget, and not outcomes. They may exceed 100 %. */
  readonly isAmount?: true;
  /** Marks a total of the work that has failed until the end of the run. It cannot pass while a defective version stays in service. */
  readonly countsFailures?: true;
  /** What an infinite duration means, as a clause such as `the release was not stopped`. */
  readonly never?: string;
  /** The event without which there is no value, such as `a failover`. A bound is inconclusive if no run has that event. */
  readonly onlyAfter?: string;
  /** The chart to show first in a report about an expectation on this measure. */
  readonly chart?: string;
}

/**
 * Also aggregates a measure by time window, for a family's own charts. The windows end with the scenario's `duration`.
 * The table of phases and the dashboard do not need this.
 */
export const overTime = (measure: MeasureSpec): MeasureSpec => ({ ...measure, overTime: true });

/** Marks a measure as the time since some start. A value is counted only if that start lies after the warm-up. */
export const elapsed = (measure: MeasureSpec): MeasureSpec => ({ ...measure, elapsed: true });

export type MeasuresSpec = Readonly<Record<string, MeasureSpec>>;

/** Whether a scenario may set the parameter to `unlimited`. The model then receives `Infinity`. */
export interface Limit {
  readonly unlimited?: boolean;
}

/**
 * Lets a scenario turn a feature off by writing `none`, as in `orNone(duration('none', '…'), Infinity)`. The model then
 * receives the value `off`, usually 0 or `Infinity`.
 */
export const orNone = <const S extends KindSpec>(spec: S, off: number): S => ({ ...spec, none: off });

/** Defines a measure of how often something is true, as in `share('reads served from the cache')`. */
export const share = (doc: string): MeasureSpec => ({ kind: 'share', doc });

/** The allowed range of a count, by default 0 to {@link COUNT_MAX}. Set a lower `max` if large values are costly to simulate. */
export interface Range extends Limit {
  readonly min?: number;
  readonly max?: number;
  /** For a count per period, the parameter that holds the period. The error for a rate such as `100/s` names it. */
  readonly per?: string;
}

/** Defines a parameter that is a fixed duration, such as `50ms`. With only `doc`, defines a measure of durations. */
export function duration(doc: string): MeasureSpec & { readonly kind: 'duration' };
export function duration<const D extends string>(
  byDefault: D,
  doc: string,
  limit?: Limit,
): { readonly kind: 'duration'; readonly default: D; readonly doc: string } & Limit;
export function duration(first: string, doc?: string, limit: Limit = {}): object {
  return doc === undefined
    ? { kind: 'duration', doc: first }
    : { kind: 'duration', default: first, doc, ...limit };
}

/** Defines a parameter that is a list of durations, such as `[0ms, 5ms, 20ms]`. The default is empty. */
export const durations = (doc: string) => ({ kind: 'durations', default: '', doc }) as const;

/** Defines a random delay, such as `uniform(150ms, 300ms)`. The model receives a function that samples it. */
export const delay = <const D extends string>(byDefault: D, doc: string, limit: Limit = {}) =>
  ({ kind: 'delay', default: byDefault, doc, ...limit }) as const;

/**
 * Defines a random delay that may depend on the operation. A scenario sets either one distribution, or a mapping such as
 * `{ read: 1ms, write: uniform(1ms, 9ms), other: 5ms }`. If `other` is omitted, unlisted operations take the delay of
 * `write`.
 */
export const delays = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'delays', default: byDefault, doc }) as const;

/** Defines a parameter that is a fraction between 0 and 1, such as `1%`. */
export const ratio = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'ratio', default: byDefault, doc }) as const;

/** Defines a parameter that is a rate, such as `200/s`. */
export const rate = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'rate', default: byDefault, doc }) as const;

/** Defines a parameter that is an amount of data, such as `64KiB`. */
export const size = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'size', default: byDefault, doc }) as const;

/** Defines a parameter that is a bandwidth, such as `10MB/s` or `100Mbit/s`. `unlimited` becomes `Infinity`. */
export const bandwidth = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'bandwidth', default: byDefault, doc }) as const;

/** Defines a parameter that is an integer. With only `doc`, defines a numeric measure. */
export function count(doc: string): MeasureSpec & { readonly kind: 'count' };
export function count(
  byDefault: CountDefault,
  doc: string,
  range?: Range,
): { readonly kind: 'count'; readonly default: CountDefault; readonly doc: string } & Range;
export function count(first: number | string, doc?: string, range: Range = {}): object {
  return doc === undefined
    ? { kind: 'count', doc: first }
    : { kind: 'count', default: first, doc, max: COUNT_MAX, ...range };
}

/** Defines a parameter that is a list of non-negative integers, such as `[5, 1, 1]`. The default is empty. */
export const counts = (doc: string) => ({ kind: 'counts', default: '', doc }) as const;

/** Defines a boolean parameter. */
export const flag = (byDefault: boolean, doc: string) => ({ kind: 'flag', default: byDefault, doc }) as const;

/** Defines a parameter whose value is one of `options`. */
export const choice = <const O extends readonly string[]>(options: O, byDefault: O[number], doc: string) =>
  ({ kind: 'choice', options, default: byDefault, doc }) as const;

/** Defines a parameter that names node groups. The model receives the ids of their members. */
export const nodes = (doc: string) => ({ kind: 'nodes', default: '', doc }) as const;

/**
 * Defines a parameter that routes a share of the requests to each node group, such as `{ disk: 30%, cpu: 20% }`. The
 * remaining requests are not forwarded.
 */
export const routes = (doc: string) => ({ kind: 'routes', default: '', doc }) as const;

/** Defines a parameter that is an ordered list of distinct names, such as `[gold, silver]`. */
export const names = (doc: string) => ({ kind: 'names', default: '', doc }) as const;

/** Like {@link names}, but for operation names. The parser rejects an operation that the scenario never sends. */
export const operationNames = (doc: string) => ({ ...names(doc), ofOperations: true }) as const;

/** Defines a list parameter with a custom syntax, empty by default. `read` parses the YAML string or list. */
export const list = (doc: string, read: (given: unknown) => readonly string[] | ListProblem) =>
  ({ kind: 'list', default: '', read, doc }) as const;

/**
 * Defines a parameter that lists the steps for handling a request, such as `[compute 1ms, call db]`, or maps each
 * operation to such a list. The model must have the resources `cores` for computing and `waits` for waiting.
 */
export const steps = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'steps', default: byDefault, doc }) as const;
