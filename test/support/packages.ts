/** Makes the packages that are installed in the repository available to a temporary project. */
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from './repository.js';

/** `npm run install:programs` creates the last two. A package is taken from the first folder that has it. */
const INSTALLED = ['', 'scenarios/programs', 'test/packages'].map((folder) =>
  join(ROOT, folder, 'node_modules'),
);

/** Links every installed package, except those in `without`, into the `node_modules` of the project. */
export function linkPackages(project: string, without: readonly string[] = []): void {
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  for (const folder of INSTALLED.filter(existsSync))
    for (const name of readdirSync(folder)) {
      const link = join(project, 'node_modules', name);
      if (name.startsWith('.') || without.includes(name) || existsSync(link)) continue;
      symlinkSync(join(folder, name), link, 'dir');
    }
}

/** A filter for `cpSync` that leaves out installed packages. */
export const isNotInstalled = (path: string): boolean => basename(path) !== 'node_modules';
