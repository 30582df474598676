/** `node:zlib`, without the compression of Brotli. It takes no simulated time. */
import { atBorder, invalidArgument, native, stubs, viewOf } from '../border.js';
import { timers } from '../loop.js';

type Name = keyof typeof CALLS;
type Done = (error?: Error | null, result?: Buffer) => void;

const CALLS = { ...native.zlib.compress, ...native.zlib.decompress };

export function zlibModule(builtin: (name: string) => object): object {
  const module: Record<string, unknown> = {};
  for (const name of Object.keys(CALLS) as Name[]) {
    module[`${name}Sync`] = convert.bind(null, name);
    module[name] = (data: unknown, ...more: unknown[]) =>
      later(more.pop() as Done, () => convert(name, data, more[0] as object));
    module[`create${name[0]!.toUpperCase()}${name.slice(1)}`] = (options?: object) =>
      streamOf(builtin('stream') as never, converter(name, options));
  }
  return module;
}

function convert(name: Name, data: unknown, options?: object): Buffer {
  const stated = Object.fromEntries(Object.entries(options ?? {}).filter(([, each]) => each !== undefined));
  return Buffer.from(new Uint8Array(atBorder(() => CALLS[name](bytesOf(data), stated))).buffer);
}

/** Returns a function that takes a chunk, or `undefined` at the end, and returns new output. Compression waits for the end. */
export function converter(name: Name, options?: object): (chunk?: Uint8Array) => Buffer {
  // `BROTLI_OPERATION_FLUSH` and `Z_SYNC_FLUSH` accept incomplete input.
  const partial = { ...options, finishFlush: name === 'brotliDecompress' ? 1 : 2 };
  const chunks: Buffer[] = [];
  let sent = 0;
  return (chunk) => {
    if (chunk) chunks.push(Buffer.from(chunk));
    if (chunk && name in native.zlib.compress) return Buffer.alloc(0);
    const output = convert(name, Buffer.concat(chunks), chunk ? partial : options).subarray(sent);
    sent += output.length;
    return output;
  };
}

function bytesOf(data: unknown): Uint8Array {
  if (typeof data === 'string') return native.Buffer.from(data);
  if (ArrayBuffer.isView(data) || data instanceof ArrayBuffer) return native.Buffer.from(viewOf(data));
  throw invalidArgument('buffer', 'of type string or an instance of Buffer, TypedArray or ArrayBuffer');
}

function later(done: Done, work: () => Buffer): void {
  try {
    timers.setImmediate(done as () => void, null, work());
  } catch (error) {
    timers.setImmediate(done as () => void, error);
  }
}

function streamOf({ Transform }: typeof import('node:stream'), next: ReturnType<typeof converter>) {
  const stream = new Transform({
    transform: (chunk, _, done) => later(done, () => next(chunk)),
    flush: (done) => later(done, next),
  });
  const close = (done = () => {}) => void stream.once('close', done).destroy();
  return Object.assign(stream, stubs('zlib.Zlib', 'flush params reset'), { close });
}
