/**
 * `foretell compare`: runs two designs with the same seeds, and shows the difference of each metric with its interval.
 *
 * Takes two files, or one file with settings for the second design. See `compare/against.ts` for versions in git.
 */

import type { ScenarioPair } from '../../../experiment/search/compare.js';
import { labelsOf } from '../../../experiment/search/sweep.js';
import type { Override } from '../../../scenario/settings.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { openScenario } from '../../files/scenario-file.js';
import { type CompareOptions, compareDesigns } from '../compare/designs.js';
import { exitOf, UsageError } from '../exit.js';
import { scenarioNameOf } from '../results.js';
import { exitUnlessInterrupted, withRunner } from '../runner.js';
import { settingsOf } from '../settings.js';

/** Returns the exit code. */
export async function compare(paths: readonly string[], options: CompareOptions): Promise<number> {
  const { set = [], against } = options;
  if (against !== undefined)
    return (await import('../compare/against.js')).compareAgainst(against, paths, options);
  const [a = '', b] = paths;
  const settings = settingsOf(set);
  if (paths.length > 2 || (b === undefined && settings.length === 0))
    throw new UsageError(
      `compare takes two files, or one file and a change: compare ${a} --set nodes.db.count=5; to compare with a version in git, add --against main`,
    );
  const files: ScenarioPair<string> = [a, b ?? a];
  const sources = [openScenario(a), openScenario(files[1])] as const;
  const loaded = [await sources[0].load(), await sources[1].load(settings)] as const;
  const names = namesOf(files, loaded, settings);
  const designs = [
    { name: names[0], source: sources[0], loaded: loaded[0], settings: [], set: [] },
    { name: names[1], source: sources[1], loaded: loaded[1], settings, set },
  ] as const;
  const compared = await withRunner(options, (runner) =>
    compareDesigns(designs, { file: a }, options, runner),
  );
  if (compared === undefined) return exitUnlessInterrupted('inconclusive');
  const verdicts = [compared.result.a.verdict, compared.result.b.verdict];
  return compared.isCutShort ? exitUnlessInterrupted(...verdicts, 'inconclusive') : exitOf(verdicts);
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
