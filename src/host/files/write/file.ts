/**
 * Writes files. Nothing is replaced unless the caller recognises it, and a file is complete before it gets its name.
 *
 * All functions throw {@link UsageError} if they refuse, or if the file system does.
 */
import { createHash, randomBytes } from 'node:crypto';
import {
  accessSync,
  appendFileSync,
  closeSync,
  constants,
  existsSync,
  fchmodSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import { UsageError } from '../../../kernel/thrown.js';
import { checkWritable } from '../confinement.js';
import { reason } from '../read.js';

/** The content of a file. A long text can be an iterable of parts. */
export type Content = string | Uint8Array | Iterable<string>;

/** What may be replaced, besides a file that is empty or already has the new content. */
export interface Replacing {
  /** Matches the beginning of the files of this kind that Foretell writes. */
  readonly own?: RegExp;
  /** The option `--force`, if the command has it. */
  readonly force?: boolean | undefined;
}

/** A complete file under a temporary name. */
export interface Draft {
  /** The SHA-256 of its content. */
  readonly digest: string;
  /** Gives it its name. */
  publish(): void;
  /** Deletes it, unless it has been published. */
  discard(): void;
}

/** The beginning of the names of temporary files from this machine. The id of their process follows. */
export const TEMPORARY = `.foretell-${createHash('sha256').update(hostname()).digest('hex').slice(0, 8)}-`;

const BLOCK_BYTES = 2 ** 16;

/** Writes a file, and creates its folders. A failure leaves the former file as it was. */
export function writeFile(path: string, content: Content, replacing: Replacing = {}): void {
  checkWritable(path);
  if (isStream(path)) {
    for (const block of blocksOf(content)) appendFile(path, block);
    return;
  }
  const draft = draftOf(path, content);
  try {
    if (digestOf(path) !== draft.digest) checkReplaceable(path, replacing);
    draft.publish();
  } finally {
    draft.discard();
  }
}

/** Refuses what {@link writeFile} would refuse to replace, so that a command can do so before its work. */
export function checkReplaceable(
  path: string,
  { own, force }: Replacing = {},
  why = own ? 'Foretell did not write this file' : 'the file already exists',
): void {
  checkWritable(path);
  writing(path, () => {
    const stat = statSync(path, { throwIfNoEntry: false });
    if (stat?.isDirectory()) throw new UsageError(`${path}: this is a folder; specify a file in it`);
    if (force || isStream(path) || stat?.size === 0 || !lstatSync(path, { throwIfNoEntry: false })) return;
    const [head = ''] = stat && own ? blocksIn(path) : [];
    if (stat && own?.test(head.toString())) return;
    const ways = force === undefined ? 'Move it away' : 'Move it away, or replace it with --force';
    throw new UsageError(`${path}: ${why}, so it was not overwritten. ${ways}`);
  });
}

/** Writes the future content of a file beside it. The draft follows a symbolic link, and keeps the file's permissions. */
export function draftOf(path: string, content: Content): Draft {
  checkWritable(path);
  return writing(path, () => {
    const former = statSync(path, { throwIfNoEntry: false });
    const target = former ? realpathSync.native(path) : path;
    if (former) accessSync(target, constants.W_OK);
    makeFolder(dirname(target));
    const draft = temporaryIn(dirname(target));
    const discard = () => rmSync(draft, { force: true });
    const hash = createHash('sha256');
    const file = openSync(draft, 'wx');
    try {
      if (former) fchmodSync(file, former.mode);
      for (const block of blocksOf(content)) {
        hash.update(block);
        writeFileSync(file, block);
      }
    } catch (error) {
      discard();
      throw error;
    } finally {
      closeSync(file);
    }
    return {
      digest: hash.digest('hex'),
      discard,
      publish: () => writing(path, () => renameSync(draft, target)),
    };
  });
}

/** Adds to the end of a file, which is created if necessary. */
export function appendFile(path: string, content: string | Uint8Array): void {
  checkWritable(path);
  writing(path, () => appendFileSync(path, content));
}

/** Drops the end of a file that {@link appendFile} has left incomplete. */
export function truncateFile(path: string, bytes: number): void {
  checkWritable(path);
  writing(path, () => truncateSync(path, bytes));
}

/** Deletes the files of a folder whose names match, and then the folder if it is empty. */
export function removeFiles(folder: string, names: RegExp): void {
  checkWritable(folder);
  if (!existsSync(folder)) return;
  writing(folder, () => {
    for (const name of readdirSync(folder)) if (names.test(name)) rmSync(join(folder, name), { force: true });
  });
  removeIfEmpty(folder);
}

export function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // It has files.
  }
}

/** Creates a folder if necessary and checks that it is writable, before a long run starts. */
export function tryFolder(folder: string): void {
  checkWritable(folder);
  writing(folder, () => {
    makeFolder(folder);
    const probe = temporaryIn(folder);
    writeFileSync(probe, '', { flag: 'wx' });
    rmSync(probe);
  });
}

/** The SHA-256 of a file, or `undefined` if there is no regular file. */
export function digestOf(path: string): string | undefined {
  return writing(path, () => {
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return undefined;
    const hash = createHash('sha256');
    for (const block of blocksIn(path)) hash.update(block);
    return hash.digest('hex');
  });
}

export const temporaryIn = (folder: string): string =>
  join(folder, `${TEMPORARY}${process.pid}-${randomBytes(6).toString('hex')}`);

/** Creates a folder and its parents. Node's `recursive` option is avoided, because it hangs on paths below /proc. */
export function makeFolder(path: string): void {
  if (existsSync(path)) return;
  if (dirname(path) !== path) makeFolder(dirname(path));
  try {
    mkdirSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error; // created by another process meanwhile
  }
}

/** Reports an error of the file system as a mistake about this path. */
export function writing<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new UsageError(`${path}: cannot be written: ${reason(error)}`);
  }
}

/** A device or a pipe has no content to lose, and a draft must not take its place. Nor may it take that of redirected output. */
export function isStream(path: string): boolean {
  const stat = writing(path, () => statSync(path, { throwIfNoEntry: false }));
  return stat !== undefined && (/^\/dev\/(std|fd\/)/.test(path) || !(stat.isFile() || stat.isDirectory()));
}

/** Joins short parts, to save calls of the system. */
function* blocksOf(content: Content): Iterable<string | Uint8Array> {
  if (typeof content === 'string' || content instanceof Uint8Array) return yield content;
  let block = '';
  for (const part of content) {
    block += part;
    if (block.length < BLOCK_BYTES) continue;
    yield block;
    block = '';
  }
  yield block;
}

function* blocksIn(path: string): Iterable<Buffer> {
  const file = openSync(path, 'r');
  try {
    const block = Buffer.allocUnsafe(BLOCK_BYTES);
    for (let bytes = readSync(file, block); bytes > 0; bytes = readSync(file, block))
      yield block.subarray(0, bytes);
  } finally {
    closeSync(file);
  }
}
