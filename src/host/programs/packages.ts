/** The installed packages as a program sees them: in `/app/node_modules`, wherever they are on the disk. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import { put } from '../../kernel/collect.js';
import { mayRead } from '../files/confinement.js';
import { type Entry, FOLDER } from './runtime/host.js';

export const PACKAGES = `${FOLDER}/node_modules`;

/** Plain data: the `node_modules` folders of this machine, the nearest first, or the entries that a worker has received. */
export type Packages =
  { readonly folders: readonly string[] } | { readonly sent: Readonly<Record<string, Entry | undefined>> };

/** Takes a normalised path within {@link PACKAGES}. */
export type LookUp = (path: string) => Entry | undefined;

const BEFORE_PACKAGES = /^(?:.*?\/)??node_modules\//;

/** Converts a path relative to the program's package.json into the path that the program sees. */
export const viewPathOf = (path: string): string =>
  posix.resolve(FOLDER, path.replace(BEFORE_PACKAGES, 'node_modules/'));

/** The folder and those above it, the nearest first. */
export const ancestorsOf = (folder: string): readonly string[] =>
  dirname(folder) === folder ? [folder] : [folder, ...ancestorsOf(dirname(folder))];

/** The folders that Node would search from `root`, and those to which links have led the bundler. */
export function packageFoldersOf(root: string, inputs: readonly string[]): readonly string[] {
  const searched = ancestorsOf(root).map((folder) => join(folder, 'node_modules'));
  const linked = inputs
    .flatMap((path) => BEFORE_PACKAGES.exec(path) ?? [])
    .map((path) => resolve(root, path));
  return [...new Set([...searched, ...linked])].filter(existsSync);
}

/** Each path is read once, so that all runs see the same contents. */
export function openPackages(packages: Packages): LookUp {
  if ('sent' in packages) return (path) => received(packages.sent, path);
  const known = new Map<string, Entry | undefined>();
  return (path) => (known.has(path) ? known.get(path) : put(known, path, read(packages.folders, path)));
}

function read(folders: readonly string[], path: string): Entry | undefined {
  // Windows would take a backslash for a separator.
  if (path.includes('\\')) return undefined;
  const inner = path.slice(PACKAGES.length + 1);
  const name = /^(@[^/]+\/|(?!@))[^/]+/.exec(inner)?.[0];
  const owners = name ? folders.filter((folder) => existsSync(join(folder, name))).slice(0, 1) : folders;
  const found = owners
    .map((folder) => join(folder, inner))
    .filter((each) => existsSync(each) && mayRead(each));
  if (found[0] === undefined) return undefined;
  const stats = statSync(found[0]);
  if (stats.isFile()) return { kind: 'file', bytes: readFileSync(found[0], 'latin1') };
  if (!stats.isDirectory()) return undefined;
  return { kind: 'folder', names: [...new Set(found.flatMap((each) => readdirSync(each)))].sort() };
}

function received(sent: Readonly<Record<string, Entry | undefined>>, path: string): Entry | undefined {
  if (path in sent || path === PACKAGES) return sent[path];
  const parent = received(sent, posix.dirname(path));
  const mayExist =
    parent?.kind === 'folder' ? parent.names.includes(posix.basename(path)) : parent?.kind === 'unsent';
  return mayExist ? { kind: 'unsent' } : undefined;
}

/**
 * What a worker needs to tell which modules exist: the list of files and the package.json of each folder with bundled
 * code, and of each optional dependency.
 */
export function packagesToSend(packages: Packages, sources: readonly string[]): Packages {
  const lookUp = openPackages(packages);
  const sent: Record<string, Entry | undefined> = {};
  const add = (folder: string): void => {
    if (folder in sent || !folder.startsWith(PACKAGES)) return;
    sent[folder] = lookUp(folder);
    add(posix.dirname(folder));
    const manifest = lookUp(`${folder}/package.json`);
    if (manifest?.kind !== 'file') return;
    sent[`${folder}/package.json`] = manifest;
    for (const name in JSON.parse(manifest.bytes).optionalDependencies) add(`${PACKAGES}/${name}`);
  };
  add(PACKAGES);
  for (const source of sources) add(posix.dirname(viewPathOf(source)));
  return { sent };
}
