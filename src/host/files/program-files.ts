/** Reads the files that a scenario lists for a program. */
import { isUtf8 } from 'node:buffer';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { ProgramFiles } from '../../model/program.js';
import { FILES_BYTES_MAX, type Listing } from '../../scenario/read/files.js';
import { checkReadable } from './confinement.js';

/** The working directory of a program: the folder of its package.json, or else its own. */
export function rootOf(program: string, folder = dirname(program)): string {
  if (existsSync(join(folder, 'package.json'))) return folder;
  return dirname(folder) === folder ? dirname(program) : rootOf(program, dirname(folder));
}

/** Returns {@link ProgramFiles} as JSON, or `undefined` if a file is missing or they are too large. */
export function readListing(folder: string, { path, program }: Listing): string | undefined {
  const root = rootOf(resolve(folder, program));
  const files: [string, ProgramFiles[string]][] = [];
  const pending = [resolve(folder, path)];
  let total = 0;
  for (const each of pending) {
    checkReadable(each);
    if (!existsSync(each)) return undefined;
    const stats = statSync(each);
    const name = relative(root, each).replaceAll('\\', '/');
    total += name.length + (stats.isFile() ? stats.size : 0);
    if (total > FILES_BYTES_MAX) return undefined;
    if (stats.isDirectory()) for (const inner of readdirSync(each).sort()) pending.push(join(each, inner));
    else if (stats.isFile()) {
      const bytes = readFileSync(each);
      files.push([name, isUtf8(bytes) ? bytes.toString() : { base64: bytes.toString('base64') }]);
    }
  }
  return JSON.stringify(Object.fromEntries(files));
}
