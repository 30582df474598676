/** Streams the files that hold a user's measurements. Folders are searched, and gzip is unpacked. */
import { once } from 'node:events';
import { createReadStream, existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { Found } from '../../import/found.js';
import { LimitError } from '../../import/limits.js';
import { checkLength, FileReader } from '../../import/read-file.js';
import { UsageError } from '../../kernel/thrown.js';
import { Lines } from '../../language/table/lines.js';
import { statOf } from './read.js';

const CHUNK = 2 ** 18;

/** Throws `UsageError` if a path does not exist, or if a file exceeds a limit. Any other problem is listed in the result. */
export async function readMeasurements(paths: readonly string[]): Promise<Found> {
  const found = new Found();
  for (const file of paths.flatMap(filesAt))
    try {
      await readInto(new FileReader(file, found), file);
    } catch (error) {
      throw error instanceof LimitError ? new UsageError(`${file}: ${error.message}`) : error;
    }
  return found;
}

async function readInto(reader: FileReader, file: string): Promise<void> {
  const lines = new Lines();
  const { size } = statOf(file);
  try {
    for await (const chunk of (await open(file)).setEncoding('utf8')) {
      if (reader.isDocument) {
        reader.more(lines.rest + chunk);
        lines.rest = '';
      } else for (const line of lines.add(chunk)) reader.line(withoutMark(line));
      if (reader.isRefused) return reader.end();
      checkLength(Math.max(lines.rest.length, reader.isDocument ? size : 0));
      // A binary file may have no line end, so it is refused without waiting for one.
      if (lines.rest !== '' && chunk.startsWith('\0\0')) break;
    }
    if (lines.rest !== '') reader.line(withoutMark(lines.rest));
  } catch (error) {
    if (error instanceof LimitError) throw error;
    return reader.end(`the rest cannot be read: ${(error as Error).message}`);
  }
  reader.end();
}

/** Removes a byte order mark, which concatenated files have in any line. */
const withoutMark = (line: string): string => (line.startsWith('\uFEFF') ? line.slice(1) : line);

function filesAt(path: string): string[] {
  if (!existsSync(path) || !statSync(path).isDirectory()) return statOf(path) && [path];
  const names = readdirSync(path).filter((name) => !name.startsWith('.'));
  return names.sort().flatMap((name) => filesAt(join(path, name)));
}

/** The file is opened only once, because it may be a pipe. */
async function open(file: string): Promise<Readable> {
  const raw = createReadStream(file, { highWaterMark: CHUNK });
  await once(raw, 'readable');
  const head: Buffer | null = raw.read();
  if (head !== null) raw.unshift(head);
  const isGzip = head?.[0] === 0x1f && head[1] === 0x8b;
  return isGzip ? pipeline(raw, createGunzip({ chunkSize: CHUNK }), () => {}) : raw;
}
