/**
 * Definitions of a model's parameters: kind, default in scenario notation, and one line of documentation.
 *
 * Scenario files, `foretell models`, the documentation and the JSON Schema take names, units and defaults from here.
 * `quantity.ts` parses the notation.
 */
import type { Duration } from '../kernel/time.js';
import type { CallResult, NodeId, RequestSpec } from './message.js';
import type { Callee } from './policy.js';
import type { Process } from './process.js';

/** The definition of one parameter. `none`: see {@link orNone}. */
export type ParamSpec = KindSpec & { readonly none?: number };

type KindSpec =
  | {
      readonly kind: 'duration';
      readonly default: string;
      readonly unlimited?: boolean;
      readonly doc: string;
    }
  | { readonly kind: 'durations'; readonly default: ''; readonly doc: string }
  | { readonly kind: 'delay'; readonly default: string; readonly unlimited?: boolean; readonly doc: string }
  | { readonly kind: 'delays'; readonly default: string; readonly doc: string }
  | { readonly kind: 'ratio'; readonly default: string; readonly doc: string }
  | { readonly kind: 'rate'; readonly default: string; readonly doc: string }
  | { readonly kind: 'size'; readonly default: string; readonly doc: string }
  | { readonly kind: 'bandwidth'; readonly default: string; readonly doc: string }
  | {
      readonly kind: 'count';
      readonly default: CountDefault;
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
  | { readonly kind: 'steps'; readonly default: string; readonly doc: string };

type CountDefault = number | 'unlimited' | 'none';

/**
 * A condition on a parameter: it has one of these values, it is a number `above` this one, it is not `unlimited`
 * (`limited`), or it is a list of node groups that is not empty (`named`).
 */
export type ParamCondition = readonly (string | boolean)[] | { readonly above: number } | 'limited' | 'named';

/** Conditions by parameter, which must all hold. */
export type ParamConditions<P> = { readonly [K in keyof P]?: ParamCondition };

/** For parameters that have an effect only with other settings: their conditions, or a list of alternative ones. */
export type AppliesWhen<P> = { readonly [K in keyof P]?: ParamConditions<P> | readonly ParamConditions<P>[] };

/** A problem that `checkParams` finds. `problem` is what was expected of `param`. */
export interface ParamProblem<Name extends string = string> {
  readonly param: Name;
  readonly problem: string;
  readonly causes?: readonly string[];
}

/** The maximum of a count that states no other. */
export const COUNT_MAX = 1_000_000_000;

/** Why the value of a {@link list} is invalid. */
export interface ListProblem {
  readonly expected: string;
  readonly received: string;
  readonly hint: string | undefined;
}

export type ParamsSpec = Readonly<Record<string, ParamSpec>>;

/** A random delay: each call draws a duration in ns from the node's stream for this parameter. */
export type Draw = () => Duration;

/** A random delay that depends on the operation. Each operation of each node has its own stream. */
export interface DrawByOperation {
  (operation: string): Duration;
  /** Operations with a delay of their own. */
  readonly operations: readonly string[];
}

/** Makes the calls of steps; by default the node's `ctx`. */
export interface Caller {
  call(to: Callee, request: RequestSpec): Process<CallResult>;
}

/** A node group that requests may be routed to next, with its share. */
export interface Route {
  readonly group: string;
  readonly members: readonly NodeId[];
  /** 0..1. All shares together are at most 1; the remaining requests go nowhere. */
  readonly share: number;
}

/** Tolerance for the sum of shares, because a third is not a decimal. */
export const SHARE_TOLERANCE = 1e-9;

/**
 * A measure of a model. A share is the mean of booleans; durations and counts have percentiles too. Expectations use
 * its key, as in `max(db.rto) < 5s`; tables and charts show `doc`.
 */
export interface MeasureSpec {
  readonly kind: 'share' | 'duration' | 'count';
  readonly doc: string;
  readonly default?: never;
  readonly overTime?: true;
  readonly elapsed?: true;
}

/** A measure that is also counted in time windows, for charts. Values after the duration are left out. */
export const overTime = (measure: MeasureSpec): MeasureSpec => ({ ...measure, overTime: true });

/** A duration that ends when it is recorded. Like a latency, it counts only if it began after the warm-up. */
export const elapsed = (measure: MeasureSpec): MeasureSpec => ({ ...measure, elapsed: true });

export type MeasuresSpec = Readonly<Record<string, MeasureSpec>>;

/** Whether `unlimited` may be written; the model then sees `Infinity`. */
export interface Limit {
  readonly unlimited?: boolean;
}

/**
 * Lets a scenario turn a feature off by writing `none`, as in `orNone(duration('none', '…'), Infinity)`. The model then
 * receives the value `off`, usually 0 or `Infinity`.
 */
export const orNone = <const S extends KindSpec>(spec: S, off: number): S => ({ ...spec, none: off });

/** A measure: how often something is true, as in `share('reads answered from the cache')`. */
export const share = (doc: string): MeasureSpec => ({ kind: 'share', doc });

/** Range of a count; by default from 0 to {@link COUNT_MAX}. State a lower `max` if memory or time grows with it. */
export interface Range extends Limit {
  readonly min?: number;
  readonly max?: number;
}

/** A parameter: a fixed duration, such as `50ms`. Without a default: a measure. */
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

/** An ordered list of durations, such as `[0ms, 5ms, 20ms]`; default empty. */
export const durations = (doc: string) => ({ kind: 'durations', default: '', doc }) as const;

/** A distribution of durations, such as `uniform(150ms, 300ms)`; each call draws anew. */
export const delay = <const D extends string>(byDefault: D, doc: string, limit: Limit = {}) =>
  ({ kind: 'delay', default: byDefault, doc, ...limit }) as const;

/**
 * A delay that may depend on the operation: one distribution for all of them, or a section
 * `{ read: 1ms, write: uniform(1ms, 9ms), other: 5ms }`.
 */
export const delays = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'delays', default: byDefault, doc }) as const;

