/** The files that exist for a program: those that the scenario lists, and the installed packages. */
import { posix } from 'node:path';
import { cached } from '../../kernel/cached.js';
import type { ProgramFiles } from '../../model/program.js';
import { bytesOf } from './http/wire.js';
import { ancestorsOf, type LookUp, PACKAGES } from './packages.js';
import { type Entry, FOLDER, type HostFiles } from './runtime/host.js';

const SUFFIXES = ['', '.js', '.json', '.node'];

export class FileView implements HostFiles {
  constructor(
    private readonly listed: ProgramFiles,
    private readonly packages: LookUp,
  ) {}

  lookUp(path: string): Entry | undefined {
    const installed = `${path}/`.startsWith(`${PACKAGES}/`) ? this.packages(path) : undefined;
    return installed ?? entriesOf(this.listed).get(path);
  }

  resolve(name: string, from: string): string | undefined {
    const folder = from.endsWith('/') ? from : posix.dirname(from);
    if (/^[./]/.test(name)) return this.moduleAt(posix.resolve(folder, name));
    const [owner = name] = /^(@[^/]+\/)?[^/]+/.exec(name) ?? [];
    const home = [...ancestorsOf(folder), FOLDER]
      .map((each) => posix.join(each, 'node_modules'))
      .find((each) => this.lookUp(`${each}/${owner}`) !== undefined);
    // The package's `exports` may map the name to any file.
    return home && (this.moduleAt(posix.resolve(home, name)) ?? posix.resolve(home, name));
  }

  private moduleAt(path: string): string | undefined {
    const fileAt = (base: string) =>
      SUFFIXES.map((suffix) => base + suffix).find(
        (each) => (this.lookUp(each)?.kind ?? 'folder') !== 'folder',
      );
    const manifest = this.lookUp(`${path}/package.json`);
    if (manifest?.kind !== 'file') return fileAt(path) ?? fileAt(`${path}/index`);
    const main = posix.resolve(path, JSON.parse(manifest.bytes).main || 'index');
    return fileAt(main) ?? fileAt(`${main}/index`) ?? main;
  }
}

const entriesOf = cached((listed: ProgramFiles): ReadonlyMap<string, Entry> => {
  const entries = new Map<string, Entry>();
  const add = (path: string, entry: Entry): void => {
    entries.set(path, entry);
    if (path === '/') return;
    const parent = entries.get(posix.dirname(path));
    const names = new Set(parent?.kind === 'folder' ? parent.names : []).add(posix.basename(path));
    add(posix.dirname(path), { kind: 'folder', names: [...names].sort() });
  };
  add(PACKAGES, { kind: 'folder', names: [] });
  for (const [path, content] of Object.entries(listed)) {
    const bytes =
      typeof content === 'string'
        ? bytesOf(content)
        : Buffer.from(content.base64, 'base64').toString('latin1');
    add(posix.resolve(FOLDER, path), { kind: 'file', bytes });
  }
  return entries;
});
