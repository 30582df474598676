/** Runs two loaded designs with the same seeds, and prints and writes the result. */

import { mainRow } from '../../../../reports/charts/comparison-text.js';
import { comparisonSummary } from '../../../../reports/pages/comparison-page.js';
import { comparisonCsv } from '../../../../reports/pages/csv.js';
import type { Assumption } from '../../../analysis/results/assumption.js';
import type { ComparisonResult } from '../../../analysis/results/sweep.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { differenceAtEnd } from '../../../experiment/search/compare/measured-inputs.js';
import { compareScenarios } from '../../../experiment/search/compare/run.js';
import type { ScenarioPair } from '../../../experiment/search/compare.js';
import { budgetOf, withBudget } from '../../../experiment/verdict/budget.js';
import type { SeedOptions } from '../../../experiment/verdict/until-ci.js';
import { assumptionsOf } from '../../../scenario/assumptions.js';
import { withCommonTimeouts } from '../../../scenario/defaults/apply.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario, ScenarioFile } from '../../../scenario/source.js';
import { createOutput, type Version } from '../output.js';
import { openResultFolders } from '../result-folders.js';
import { homeOf, type OutputOptions, originOf, withReport } from '../results.js';
import type { RunnerOptions } from '../runner.js';

export interface CompareOptions extends SeedOptions, OutputOptions, RunnerOptions {
  /** Settings of the second design, or of both with `against`. */
  readonly set?: readonly string[];
  readonly sensitivity?: boolean;
  /** The git ref whose versions of the scenarios are the first designs. */
  readonly against?: string;
}

export interface ComparedDesign {
  readonly name: string;
  readonly source: ScenarioFile;
  readonly loaded: LoadedScenario;
  readonly settings: readonly Override[];
  /** The settings as they were written. */
  readonly set: readonly string[];
}

export interface Comparing {
  /** The file after which the folder of the result is named. */
  readonly file: string;
  rerunOf?(result: ComparisonResult): string;
}

/** Returns `undefined` if there is no result yet when the command is stopped. `isCutShort` is set for a later stop. */
export async function compareDesigns(
  designs: ScenarioPair<ComparedDesign>,
  { file, rerunOf }: Comparing,
  options: CompareOptions,
  host: Runner,
): Promise<{ readonly result: ComparisonResult; readonly isCutShort: boolean } | undefined> {
  const loaded = comparable(designs[0].loaded, designs[1].loaded);
  const sources = designs.map(({ source }) => source);
  using folders = openResultFolders(homeOf(options.out, file), sources, options);
  const sideAt = (i: 0 | 1) => {
    const { name, source, set } = designs[i];
    return { name, file: source.file, settings: set, loaded: loaded[i] };
  };
  const sides = [sideAt(0), sideAt(1)] as const;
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
          origin: originOf(sources),
        }),
      ),
  });
  const runner = withBudget(host, budgetOf(loaded[0].scenario));
  const found = await compareScenarios(sides, options, runner);
  if (found === undefined) return undefined;
  const wasStopped = runner.stopped;
  const atEnd = await differenceAtEnd(sides, found, mainRow(found), runner);
  let result: ComparisonResult = { ...found, ...atEnd, rerun: rerunOf?.(found) ?? found.rerun };
  let isCutShort = runner.stopped && !wasStopped;
  if (options.sensitivity) {
    await output.write(versionOf(result));
    const { sensitivityOfComparison } = await import('../../../experiment/search/sensitivity/compare.js');
    const sensitivity = await sensitivityOfComparison(designs, result, runner);
    isCutShort = runner.stopped;
    result = { ...result, sensitivity, rerun: `${result.rerun} --sensitivity` };
  }
  await output.finish(versionOf(result));
  return { result, isCutShort: isCutShort || result.interrupted !== undefined };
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

function comparable(a: LoadedScenario, b: LoadedScenario): ScenarioPair<LoadedScenario> {
  const [first, second] = withCommonTimeouts(a.scenario, b.scenario);
  return [
    { ...a, scenario: first },
    { ...b, scenario: second },
  ];
}
