/** `foretell cache`: miss-ratio curves of eviction policies over a trace. */

import { basename, join } from 'node:path';
import { cacheSummary } from '../../../../reports/pages/cache-page.js';
import { cacheCsv } from '../../../../reports/pages/csv.js';
import { quoted } from '../../../kernel/text.js';
import { printError } from '../../files/terminal.js';
import { readOptions } from '../cache/options.js';
import { replay } from '../cache/replay.js';
import { resultOf } from '../cache/result.js';
import { sourceOf } from '../cache/source.js';
import { EXIT, UsageError } from '../exit.js';
import { createOutput } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { slug, withReport } from '../results.js';

/** Runs the command and returns the exit code. `args` holds all arguments after `foretell cache`. */
export async function cache(args: readonly string[]): Promise<number> {
  const options = readOptions(args);
  const source = await sourceOf(options);
  const name =
    source.keys?.kind ??
    (options.trace === '-' ? 'stdin' : basename(options.trace).replace(/(?<=.)\..*/, ''));
  const { report, png } = options;
  using folders = openResultFolders(join(options.out, slug(name)), [], { report, png });
  const replayed = await replay(source, options);
  if (
    replayed === undefined ||
    (replayed.stopped?.reason === 'interrupted' && replayed.curves.requests === 0)
  ) {
    printError('foretell: interrupted before any request was counted\n');
    return EXIT.interrupted;
  }
  const rerun = `foretell cache ${args.map((arg) => (/^-[\w-]*$/.test(arg) ? arg : quoted(arg))).join(' ')}`;
  const result = resultOf(replayed, source, options, rerun);
  await createOutput(options).finish({
    result,
    place: folders.of('cache', result.trace, result.rows),
    text: cacheSummary,
    contents: () =>
      withReport(new Map([['rows.csv', cacheCsv(result.rows)]]), options, (of) =>
        of.renderCache(result, options),
      ),
  });
  if (result.stopped === null) return EXIT.pass;
  if (result.stopped.reason === 'interrupted') return EXIT.interrupted;
  throw new UsageError(result.stopped.message);
}
