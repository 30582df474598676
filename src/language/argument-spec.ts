/**
 * Declares an argument of an expression such as `erlang(3, 20ms)`, a key in a scenario file, or an option of
 * `foretell theory`. `read-value.ts` parses the values.
 */
import type { Json } from '../kernel/json.js';
import type { Read } from './problem.js';
import type { ReadKind } from './quantity.js';

/**
 * The type of an argument. An `amount` is a quantity whose kind depends on the context, such as the mean of a
 * distribution. `counts` collects all arguments of a call. A function parses a custom syntax.
 */
type Kind =
  | ReadKind
  | 'amount'
  | 'count'
  | 'counts'
  | 'number'
  | 'flag'
  | 'name'
  | 'names'
  | 'text'
  | 'json'
  | ((text: string) => Read<unknown>);

export interface ArgumentSpec {
  readonly is: Kind;
  /** Documentation, for editors and the help. */
  readonly about?: string;
  /** The `expected` text of error messages, if the text derived from the kind and range is not specific enough. */
  readonly expected?: string;
  /** Values that editors suggest. */
  readonly examples?: readonly string[];
  /** The placeholder for the value in a command's help. The default is derived from the kind. */
  readonly placeholder?: string;
  /** Whether a count or a quantity must be greater than zero. */
  readonly positive?: boolean;
  /** Whether a quantity may be negative. */
  readonly signed?: boolean;
  /** The minimum of a count or number. */
  readonly min?: number;
  /** The maximum of a count or number. For counts, the default is one billion. */
  readonly max?: number;
  /** The exclusive lower bound of a number without `min`. The default is 0. */
  readonly above?: number;
  /** The allowed names. If omitted, any name is allowed. */
  readonly options?: readonly string[] | undefined;
  /** Whether `unlimited` is allowed, for `Infinity`. */
  readonly unlimited?: true;
  /** A keyword that is allowed in place of a value, such as `auto`. */
  readonly or?: string;
  /** The default value, in scenario notation. */
  readonly byDefault?: string;
  /** Whether the argument may be omitted although it has no default. */
  readonly optional?: true;
  /** Whether an option of a command may be given several times. */
  readonly repeats?: true;
}

/** Arguments by name, in their positional order. */
export type ArgumentSpecs = Readonly<Record<string, ArgumentSpec>>;

interface ValueByKind {
  readonly counts: readonly number[];
  readonly flag: boolean;
  readonly name: string;
  readonly names: readonly string[];
  readonly text: string;
  readonly json: Json;
}

type ValueOfKind<K> = K extends (text: string) => infer R
  ? Extract<R, { readonly ok: true; readonly value: unknown }>['value']
  : K extends keyof ValueByKind
    ? ValueByKind[K]
    : number;

/** The type of one parsed value. */
export type ValueOf<A extends ArgumentSpec> =
  | (A extends { readonly is: 'name'; readonly options: readonly (infer O)[] } ? O : ValueOfKind<A['is']>)
  | (A extends { readonly or: infer W } ? W : never);

/** The types of the parsed values by name. */
export type ValuesOf<S extends ArgumentSpecs> = {
  readonly [K in keyof S]:
    | (S[K] extends { readonly repeats: true } ? readonly ValueOf<S[K]>[] : ValueOf<S[K]>)
    | (S[K] extends { readonly optional: true } ? undefined : never);
};

export const isRequired = ({ byDefault, optional }: ArgumentSpec): boolean =>
  byDefault === undefined && optional === undefined;

const COUNT_MAX = 1_000_000_000;

/** The minimum and maximum of a count. */
export const countRange = ({ positive, min = positive ? 1 : 0, max = COUNT_MAX }: ArgumentSpec) => ({
  min,
  max,
});

/** Whether a count, a number or an unsigned quantity is in the declared range. */
export function isInRange(value: number, spec: ArgumentSpec): boolean {
  if (!Number.isFinite(value)) return false;
  if (spec.is === 'count') {
    const { min, max } = countRange(spec);
    return Number.isSafeInteger(value) && value >= min && value <= max;
  }
  if (spec.is !== 'number') return spec.positive ? value > 0 : value >= 0;
  const { min, above = 0, max = Infinity } = spec;
  return (min === undefined ? value > above : value >= min) && value <= max;
}
