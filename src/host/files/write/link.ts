/** The link from a fixed name to the newest result beside it. */
import {
  existsSync,
  lstatSync,
  readFileSync,
  readlinkSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { checkWritable } from '../confinement.js';
import { temporaryIn, writing } from './file.js';

/** The name of a result's folder begins with a word, and has a digest. */
const RESULT_NAME = /^[a-z]+-[\w.-]*[0-9a-f]{8}[\w-]*$/;
const NAME_BYTES_MAX = 256;

/** Points `link` to the result `name` in the same folder. Returns false, and changes nothing, if `link` is the user's. */
export function pointTo(link: string, name: string): boolean {
  checkWritable(dirname(link));
  return writing(link, () => {
    if (!isOwnOrAbsent(link)) return false;
    const draft = temporaryIn(dirname(link));
    try {
      symlinkSync(name, draft, 'dir');
    } catch {
      writeFileSync(draft, `${name}\n`, { flag: 'wx' }); // a text file stands for the link where there are none
    }
    renameSync(draft, link);
    return true;
  });
}

function isOwnOrAbsent(link: string): boolean {
  const stat = lstatSync(link, { throwIfNoEntry: false });
  if (stat === undefined) return true;
  const text = stat.isFile() && stat.size <= NAME_BYTES_MAX ? readFileSync(link, 'utf8').trim() : '';
  const name = stat.isSymbolicLink() ? readlinkSync(link) : text;
  const target = join(dirname(link), name);
  return RESULT_NAME.test(name) && (!existsSync(target) || existsSync(join(target, 'result.json')));
}
