/**
 * Lets tests import the compiled modules in `dist` in place of the sources. Node loads these itself, whereas vitest
 * transforms every source file and puts a getter before every call between modules.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { Plugin } from 'vitest/config';

const ROOT = new URL('../..', import.meta.url).pathname;
const DIST = join(ROOT, 'dist');
const FOLDERS = ['src', 'models', 'reports', 'bench'];

const plugin: Plugin = {
  name: 'compiled',
  enforce: 'pre',
  config: () => ({ test: { server: { deps: { external: [new RegExp(`/dist/(${FOLDERS.join('|')})/`)] } } } }),
  resolveId(id, importer) {
    if (importer === undefined || !id.startsWith('.')) return undefined;
    const path = relative(ROOT, join(dirname(importer), id));
    return FOLDERS.includes(path.split('/')[0]!) ? join(DIST, path) : undefined;
  },
};

/** The plugin, unless the sources must be tested: in watch mode, with `SOURCES=1`, or if the build is out of date. */
export function compiled(): Plugin[] {
  if (!process.argv.includes('run') || process.env.SOURCES !== undefined) return [];
  if (lastChange(ROOT, '.ts') <= lastChange(DIST, '.js')) return [plugin];
  console.warn('The sources are newer than dist. Tests import the sources, which is slower.');
  return [];
}

function lastChange(root: string, extension: string): number {
  const files = FOLDERS.map((name) => join(root, name))
    .filter(existsSync)
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    );
  // A benchmark installs packages of its own.
  const counts = (file: string) =>
    file.endsWith(extension) && !/\.d\.ts$|\/node_modules\//.test(relative(ROOT, file));
  return Math.max(...files.filter(counts).map((file) => statSync(file).mtimeMs));
}
