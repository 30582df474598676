/** `fs.createReadStream` and `fs.createWriteStream`. */
import type { Readable, Writable } from 'node:stream';
import { unsupported } from '../border.js';
import type { Options } from './read-only-files.js';

type Streams = typeof import('node:stream');
/** Returns the function of `node:fs` with this name, which takes a callback. */
type Calls = (name: string) => (...args: unknown[]) => unknown;
type Done = (error?: Error | null) => void;
type FileStream = (Readable | Writable) & { fd?: number | null };

const CHUNK_BYTES = 65_536;

export function createReadStream({ Readable }: Streams, fs: Calls, path: unknown, options: Options) {
  const { start, end = Infinity, highWaterMark = CHUNK_BYTES, encoding } = options;
  const read = (): void => {
    const position = (start ?? 0) + stream.bytesRead;
    const chunk = Buffer.alloc(Math.min(highWaterMark, end + 1 - position));
    const done = (error: Error | null, count: number): unknown => {
      if (error) return stream.destroy(error);
      stream.bytesRead += count;
      return stream.push(count > 0 ? chunk.subarray(0, count) : null);
    };
    fs('read')(stream.fd, chunk, 0, chunk.length, start === undefined ? null : position, done);
  };
  const stream = Object.assign(
    new Readable({
      highWaterMark,
      ...(encoding && { encoding }),
      ...lifeCycle(fs, path, 'r', options),
      read,
    }),
    {
      path,
      fd: null,
      bytesRead: 0,
      close: (done = () => {}): unknown => stream.once('close', done).destroy(),
    },
  );
  return stream;
}

export function createWriteStream({ Writable }: Streams, fs: Calls, path: unknown, options: Options) {
  const { start, highWaterMark = CHUNK_BYTES, encoding } = options;
  const write = (chunk: Buffer, _: unknown, done: Done): void => {
    const position = start === undefined ? null : start + stream.bytesWritten;
    stream.bytesWritten += chunk.length;
    fs('write')(stream.fd, chunk, 0, chunk.length, position, done);
  };
  const stream = Object.assign(
    new Writable({
      highWaterMark,
      defaultEncoding: encoding ?? 'utf8',
      ...lifeCycle(fs, path, 'w', options),
      write,
    }),
    {
      path,
      fd: null,
      bytesWritten: 0,
      close: (done = () => {}): unknown => stream.once('close', done).end(),
    },
  );
  return stream;
}

/** The options of a stream that open and close its file. */
function lifeCycle(fs: Calls, path: unknown, byDefault: string, options: Options) {
  const { fd, flags = byDefault, mode, autoClose = true, flush } = options;
  if (fd && typeof fd !== 'number') unsupported('a stream of a FileHandle');
  return {
    autoDestroy: autoClose,
    construct(this: FileStream, done: Done): void {
      this.fd = fd ?? null;
      if (this.fd !== null) done();
      else
        fs('open')(path, flags, mode, (error: Error | null, opened: number) => {
          this.fd = error ? null : opened;
          done(error);
          if (error) return;
          this.emit('open', opened);
          this.emit('ready');
        });
    },
    destroy(this: FileStream, error: Error | null, done: Done): void {
      const close = () => fs('close')(this.fd, (own: Error | null) => done(error ?? own));
      if (this.fd === null) done(error);
      else if (flush) fs('fsync')(this.fd, close);
      else close();
    },
  };
}
