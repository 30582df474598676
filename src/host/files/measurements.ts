/** Streams the files that hold a user's measurements. Folders are searched, and gzip is unpacked. */
import { closeSync, createReadStream, existsSync, openSync, readdirSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { pipeline, type Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { Found } from '../../import/found.js';
import { FileReader } from '../../import/read-file.js';
import { Lines } from '../../language/table/lines.js';
import { statOf } from './read.js';

const CHUNK = 2 ** 18;

/** Throws `UsageError` if a path does not exist. Any other problem is listed in the result. */
export async function readMeasurements(paths: readonly string[]): Promise<Found> {
  const found = new Found();
  for (const file of paths.flatMap(filesAt)) {
    const reader = new FileReader(file, found);
    const lines = new Lines();
    try {
      for await (const chunk of open(file).setEncoding('utf8')) {
        for (const line of lines.add(chunk)) reader.line(withoutMark(line));
        // A binary file may have no line end, so it is refused without waiting for one.
        if (lines.rest.startsWith('\0')) break;
      }
      if (lines.rest !== '') reader.line(withoutMark(lines.rest));
      reader.end();
    } catch (error) {
      reader.end(`the rest cannot be read: ${(error as Error).message}`);
    }
  }
  return found;
}

/** Removes a byte order mark, which concatenated files have in any line. */
const withoutMark = (line: string): string => (line.startsWith('\uFEFF') ? line.slice(1) : line);

function filesAt(path: string): string[] {
  if (!existsSync(path) || !statSync(path).isDirectory()) return statOf(path) && [path];
  const names = readdirSync(path).filter((name) => !name.startsWith('.'));
  return names.sort().flatMap((name) => filesAt(join(path, name)));
}

function open(file: string): Readable {
  const head = Buffer.alloc(2);
  const descriptor = openSync(file, 'r');
  readSync(descriptor, head, 0, 2, 0);
  closeSync(descriptor);
  const raw = createReadStream(file, { highWaterMark: CHUNK });
  const isGzip = head[0] === 0x1f && head[1] === 0x8b;
  return isGzip ? pipeline(raw, createGunzip({ chunkSize: CHUNK }), () => {}) : raw;
}
