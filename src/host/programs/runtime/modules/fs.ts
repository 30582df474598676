/** `node:fs`. Each call goes to the writable folder or to the read-only files. Only a sync takes simulated time. */
import type { Stats } from 'node:fs';
import { countCall, stop, stubs, system, unsupported } from '../border.js';
import { DATA } from '../host.js';
import { completion, timers } from '../loop.js';
import { createReadStream, createWriteStream } from './file-streams.js';
import { writeOutput } from './process.js';
import { absolute, failure, isReadOnly, nameOf, optionsOf, READ_ONLY } from './read-only-files.js';

type Call = (...args: unknown[]) => unknown;

const BY_PATH =
  `access appendFile chmod chown copyFile link lstat mkdir mkdtemp open readdir readFile readlink realpath
  rename rm rmdir stat truncate unlink utimes writeFile`.split(/\s+/);
const BY_DESCRIPTOR =
  'close fchmod fchown fdatasync fstat fsync ftruncate futimes read readv write writev'.split(' ');
/** These calls also return their buffer. A promise has both results as properties with these names. */
const RESULTS: Readonly<Record<string, readonly [count: string, buffer: string]>> = {
  read: ['bytesRead', 'buffer'],
  readv: ['bytesRead', 'buffers'],
  write: ['bytesWritten', 'buffer'],
  writev: ['bytesWritten', 'buffers'],
};
/** The flags of Linux. `O_SYNC` includes `O_DSYNC`. */
const O_ACCMODE = 0o3;
const O_DSYNC = 0o10000;
/** memfs lacks these names of `O_APPEND | O_CREAT | O_SYNC`. */
const FLAGS = new Map<unknown, number>([
  ['as', 0o4012101],
  ['as+', 0o4012102],
]);

/** `require` defers memfs until a program uses the writable folder. */
const disk = (): typeof import('./volume.js') => require('./volume.js');

const isWritable = (target: unknown): boolean =>
  typeof target === 'number' ? !isReadOnly(target) : `${absolute(target)}/`.startsWith(`${DATA}/`);

const refuse = (target: unknown): never =>
  stop(
    `changes ${typeof target === 'number' ? 'an open file' : absolute(target)}, but only ${DATA} is writable`,
  );

/** Makes a call on the file system that has its first argument. */
function route(name: string, target: unknown, ...args: unknown[]): unknown {
  if (!isWritable(target)) {
    const opensToWrite = name === 'open' && args[0] && args[0] !== 'r' && args[0] !== 'rs';
    return name in READ_ONLY && !opensToWrite ? (READ_ONLY[name] as Call)(target, ...args) : refuse(target);
  }
  countCall();
  const own = typeof target === 'number' ? target : nameOf(target);
  return Reflect.get(disk().volume, `${name}Sync`).call(disk().volume, own, ...args);
}

/** The file that the current call must sync before it completes. */
let toSync: { readonly file: number; readonly path: string } | undefined;

function fsync(fd: number): void {
  if (isWritable(fd)) toSync = disk().fileOf(fd, 'fsync');
}

function write(name: string, fd: number, ...args: unknown[]): unknown {
  if (fd === 1 || fd === 2) return writeOutput(fd, [args[0] as string].flat());
  const flags = isWritable(fd) ? disk().fileOf(fd, 'write').flags : 0;
  if ((flags & O_ACCMODE) === 0) throw failure('EBADF', 'write');
  const count = route(name, fd, ...args);
  if (flags & O_DSYNC) fsync(fd);
  return count;
}

function writeFile(byDefault: string, target: unknown, data: unknown, options?: unknown): void {
  const { flag = byDefault, mode, encoding, flush } = optionsOf(options);
  const fd = (typeof target === 'number' ? target : perform('open', [target, flag, mode])) as number;
  try {
    write('write', fd, typeof data === 'string' ? Buffer.from(data, encoding ?? 'utf8') : data);
    if (flush) fsync(fd);
  } finally {
    if (fd !== target) route('close', fd);
  }
}

function rename(from: unknown, to: unknown): void {
  if (!isWritable(to)) refuse(to);
  const [source, target] = [from, to].map(
    (path) => route('stat', path, { throwIfNoEntry: false }) as Stats | undefined,
  );
  // memfs would replace anything.
  if (source && target && source.ino !== target.ino) {
    if (source.isFile() !== target.isFile())
      throw failure(source.isFile() ? 'EISDIR' : 'ENOTDIR', 'rename', nameOf(from));
    if (!target.isFile()) route('rmdir', to);
  }
  route('rename', from, nameOf(to));
}

