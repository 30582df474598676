/**
 * Parses and prints expressions with a fixed set of words and simple arguments: `exponential(10ms, 2s)`, `none`.
 *
 * The words are defined in a table. The parsed value is `{ kind, ...arguments }`.
 */
import type { Json } from '../kernel/json.js';
import { all, andThen, bind, type Call, numberOf, quantityOf, wholeOf } from './arguments.js';
import { type Expression, fail, ok, parseExpression, show } from './expression.js';
import type { Read } from './problem.js';
import type { QuantityKind } from './quantity.js';
import { notation } from './quantity-format.js';
import { didYouMean, oneOf } from './suggest.js';
import { readCall, type Word } from './word.js';

/** Definition of an argument; mandatory unless it has a default. */
interface ArgumentSpec {
  readonly is: QuantityKind | 'count' | 'number' | 'flag' | 'name' | 'names' | 'json' | 'counts';
  /** The allowed names; any if absent. */
  readonly options?: readonly string[];
  /** A word that is allowed in place of a value, such as `auto`. */
  readonly or?: string;
  /** In the notation of the file. */
  readonly byDefault?: string;
  /** Whether `unlimited` is allowed, for `Infinity`. */
  readonly unlimited?: true;
  /** Whether it must be greater than zero. */
  readonly positive?: true;
}

export interface Variant extends Word {
  readonly arguments: Readonly<Record<string, ArgumentSpec>>;
}

const MOST = 1_000_000_000;

/** Parses one of the variants. `what` names them in messages: `a backoff`. */
export function readVariant<T extends { readonly kind: string }>(
  text: string,
  variants: readonly Variant[],
  what: string,
): Read<T> {
  return andThen(parseExpression(text), (expression) => {
    // A word alone is a call without arguments.
    const call: Expression =
      expression.kind === 'word'
        ? { kind: 'call', name: expression.text, args: [], offset: expression.offset }
        : expression;
    return andThen(readCall(call, variants, what), ({ word, call: found }) => readArguments<T>(found, word));
  });
}

function readArguments<T extends { readonly kind: string }>(call: Call, word: Variant): Read<T> {
  const { name, arguments: spec, example } = word;
  const names = Object.keys(spec);
  const [only] = names;
  const values: Record<string, unknown> = { kind: name };
  if (only !== undefined && spec[only]!.is === 'counts') {
    const counts: number[] = [];
    for (const { value } of call.args) {
      const read = wholeOf(value, only, 1, MOST);
      if (!read.ok) return read;
      counts.push(read.value);
    }
    return counts.length === 0
      ? fail(call, example, show(call))
      : ok({ kind: name, [only]: counts } as never);
  }
  const required = names.filter((each) => spec[each]!.byDefault === undefined).length;
  const bound = bind(call, names, required, example);
  if (!bound.ok) return bound;
  for (const [key, argument] of Object.entries(spec)) {
    const given = bound.value.get(key);
    const read = given === undefined ? readDefault(key, argument) : readArgument(given, key, argument);
    if (!read.ok) return read;
    values[key] = read.value;
  }
  return ok(values as unknown as T);
}

const readDefault = (key: string, spec: ArgumentSpec): Read<Json> =>
  andThen(parseExpression(spec.byDefault!), (given) => readArgument(given, key, spec));

function readArgument(given: Expression, key: string, spec: ArgumentSpec): Read<Json> {
  const { is, unlimited, positive, options, or } = spec;
  const text = show(given);
  if (text === or) return ok(text);
  if (unlimited && text === 'unlimited') return ok(Infinity);
  switch (is) {
    case 'count':
      return wholeOf(given, key, positive ? 1 : 0, MOST);
    case 'flag':
      return text === 'true' || text === 'false' ? ok(text === 'true') : fail(given, 'true or false', text);
    case 'name':
      return nameOf(given, options);
    case 'names':
      if (text === 'none') return ok([]);
      return all(given.kind === 'list' ? given.items : [given], (item) => nameOf(item, options));
    case 'number':
      return numberOf(given, key, 0);
    case 'json':
      return ok(given.kind === 'quoted' ? given.text : jsonOf(text));
    case 'counts':
      return fail(given, 'whole numbers', text);
    default:
      return quantityOf(given, is, { positive: positive === true });
  }
}

