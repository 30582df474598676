/** `foretell open`: writes a web page for editing and running a scenario, and opens it in the browser. */
import { join } from 'node:path';
import { writeFile } from '../../files/read-write.js';
import { openScenario } from '../../files/scenario-file.js';
import { UsageError } from '../exit.js';
import { browse, pageOf, pageWith } from '../page.js';
import { homeOf } from '../results.js';

export async function open(
  file: string | undefined,
  options: { readonly out?: string; readonly set?: readonly string[]; readonly advice?: boolean },
): Promise<void> {
  const { out: to = join(homeOf('out', file ?? ''), 'page.html') } = options;
  if (!/\.html?$/i.test(to)) throw new UsageError(`--out ${to}: expected a file that ends in .html`);
  if (file === undefined && options.set !== undefined) throw new UsageError('--set needs a scenario file');
  writeFile(to, file === undefined ? await pageWith(options) : await pageOf(openScenario(file), options));
  process.stdout.write(`wrote ${to}\n`);
  if (options.out === undefined) await browse(to);
}
