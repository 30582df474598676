/** `foretell run`: runs scenario files, and shows verdicts, metrics and reports. */

import { isViolation } from '../../../../reports/charts/expectation.js';
import { suiteOfRun } from '../../../../reports/pages/ci/run-suite.js';
import { summary, verdictSummary } from '../../../../reports/pages/run-page.js';
import { isOfSafety } from '../../../analysis/results/reason-kinds.js';
import type { ReportData, Result } from '../../../analysis/results/result.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { type Concluded, runScenario, type ScenarioRequest } from '../../../experiment/run-scenario.js';
import { codeOf } from '../../../scenario/source.js';
import { openScenario } from '../../files/scenario-file.js';
import { withFolders } from '../../files/scenario-folder.js';
import { type CiOptions, sourceOf, timedSince } from '../ci.js';
import { eachFile } from '../each-file.js';
import { UsageError } from '../exit.js';
import { createOutput, type Version } from '../output.js';
import { browse, pageOf, wayToPage } from '../page.js';
import { openResultFolders, type Place, type ResultFolders } from '../result-folders.js';
import { contentsOf, homeOf, type OutputOptions, originOf, slug } from '../results.js';
import { markVerdictFinal, type RunnerOptions } from '../runner.js';
import { settingsOf } from '../settings.js';

export interface RunOptions extends Omit<ScenarioRequest, 'report'>, OutputOptions, RunnerOptions {
  readonly set?: readonly string[];
  readonly spans?: boolean;
  readonly open?: boolean;
}

export interface RunCommandOptions extends RunOptions, CiOptions {}

/** Returns the exit code. */
export function run(paths: readonly string[], options: RunCommandOptions): Promise<number> {
  const files = withFolders(paths, options.out);
  return eachFile(files, options, async (file, runner, first) => {
    // A search must not use up the time that later files need for their verdicts.
    const advice = options.advice === true && (options.for === undefined || file === files.at(-1));
    const began = performance.now();
    const data = await runFile(file, { ...options, advice }, runner, first);
    if (data === undefined) return undefined;
    return { verdict: data.result.verdict, suite: timedSince(began, suiteOfRun(file, data, sourceOf(file))) };
  });
}

const placeOf = (folders: ResultFolders, { seeds, digest }: Result): Place =>
  folders.of(`seed-${slug(seeds[0]!)}-runs-${seeds.length}`, digest);

/** Runs one scenario file. Returns `undefined` if it was interrupted too early for any result. */
export async function runFile(
  file: string,
  options: RunOptions,
  runner: Runner,
  first = true,
): Promise<ReportData | undefined> {
  const source = openScenario(file);
  const settings = settingsOf(options.set);
  const loaded = await source.load(settings);
  using folders = openResultFolders(homeOf(options.out, file), [source], options);
  if (options.spans && loaded.scenario.clients.length === 0)
    throw new UsageError(`${file}: --spans traces client operations, but the scenario has no clients`);
  for (const { name, history } of options.history ? loaded.scenario.clients : [])
    if (!history)
      runner.report(`${file}: --history omits the client group ${name}, because it has history: false`);
  const page = options.open ? await pageOf(source, options) : undefined;
  const follow = options.spans ? 'spans' : options.report ? 'system' : undefined;
  const output = createOutput(options, first);
  const versionOf = (ran: Concluded): Version<Result> => ({
    result: ran.result,
    place: placeOf(folders, ran.result),
    text: (result, terminal) => summary({ ...ran.report, result }, terminal),
    async contents() {
      const contents = await contentsOf({ ...loaded, scenario: ran.scenario }, ran, {
        ...options,
        origin: originOf([source], options.set),
        more: wayToPage(file, loaded, options),
      });
      return page === undefined ? contents : contents.set('page.html', page);
    },
  });
  const listeners: ScenarioRequest = {
    async onDecision(result) {
      // The user's own code has yet to show that it repeats its runs, and only the repeated run names a violation.
      if (codeOf(loaded.modelFiles).length === 0 && !result.reasons.some(isOfSafety))
        output.show({ result, place: placeOf(folders, result), text: verdictSummary }, 'verdict');
    },
    // The steps that lead to a violation depend on which faults cause it.
    onFailure: (ran) => output.show(versionOf(ran), isViolation(ran.report) ? 'verdict' : 'answer'),
    onStudy(ran, study) {
      if (study === 'remedies') markVerdictFinal();
      return output.write(versionOf(ran));
    },
    onRemedy: (ran) => output.show(versionOf(ran)),
  };
  const ran = await runScenario(source, loaded, { ...options, settings, follow, ...listeners }, runner);
  if (ran === undefined) return undefined;
  const result = await output.finish(versionOf(ran));
  if (options.open && first && process.stdout.isTTY) await browse(result.files.report ?? result.files.page!);
  return { ...ran.report, result };
}
