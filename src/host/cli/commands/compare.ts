/**
 * `foretell compare`: runs two designs with the same seeds, and shows the difference of each metric with its interval.
 *
 * Takes two files, or one file with settings for the second design.
 */

import { mainRow } from '../../../../reports/charts/comparison-text.js';
import { comparisonSummary } from '../../../../reports/pages/comparison-page.js';
import { comparisonCsv } from '../../../../reports/pages/csv.js';
import type { Assumption } from '../../../analysis/results/assumption.js';
import type { ComparisonResult } from '../../../analysis/results/sweep.js';
import { differenceAtEnd } from '../../../experiment/search/compare/measured-inputs.js';
import { compareScenarios } from '../../../experiment/search/compare/run.js';
import type { ScenarioPair } from '../../../experiment/search/compare.js';
import { labelsOf } from '../../../experiment/search/sweep.js';
import { budgetOf, withBudget } from '../../../experiment/verdict/budget.js';
import type { SeedOptions } from '../../../experiment/verdict/until-ci.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import { withCommonTimeouts } from '../../../scenario/defaults/apply.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { openScenario } from '../../files/scenario-file.js';
import { exitOf, UsageError } from '../exit.js';
import { createOutput, type Version } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { homeOf, type OutputOptions, originOf, scenarioNameOf, withReport } from '../results.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from '../runner.js';
import { settingsOf } from '../settings.js';

export interface CompareOptions extends SeedOptions, OutputOptions, RunnerOptions {
  /** Settings of the second design. */
  readonly set?: readonly string[];
  readonly sensitivity?: boolean;
}

/** Returns the exit code. */
export async function compare(a: string, b: string | undefined, options: CompareOptions): Promise<number> {
  const { set = [], out } = options;
  const settings = settingsOf(set);
  if (b === undefined && settings.length === 0)
    throw new UsageError(
      `compare takes two files, or one file and a change: compare ${a} --set nodes.db.count=5`,
    );
  const files: ScenarioPair<string> = [a, b ?? a];
  const designs = [
    { source: openScenario(a), settings: [] },
    { source: openScenario(files[1]), settings },
  ] as const;
  const loaded = comparable(await designs[0].source.load(), await designs[1].source.load(settings));
  using folders = openResultFolders(
    homeOf(out, a),
    designs.map(({ source }) => source),
    options,
  );
  const [first, second] = namesOf(files, loaded, settings);
  const sides = [
    { name: first, file: files[0], settings: [], loaded: loaded[0] },
    { name: second, file: files[1], settings: set, loaded: loaded[1] },
  ] as const;
  const output = createOutput(options);
  const versionOf = (result: ComparisonResult): Version<ComparisonResult> => ({
    result,
    place: folders.of(`compare-runs-${result.seeds.length}`, result.a.digest, result.b.digest),
    text: comparisonSummary,
    contents: () =>
      withReport(new Map([['rows.csv', comparisonCsv(result.rows)]]), options, (of) =>
        of.renderComparison(result, {
          ...options,
          assumptions: assumptionsOfBoth(loaded),
          origin: originOf(designs.map(({ source }) => source)),
        }),
      ),
  });
  let interrupted = false;
  const result = await withRunner(options, async (host) => {
    const runner = withBudget(host, budgetOf(loaded[0].scenario));
    const found = await compareScenarios(sides, options, runner);
    if (found === undefined) return undefined;
    const wasStopped = runner.stopped;
    const compared = { ...found, ...(await differenceAtEnd(sides, found, mainRow(found), runner)) };
    interrupted = runner.stopped && !wasStopped;
    if (!options.sensitivity) return compared;
    await output.write(versionOf(compared));
    const { sensitivityOfComparison } = await import('../../../experiment/search/sensitivity/compare.js');
    const sensitivity = await sensitivityOfComparison(designs, compared, runner);
    interrupted = runner.stopped;
    return { ...compared, sensitivity, rerun: `${compared.rerun} --sensitivity` };
  });
  if (result === undefined) return exitUnlessInterrupted('inconclusive');
  await output.finish(versionOf(result));
  return result.interrupted === undefined && !interrupted
    ? exitOf([result.a.verdict, result.b.verdict])
    : exitUnlessInterrupted(result.a.verdict, result.b.verdict, 'inconclusive');
}

/** The assumptions of both designs. An assumption that applies to only one design is marked with its letter. */
function assumptionsOfBoth(loaded: ScenarioPair<LoadedScenario>): Assumption[] {
  const a = assumptionsOf(loaded[0]);
  const b = assumptionsOf(loaded[1]);
  const isIn = (all: readonly Assumption[], { topic, lines }: Assumption) =>
    all.some((each) => each.topic === topic && each.lines.join('\n') === lines.join('\n'));
  const own = (letter: string, all: readonly Assumption[], others: readonly Assumption[]) =>
    all.filter((each) => !isIn(others, each)).map((each) => ({ ...each, scope: letter }));
  return [...own('A', a, b), ...own('B', b, a), ...a.filter((each) => isIn(b, each))];
}

/**
 * Names the two designs by their settings if they share a file. Otherwise uses the scenario names or, if those are
 * equal, the file names.
 */
function namesOf(
  files: ScenarioPair<string>,
  loaded: ScenarioPair<LoadedScenario>,
  settings: readonly Override[],
): ScenarioPair<string> {
  const labels = labelsOf(settings.map(({ path }) => path));
  const set = settings.map(({ value }, i) => `${labels[i]} ${value}`).join(', ');
  if (files[0] === files[1]) return ['baseline', set];
  const [a, b] = loaded.map(({ scenario }) => scenario.name) as [string, string];
  const names: ScenarioPair<string> = a === b ? [scenarioNameOf(files[0]), scenarioNameOf(files[1])] : [a, b];
  return [names[0], set === '' ? names[1] : `${names[1]}, ${set}`];
}

function comparable(a: LoadedScenario, b: LoadedScenario): ScenarioPair<LoadedScenario> {
  const [first, second] = withCommonTimeouts(a.scenario, b.scenario);
  return [
    { ...a, scenario: first },
    { ...b, scenario: second },
  ];
}
