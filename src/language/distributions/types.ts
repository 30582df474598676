/**
 * The data types of distributions, and the interface that defines a distribution. They refer to each other because
 * distributions can be nested.
 *
 * Values are numbers >= 0 without a unit: durations in ns, ratios, or seconds in `theory/`.
 */
import type { Call } from '../arguments.js';
import type { Expression } from '../expression.js';
import type { CustomKeywordData, Keyword } from '../keyword.js';
import type { Outside } from '../outside.js';
import type { Read } from '../problem.js';
import type { Law } from './law.js';

// biome-ignore lint/suspicious/noExplicitAny: each keyword has a different data type.
export type AnyKeyword = DistributionKeyword<any>;

export type Distribution = Shape & {
  /** The size of the sample that the distribution was fitted to, from `measured(…, n=…)`. */
  readonly samples?: number;
};

type Shape =
  | Constant
  | Uniform
  | Exponential
  | Erlang
  | Lognormal
  | Normal
  | Pareto
  | Weibull
  | Hyperexponential
  | Mixture
  | Empirical
  | Shifted
  | CustomKeywordData<AnyKeyword>;

export interface Constant {
  readonly kind: 'constant';
  readonly value: number;
}

export interface Uniform {
  readonly kind: 'uniform';
  readonly low: number;
  readonly high: number;
}

export interface Exponential {
  readonly kind: 'exponential';
  readonly mean: number;
}

export interface Erlang {
  readonly kind: 'erlang';
  /** Number of exponentials. */
  readonly shape: number;
  /** Mean of their sum. */
  readonly mean: number;
}

export interface Lognormal {
  readonly kind: 'lognormal';
  readonly mu: number;
  readonly sigma: number;
}

export interface Normal {
  readonly kind: 'normal';
  readonly mean: number;
  readonly sd: number;
}

export interface Pareto {
  readonly kind: 'pareto';
  readonly min: number;
  readonly shape: number;
  readonly max?: number;
}

export interface Weibull {
  readonly kind: 'weibull';
  readonly scale: number;
  readonly shape: number;
}

export interface Hyperexponential {
  readonly kind: 'hyperexponential';
  readonly branches: readonly { readonly weight: number; readonly mean: number }[];
}

export interface Mixture {
  readonly kind: 'mixture';
  readonly branches: readonly { readonly weight: number; readonly of: Distribution }[];
}

export interface Empirical {
  readonly kind: 'empirical';
  readonly values: readonly number[];
  readonly interpolate?: true;
}

export interface Shifted {
  readonly kind: 'shifted';
  readonly by: number;
  readonly of: Distribution;
}

/** Definition of a distribution: its syntax, its printed form and how to compile it. */
export interface DistributionKeyword<D extends { readonly kind: string }> extends Keyword {
  /** Its name in files, which is also the `kind` of its data. */
  readonly name: D['kind'];
  read(call: Call, context: Context): Read<D>;
  /**
   * Prints text that parses back to the same data. `amount` prints a value with its unit, and `inner` a nested distribution.
   */
  print(distribution: D, amount: Amount, inner: (of: Distribution) => string): string;
  law(distribution: D, inner: (of: Distribution) => Law): Law;
  /** The distribution with each value divided by a number, to convert units. */
  divided(distribution: D, by: number, inner: (of: Distribution) => Distribution): D;
}

export type Amount = (value: number) => string;

export interface Context extends Outside {
  /** Kind of the values. */
  readonly of: 'duration' | 'time' | 'ratio' | 'size';
  /** Reads a nested distribution. */
  readonly inner: (expression: Expression) => Read<Distribution>;
}
