/** Reads the listed files and the installed packages. All have the same owner, mode and times, and none is a link. */
import {
  atBorder,
  countCall,
  define,
  invalidArgument,
  native,
  stop,
  system,
  unsupported,
  viewOf,
} from '../border.js';
import { type Entry, FOLDER } from '../host.js';
import { USER } from './process.js';

type Found = Exclude<Entry, { kind: 'unsent' }>;
type Call = (...args: never[]) => unknown;

export interface Options {
  readonly encoding?: BufferEncoding | null;
  readonly withFileTypes?: boolean;
  readonly recursive?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly bigint?: boolean;
  readonly fd?: number;
  readonly flag?: string;
  readonly flags?: string;
  readonly mode?: number;
  readonly flush?: boolean;
  readonly autoClose?: boolean;
  readonly start?: number;
  readonly end?: number;
  readonly highWaterMark?: number;
}

interface Range {
  readonly offset?: number | undefined;
  readonly length?: number | undefined;
  readonly position?: number | bigint | null | undefined;
}

const ERRORS = {
  ENOENT: [-2, 'no such file or directory'],
  EBADF: [-9, 'bad file descriptor'],
  ENOTDIR: [-20, 'not a directory'],
  EISDIR: [-21, 'illegal operation on a directory'],
  EINVAL: [-22, 'invalid argument'],
} as const;

const MODIFIED_MS = Date.UTC(2024, 0, 1);

const opened = new Map<unknown, { readonly entry: Found; position: number }>();
let nextDescriptor = 3;

/** The descriptors of memfs count down from 2³¹. */
export const isReadOnly = (fd: number): boolean => fd < nextDescriptor;

export const optionsOf = (given: unknown): Options =>
  typeof given === 'string' ? { encoding: given as BufferEncoding } : (given ?? {});

export function failure(code: keyof typeof ERRORS, syscall: string, path?: string): Error {
  const [errno, text] = ERRORS[code];
  const error = new Error(`${code}: ${text}, ${syscall}${path === undefined ? '' : ` '${path}'`}`);
  return Object.assign(error, { errno, code, syscall }, path !== undefined && { path });
}

export function nameOf(path: unknown): string {
  if (path instanceof URL) return atBorder(() => native.url.fileURLToPath(path.href, { windows: false }));
  if (typeof path === 'string' || path instanceof Uint8Array) return String(path);
  throw invalidArgument('path', 'of type string or an instance of Buffer or URL');
}

export const absolute = (path: unknown): string => native.path.resolve(FOLDER, nameOf(path));

function lookUp(path: unknown): Found | undefined {
  countCall();
  const entry = path === '' ? undefined : atBorder(() => system.files.lookUp(absolute(path)));
  return entry?.kind === 'unsent' ? stop(`reads ${absolute(path)}, which is not sent to workers`) : entry;
}

function find(path: unknown, syscall: string): Found {
  const entry = lookUp(path);
  if (entry !== undefined) return entry;
  const name = nameOf(path);
  if (lookUp(native.path.dirname(name))?.kind === 'file') throw failure('ENOTDIR', syscall, name);
  // A search for modules by a pattern would silently find none.
  if (syscall === 'scandir' && name !== '' && system.hasSources(absolute(path)))
    unsupported(`a search of its source folder ${absolute(path)}`);
  const error = failure('ENOENT', syscall, name);
  system.lacksFile(absolute(path), error.message);
  throw error;
}

function descriptor(fd: unknown, syscall: string) {
  if (fd === 0 || fd === 1 || fd === 2) unsupported(`fs.${syscall} of a standard stream`);
  const file = opened.get(fd);
  if (file === undefined) throw failure('EBADF', syscall);
  return file;
}

function contentOf(entry: Found, start = 0, end = Infinity): Buffer {
  if (entry.kind === 'folder') throw failure('EISDIR', 'read');
  return Buffer.from(entry.bytes.slice(start, end), 'latin1');
}

class Typed {
  readonly #kind: Entry['kind'] | undefined;

