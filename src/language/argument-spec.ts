/**
 * The declaration of an argument: of an expression such as `erlang(3, 20ms)`, of a key in a scenario file, or of an
 * option of `foretell theory`. `read-value.ts` reads the values.
 */
import type { Json } from '../kernel/json.js';
import type { Read } from './problem.js';
import type { ReadKind } from './quantity.js';

/**
 * An `amount` is a quantity whose kind depends on the place: the mean of a distribution is a duration or a ratio.
 * `counts` are all arguments of a call. A function parses a syntax of its own.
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
  /** What error messages ask for, if the kind and the range do not say enough. */
  readonly expected?: string;
  /** Values that editors suggest. */
  readonly examples?: readonly string[];
  /** Stands for the value in the help of a command, if the kind does not say enough. */
  readonly placeholder?: string;
  /** Whether a count or a quantity must be greater than zero. */
  readonly positive?: boolean;
  /** Whether a quantity may be negative. */
  readonly signed?: boolean;
  /** The least count or number. */
  readonly min?: number;
  /** The greatest count or number; one billion for counts if absent. */
  readonly max?: number;
  /** A number without `min` must be greater than this; 0 if absent. */
  readonly above?: number;
  /** The allowed names; any if absent. */
  readonly options?: readonly string[] | undefined;
  /** Whether `unlimited` is allowed, for `Infinity`. */
  readonly unlimited?: true;
  /** A word that is allowed in place of a value, such as `auto`. */
  readonly or?: string;
  /** In the notation of the file. */
  readonly byDefault?: string;
  /** Whether it may be left out although it has no default. */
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

/** The least and the greatest value of a count. */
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
