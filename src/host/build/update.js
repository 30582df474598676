/**
 * Bundles the command line, unless its sources are the same as last time. With `--page`, also builds the browser page.
 *
 * A new bundle removes the former page. `foretell open` then builds it when it is first needed.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { sourceFiles } from './sources.js';

const STAMP = 'dist/bundle.sha256';
const PAGE = 'dist/page.html';

/** npm lists the installed version of every package in the last of these files. */
const OTHER_INPUTS = [
  'package.json',
  'tsconfig.json',
  'scenarios/foretell.schema.json',
  'node_modules/.package-lock.json',
];

const hash = createHash('sha256');
for (const path of [...sourceFiles(), ...OTHER_INPUTS.filter(existsSync)])
  hash.update(`\0${path}\0`).update(readFileSync(path));
const stamp = hash.digest('hex');

if (![STAMP, 'dist/bundle/cli.js'].every(existsSync) || readFileSync(STAMP, 'utf8') !== stamp) {
  for (const outdated of [STAMP, PAGE]) rmSync(outdated, { force: true });
  await import('./bundle.js');
  writeFileSync(STAMP, stamp);
}
if (process.argv.includes('--page') && !existsSync(PAGE)) await import('../page/bundle.js');
