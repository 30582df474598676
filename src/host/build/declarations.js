/**
 * Limits the compiled modules in the package to the type declarations that its entry points import.
 *
 * The code itself is in the bundle. Each folder with such declarations gets an `.npmignore` that excludes its other
 * contents. The other declarations cannot be deleted, because an incremental build would not write them again.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { posix } from 'node:path';

const RELATIVE_IMPORT = /(?:from |import[ (])['"](\.[^'"]+)\.js['"]/g;

const { exports } = JSON.parse(readFileSync('package.json', 'utf8'));
const families = readdirSync('models');
const entries = Object.values(exports).flatMap(({ types }) =>
  families.map((family) => posix.normalize(types.replace('*', family))),
);

const reachable = new Set(entries.filter(existsSync));
for (const file of reachable)
  for (const [, name] of readFileSync(file, 'utf8').matchAll(RELATIVE_IMPORT)) {
    const imported = posix.join(posix.dirname(file), `${name}.d.ts`);
    // A comment may show the import of a file that does not exist.
    if (existsSync(imported)) reachable.add(imported);
  }

/** The rules for each folder below `dist`. */
const rules = new Map();
for (const file of reachable)
  for (let path = file; posix.dirname(path) !== 'dist'; path = posix.dirname(path)) {
    const folder = posix.dirname(path);
    rules.set(folder, (rules.get(folder) ?? new Set(['/*'])).add(`!/${posix.basename(path)}`));
  }
for (const [folder, lines] of rules) writeFileSync(`${folder}/.npmignore`, `${[...lines].join('\n')}\n`);
