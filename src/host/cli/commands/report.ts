/** `foretell report`: writes the design document of a scenario file, or joins the results of several commands. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { type DocumentPart, versionWarnings, writeDocument } from '../../../../reports/pages/document.js';
import { blocksOf } from '../../../../reports/pages/page.js';
import { PART_FILE, partIn } from '../../../../reports/pages/saved-part.js';
import { formatCount } from '../../../analysis/format.js';
import { ifMistake } from '../../../scenario/source.js';
import { BYTES_MAX, readText } from '../../files/read.js';
import { openScenario } from '../../files/scenario-file.js';
import { printText } from '../../files/terminal.js';
import type { DesignOptions } from '../document.js';
import { EXIT, UsageError } from '../exit.js';
import { takeDocumentFolder } from '../result-folders.js';
import { RESULT_FILE, versionOf } from '../results.js';

/** Returns the exit code, which does not depend on the verdicts of the results. */
export async function report(paths: readonly string[], options: DesignOptions): Promise<number> {
  const { out, title } = options;
  if (existsSync(join(out, PART_FILE)))
    throw new UsageError(
      `--out ${out} is the folder of a result, whose report would be overwritten. Choose another folder`,
    );
  if (paths.some((path) => /\.ya?ml$/.test(path))) {
    if (paths.length > 1)
      throw new UsageError('report takes either one scenario file, or the folders of results');
    return (await import('../design.js')).reportDesign(paths[0]!, options);
  }
  const unused = (['set', 'seed', 'runs', 'json', 'png'] as const).find((name) => options[name]);
  if (unused !== undefined) throw new UsageError(`--${unused} applies only to the report of a scenario file`);
  const parts = paths.flatMap(partsAt);
  const warnings = versionWarnings(parts, currentDigestOf);
  using folder = takeDocumentFolder(options);
  folder.replace(writeDocument(title ?? parts[0]!.title, parts, currentDigestOf));
  const lines = [
    `Joined ${formatCount(parts.length, 'result')}.`,
    ...warnings.map((text) => `Warning: ${text}`),
    `Markdown: ${join(out, 'report.md')}`,
    `HTML: ${join(out, 'report.html')}`,
  ];
  printText(`${lines.join('\n')}\n`);
  return EXIT.pass;
}

/** The result in a folder, or all results of a scenario in the order in which they were made. */
function partsAt(path: string): DocumentPart[] {
  if (!existsSync(path)) throw new UsageError(`${path}: no such file or folder`);
  const folder = statSync(path).isDirectory() ? path : dirname(path);
  if (existsSync(join(folder, PART_FILE))) return [read(folder)];
  const inside = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => folder === path && entry.isDirectory())
    .map(({ name }) => join(folder, name));
  const fileOf = (each: string) => [PART_FILE, RESULT_FILE].map((name) => join(each, name)).find(existsSync);
  const madeAt = (each: string) => statSync(fileOf(each)!).mtimeMs;
  const results = inside.filter(fileOf).sort((a, b) => madeAt(a) - madeAt(b));
  if (!results.some(hasReport))
    throw new UsageError(
      `${path}: expected the folder of a result with a report, such as out/NAME/latest, or out/NAME for all results of a scenario. A result of --no-report cannot be used`,
    );
  checkOmitted(results);
  const parts = results.filter(hasReport).map(read);
  // The latest result of a command takes the place of its earlier ones.
  return [...new Map(parts.map((part) => [blocksOf(part.blocks, 'basis')[0]?.rerun, part])).values()];
}

const hasReport = (folder: string): boolean => existsSync(join(folder, PART_FILE));

/** A document must not pass by omitting a result without a report, unless the same command has made a report since. */
function checkOmitted(results: readonly string[]): void {
  const commandOf = (folder: string) => basename(folder).split('-')[0];
  for (const [i, folder] of results.entries()) {
    if (results.slice(i).some((each) => hasReport(each) && commandOf(each) === commandOf(folder))) continue;
    const [, verdict] =
      /^ "verdict": "(fail|inconclusive)"/m.exec(readText(join(folder, RESULT_FILE), BYTES_MAX.result)) ?? [];
    if (verdict !== undefined)
      throw new UsageError(
        `${folder}: this result is ${verdict.toUpperCase()}, and has no report, so the document would omit it. Run its command again without --no-report, or name the folders of the results to join`,
      );
  }
}

function read(folder: string): DocumentPart {
  const textOf = (path: string) => readText(join(folder, path), BYTES_MAX.result);
  const part = partIn(textOf, (path) => existsSync(join(folder, path)));
  if (part === undefined)
    throw new UsageError(
      `${join(folder, PART_FILE)} was changed, or has another format. Run its command again`,
    );
  return part;
}

function currentDigestOf(file: string): string | undefined {
  try {
    return versionOf(openScenario(file)).digest;
  } catch (error) {
    return ifMistake(undefined)(error);
  }
}
