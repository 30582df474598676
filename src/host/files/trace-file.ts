/** Opens cache traces, compressed or not, for `foretell cache` and for `keys: trace(…)`. */

import { closeSync, openSync } from 'node:fs';
import { UsageError } from '../../kernel/thrown.js';
import { type Excerpt, packKeys } from '../../language/keys/trace.js';
import type { Stated } from '../traces/columns.js';
import { KeyNumbers } from '../traces/key-numbers.js';
import { readTrace, type Trace } from '../traces/trace.js';
import type { Decompressors } from './decompress.js';
import { fill, reason } from './read.js';

const CHUNK_BYTES = 2 ** 16;

interface Opening extends Stated {
  readonly decompressors: Decompressors | undefined;
  /** The hint to show if the columns cannot be detected. */
  readonly hint: string;
  /** If given, this map is filled with the text of every key that is hashed to a number. */
  readonly texts?: Map<number, string>;
  /** Called with the number of the file's bytes that were read so far. */
  readonly onRead?: (bytes: number) => void;
}

/** Opens a trace file, or standard input if `path` is `-`. Iterating throws {@link UsageError} on a read error. */
export const openTrace = (path: string, opening: Opening): Trace =>
  readTrace(path, contentOf(path, opening), opening, opening.hint, new KeyNumbers(opening.texts));

/** Reads and packs the keys of the first `requests` requests. Throws {@link UsageError} for a malformed line. */
export function readKeys(
  { path, requests, column }: Excerpt,
  decompressors: Decompressors | undefined,
): string {
  const texts = new Map<number, string>();
  const nameOf = (key: number) => texts.get(key) ?? String(key);
  const trace = openTrace(path, {
    texts,
    columns: column === 0 ? undefined : { key: [column] },
    decompressors,
    hint: 'specify the key column, as in trace("file.csv", column=2)',
  });
  const keys: number[] = [];
  for (const batch of trace)
    for (const key of batch.keys.subarray(0, batch.length))
      if (keys.push(key) === requests) return packKeys(keys, nameOf);
  if (trace.broken !== undefined) throw new UsageError(trace.broken.message);
  return packKeys(keys, nameOf);
}

function* contentOf(path: string, { decompressors, onRead }: Opening): Generator<Uint8Array> {
  let file = 0;
  try {
    if (path !== '-') file = openSync(path, 'r');
    const buffer = Buffer.alloc(CHUNK_BYTES);
    const first = fill(file, buffer);
    const chunks = (function* () {
      for (let length = first, bytes = 0; length > 0; length = fill(file, buffer)) {
        bytes += length;
        onRead?.(bytes);
        yield new Uint8Array(buffer.buffer, buffer.byteOffset, length);
      }
    })();
    const magic = buffer.toString('hex', 0, 4);
    // A zstd file may begin with a skippable frame. Files written by pzstd do.
    const kind = /^1f8b08[01]/.test(magic) ? 'gzip' : /^(28b52ffd|5.2a4d18)/.test(magic) ? 'zstd' : undefined;
    if (kind === undefined) yield* chunks;
    else if (decompressors !== undefined) yield* decompressors[kind](chunks);
    else
      throw new UsageError(`${path}: foretell/testing cannot read ${kind} files; decompress the trace first`);
  } catch (error) {
    throw (error as NodeJS.ErrnoException).syscall ? new UsageError(`${path}: ${reason(error)}`) : error;
  } finally {
    if (file !== 0) closeSync(file);
  }
}
