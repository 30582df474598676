/** Defines distributions whose arguments are all numbers. */
import { invariant } from '../../kernel/invariant.js';
import { all, andThen, bind, type Call, numberOf, quantityOf, wholeOf } from '../arguments.js';
import { type Expression, fail, ok, show } from '../expression.js';
import type { Read } from '../problem.js';
import type { Law } from './law.js';
import type { Context, DistributionWord } from './types.js';

/** A numeric argument. */
export interface Parameter {
  read(expression: Expression, context: Context): Read<number>;
  isSound(value: number): boolean;
  /** Whether it has the unit of the values drawn, as a mean has and a shape has not. */
  readonly isAmount: boolean;
  readonly optional?: true;
}

export const amount: Parameter = {
  read: (expression, { of }) => quantityOf(expression, of),
  isSound: (value) => Number.isFinite(value) && value >= 0,
  isAmount: true,
};

export const positiveAmount: Parameter = {
  read: (expression, { of }) => quantityOf(expression, of, { positive: true }),
  isSound: (value) => Number.isFinite(value) && value > 0,
  isAmount: true,
};

export const shape: Parameter = {
  read: (expression) => numberOf(expression, 'a shape', 0),
  isSound: (value) => Number.isFinite(value) && value > 0,
  isAmount: false,
};

export const whole = (what: string, min: number, max: number): Parameter => ({
  read: (expression) => wholeOf(expression, what, min, max),
  isSound: (value) => Number.isInteger(value) && value >= min && value <= max,
  isAmount: false,
});

type Numbers = Readonly<Record<string, number | undefined>>;

interface Plain<D extends { readonly kind: string }> {
  readonly name: D['kind'];
  readonly about: string;
  readonly example: string;
  /** In their positional order. */
  readonly parameters: Readonly<Record<Exclude<keyof D, 'kind'>, Parameter>>;
  /** Whether to print `name=value`. */
  readonly named?: true;
  /** Checks the arguments together; returns what was expected if they are wrong. */
  readonly expected?: (distribution: D) => string | undefined;
  readonly law: (distribution: D) => Law;
}

/** Reads numeric arguments, by name or by position. */
export function readNumbers<K extends string>(
  call: Call,
  context: Context,
  parameters: Readonly<Record<K, Parameter>>,
  example: string,
): Read<Readonly<Record<K, number>>> {
  const names = Object.keys(parameters) as K[];
  const required = names.filter((name) => parameters[name].optional !== true).length;
  return andThen(bind(call, names, required, example), (bound) => {
    const given = names.filter((name) => bound.has(name));
    const values = all(given, (name) => parameters[name].read(bound.get(name)!, context));
    if (!values.ok) return values;
    return ok(
      Object.fromEntries(given.map((name, i) => [name, values.value[i]!])) as Readonly<Record<K, number>>,
    );
  });
}

/** Defines a distribution whose arguments are all numbers. */
export function plainWord<D extends { readonly kind: string }>(plain: Plain<D>): DistributionWord<D> {
  const { name, example, named, expected, law } = plain;
  const parameters = plain.parameters as Readonly<Record<string, Parameter>>;
  const keys = Object.keys(parameters);
  const make = (values: Numbers) => ({ kind: name, ...values }) as unknown as D;
  const given = (distribution: D) => {
    const values = distribution as unknown as Numbers;
    return keys.flatMap((key) => {
      const value = values[key];
      return value === undefined ? [] : [{ key, value, parameter: parameters[key]! }];
    });
  };
  return {
    ...plain,
    read: (call, context) =>
      andThen(readNumbers(call, context, parameters, example), (values) => {
        const read = make(values);
        const problem = expected?.(read);
        return problem === undefined ? ok(read) : fail(call, problem, show(call));
      }),
    print: (distribution, inUnit) => {
      const texts = given(distribution).map(({ key, value, parameter }) => {
        const text = parameter.isAmount ? inUnit(value) : String(value);
        return named ? `${key}=${text}` : text;
      });
      return `${name}(${texts.join(', ')})`;
    },
    law(distribution) {
      const sound = given(distribution).every(({ value, parameter }) => parameter.isSound(value));
      invariant(
        sound && expected?.(distribution) === undefined,
        `a ${name} distribution has sound parameters`,
      );
      return law(distribution);
    },
    divided: (distribution, by) =>
      make(
        Object.fromEntries(
          given(distribution).map(({ key, value, parameter }) => [
            key,
            parameter.isAmount ? value / by : value,
          ]),
        ),
      ),
  };
}
