/** Reads files named by users, with errors that say what to do. */
import { closeSync, existsSync, openSync, readdirSync, readSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import { checkReadable } from './confinement.js';

const MIB = 2 ** 20;

/** The largest files that are read whole. */
export const BYTES_MAX = { data: 64 * MIB, keys: 200 * MIB, history: 128 * MIB, result: 256 * MIB } as const;

/** Reads a text file or a stream of at most `limit` bytes. `advice` says what to do with a larger one. */
export function readText(path: string, limit: number, advice?: string): string {
  const bytes = readBytes(path, limit, advice);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new UsageError(
      `${path}: the file is not UTF-8 text; if it is in UTF-16 or Latin-1, save it as UTF-8`,
    );
  }
}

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

function readBytes(path: string, limit: number, advice: string | undefined): Buffer {
  const tooLarge = (what: string) =>
    new UsageError(
      `${path}: ${what} is too large; the limit is ${megabytes(limit)}${advice ? `. ${advice}` : ''}`,
    );
  const { size } = statOf(path);
  if (size > limit) throw tooLarge(megabytes(size));
  let file: number | undefined;
  try {
    file = openSync(path, 'r');
    // A stream has no size. The system provides only the pages that are filled.
    const buffer = Buffer.allocUnsafe((size || limit) + 1);
    const length = fill(file, buffer);
    if (length <= limit) return buffer.subarray(0, length);
  } catch (error) {
    throw new UsageError(`${path}: ${reason(error)}`);
  } finally {
    if (file !== undefined) closeSync(file);
  }
  throw tooLarge('the stream');
}

/** Reads until the buffer is full or the file ends, because a pipe may return fewer bytes. Returns the number of bytes. */
export function fill(file: number, buffer: Buffer): number {
  let length = 0;
  for (let more = 1; more > 0 && length < buffer.length; length += more)
    more = readSync(file, buffer, length, buffer.length - length, null);
  return length;
}

/** Describes a file system error in plain words. */
export function reason(error: unknown): string {
  const code = (error as { code?: string }).code;
  if (code === 'ENOENT') return 'there is no such file';
  if (code === 'EACCES' || code === 'EPERM') return 'permission denied';
  if (code === 'ENOSPC') return 'the disk is full';
  if (code === 'EFBIG') return 'the file exceeds the size that the system allows';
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
