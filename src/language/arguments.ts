/** Binds the arguments of an expression to their names, and parses them according to their declarations. */

import type { Json } from '../kernel/json.js';
import { type Call, type Expression, fail, ok, parseExpression, show } from './expression.js';
import { andThen, type Read } from './problem.js';
import type { ReadKind } from './quantity.js';
import { readValue } from './read-value.js';
import { isRequired, type Setting, type Settings, type ValuesOf } from './setting.js';
import { didYouMean, oneOf } from './suggest.js';

export type { Call };

/** Arguments by parameter name. */
export type Bound = ReadonlyMap<string, Expression>;

/**
 * Matches arguments to `names`, by position or as `name=value`. The first `required` ones are mandatory. `example` is
 * shown in the hint, such as `uniform(150ms, 300ms)`.
 */
export function bind(call: Call, names: readonly string[], required: number, example: string): Read<Bound> {
  const bound = new Map<string, Expression>();
  for (const [position, argument] of call.args.entries()) {
    if (argument.label !== undefined) {
      const pair = show(argument.label);
      const hint = /^[-+.\d]+$/.test(pair)
        ? `if ${show(argument.value)} is a unit, write it without a space`
        : undefined;
      return fail(argument, `arguments as in ${example}`, `${pair} ${show(argument.value)}`, hint);
    }
    const name = argument.name ?? names[position];
    if (name === undefined)
      return fail(
        argument,
        `at most ${names.length === 1 ? '1 argument' : `${names.length} arguments`}, as in ${example}`,
        `${call.args.length} arguments`,
        /\b\d+, \d/.test(show(call))
          ? 'a comma separates arguments, so write numbers as in 1200 and 1.5'
          : undefined,
      );
    if (!names.includes(name))
      return fail(argument, `${oneOf(names)} as in ${example}`, name, didYouMean(name, names));
    if (bound.has(name)) return fail(argument, `${name} once`, `${name} a second time`);
    bound.set(name, argument.value);
  }
  const missing = names.slice(0, required).filter((name) => !bound.has(name));
  if (missing.length === 0) return ok(bound);
  return fail(call, example, show(call), `missing: ${missing.join(', ')}`);
}

/**
 * Reads the declared arguments of a call. `amount` is the kind of quantity, such as a duration, that arguments declared
 * as `amount` have.
 */
export function readArguments<const S extends Settings>(
  call: Call,
  specs: S,
  example: string,
  amount?: ReadKind,
): Read<ValuesOf<S>> {
  const bound = bind(call, Object.keys(specs), Object.values(specs).filter(isRequired).length, example);
  if (!bound.ok) return bound;
  const values: Record<string, unknown> = {};
  for (const [name, spec] of Object.entries(specs)) {
    const given = bound.value.get(name);
    if (given === undefined && spec.optional) continue;
    const read = given === undefined ? readDefault(spec) : readValue(given, spec, { name, amount });
    if (!read.ok) return read;
    values[name] = read.value;
  }
  return ok(values as ValuesOf<S>);
}

/** The default of an argument that has one. */
export const readDefault = (spec: Setting): Read<Json> =>
  andThen(parseExpression(String(spec.default)), (given) => readValue(given, spec) as Read<Json>);

/** Parses a quantity with its unit. */
export const quantityOf = (
  expression: Expression,
  kind: ReadKind,
  options: Pick<Setting, 'signed' | 'positive'> = {},
): Read<number> => readValue(expression, { kind, ...options });

/** Parses a number greater than `above`. */
export const numberOf = (expression: Expression, name: string, above: number): Read<number> =>
  readValue(expression, { kind: 'number', above }, { name });

/** Parses a whole number from `min` to `max`. */
export const wholeOf = (expression: Expression, name: string, min: number, max: number): Read<number> =>
  readValue(expression, { kind: 'count', min, max }, { name });

export { andThen, readEach } from './problem.js';
