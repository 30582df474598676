/** Definition of a theory for the command line: names, documentation, arguments and computation. */
import type { Steady } from '../../../analysis/stats/theory.js';
import type { ArgumentSpecs, ValuesOf } from '../../../language/argument-spec.js';

interface Described {
  /** `M/M/c`, or a word. */
  readonly name: string;
  readonly aliases?: readonly string[];
  /**
   * Variants of the name in Kendall's notation. A group that captures digits is the argument of that name (`M/M/3`:
   * servers), one that captures a letter selects a variant.
   */
  readonly kendall?: RegExp;
  readonly about: string;
  /** Arguments of an example, after `foretell theory`. */
  readonly example: string;
}

interface Spec<A extends ArgumentSpecs> extends Described {
  readonly arguments: A;
  readonly compute: (values: ValuesOf<A>, quantiles: readonly number[]) => Steady;
}

export interface Definition extends Described {
  readonly arguments: ArgumentSpecs;
  readonly compute: (values: Readonly<Record<string, unknown>>, quantiles: readonly number[]) => Steady;
}

/** Checks that `compute` accepts the arguments' types, and then hides them. */
export function define<const A extends ArgumentSpecs>(spec: Spec<A>): Definition {
  return { ...spec, compute: (values, quantiles) => spec.compute(values as ValuesOf<A>, quantiles) };
}
