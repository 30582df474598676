/**
 * A folder in which one command at a time writes a set of files, such as a result or a document.
 *
 * The folder lists the checksums of what Foretell has written there. A file that does not match its checksum is the user's.
 */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { UsageError } from '../../../kernel/thrown.js';
import { checkWritable } from '../confinement.js';
import {
  type Content,
  checkReplaceable,
  type Draft,
  digestOf,
  draftOf,
  makeFolder,
  removeIfEmpty,
  TEMPORARY,
  temporaryIn,
  tryFolder,
  writeFile,
  writing,
} from './file.js';

/** Contents of files, by path in the folder. */
export type Contents = Map<string, Content>;

/** Disposing of it lets other commands use the folder. */
export interface Folder extends Disposable {
  readonly path: string;
  /** Writes all of these files in their order, or none. */
  add(contents: Contents): void;
  /** Like `add`, and deletes the other files that Foretell has written here. */
  replace(contents: Contents): void;
}

/** In the format of `sha256sum`. */
const CHECKSUMS = '.foretell.sha256';
const CHECKSUM_LINE = /^([0-9a-f]{64}) {2}(.+?)\r?$/gm;

/** The paths in a folder, each with the checksums that its file may have. */
type Checksums = Map<string, readonly string[]>;

/**
 * Takes a folder that the user has named. Throws {@link UsageError} if another command is writing there.
 *
 * @param names files that are sure to be written. If one is the user's, the folder is refused at once.
 */
export function takeFolder(path: string, names: readonly string[], force: boolean): Folder {
  tryFolder(path);
  const release = lock(path);
  if (release === undefined)
    throw new UsageError(`${path}: another command is writing there; wait for it, or choose another --out`);
  try {
    const known = checksumsIn(path);
    for (const name of names) checkOwn(path, name, known, force);
  } catch (error) {
    release();
    throw error;
  }
  return folderAt(path, release, force);
}

/** Takes the first of `path`, `path-2`, `path-3`, … in which no other command is writing, and which is `usable`. */
export function takeUnusedFolder(path: string, usable: (folder: string) => boolean = () => true): Folder {
  for (let number = 1; ; number++) {
    const candidate = number === 1 ? path : `${path}-${number}`;
    const release = lock(candidate);
    if (release === undefined) continue;
    if (usable(candidate)) return folderAt(candidate, release, undefined);
    release();
  }
}

/** Like {@link takeUnusedFolder}, but also passes over a folder with a changed file, or where the file `name` is the user's. */
export const takeFreeFolder = (path: string, name: string): Folder =>
  takeUnusedFolder(path, (folder) => {
    const known = checksumsIn(folder);
    return [name, ...known.keys()].every((each) => isOwnOrAbsent(folder, each, known));
  });

function folderAt(path: string, release: () => void, force: boolean | undefined): Folder {
  const add = (contents: Contents): Checksums => {
    const drafts = new Map<string, Draft>();
    try {
      for (const [name, content] of contents) drafts.set(name, draftOf(join(path, name), content));
      const known = checksumsIn(path);
      for (const [name, { digest }] of drafts) {
        if (digestOf(join(path, name)) !== digest) checkOwn(path, name, known, force);
        known.set(name, [...(known.get(name) ?? []), digest]);
      }
      // If the process is killed among the renames, both the former and the new files must count as Foretell's.
      saveChecksums(path, known);
      for (const [name, { publish, digest }] of drafts) {
        publish();
        known.set(name, [digest]);
      }
      return known;
    } finally {
      for (const { discard } of drafts.values()) discard();
    }
  };
  return {
    path,
    add: (contents) => saveChecksums(path, add(contents)),
    replace(contents) {
      const known = add(contents);
      for (const name of known.keys().filter((each) => !contents.has(each))) {
        if (isOwnOrAbsent(path, name, known)) remove(path, name);
        known.delete(name);
      }
      saveChecksums(path, known);
    },
    [Symbol.dispose]: release,
  };
}

function isOwnOrAbsent(folder: string, name: string, known: Checksums): boolean {
  const path = join(folder, name);
  checkWritable(path);
  return !existsSync(path) || known.get(name)?.includes(digestOf(path) ?? '') === true;
}

function checkOwn(folder: string, name: string, known: Checksums, force: boolean | undefined): void {
  const isOwn = existsSync(join(folder, name)) && isOwnOrAbsent(folder, name, known);
  const why = known.has(name) ? 'the file has been changed' : 'Foretell has no record of writing this file';
  if (!isOwn) checkReplaceable(join(folder, name), { force }, why);
}

/** Deletes a file, and the subfolders that this empties. */
function remove(folder: string, name: string): void {
  const path = join(folder, name);
  writing(path, () => rmSync(path, { force: true }));
  for (let parent = dirname(name); parent !== '.'; parent = dirname(parent))
    removeIfEmpty(join(folder, parent));
}

function checksumsIn(folder: string): Checksums {
  const path = join(folder, CHECKSUMS);
  checkWritable(path);
  const text = existsSync(path) ? writing(path, () => readFileSync(path, 'utf8')) : '';
  const known: Checksums = new Map();
  for (const [, digest = '', name = ''] of text.matchAll(CHECKSUM_LINE))
    if (!isAbsolute(name) && !name.split(/[\\/]/).includes('..'))
      known.set(name, [...(known.get(name) ?? []), digest]);
  return known;
}

function saveChecksums(folder: string, known: Checksums): void {
  const lines = [...known].flatMap(([name, digests]) => digests.map((digest) => `${digest}  ${name}\n`));
  if (lines.length === 0) remove(folder, CHECKSUMS);
  else writeFile(join(folder, CHECKSUMS), lines.sort(), { own: /[0-9a-f]{64} {2}/ });
}

/**
 * Returns the function that unlocks the folder, or `undefined` if another process of this machine has a temporary file there.
 * Each process leaves its own file before it looks, so two cannot both succeed. The files of dead processes are deleted.
 */
function lock(folder: string): (() => void) | undefined {
  checkWritable(folder);
  const mark = temporaryIn(folder);
  const isNew = !existsSync(folder);
  const release = () => {
    rmSync(mark, { force: true });
    if (isNew) removeIfEmpty(folder);
  };
  try {
    makeFolder(folder);
    writeFileSync(mark, '', { flag: 'wx' });
  } catch {
    return () => {}; // the first write reports the cause, after the result has been printed
  }
  for (const name of readdirSync(folder).filter((each) => each.startsWith(TEMPORARY))) {
    const pid = Number.parseInt(name.slice(TEMPORARY.length), 10);
    if (!isRunning(pid)) remove(folder, name);
    else if (pid !== process.pid) return void release();
  }
  return release;
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
