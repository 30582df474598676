/**
 * The messages in the queue: chunks of runs for the workers, and the outcomes that they return.
 *
 * Messages use the structured clone format, whose parser executes no code. They are compressed, because histograms are
 * mostly zeros. Everything that is read from the queue is validated before use.
 */
import { Deserializer, Serializer } from 'node:v8';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import * as z from 'zod';
import type { Point, RunOptions } from '../../experiment/run/job.js';
import type { Outcome } from '../../experiment/run/runs.js';
import { UsageError } from '../../kernel/thrown.js';
import type { Modules } from './modules.js';

/** A scenario with the modules that it loads. */
export interface SentPoint extends Pick<Point, 'name' | 'scenario' | 'cases' | 'followed'> {
  readonly modules: Modules;
}

export interface Chunk {
  readonly options: RunOptions;
  readonly points: readonly SentPoint[];
  /** The runs of the chunk. `point` is an index into `points`. */
  readonly runs: readonly { readonly point: number; readonly seed: string }[];
}

/** The outcomes of a chunk's runs, in order. A worker that exceeds its time limit omits the last runs. */
export interface Outcomes {
  readonly outcomes: readonly Outcome[];
  /** The time that the worker spent on the chunk, in ms. */
  readonly took: number;
}

/** Limit for a packet after decompression. */
const BYTES_MAX = 2 ** 30;
const FAST = { params: { [constants.BROTLI_PARAM_QUALITY]: 1 } };

const plain = z.record(z.string(), z.unknown());

const file = z.strictObject({ path: z.string(), file: z.string() });

const chunk = z.strictObject({
  options: z.strictObject({
    engine: z.enum(['auto', 'general']).optional(),
    queue: z.enum(['fast', 'heap']),
    shuffleTies: z.boolean(),
    histories: z.enum(['all', 'needed']).exactOptional(),
  }),
  points: z.array(
    z.strictObject({
      name: z.string(),
      scenario: plain,
      cases: plain.optional(),
      followed: z.string().optional(),
      modules: z.strictObject({
        own: z.array(file),
        plugins: z.array(file),
        programs: z.array(file),
        texts: z.record(z.string(), z.string()),
      }),
    }),
  ),
  runs: z.array(z.strictObject({ point: z.int().min(0), seed: z.string() })).min(1),
});

const plains = z.array(z.object({}));
const map = z.instanceof(Map);
const ofRun = { digest: z.string().regex(/^[0-9a-f]{16}$/), events: z.int().min(0), faults: plains };
const ofKind = <S extends z.ZodRawShape>(kind: Outcome['kind'], shape: S) =>
  z.object({ kind: z.literal(kind), seed: z.string(), ...shape });

const outcome = z.discriminatedUnion('kind', [
  ofKind('lost', { why: z.string() }),
  ofKind('pilot', { pilot: z.object({ series: map }) }),
  ofKind('finished', {
    summary: z.object({
      ...ofRun,
      metrics: z.object({ clients: map, stations: map }),
      evaluations: plains,
      informational: plains,
    }),
  }),
  ofKind('case', {
    ...ofRun,
    operations: z.int().min(0),
    failures: z.array(z.object({ signature: z.string(), explanation: z.string(), expect: plains })),
    expectations: z.array(z.object({ expectation: z.string(), checked: z.number() })),
    conditions: plains,
  }),
]);

const outcomes = z.strictObject({ outcomes: z.array(outcome), took: z.number().min(0) });

/**
 * Serialises and compresses data. Plain `v8.serialize` is avoided, because typed arrays would be restored as views, and
 * a single histogram would then keep its whole packet in memory.
 */
function pack(data: unknown): string {
  const writer = new Serializer();
  writer.writeHeader();
  writer.writeValue(data);
  return brotliCompressSync(writer.releaseBuffer(), FAST).toString('base64');
}

export const packChunk = (data: Chunk): string => pack(data);
export const packOutcomes = (data: Outcomes): string => pack(data);

/** Throws a `UsageError` that describes what is malformed. */
export const unpackChunk = (text: unknown): Chunk => unpack<Chunk>(chunk, text).data;

/** Throws a `UsageError` if the outcomes are malformed or belong to other seeds. `bytes` is their uncompressed size. */
export function unpackOutcomes(
  text: unknown,
  seeds: readonly string[],
): Outcomes & { readonly bytes: number } {
  const { data, bytes } = unpack<Outcomes>(outcomes, text);
  const fits = data.outcomes.length > 0 && data.outcomes.every(({ seed }, i) => seed === seeds[i]);
  if (!fits) throw new UsageError('a worker returned results for different seeds than were submitted');
  return { ...data, bytes };
}

function unpack<T>(schema: z.ZodType, text: unknown): { readonly data: T; readonly bytes: number } {
  try {
    const bytes = brotliDecompressSync(Buffer.from(z.string().parse(text), 'base64'), {
      maxOutputLength: BYTES_MAX,
    });
    const reader = new Deserializer(bytes);
    reader.readHeader();
    const data = reader.readValue();
    schema.parse(data); // the parsed copy is discarded, because zod drops and reorders keys
    return { data, bytes: bytes.length };
  } catch (error) {
    const why = error instanceof z.ZodError ? z.prettifyError(error) : (error as Error).message;
    throw new UsageError(`the queue contains a message that Foretell did not write: ${why}`);
  }
}