  constructor(entry: Entry | undefined) {
    this.#kind = entry?.kind;
  }

  isFile(): boolean {
    return this.#kind === 'file';
  }

  isDirectory(): boolean {
    return this.#kind === 'folder';
  }
}
for (const type of ['SymbolicLink', 'BlockDevice', 'CharacterDevice', 'FIFO', 'Socket'])
  define(Typed.prototype, { [`is${type}`]: () => false });

function statsOf(entry: Found, options?: Options): Typed {
  if (options?.bigint) unsupported('the option bigint of fs.stat');
  const [size, mode] = entry.kind === 'file' ? [entry.bytes.length, 0o100644] : [4096, 0o40755];
  const { uid, gid } = USER;
  const times = ['atime', 'mtime', 'ctime', 'birthtime'].map((name) => ({
    [name]: new Date(MODIFIED_MS),
    [`${name}Ms`]: MODIFIED_MS,
  }));
  const device = { dev: 1, ino: 0, rdev: 0, nlink: 1, blksize: 4096, blocks: Math.ceil(size / 512) };
  return Object.assign(new Typed(entry), { size, mode, uid, gid }, device, ...times);
}

const statAs = (syscall: string) => (path: unknown, options?: Options) =>
  options?.throwIfNoEntry === false && !lookUp(path) ? undefined : statsOf(find(path, syscall), options);

function readdir(path: unknown, given?: unknown): unknown[] {
  const { withFileTypes, recursive } = optionsOf(given);
  const { join } = native.path;
  const found = [];
  const folders = [''];
  for (const folder of folders) {
    const parentPath = folder === '' ? nameOf(path) : join(nameOf(path), folder);
    const parent = find(parentPath, 'scandir');
    if (parent.kind === 'file') throw failure('ENOTDIR', 'scandir', parentPath);
    for (const name of parent.names) {
      const type = new Typed(withFileTypes || recursive ? lookUp(join(parentPath, name)) : undefined);
      found.push(
        withFileTypes ? Object.assign(type, { name, parentPath, path: parentPath }) : join(folder, name),
      );
      if (recursive && type.isDirectory()) folders.push(join(folder, name));
    }
  }
  return found;
}

function readFile(path: unknown, options?: unknown): Buffer | string {
  const file =
    typeof path === 'number' ? descriptor(path, 'read') : { entry: find(path, 'open'), position: 0 };
  const content = contentOf(file.entry, file.position);
  const { encoding } = optionsOf(options);
  file.position += content.length;
  return encoding ? content.toString(encoding) : content;
}

function open(path: unknown): number {
  opened.set(nextDescriptor, { entry: find(path, 'open'), position: 0 });
  return nextDescriptor++;
}

function read(fd: number, view: ArrayBufferView, ...range: [(number | Range)?, number?, number?]): number {
  const buffer = viewOf(view);
  const [first, second, third] = range;
  const given: Range = (typeof first === 'object' && first) || {
    offset: Number(first ?? 0),
    length: second,
    position: third,
  };
  const { offset = 0, length = buffer.length - offset } = given;
  const position = Number(given.position ?? -1);
  const file = descriptor(fd, 'read');
  const start = position < 0 ? file.position : position;
  const content = contentOf(file.entry, start, start + length);
  buffer.set(content, offset);
  if (position < 0) file.position += content.length;
  return content.length;
}

const fstat = (fd: number, options?: Options) => statsOf(descriptor(fd, 'fstat').entry, options);
const close = (fd: number) => void (descriptor(fd, 'close') && opened.delete(fd));

export const READ_ONLY: Readonly<Record<string, Call>> = {
  open,
  read,
  fstat,
  close,
  access: (path: unknown) => void find(path, 'access'),
  lstat: statAs('lstat'),
  stat: statAs('stat'),
  readdir,
  readFile,
  realpath: (path: unknown) => find(path, 'lstat') && absolute(path),
  readlink(path: unknown) {
    find(path, 'readlink');
    throw failure('EINVAL', 'readlink', nameOf(path));
  },
};
