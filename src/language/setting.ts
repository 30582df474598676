/**
 * Declares a setting: a key of a scenario file, an argument of an expression such as `erlang(3, 20ms)`, or an option of
 * `foretell theory`. The functions of `model/params.ts` return the same declarations for the parameters of models.
 *
 * The parser, the printer, the JSON Schema, the choice of an engine, the estimate and the search for remedies all walk these.
 */

import type { Json } from '../kernel/json.js';
import type { Change } from '../model/change.js';
import type { Fact } from '../model/facts.js';
import { COUNT_MAX, type ParamConditions, type ParamSpec } from '../model/params.js';
import type { Outside } from './outside.js';
import type { ExpressionProblem, Read } from './problem.js';
import type { ReadKind } from './quantity.js';

/**
 * The type of a value, which implies its unit.
 *
 * - An `amount` is a quantity whose kind depends on the context, such as the mean of a distribution.
 * - `counts` collects all arguments of a call.
 * - A function parses a text with its own syntax.
 * - A `mapping` has `keys`.
 * - A `custom` value has a form of its own. Without `parse`, it is read by a rule that needs the rest of the file.
 */
type Kind =
  | ReadKind
  | ParamSpec['kind']
  | 'amount'
  | 'number'
  | 'name'
  | 'text'
  | 'json'
  | 'mapping'
  | 'custom'
  | ((text: string, outside: Outside) => Read<unknown>);

/** Data to write as YAML. `undefined` is omitted. */
export type Tree = Json | undefined | readonly Tree[] | { readonly [key: string]: Tree };

/** A part of a JSON Schema. */
export type Schema = { readonly [key: string]: Json };

/** Like {@link Read}. A problem may concern one `item` of a list. */
export type Parsed<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problem: ExpressionProblem; readonly item?: number };

export interface Setting {
  readonly kind: Kind;
  /** Documentation, for the reference, editors and the help. */
  readonly doc?: string;
  /** The default, in scenario notation. */
  readonly default?: string | number | boolean;
  /** Whether it may be omitted although it has no `default`. A mapping that is not optional gets the defaults of its keys. */
  readonly optional?: true;
  /** The usual value of an optional setting, in scenario notation, if a rule and not the parser fills it in. */
  readonly implied?: Json;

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
  /** The names of a `choice`, or those that `names` allows. */
  readonly options?: readonly string[] | undefined;
  /** Whether `unlimited` is allowed, for `Infinity`. */
  readonly unlimited?: boolean;
  /** The value for which `none` stands, if that is allowed. */
  readonly none?: number;
  /** A keyword that is allowed in place of a value, such as `auto`. */
  readonly or?: string;
  /** Whether a `choice` may also be the relative path of a module. */
  readonly orPath?: true;
  /** Whether it has several values: a key takes a list of at least one, and an option may be repeated. */
  readonly repeats?: true;
  /** The keys of a `mapping`. */
  readonly keys?: Settings;
  /** Returns the parts of this declaration that depend on the keywords of plugins. */
  readonly withKeywords?: (keywords: Outside['keywords']) => Pick<Setting, 'doc' | 'options' | 'expected'>;

  /** Reads a `custom` value. */
  readonly parse?: (given: Json) => Parsed<unknown>;
  /** Writes a value in scenario notation, if its kind does not say how. */
  readonly print?: (value: never) => Tree;
  /** The JSON Schema of a `custom` value. `schemaOf` gives that of another setting. */
  readonly schema?: Schema | ((schemaOf: (setting: Setting) => Schema) => Schema);

  /** The `expected` text of error messages, if the text derived from the kind and range is not specific enough. */
  readonly expected?: string;
  /** Hints for the keys that users mistakenly put into this mapping. */
  readonly misplaced?: Readonly<Record<string, string>>;
  /** Values that editors suggest. */
  readonly examples?: readonly string[];
  /** The placeholder for the value in a command's help. The default is derived from the kind. */
  readonly placeholder?: string;

  /** Conditions on the keys beside it, or alternatives of them. If none holds, a value other than the default is an error. */
  readonly appliesWhen?: ParamConditions<Settings> | readonly ParamConditions<Settings>[];
  /** The other values that are worth trying when an expectation fails. For a key of a policy, they may depend on the calls. */
  readonly changes?: readonly Change[] | ((context: never) => readonly Change[]);
  /** For a key of a node group: how a run shows that its default acted. The result then lists it under `Assumed`. */
  readonly evidence?: 'waiting memory';
  /** Set if it is a fact about the machine or the product, and not a design choice. */
  readonly fact?: Fact;
  /** What a remedy calls it, as in `the disk sync time of db`. The default is its path. */
  readonly noun?: string;
  /** The values that the compiled tier supports: all, or those that pass a test. By default, only the default compiles. */
  readonly compiles?: true | ((value: never) => boolean);
  /** Set if the estimate need not name it as ignored. Otherwise no load is known unless the key has its default. */
  readonly estimable?: true;
}

