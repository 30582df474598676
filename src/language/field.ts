/**
 * Converts declared arguments to schemas (zod) for the keys of scenario files. The parser and the JSON Schema both take
 * type, default, examples and documentation from them.
 *
 * A schema's error message becomes the `expected` field of the reported problem. A problem inside an expression is
 * passed in the `params` of a custom zod issue. Examples are stored in `samples`, because zod's `examples` describe the
 * parsed value.
 */
import * as z from 'zod';
import { type ArgumentSpec, countRange, type ValueOf } from './argument-spec.js';
import { LARGE_NUMBER } from './large-number.js';
import type { QuantityProblem, ReadKind } from './quantity.js';
import { expectedOf, readValue } from './read-value.js';

/** Data of a custom issue. */
export interface IssueParams extends QuantityProblem {
  readonly offset?: number;
}

type Schema<T> = z.ZodType<T>;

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

/** The schema of a key whose value is declared by `spec`. */
export function field<const A extends ArgumentSpec>(spec: A): Schema<ValueOf<A>> {
  // YAML has already parsed flags and text. Skip the transform, because each schema layer slows parsing down.
  if (spec.is === 'flag' || spec.is === 'text')
    return scalarOf(spec).meta({ description: spec.about, ...keywordsOf(spec) }) as Schema<ValueOf<A>>;
  return scalarOf(spec)
    .transform((value, context) => {
      const read = readValue(String(value), spec);
      if (read.ok) return read.value;
      const { offset, ...problem } = read.problem;
      const params: IssueParams = typeof spec.is === 'function' ? { ...problem, offset } : problem;
      context.addIssue({ code: 'custom', message: params.expected, params: { ...params } });
      return z.NEVER;
    })
    .meta({ description: spec.about, ...keywordsOf(spec) });
}

/** The YAML type of the value. Quantities and expressions may be numbers, because YAML reads `0` as one. */
function scalarOf(spec: ArgumentSpec): Schema<string | number | boolean> {
  const { is, unlimited } = spec;
  const error = { error: expectedOf(spec) };
  if (is === 'flag') return z.boolean(error);
  if (is === 'name' || is === 'text') return z.string(error);
  if (is !== 'count' && is !== 'number') return z.union([z.string(), z.number()], error);
  const number = z.number(error).meta(rangeKeywords(spec));
  const large = z.string(error).regex(new RegExp(LARGE_NUMBER), error);
  return z.union(unlimited ? [number, large, z.literal('unlimited')] : [number, large], error);
}

function rangeKeywords(spec: ArgumentSpec) {
  if (spec.is === 'number') return { minimum: spec.min, maximum: spec.max };
  const { min, max } = countRange(spec);
  return { type: 'integer', minimum: min, maximum: Math.min(max, Number.MAX_SAFE_INTEGER) };
}

/** The JSON Schema keywords that editors use for validation and completion. */
function keywordsOf(spec: ArgumentSpec): object {
  const { is, options, examples, unlimited } = spec;
  if (is === 'count' || is === 'number') return {};
  if (examples !== undefined) return { title: spec.expected, samples: [...examples] };
  if (options !== undefined) return { enum: [...options] };
  if (typeof is === 'function' || !Object.hasOwn(UNIT_PATTERN, is)) return {};
  return { pattern: `${unlimited ? '^\\s*unlimited\\s*$|' : ''}${quantityPattern(is as ReadKind)}` };
}

/** Builds a schema that accepts either a list or a single item. */
export const list = <T>(item: Schema<T>, doc: string) =>
  z
    .array(item, { error: 'a list' })
    .min(1, { error: 'at least one item' })
    .meta({ description: doc })
    .optional();

/** Adds a default, in the notation of the file. */
export const byDefault = <T>(schema: Schema<T>, value: string | number | boolean): Schema<T> =>
  schema.prefault(value as never) as unknown as Schema<T>;
