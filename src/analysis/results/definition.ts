/**
 * Helpers for defining results. A definition states a value's type and meaning; its TypeScript type, the published JSON
 * Schema and the columns of CSV files are derived from it.
 *
 * Importing this file loads zod, which is slow. Use `import type` where only the types are needed.
 */
import * as z from 'zod';

/** The TypeScript type of a definition; results are read-only. */
export type TypeOf<S extends z.ZodType> = ReadonlyDeep<z.infer<S>>;
export type ReadonlyDeep<T> = unknown extends T ? T : { readonly [K in keyof T]: ReadonlyDeep<T[K]> };

/** An object with exactly these keys. */
export const record = <S extends z.ZodRawShape>(description: string, shape: S) =>
  z.strictObject(shape).describe(description);
export const list = <S extends z.ZodType>(description: string, item: S) =>
  z.array(item).describe(description);
export const oneOf = <const W extends readonly string[]>(description: string, words: W) =>
  z.enum(words).describe(description);
export const text = (description: string) => z.string().describe(description);
export const texts = (description: string) => z.array(z.string()).describe(description);
export const flag = (description: string) => z.boolean().describe(description);
export const number = (description: string) => z.number().describe(description);
export const count = (description: string) => z.int().min(0).describe(description);
export const numberOrNull = (description: string) => z.number().nullable().describe(description);
export const textOrNull = (description: string) => z.string().nullable().describe(description);
/** An optional key whose only value is `true`. */
export const mark = (description: string) => z.literal(true).describe(description).exactOptional();

/**
 * One case of a union that `reports/` puts into words. The host adds the field `text` when it writes JSON, so the
 * published schema has that field, and the TypeScript type does not.
 */
export function worded<const K extends string, S extends z.ZodRawShape>(
  kind: K,
  description: string,
  shape: S,
) {
  const data = record(description, { kind: z.literal(kind).describe(description), ...shape });
  const wording = text('The same information in words. The wording may change between versions.');
  return data.extend({ text: wording }).describe(description) as unknown as typeof data;
}

export const verdict = oneOf(
  'The verdict. It is inconclusive if the check could not finish or had nothing to check.',
  ['pass', 'fail', 'inconclusive'],
);
export const digest = (description: string) =>
  z
    .string()
    .regex(/^[0-9a-f]{16}$/)
    .describe(description);

/** The fields that identify where a result comes from. They are printed on every chart. */
export const provenance = {
  scenario: text('The name of the scenario.'),
  question: text('The question that the scenario answers.'),
  version: text('Version of foretell.'),
  seeds: texts('Seeds of the runs included in the result, in order.'),
};

export const files = z
  .record(z.string(), z.string())
  .describe(
    'The paths of the files that were written, keyed by kind, such as report or rows. Paths are relative to the working directory.',
  );

/** How to repeat the command, and which files were written. */
export const outcome = { rerun: text('The command that reproduces this result.'), files };

type List = z.ZodArray | z.ZodObject | z.ZodExactOptional<z.ZodObject>;
type ColumnOf<S> = { [K in keyof S]: S[K] extends List ? never : K }[keyof S] & string;

/** The keys that can be table columns, because their values are neither lists nor objects. */
export const columnsOf = <S extends z.ZodRawShape>({ shape }: z.ZodObject<S>): readonly ColumnOf<S>[] =>
  Object.keys(shape).filter((key): key is ColumnOf<S> => !isList(shape[key]));

const isList = (field: unknown): boolean =>
  field instanceof z.ZodArray ||
  (field instanceof z.ZodExactOptional ? field.unwrap() : field) instanceof z.ZodObject;
