/**
 * What travels through the queue: chunks of runs to the workers, and their outcomes back.
 *
 * Texts by `devalue`, which keeps Maps, typed arrays and `Infinity`, and whose parser executes nothing. Whatever comes
 * from the queue is checked before it is used.
 */
import { parse, stringify } from 'devalue';
import { z } from 'zod';
import type { Point, RunOptions } from '../experiment/run-one.js';
import type { Outcome } from '../experiment/runs.js';
import type { Modules } from './modules.js';

/** A scenario with what it loads from outside. */
export interface SentPoint extends Pick<Point, 'name' | 'scenario' | 'cases' | 'followed'> {
  readonly modules: Modules;
}

export interface Chunk {
  readonly options: RunOptions;
  readonly points: readonly SentPoint[];
  /** `point`: index in `points`. */
  readonly runs: readonly { readonly point: number; readonly seed: string }[];
}

/** The outcomes in the order of the runs. */
export interface Outcomes {
  readonly outcomes: readonly Outcome[];
  /** How long the worker took, ms. */
  readonly took: number;
}

const plain = z.record(z.string(), z.unknown());

const file = z.strictObject({ path: z.string(), file: z.string() });

const chunk = z.strictObject({
  options: z.strictObject({ queue: z.enum(['fast', 'heap']), shuffleTies: z.boolean() }),
  points: z.array(
    z.strictObject({
      name: z.string(),
      scenario: plain,
      cases: plain.optional(),
      followed: z.string().optional(),
      modules: z.strictObject({
        own: z.array(file),
        words: z.array(file),
        texts: z.record(z.string(), z.string()),
      }),
    }),
  ),
  runs: z.array(z.strictObject({ point: z.int().min(0), seed: z.string() })).min(1),
});

const outcomes = z.strictObject({
  outcomes: z.array(z.looseObject({ kind: z.enum(['finished', 'pilot', 'case', 'lost']), seed: z.string() })),
  took: z.number().min(0),
});

export const packChunk = (data: Chunk): string => stringify(data);
export const packOutcomes = (data: Outcomes): string => stringify(data);

/** Throws an error that names what does not fit. */
export const unpackChunk = (text: unknown): Chunk => unpack(chunk, text) as unknown as Chunk;

/** The same, also if these are not the outcomes of these seeds. */
export function unpackOutcomes(text: unknown, seeds: readonly string[]): Outcomes {
  const found = unpack(outcomes, text);
  const fits =
    found.outcomes.length === seeds.length && found.outcomes.every(({ seed }, i) => seed === seeds[i]);
  if (!fits) throw new Error('the queue returned outcomes of other seeds');
  return found as unknown as Outcomes;
}

function unpack<T extends z.ZodType>(schema: T, text: unknown): z.output<T> {
  const found = schema.safeParse(typeof text === 'string' ? parse(text) : text);
  if (found.success) return found.data;
  throw new Error(`the queue holds something that Foretell did not write: ${z.prettifyError(found.error)}`);
}
