/**
 * Parses and prints expressions with a fixed set of keywords and simple arguments: `exponential(10ms, 2s)`, `none`.
 *
 * The keywords are defined in a table. The parsed value is `{ kind, ...arguments }`.
 */
import type { Json } from '../kernel/json.js';
import { andThen, type Call, readArguments, readDefault } from './arguments.js';
import { type Expression, fail, ok, parseExpression, show } from './expression.js';
import { type Keyword, readCall } from './keyword.js';
import type { Read } from './problem.js';
import { isQuantityKind, notation } from './quantity-format.js';
import { readValue } from './read-value.js';
import type { Setting, Settings } from './setting.js';

export interface Variant extends Keyword {
  readonly arguments: Settings;
  /** Adjusts defaults that would conflict with an explicitly set argument. */
  fit?(data: object, isWritten: (name: string) => boolean): object;
  /** Finds arguments that cannot work together. */
  check?(data: object): { readonly expected: string; readonly hint: string } | undefined;
}

/** Parses one of the variants. `what` describes them in error messages, such as `a backoff`. */
export function readVariant<T extends { readonly kind: string }>(
  text: string,
  variants: readonly Variant[],
  what: string,
): Read<T> {
  return andThen(parseExpression(text), (expression) => {
    // A keyword without parentheses is treated as a call without arguments.
    const call: Expression =
      expression.kind === 'word'
        ? { kind: 'call', name: expression.text, args: [], offset: expression.offset }
        : expression;
    return andThen(
      readCall(call, variants, what),
      ({ keyword, call: found }) => readData(found, keyword) as Read<T>,
    );
  });
}

function readData(call: Call, keyword: Variant): Read<object> {
  const { name: kind, arguments: specs, example } = keyword;
  const [name, spec] = Object.entries(specs)[0] ?? [];
  if (name === undefined || spec?.kind !== 'counts')
    return andThen(readArguments(call, specs, example), (values) => {
      const written = call.args.map((argument, i) => argument.name ?? Object.keys(specs)[i]);
      const data = keyword.fit?.({ kind, ...values }, (key) => written.includes(key)) ?? { kind, ...values };
      const problem = keyword.check?.(data);
      return problem === undefined ? ok(data) : fail(call, problem.expected, show(call), problem.hint);
    });
  if (call.args.length === 0) return fail(call, example, show(call));
  const list: Expression = { kind: 'list', items: call.args.map(({ value }) => value), offset: call.offset };
  return andThen(readValue(list, spec, { name }), (counts) => ok({ kind, [name]: counts }));
}

/**
 * Prints a variant, omitting default arguments. An argument is printed with its name if it follows the second argument
 * or an omitted argument.
 */
export function printVariant(
  data: { readonly kind: string },
  variants: readonly Variant[],
  namesAll = false,
): string {
  const keyword = variants.find(({ name }) => name === data.kind)!;
  const parts: string[] = [];
  const needed = neededArguments(data, keyword);
  let inPlace = !namesAll;
  for (const [key, spec] of Object.entries(keyword.arguments)) {
    const value = (data as unknown as Readonly<Record<string, Json>>)[key]!;
    if (!needed.has(key)) inPlace = false;
    else parts.push(`${inPlace && parts.length < 2 ? '' : `${key}=`}${printArgument(value, spec)}`);
  }
  return parts.length === 0 ? keyword.name : `${keyword.name}(${parts.join(', ')})`;
}

/** Lists the arguments that must be printed for the text to parse back to the same data. */
function neededArguments(data: object, keyword: Variant): ReadonlySet<string> {
  const values = data as Readonly<Record<string, Json>>;
  const specs = Object.entries(keyword.arguments);
  const needed = new Set(
    specs.flatMap(([key, spec]) => (spec.default !== undefined && isDefault(values[key], spec) ? [] : key)),
  );
  for (let before = -1; keyword.fit !== undefined && needed.size > before;) {
    before = needed.size;
    const fitted = keyword.fit(data, (key) => needed.has(key)) as typeof values;
    for (const [key] of specs) if (fitted[key] !== values[key]) needed.add(key);
  }
  return needed;
}

/** Whether an argument has its default value. An absent argument counts as having its default. */
function isDefault(value: Json | undefined, spec: Setting): boolean {
  if (value === undefined) return true;
  const read = readDefault(spec);
  return read.ok && String(read.value) === String(value);
}

function printArgument(value: Json, { kind, or }: Setting): string {
  if (value === Infinity) return 'unlimited';
  if (value === or) return or;
  if (kind === 'names') return String(value) === '' ? 'none' : `[${(value as string[]).join(', ')}]`;
  if (Array.isArray(value)) return value.join(', ');
  if (kind === 'json') return typeof value === 'string' ? `"${value}"` : String(value);
  return isQuantityKind(kind) ? notation(kind, value as number) : String(value);
}

/** Returns the variant's duration arguments, except 0 and 1 ns, which turn a feature off. */
export function durationsIn(
  data: { readonly kind: string },
  variants: readonly Variant[],
): readonly number[] {
  const keyword = variants.find(({ name }) => name === data.kind)!;
  return Object.entries(keyword.arguments)
    .filter(([, { kind }]) => kind === 'duration')
    .map(([key]) => (data as unknown as Readonly<Record<string, Json>>)[key])
    .filter((value): value is number => typeof value === 'number' && value > 1);
}

/** Lists the simplifications of a variant in which one argument is reset to its default. Shrinking uses them. */
export const plainerVariants = <T extends { readonly kind: string }>(
  data: T,
  variants: readonly Variant[],
): readonly T[] => {
  const keyword = variants.find(({ name }) => name === data.kind)!;
  const plainer = Object.entries(keyword.arguments).flatMap(([key, spec]) => {
    const { default: text } = spec;
    if (text === undefined || isDefault((data as unknown as Readonly<Record<string, Json>>)[key]!, spec))
      return [];
    const read = readDefault(spec);
    return read.ok ? [{ ...data, [key]: read.value }] : [];
  });
  return plainer.filter((each) => keyword.check?.(each) === undefined);
};

/** The variant with these values as the defaults of its arguments. */
export function defaultingTo(keyword: Variant, values: object): Variant {
  const specs = Object.entries(keyword.arguments).map(([key, spec]) => {
    const value = (values as Readonly<Record<string, Json>>)[key];
    return [key, value === undefined ? spec : { ...spec, default: printArgument(value, spec) }];
  });
  return { ...keyword, arguments: Object.fromEntries(specs) };
}

/** Appends the default arguments to the description of each variant. */
export const withDefaults = (variants: readonly Variant[]): readonly Keyword[] =>
  variants.map((keyword) => {
    const defaults = Object.entries(keyword.arguments).flatMap(([key, { default: byDefault }]) =>
      byDefault === undefined ? [] : [`${key}=${byDefault}`],
    );
    return defaults.length === 0
      ? keyword
      : { ...keyword, about: `${keyword.about} Defaults: ${defaults.join(', ')}.` };
  });
