/** A temporary folder for one test. */
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { onTestFinished } from 'vitest';

export function scratch(files: Record<string, string> = {}) {
  const root = mkdtempSync(join(tmpdir(), 'foretell-write-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const at = (path: string) => join(root, path);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(at(path)), { recursive: true });
    writeFileSync(at(path), text);
  };
  for (const [path, text] of Object.entries(files)) write(path, text);
  const read = (path: string) => readFileSync(at(path), 'utf8');
  /** The text of every regular file except the lists of checksums, by path. */
  const all = () =>
    Object.fromEntries(
      readdirSync(root, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && entry.name !== '.foretell.sha256')
        .map(({ parentPath, name }) => relative(root, join(parentPath, name)))
        .map((path) => [path, read(path)]),
    );
  return { root, at, write, read, all };
}

/** A content whose writing fails after its first block. */
export function* failing() {
  yield 'x'.repeat(2 ** 17);
  throw new Error('the content has failed');
}
