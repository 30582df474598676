/** The files of the repository, found without Git. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export const ROOT = new URL('../..', import.meta.url).pathname;

/** The names that `.gitignore` excludes. */
const IGNORED = /^(\.git|node_modules|dist|out)$|\.(log|tgz|test-only\.ts)$/;

/** Paths relative to the root. */
export const filesIn = (folder = ''): readonly string[] =>
  readdirSync(join(ROOT, folder), { withFileTypes: true })
    .filter(({ name }) => !IGNORED.test(name))
    .flatMap((entry) => (entry.isDirectory() ? filesIn(join(folder, entry.name)) : join(folder, entry.name)));
