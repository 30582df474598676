/** Reads and writes files named by users, with errors that say what to do. */
import {
  appendFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import { checkReadable, checkWritable } from './confinement.js';

/** Reads a text file of at most `limit` bytes. */
export const readText = (path: string, limit: number): string => readBytes(path, limit).toString('utf8');

/** Returns the status of a file. Throws {@link UsageError} if the file is missing or is a folder. */
export function statOf(path: string): Stats {
  checkReadable(path);
  try {
    const stat = statSync(path);
    if (stat.isDirectory()) throw new UsageError(`${path}: this is a folder; specify a file in it`);
    return stat;
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`${path}: ${reason(error)}${similar(path)}`);
  }
}

/** Reads a file of at most `limit` bytes. */
export function readBytes(path: string, limit: number): Buffer {
  const bytes = statOf(path).size;
  if (bytes > limit) {
    throw new UsageError(`${path}: ${megabytes(bytes)} is too large; the limit is ${megabytes(limit)}`);
  }
  try {
    return readFileSync(path);
  } catch (error) {
    throw new UsageError(`${path}: ${reason(error)}`);
  }
}

/** The content of a file. A long text can be an iterable of parts. */
export type Content = string | Uint8Array | Iterable<string>;

/** Writes a file, and creates its folders. */
export function writeFile(path: string, content: Content): void {
  checkWritable(path);
  try {
    makeFolder(dirname(path));
    if (typeof content === 'string' || content instanceof Uint8Array) writeFileSync(path, content);
    else writeParts(path, content);
  } catch (error) {
    throw new UsageError(`${path}: cannot be written: ${reason(error)}`);
  }
}

/** Like {@link writeFile}, but neither a reader nor the end of the process finds the file half written. */
export function replaceFile(path: string, text: string): void {
  const draft = `${path}.${process.pid}`;
  checkWritable(path);
  try {
    makeFolder(dirname(path));
    rmSync(draft, { force: true });
    writeFileSync(draft, text, { flag: 'wx' });
    renameSync(draft, path);
  } catch (error) {
    if (existsSync(draft)) rmSync(draft);
    throw new UsageError(`${path}: cannot be written: ${reason(error)}`);
  }
}

/** The number of characters to buffer before each write. */
const BLOCK = 2 ** 16;

function writeParts(path: string, parts: Iterable<string>): void {
  writeFileSync(path, '');
  let block = '';
  for (const part of parts) {
    block += part;
    if (block.length < BLOCK) continue;
    appendFileSync(path, block);
    block = '';
  }
  appendFileSync(path, block);
}

/** Creates a folder if necessary and checks that it is writable, before a long run starts. */
export function tryFolder(folder: string): void {
  const probe = join(folder, `.foretell-${process.pid}`);
  writeFile(probe, '');
  rmSync(probe, { force: true });
}

/** Creates a folder and its parents. Node's `recursive` option is avoided, because it hangs on paths below /proc. */
function makeFolder(path: string): void {
  if (existsSync(path)) return;
  if (dirname(path) !== path) makeFolder(dirname(path));
  try {
    mkdirSync(path);
  } catch (error) {
    if ((error as { code?: string }).code !== 'EEXIST') throw error; // created by another process meanwhile
  }
}

/** Creates or replaces the link `link` to `target` in the same folder. */
export function pointTo(link: string, target: string): void {
  checkWritable(dirname(link));
  try {
    rmSync(link, { force: true, recursive: true });
  } catch (error) {
    throw new UsageError(`${link}: cannot be replaced: ${reason(error)}`);
  }
  try {
    symlinkSync(target, link, 'dir');
  } catch {
    writeFile(link, `${target}\n`); // fall back to a text file if symbolic links are not supported
  }
}

/** Describes a file system error in plain words. */
export function reason(error: unknown): string {
  const code = (error as { code?: string }).code;
  if (code === 'ENOENT') return 'there is no such file';
  if (code === 'EACCES' || code === 'EPERM') return 'permission denied';
  if (code === 'ENOSPC') return 'the disk is full';
  if (code === 'EROFS') return 'the file system is read-only';
  if (code === 'ENOTDIR' || code === 'EEXIST') return 'a component of the path is a file, not a folder';
  return code ?? String(error);
}

/** A hint with the most similar file name in the same folder. */
function similar(path: string): string {
  const folder = dirname(path);
  if (!existsSync(folder)) return `, and the folder ${folder} does not exist`;
  const wanted = basename(path).replace(/\.ya?ml$/, '');
  const found = readdirSync(folder).find(
    (name) => name.replace(/\.ya?ml$/, '') === wanted || name.startsWith(wanted),
  );
  return found === undefined ? '' : `; did you mean ${join(folder, found)}?`;
}

const megabytes = (bytes: number) => `${(bytes / 2 ** 20).toFixed(bytes < 2 ** 20 ? 2 : 0)} MiB`;
