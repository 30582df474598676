/** The folders of files that released versions wrote, and projects in which tests open copies of them. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { foretellIn } from '../support/foretell.js';

export const STORED = import.meta.dirname;

export const FORMATS = readdirSync(STORED).filter((name) => /^\d+\.\d+$/.test(name));

/** The version that wrote a format. */
export const writerOf = (format: string) => `${format}.0`;

/** A temporary folder with the scenarios and a copy of each format. It lasts for one test. */
export function project() {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-stored-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  cpSync(join(STORED, 'scenarios'), folder, { recursive: true });
  for (const format of FORMATS) cpSync(join(STORED, format), join(folder, format), { recursive: true });
  const at = (path: string) => join(folder, path);
  const read = (path: string) => readFileSync(at(path), 'utf8');
  return {
    foretell: foretellIn(folder),
    at,
    read,
    /** Replaces text that the file must contain. */
    edit(path: string, from: string | RegExp, to: string) {
      const edited = read(path).replace(from, to);
      if (edited === read(path)) throw new Error(`${path} does not contain ${from}`);
      writeFileSync(at(path), edited);
    },
  };
}
