/** Reads files named by users, with errors that say what to do. */
import { existsSync, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { UsageError } from '../../kernel/thrown.js';
import { checkReadable } from './confinement.js';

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