function nameOf(given: Expression, options: readonly string[] | undefined): Read<string> {
  const text = show(given);
  if (options === undefined) return given.kind === 'word' ? ok(text) : fail(given, 'a name', text);
  return options.includes(text) ? ok(text) : fail(given, oneOf(options), text, didYouMean(text, options));
}

function jsonOf(text: string): Json {
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  const value = Number(text);
  return Number.isFinite(value) ? value : text;
}

/** Prints a variant without its default arguments. Those after the second or after an omitted one have their names. */
export function printVariant(data: { readonly kind: string }, variants: readonly Variant[]): string {
  const word = variants.find(({ name }) => name === data.kind)!;
  const parts: string[] = [];
  let inPlace = true;
  for (const [key, spec] of Object.entries(word.arguments)) {
    const value = (data as unknown as Readonly<Record<string, Json>>)[key]!;
    if (spec.byDefault !== undefined && isDefault(value, spec)) inPlace = false;
    else parts.push(`${inPlace && parts.length < 2 ? '' : `${key}=`}${printArgument(value, spec)}`);
  }
  return parts.length === 0 ? word.name : `${word.name}(${parts.join(', ')})`;
}

/** An absent argument has its default. */
function isDefault(value: Json | undefined, spec: ArgumentSpec): boolean {
  if (value === undefined) return true;
  const read = readDefault('', spec);
  return read.ok && String(read.value) === String(value);
}

function printArgument(value: Json, { is, or }: ArgumentSpec): string {
  if (value === Infinity) return 'unlimited';
  if (value === or) return or;
  if (is === 'names') return String(value) === '' ? 'none' : `[${(value as string[]).join(', ')}]`;
  if (Array.isArray(value)) return value.join(', ');
  if (is === 'json') return typeof value === 'string' ? `"${value}"` : String(value);
  if (is === 'count' || is === 'number' || is === 'flag' || is === 'name' || is === 'counts')
    return String(value);
  return notation(is, value as number);
}

/** Its arguments that are durations, without 0 and 1 ns, which turn a feature off. */
export function durationsIn(
  data: { readonly kind: string },
  variants: readonly Variant[],
): readonly number[] {
  const word = variants.find(({ name }) => name === data.kind)!;
  return Object.entries(word.arguments)
    .filter(([, { is }]) => is === 'duration')
    .map(([key]) => (data as unknown as Readonly<Record<string, Json>>)[key])
    .filter((value): value is number => typeof value === 'number' && value > 1);
}

/** Variants with one argument reset to its default. */
export const plainerVariants = <T extends { readonly kind: string }>(
  data: T,
  variants: readonly Variant[],
): readonly T[] =>
  Object.entries(variants.find(({ name }) => name === data.kind)!.arguments).flatMap(([key, spec]) => {
    const { byDefault: text } = spec;
    if (text === undefined || isDefault((data as unknown as Readonly<Record<string, Json>>)[key]!, spec))
      return [];
    const read = readDefault(key, spec);
    return read.ok ? [{ ...data, [key]: read.value }] : [];
  });

/** The variant with these values as the defaults of its arguments. */
export function defaultingTo(word: Variant, values: object): Variant {
  const specs = Object.entries(word.arguments).map(([key, spec]) => {
    const value = (values as Readonly<Record<string, Json>>)[key];
    return [key, value === undefined ? spec : { ...spec, byDefault: printArgument(value, spec) }];
  });
  return { ...word, arguments: Object.fromEntries(specs) };
}

/** All variants with default arguments. */
export const withDefaults = (variants: readonly Variant[]): readonly Word[] =>
  variants.map((word) => {
    const defaults = Object.entries(word.arguments).flatMap(([key, { byDefault }]) =>
      byDefault === undefined ? [] : [`${key}=${byDefault}`],
    );
    return defaults.length === 0
      ? word
      : { ...word, about: `${word.about} If left out: ${defaults.join(', ')}.` };
  });
