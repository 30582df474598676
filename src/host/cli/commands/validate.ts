/** `foretell validate`: checks scenario files without running them. */

import type { ValidationResult } from '../../../analysis/results/command-results.js';
import { variations } from '../../../experiment/hunt/run.js';
import { planSweep } from '../../../experiment/search/sweep/plan.js';
import type { Problem } from '../../../language/problem.js';
import type { Ignored } from '../../../scenario/changes.js';
import type { Override } from '../../../scenario/settings.js';
import { openScenario, ScenarioError } from '../../files/scenario-file.js';
import { withFolders } from '../../files/scenario-folder.js';
import { printError, printJson, printText } from '../../files/terminal.js';
import { EXIT } from '../exit.js';
import { settingsOf } from '../settings.js';
import { mistakeOf } from '../user-errors.js';

/** Returns the exit code. */
export async function validate(
  files: readonly string[],
  { json, set }: { readonly json?: boolean; readonly set?: readonly string[] },
): Promise<number> {
  const settings = settingsOf(set);
  let code: number = EXIT.pass;
  for (const file of withFolders(files)) {
    const { problems, warnings, message } = await inspect(file, settings);
    const ok = problems.length === 0;
    if (!ok) code = EXIT.usage;
    const result: ValidationResult = {
      file,
      ok,
      problems: problems.map(asJson),
      warnings: warnings.map(asJson),
    };
    if (json) printJson(result);
    else if (ok) printText(`${file}: OK\n`);
    else printError(`${message}\n`);
  }
  return code;
}

/**
 * Loads the file with its models, and the variants that `sweep` and `hunt` would load before their first run. With
 * `stated` settings, it loads only the scenario that `run` would.
 */
async function inspect(file: string, stated: readonly Override[]) {
  try {
    const source = openScenario(file);
    const loaded = await source.load(stated);
    const warnings = (loaded.ignored ?? []).flatMap((each) => noEffect(file, each));
    if (stated.length > 0) return { problems: [], warnings, message: '' };
    if (loaded.sweep.length > 0) await planSweep(source, [], {});
    for (const settings of variations(loaded.hunting.vary, [])) await source.load(settings);
    return { problems: [], warnings, message: '' };
  } catch (error) {
    const message = mistakeOf(error, file);
    if (message === undefined) throw error;
    const problems = error instanceof ScenarioError ? error.problems : [ofWholeFile(file, message)];
    return { problems, warnings: [], message };
  }
}

const ofWholeFile = (file: string, received: string): Problem => ({
  file,
  line: 1,
  column: 1,
  path: '',
  expected: 'a scenario file whose models and data can be loaded',
  received,
  hint: undefined,
});

const noEffect = (file: string, { path, warning }: Ignored): Problem[] =>
  warning === undefined
    ? []
    : [{ ...ofWholeFile(file, warning), path, expected: 'a setting that has an effect' }];

/** Converts a problem to JSON. A problem in a swept value has no position in the file, so it gets line 1, column 1. */
const asJson = ({ file, setting, line, column, path, expected, received, hint }: Problem) => ({
  file,
  ...(setting === undefined ? { line, column } : { line: 1, column: 1 }),
  path,
  expected,
  received,
  hint: hint ?? null,
});
