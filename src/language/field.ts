/**
 * Schemas (zod) for the values of scenario files. The parser and the JSON Schema both take type, default, examples and
 * documentation from them.
 *
 * A schema's error message is the `expected` of the problem; problems inside expressions are the `params` of a custom
 * issue. Examples are in `samples`, because zod's `examples` describe the parsed value.
 */
import * as z from 'zod';
import type { Read } from './problem.js';
import { expectedQuantity, parseQuantity, type QuantityProblem, type ReadKind } from './quantity.js';
import { didYouMean, oneOf } from './suggest.js';

/** Data of a custom issue. */
export interface IssueParams extends QuantityProblem {
  readonly offset?: number;
}

type Schema<T> = z.ZodType<T>;

/** Wraps a text parser. Also accepts numbers, because YAML yields them for quantities without a unit. */
function fromText<T>(
  expected: string,
  read: (text: string) => Read<T> | { readonly ok: false; readonly problem: IssueParams },
) {
  return z.union([z.string(), z.number()], { error: expected }).transform((value, context): T => {
    const result = read(String(value));
    if (result.ok) return result.value;
    context.addIssue({ code: 'custom', message: result.problem.expected, params: { ...result.problem } });
    return z.NEVER;
  });
}

/** A field that contains an expression on one line. */
export const expression = <T>(
  expected: string,
  examples: Iterable<string>,
  doc: string,
  read: (text: string) => Read<T>,
) => fromText(expected, read).meta({ description: doc, samples: [...examples] });

const UNIT_PATTERN: Readonly<Record<ReadKind, string>> = {
  time: '^\\s*[+-]?[0-9.]+(e[+-]?[0-9]+)?\\s*(ns|us|µs|μs|ms|s|m|min|h|d|w|y)?\\s*$',
  duration: '^\\s*[+-]?[0-9.]+(e[+-]?[0-9]+)?\\s*(ns|us|µs|μs|ms|s|m|min|h|d)?\\s*$',
  ratio: '^\\s*[+-]?[0-9.]+(e[+-]?[0-9]+)?\\s*(%|ppm)?\\s*$',
  rate: '^\\s*[0-9.]+(e[+-]?[0-9]+)?\\s*([kM]?/s|/ms|/min|/m|/h)?\\s*$',
  size: '^\\s*[0-9.]+(e[+-]?[0-9]+)?\\s*([kKMGT]?B|[KMGT]iB)?\\s*$',
  bandwidth: '^\\s*(unlimited|[0-9.]+(e[+-]?[0-9]+)?\\s*([kKMGT]?B/s|[KMGT]iB/s|[kMG]?bit/s|[kMG]bps)?)\\s*$',
};

/** Regular expression for quantities, for editors. */
export const quantityPattern = (kind: ReadKind): string => UNIT_PATTERN[kind];

export const quantity = (
  kind: ReadKind,
  doc: string,
  options: { readonly signed?: boolean; readonly positive?: boolean } = {},
): Schema<number> =>
  fromText(expectedQuantity(kind), (text) => {
    const read = parseQuantity(kind, text, options);
    if (!read.ok || options.positive !== true || read.value > 0) return read;
    const problem = { expected: expectedQuantity(kind), received: text, hint: 'it must be more than zero' };
    return { ok: false, problem };
  }).meta({ description: doc, pattern: quantityPattern(kind) });

const SOME_TIME = `${expectedQuantity('duration')}, or unlimited`;

/** A duration above zero; `Infinity` for `unlimited`. */
export const durationOrUnlimited = (doc: string): Schema<number> =>
  fromText(SOME_TIME, (given) => {
    if (given === 'unlimited') return { ok: true, value: Infinity };
    const read = parseQuantity('duration', given, {});
    if (read.ok && read.value > 0) return read;
    const problem = read.ok ? { received: given, hint: 'it must be more than zero' } : read.problem;
    return { ok: false, problem: { ...problem, expected: SOME_TIME } };
  }).meta({ description: doc, pattern: `^\\s*unlimited\\s*$|${quantityPattern('duration')}` });

export const whole = (doc: string, min: number, max: number): Schema<number> =>
  z
    .int({ error: wholeExpected(min, max) })
    .min(min, { error: wholeExpected(min, max) })
    .max(max, { error: wholeExpected(min, max) })
    .meta({ description: doc });

const unlimitedFrom = (min: number) => ({ error: `a whole number of at least ${min}, or unlimited` });

/** A whole number; `Infinity` for `unlimited`. */
export const wholeOrUnlimited = (doc: string, min = 1): Schema<number> =>
  z
    .union([z.int().min(min, unlimitedFrom(min)), z.literal('unlimited')], unlimitedFrom(min))
    .transform((value) => (value === 'unlimited' ? Infinity : value))
    .meta({ description: doc });

const FACTOR = 'a factor of at least 1, such as 3 or 1.5';

export const factor = (doc: string): Schema<number> =>
  z
    .number({ error: FACTOR })
    .min(1, { error: FACTOR })
    .max(1e6, { error: 'a factor of at most 1000000' })
    .meta({
      description: doc,
    });

const wholeExpected = (min: number, max: number): string =>
  max >= Number.MAX_SAFE_INTEGER
    ? `a whole number of at least ${min}`
    : `a whole number from ${min} to ${max}`;

export const flag = (doc: string): Schema<boolean> =>
  z.boolean({ error: 'true or false' }).meta({ description: doc });

export const text = (expected: string, doc: string): Schema<string> =>
  z.string({ error: expected }).meta({ description: doc });

/** One of several words; errors suggest the most similar one. */
export const choice = <const O extends string>(options: readonly O[], doc: string): Schema<O> =>
  z
    .string({ error: oneOf(options) })
    .transform((value, context): O => {
      const known = options.find((option) => option === value);
      if (known !== undefined) return known;
      const params: IssueParams = {
        expected: oneOf(options),
        received: value,
        hint: didYouMean(value, options),
      };
      context.addIssue({ code: 'custom', message: params.expected, params: { ...params } });
      return z.NEVER;
    })
    .meta({ description: doc, enum: [...options] });

/** A list, or a single item. */
export const list = <T>(item: Schema<T>, doc: string) =>
  z.array(item, { error: 'a list' }).min(1, { error: 'at least one' }).meta({ description: doc }).optional();

/** Adds a default, in the notation of the file. */
export const byDefault = <T>(schema: Schema<T>, value: string | number | boolean): Schema<T> =>
  schema.prefault(value as never) as unknown as Schema<T>;