/** Settings by name, in the order in which they are listed. For arguments, it is their positional order. */
export type Settings = Readonly<Record<string, Setting>>;

/** Declares settings, and keeps the exact types from which those of their values follow. */
export const settings = <const S extends Settings>(declared: S): S => declared;

/** Declares that the estimate accounts for a key, does not depend on it, or reports what it leaves out. */
export const estimable = <const S extends Setting>(declared: S): S => ({ ...declared, estimable: true });

/** Returns the declarations of a plugin's keyword `owner`. Throws if they are malformed, because JavaScript is not type-checked. */
export function checkedSettings(owner: string, declared: Settings): Settings {
  if (typeof declared === 'object' && Object.values(declared).every((each) => each?.kind)) return declared;
  throw new TypeError(
    `${owner}: expected settings with a kind, as in { size: { kind: 'count', default: 1 } }`,
  );
}

interface ValueByKind {
  readonly counts: readonly number[];
  readonly flag: boolean;
  readonly name: string;
  readonly choice: string;
  readonly names: readonly string[];
  readonly text: string;
  readonly json: Json;
  readonly custom: never;
}

type Success<R> = Extract<R, { readonly ok: true; readonly value: unknown }>['value'];

type ValueOfKind<K> = K extends (...given: never[]) => infer R
  ? Success<R>
  : K extends keyof ValueByKind
    ? ValueByKind[K]
    : number;

/** The type of one parsed value. */
export type ValueOf<S extends Setting> = Setting extends S
  ? unknown
  : S extends { readonly keys: infer K extends Settings }
    ? ValuesOf<K>
    : S extends { readonly parse: (given: Json) => infer R }
      ? Success<R>
      :
          | (S extends { readonly kind: 'choice'; readonly options: readonly (infer O)[] }
              ? O
              : ValueOfKind<S['kind']>)
          | (S extends { readonly or: infer W } ? W : never);

/** The types of the parsed values by name. */
export type ValuesOf<S extends Settings> = {
  readonly [K in keyof S]:
    | (S[K] extends { readonly repeats: true } ? readonly ValueOf<S[K]>[] : ValueOf<S[K]>)
    | (S[K] extends { readonly optional: true } ? undefined : never);
};

type Omissible<S extends Settings> = {
  [K in keyof S]: undefined extends ValuesOf<S>[K] ? K : never;
}[keyof S];
type Ruled<S extends Settings> = { [K in keyof S]: [ValueOf<S[K]>] extends [never] ? K : never }[keyof S];

/** The values that the parser reads, as a scenario holds them: one that was omitted is absent. `Other` are left out. */
export type DataOf<S extends Settings, Other extends keyof S = never> = Omit<
  ValuesOf<S>,
  Omissible<S> | Ruled<S> | Other
> &
  Partial<Omit<Pick<ValuesOf<S>, Omissible<S>>, Ruled<S> | Other>>;

export const isRequired = (setting: Setting): boolean =>
  setting.default === undefined && setting.optional === undefined && setting.kind !== 'mapping';

export const changesOf = ({ changes = [] }: Setting, context?: object): readonly Change[] =>
  typeof changes === 'function' ? changes(context as never) : changes;

/** Whether a rule reads the value. */
export const isRuled = ({ kind, parse }: Setting): boolean => kind === 'custom' && parse === undefined;

/** Declares a key that a rule reads, with the JSON Schema of its value. */
export const ruled = (doc: string, schema: NonNullable<Setting['schema']>) =>
  ({ kind: 'custom', optional: true, doc, schema }) as const;

/** Declares a key that takes any YAML value. */
export const anyValue = (doc: string) =>
  ({ kind: 'custom', parse: (value: Json) => ({ ok: true, value }) as const, optional: true, doc }) as const;

/** The minimum and maximum of a count. */
export const countRange = ({ positive, min = positive ? 1 : 0, max = COUNT_MAX }: Setting) => ({ min, max });

/** Whether a count, a number or an unsigned quantity is in the declared range. */
export function isInRange(value: number, setting: Setting): boolean {
  if (!Number.isFinite(value)) return false;
  if (setting.kind === 'count') {
    const { min, max } = countRange(setting);
    return Number.isSafeInteger(value) && value >= min && value <= max;
  }
  if (setting.kind !== 'number') return setting.positive ? value > 0 : value >= 0;
  const { min, above = 0, max = Infinity } = setting;
  return (min === undefined ? value > above : value >= min) && value <= max;
}

/** Lists the settings that have a value of their own, also within the mappings that `data` has, with their paths. */
export const leavesOf = (declared: Settings, data: object): (readonly [path: string, setting: Setting])[] =>
  Object.entries(declared).flatMap(([key, setting]) => {
    if (setting.keys === undefined) return [[key, setting] as const];
    const inner: object | undefined = Reflect.get(data, key);
    return inner
      ? leavesOf(setting.keys, inner).map(([path, leaf]) => [`${key}.${path}`, leaf] as const)
      : [];
  });