/** The calls that need more than {@link route}. */
const OWN: Readonly<Record<string, (...args: never[]) => unknown>> = {
  fsync,
  fdatasync: fsync,
  rename,
  write: write.bind(null, 'write'),
  writev: write.bind(null, 'writev'),
  writeFile: writeFile.bind(null, 'w'),
  appendFile: writeFile.bind(null, 'a'),
  open: (path: unknown, flags: unknown, mode: unknown) =>
    route('open', path, FLAGS.get(flags) ?? flags ?? 'r', mode ?? undefined),
  link: (from: unknown, to: unknown) => (isWritable(to) ? route('link', from, nameOf(to)) : refuse(to)),
  copyFile: (from: unknown, to: unknown, mode = 0) =>
    writeFile(mode & 1 ? 'wx' : 'w', to, route('readFile', from)),
  read: (fd: number, buffer: unknown, ...range: unknown[]) =>
    ArrayBuffer.isView(buffer)
      ? route('read', fd, buffer, ...range)
      : unsupported('fs.read without a Buffer'),
  readv: (fd: number, ...args: unknown[]) =>
    isWritable(fd) ? route('readv', fd, ...args) : unsupported('fs.readv of a read-only file'),
};

function perform(name: string, [target, ...args]: readonly unknown[]): unknown {
  toSync = undefined;
  return name in OWN ? (OWN[name] as Call)(target, ...args) : route(name, target, ...args);
}

const blocking =
  (name: string): Call =>
  (...args) => {
    const result = perform(name, args);
    if (toSync) system.disk.sync(toSync.file, toSync.path, undefined);
    return result;
  };

/** The call takes effect at once. The callback runs after its sync, or else in a later turn of the event loop. */
const withCallback =
  (name: string): Call =>
  (...args) => {
    const done = (typeof args.at(-1) === 'function' ? args.pop() : () => {}) as Call;
    try {
      const results = [null, perform(name, args), ...(name in RESULTS ? [args[1]] : [])];
      if (toSync) system.disk.sync(toSync.file, toSync.path, completion(done, results));
      else timers.setImmediate(done, ...results);
    } catch (error) {
      timers.setImmediate(done, error);
    }
  };

const withPromise =
  (name: string) =>
  async (target: unknown, ...args: unknown[]): Promise<unknown> => {
    if (
      (name === 'writeFile' || name === 'appendFile') &&
      typeof args[0] === 'object' &&
      !ArrayBuffer.isView(args[0])
    )
      args[0] = await joined(args[0] as AsyncIterable<string>, optionsOf(args[1]).encoding ?? undefined);
    const { fd = target } = Object(target);
    if (fd === CLOSED) throw failure('EBADF', name);
    const names = RESULTS[name];
    return new Promise((resolve, reject) =>
      withCallback(name)(fd, ...args, (error: unknown, value: unknown) =>
        error ? reject(error) : resolve(names ? { [names[0]]: value, [names[1]]: args[0] } : value),
      ),
    );
  };

async function joined(chunks: AsyncIterable<string>, encoding: BufferEncoding | undefined): Promise<Buffer> {
  const all = [];
  for await (const chunk of chunks) all.push(Buffer.from(chunk, encoding));
  return Buffer.concat(all);
}

const CLOSED = -1;

function handleOf(fd: unknown): object {
  const handle: Record<string, unknown> = {
    ...stubs('FileHandle', 'createReadStream createWriteStream readLines readableWebStream'),
    fd,
  };
  for (const name of [...BY_DESCRIPTOR, 'appendFile', 'readFile', 'writeFile'])
    handle[name.replace(/^f/, '')] = withPromise(name).bind(null, handle);
  const close = async () => {
    if (handle.fd === CLOSED) return;
    handle.fd = CLOSED;
    await withPromise('close')(fd);
  };
  // esbuild uses the second symbol for `await using` in a context that lacks the first.
  return Object.assign(handle, { close, [Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose')]: close });
}

function existsSync(path: unknown): boolean {
  try {
    return route('stat', path, { throwIfNoEntry: false }) !== undefined;
  } catch {
    return false;
  }
}

export const fsPromises = () => ({
  ...Object.fromEntries(BY_PATH.map((name) => [name, withPromise(name)])),
  open: (path: unknown, ...args: unknown[]) => withPromise('open')(path, ...args).then(handleOf),
});

export function fsModule(builtin: (name: string) => object): object {
  const exists: Call = (path, done) => void timers.setImmediate(done as Call, existsSync(path));
  const calls: Record<string, Call> = { existsSync, exists };
  for (const [name, create] of Object.entries({ createReadStream, createWriteStream }))
    calls[name] = (path, options) =>
      create(builtin('stream') as never, withCallback, path, optionsOf(options));
  for (const name of [...BY_PATH, ...BY_DESCRIPTOR])
    Object.assign(calls, { [name]: withCallback(name), [`${name}Sync`]: blocking(name) });
  for (const call of [calls.realpath!, calls.realpathSync!]) Object.assign(call, { native: call.bind(null) });
  const promisified = Symbol.for('nodejs.util.promisify.custom');
  Object.assign(exists, { [promisified]: (path: unknown) => new Promise((done) => exists(path, done)) });
  for (const name in RESULTS) Object.assign(calls[name]!, { [promisified]: withPromise(name) });
  return { ...calls, promises: builtin('fs/promises') };
}
