/** Defines distributions whose arguments are all numbers. */
import { invariant } from '../../kernel/invariant.js';
import { andThen, readArguments } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import { checkedSettings, isInRange, type Setting } from '../setting.js';
import type { Law } from './law.js';
import type { DistributionKeyword } from './types.js';

type Numbers = Readonly<Record<string, number | undefined>>;

interface Plain<D extends { readonly kind: string }> {
  readonly name: D['kind'];
  readonly about: string;
  readonly example: string;
  /** The distribution's arguments, in positional order. */
  readonly arguments: Readonly<Record<Exclude<keyof D, 'kind'>, Setting>>;
  /** Whether to print `name=value`. */
  readonly named?: true;
  /** Validates the combination of arguments. If it is invalid, returns the `expected` text of the error. */
  readonly expected?: (distribution: D) => string | undefined;
  readonly law: (distribution: D) => Law;
}

/** Defines a distribution whose arguments are all numbers. */
export function plainKeyword<D extends { readonly kind: string }>(plain: Plain<D>): DistributionKeyword<D> {
  const { name, example, named, expected, law } = plain;
  const specs = checkedSettings(name, plain.arguments);
  const keys = Object.keys(specs);
  const make = (values: Numbers) => ({ kind: name, ...values }) as unknown as D;
  const given = (distribution: D) => {
    const values = distribution as unknown as Numbers;
    return keys.flatMap((key) => {
      const value = values[key];
      return value === undefined ? [] : [{ key, value, spec: specs[key]! }];
    });
  };
  return {
    ...plain,
    read: (call, context) =>
      andThen(readArguments(call, specs, example, context.of), (values) => {
        const read = make(values as Numbers);
        const problem = expected?.(read);
        return problem === undefined ? ok(read) : fail(call, problem, show(call));
      }),
    print: (distribution, inUnit) => {
      const texts = given(distribution).map(({ key, value, spec }) => {
        const text = spec.kind === 'amount' ? inUnit(value) : String(value);
        return named ? `${key}=${text}` : text;
      });
      return `${name}(${texts.join(', ')})`;
    },
    law(distribution) {
      const sound = given(distribution).every(({ value, spec }) => isInRange(value, spec));
      invariant(
        sound && expected?.(distribution) === undefined,
        `a ${name} distribution has sound parameters`,
      );
      return law(distribution);
    },
    divided: (distribution, by) =>
      make(
        Object.fromEntries(
          given(distribution).map(({ key, value, spec }) => [
            key,
            spec.kind === 'amount' ? value / by : value,
          ]),
        ),
      ),
  };
}
