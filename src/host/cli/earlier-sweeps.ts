/** Says why `sweep --resume` has nothing to continue from. Each version, scenario and set of options has a folder of its own. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { BYTES_MAX, readText } from '../files/read.js';
import { version } from '../files/version.js';

/** @param own the file of this sweep's points, which has none */
export function whyNotResumed(own: string): string {
  const home = dirname(dirname(own));
  const [newest] = readdirSync(home, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => join(home, name, basename(own)))
    .filter((path) => path !== own && existsSync(path) && statSync(path).size > 0)
    .sort((a, b) => statSync(b).mtimeMs - statSync(a).mtimeMs);
  if (newest === undefined) return `there are no saved points in ${home}, so all points run`;
  const writer = writerOf(dirname(newest));
  if (writer !== undefined && writer !== version())
    return `${newest} was written by Foretell ${writer}, not ${version()}. A seed may give another run now, so all points run again. That file is kept`;
  const other = writer === undefined ? 'another version of Foretell, another scenario' : 'another scenario';
  return `${newest} belongs to ${other} or other options, so all points run. That file is kept`;
}

/** The version that wrote a sweep. It is unknown if the sweep was killed before it had a result. */
function writerOf(folder: string): string | undefined {
  try {
    return JSON.parse(readText(join(folder, 'result.json'), BYTES_MAX.result)).version;
  } catch {
    return undefined;
  }
}
