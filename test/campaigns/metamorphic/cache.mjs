/** Keeps mutants and the values of plain runs on disk, so that all builds are measured against the same ones. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const hashOf = (key) => createHash('sha256').update(JSON.stringify(key)).digest('hex').slice(0, 24);

export function createCache(folder) {
  mkdirSync(folder, { recursive: true });
  return async (key, compute) => {
    const file = join(folder, `${hashOf(key)}.json`);
    if (!existsSync(file)) {
      // Concurrent parts of the campaign share the folder.
      const draft = `${file}.${process.pid}`;
      writeFileSync(draft, JSON.stringify(await compute()));
      renameSync(draft, file);
    }
    return JSON.parse(readFileSync(file, 'utf8'));
  };
}
