/** Definition of a theory for the command line: names, documentation, arguments and computation. */
import type { Steady } from '../../../analysis/stats/theory/prediction.js';
import type { Settings, ValuesOf } from '../../../language/setting.js';

interface Described {
  /** The theory's name, either in Kendall's notation (`M/M/c`) or as a word. */
  readonly name: string;
  readonly aliases?: readonly string[];
  /**
   * A pattern for variants of the name in Kendall's notation. A capture group that matches digits supplies the argument
   * with the group's name (`M/M/3` supplies the servers). A group that matches a letter selects a variant.
   */
  readonly kendall?: RegExp;
  readonly about: string;
  /** Arguments of an example, after `foretell theory`. */
  readonly example: string;
}

interface Spec<A extends Settings> extends Described {
  readonly arguments: A;
  readonly compute: (values: ValuesOf<A>, quantiles: readonly number[]) => Steady;
}

export interface Definition extends Described {
  readonly arguments: Settings;
  readonly compute: (values: Readonly<Record<string, unknown>>, quantiles: readonly number[]) => Steady;
}

/** Defines a theory. The compiler checks that `compute` matches the declared arguments. */
export function define<const A extends Settings>(spec: Spec<A>): Definition {
  return { ...spec, compute: (values, quantiles) => spec.compute(values as ValuesOf<A>, quantiles) };
}