/** A share between 0 and 1, such as `1%`. */
export const ratio = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'ratio', default: byDefault, doc }) as const;

/** A rate, such as `200/s`. */
export const rate = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'rate', default: byDefault, doc }) as const;

/** An amount of data, such as `64KiB`. */
export const size = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'size', default: byDefault, doc }) as const;

/** An amount of data per second, such as `10MB/s` or `100Mbit/s`; `Infinity` for `unlimited`. */
export const bandwidth = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'bandwidth', default: byDefault, doc }) as const;

/** A parameter: a whole number. Without a default: a measure that is a number. */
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

/** A list of whole numbers from 0, such as `[5, 1, 1]`; default empty. */
export const counts = (doc: string) => ({ kind: 'counts', default: '', doc }) as const;

/** A boolean. */
export const flag = (byDefault: boolean, doc: string) => ({ kind: 'flag', default: byDefault, doc }) as const;

/** One of several words. */
export const choice = <const O extends readonly string[]>(options: O, byDefault: O[number], doc: string) =>
  ({ kind: 'choice', options, default: byDefault, doc }) as const;

/** The members of another node group, named in the scenario. */
export const nodes = (doc: string) => ({ kind: 'nodes', default: '', doc }) as const;

/**
 * Where requests go next: shares by node group, such as `{ disk: 30%, cpu: 20% }`; the remaining requests go nowhere.
 */
export const routes = (doc: string) => ({ kind: 'routes', default: '', doc }) as const;

/** An ordered list of distinct words, such as `[gold, silver]`. */
export const names = (doc: string) => ({ kind: 'names', default: '', doc }) as const;

/** Like {@link names}, for operations. The parser rejects names that nothing in the scenario sends. */
export const operationNames = (doc: string) => ({ ...names(doc), ofOperations: true }) as const;

/** A list of texts in a notation of the model's own; default empty. `read` gets the YAML value, a text or a list. */
export const list = (doc: string, read: (given: unknown) => readonly string[] | ListProblem) =>
  ({ kind: 'list', default: '', read, doc }) as const;

/**
 * The steps for a request: `[compute 1ms, call db]`, or a section of them by operation. The model must have the
 * resources `cores` for computing and `waits` for waiting.
 */
export const steps = <const D extends string>(byDefault: D, doc: string) =>
  ({ kind: 'steps', default: byDefault, doc }) as const;
