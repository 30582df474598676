/**
 * Compiles each TypeScript module that has changed to `dist`, for tests and benchmarks. Types are not checked.
 *
 * The transformer is that of the bundle, so tests run the code that is shipped.
 */
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { transformSync } from 'rolldown/utils';
import { sourceFiles } from './sources.js';

/** Unlike the time of modification, this time also advances when an older file is moved into place. */
const changedAtMs = (path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0;

const configuredAtMs = Math.max(...['tsconfig.json', 'package.json'].map(changedAtMs));
const tsconfig = { compilerOptions: JSON.parse(readFileSync('tsconfig.json', 'utf8')).compilerOptions };

for (const source of sourceFiles().filter((path) => /(?<!\.d)\.ts$/.test(path))) {
  const output = `dist/${source.replace(/ts$/, 'js')}`;
  if (changedAtMs(output) > Math.max(changedAtMs(source), configuredAtMs)) continue;
  const { code, errors } = transformSync(source, readFileSync(source, 'utf8'), { tsconfig });
  if (errors.length > 0) {
    for (const { message } of errors) console.error(message);
    process.exitCode = 1;
    continue;
  }
  mkdirSync(dirname(output), { recursive: true });
  writeFileSync(output, code);
}
