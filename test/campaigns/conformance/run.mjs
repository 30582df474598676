/**
 * Checks the test cases of other projects in place. `test/README.md` describes them.
 *
 *     npm run campaign -- conformance FOLDER...
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { BUILD, runByName, USAGE_ERROR } from '../../support/by-name.mjs';
import { CHECKOUTS, SOURCES, sourcesIn } from './sources.mjs';

const HERE = 'test/campaigns/conformance';

function refuse(message) {
  console.error(message);
  process.exit(USAGE_ERROR);
}

const given = process.argv.slice(2);
if (given.length === 0) refuse('expected at least one folder: npm run campaign -- conformance FOLDER...');

const folders = {};
for (const path of given) {
  // npm changes to the root of the package, and keeps the user's directory in INIT_CWD.
  const folder = resolve(process.env.INIT_CWD ?? '.', path);
  if (!existsSync(folder)) refuse(`${folder} does not exist`);
  const found = sourcesIn(folder);
  if (found.length === 0) {
    const known = Object.entries(SOURCES).map(([name, sign]) => `\n  ${sign} (${name})`);
    refuse(`${folder} holds no known cases; expected one of these paths in it:${known.join('')}`);
  }
  for (const name of found) {
    if (name in folders)
      refuse(`both ${folders[name]} and ${folder} hold the cases of ${name}; name only one`);
    folders[name] = folder;
  }
  console.log(`${path}: ${found.join(', ')}`);
}

process.env.CONFORMANCE_FOLDERS = JSON.stringify(folders);
const names = Object.keys(folders);
// Only the checkouts need a build, because their histories are given to the command line.
const build = names.some((name) => name in CHECKOUTS) ? [BUILD] : [];
const conformance = [...build, `vitest run --config ${HERE}/vitest.config.ts`];
process.exitCode = runByName(
  { conformance },
  'conformance',
  names.map((name) => `${HERE}/${name}.cases.ts`),
);
