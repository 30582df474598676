/** `foretell open`: writes a web page for editing and running a scenario, and opens it in the browser. */

import { join } from 'node:path';
import { openScenario } from '../../files/scenario-file.js';
import { printText } from '../../files/terminal.js';
import { writeFile } from '../../files/write/file.js';
import { UsageError } from '../exit.js';
import { browse, pageOf, pageWith } from '../page.js';
import { homeOf } from '../results.js';

/** The end of the page's security policy, and its title. */
const OWN_PAGE = /worker-src blob:">[\s\S]*<title>Foretell<\/title>/;

export async function open(
  file: string | undefined,
  options: {
    readonly out?: string;
    readonly set?: readonly string[];
    readonly advice?: boolean;
    readonly force?: boolean;
  },
): Promise<void> {
  const { out: to = join(homeOf('out', file ?? ''), 'page.html'), force = false } = options;
  if (!/\.html?$/i.test(to)) throw new UsageError(`--out ${to}: expected a file that ends in .html`);
  if (file === undefined && options.set !== undefined) throw new UsageError('--set needs a scenario file');
  const page = file === undefined ? await pageWith(options) : await pageOf(openScenario(file), options);
  writeFile(to, page, { own: OWN_PAGE, force });
  printText(`wrote ${to}\n`);
  if (options.out === undefined) await browse(to);
}
