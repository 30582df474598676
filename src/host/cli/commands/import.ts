/** `foretell import`: writes a scenario from traces, load tests and manifests. */

import { basename } from 'node:path';
import { builtinModels } from '../../../../models/index.js';
import { formatCount, formatDuration } from '../../../analysis/format.js';
import { importRun } from '../../../experiment/import-run.js';
import type { Comparison } from '../../../import/found.js';
import { draftOf, type ImportOptions } from '../../../import/import.js';
import { listed } from '../../../kernel/text.js';
import { formatProblems } from '../../../scenario/format-problems.js';
import { parseScenario } from '../../builtin.js';
import { readMeasurements } from '../../files/measurements.js';
import { pasteable } from '../../files/pasteable.js';
import { printError, printText } from '../../files/terminal.js';
import { checkReplaceable, writeFile } from '../../files/write/file.js';
import { UsageError } from '../exit.js';

type Options = Omit<ImportOptions, 'name' | 'simulate'> & { readonly out: string; readonly force?: boolean };

/** The maximum number of guesses and of capacities to print. */
const LISTED_MAX = 12;

export async function importFiles(
  paths: readonly string[],
  { out: file, force = false, ...options }: Options,
): Promise<void> {
  if (!/\.ya?ml$/.test(file)) throw new UsageError(`${file}: the name of a scenario file must end in .yaml`);
  checkReplaceable(file, { force });
  const found = await readMeasurements(paths);
  const problems = Array.from(
    Map.groupBy(found.problems, ({ reason }) => reason),
    ([reason, same]) =>
      `${listed(
        same.map(({ file, line }) => (line ? `${file}:${line}` : file)),
        5,
      )}: ${reason}`,
  );
  printError(linesOf(problems, '', Infinity));
  const models = new Map(builtinModels.map((model) => [model.name, model]));
  const parse = (text: string) => parseScenario(text, { file, models, readFile: () => undefined });
  const simulate = (text: string) => {
    const read = parse(text);
    return read.ok ? importRun(read.scenario, models) : undefined;
  };
  const draft = draftOf(found, { ...options, simulate, name: basename(file).replace(/\.ya?ml$/, '') });
  const groups = draft.keys(['nodes']);
  if (groups.length === 0) {
    printError(linesOf(found.warnings, '', Infinity));
    throw new UsageError(`no usable trace, load test or Deployment was found in ${listed(paths, 3)}`);
  }
  const text = draft.text();
  const read = parse(text);
  if (!read.ok)
    throw new UsageError(
      `${file} was not written, because the scenario would be invalid:\n${formatProblems(read.problems, text)}`,
    );
  writeFile(file, text, { force });
  const width = Math.max(...Array.from(draft.unknown.values(), ({ option }) => option.length));
  const unknown = Array.from(
    draft.unknown.values(),
    ({ option, what }) => `${option.padEnd(width)}  ${what}`,
  );
  const report = [
    `Wrote ${file} with ${formatCount(groups.length, 'node group')}: ${listed(groups, 6)}.\n`,
    linesOf(found.account, '', Infinity),
    linesOf(found.warnings, 'Warning: ', Infinity),
    comparisonText(found.comparisons),
    found.agreeing.length === 0
      ? ''
      : `\nNo significant difference was found in the ${listed(found.agreeing, Infinity, 'or')}.\n`,
    draft.guesses.size === 0
      ? ''
      : '\nThese values are guesses. Later answers say so until you replace them:\n',
    linesOf(
      Array.from(
        Map.groupBy([...draft.guesses], ([, { reason }]) => reason),
        ([reason, same]) =>
          `${listed(
            same.map(([setting]) => setting),
            2,
          )}: ${reason}`,
      ),
      '  ',
    ),
    unknown.length === 0
      ? ''
      : '\nThe files do not hold these capacities, so they are unlimited. To set one, import again with:\n',
    linesOf(unknown, '  '),
    `\nNext: foretell run ${file}\n`,
  ];
  printText(pasteable(report.join('')));
}

function comparisonText(comparisons: readonly Comparison[]): string {
  if (comparisons.length === 0) return '';
  const rows = [
    ['Mean latency', 'Samples', 'Measured', 'Simulated'],
    ...comparisons.map(({ name, samples, measured, simulated }) => [
      name,
      formatCount(samples),
      formatDuration(measured),
      simulated === undefined ? 'none' : formatDuration(simulated),
    ]),
  ];
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]!.length));
  const lines = rows.map(
    ([name, ...numbers]) =>
      name!.padEnd(widthOf(0)) +
      numbers.map((each, i) => each.padStart(Math.max(11, widthOf(i + 1) + 2))).join(''),
  );
  return `\n${linesOf(lines, '  ', Infinity)}`;
}

const linesOf = (items: readonly string[], prefix: string, max = LISTED_MAX): string =>
  [...items.slice(0, max), ...(items.length > max ? [`and ${items.length - max} more`] : [])]
    .map((item) => `${prefix}${item}\n`)
    .join('');
