/** Finds the past failures of a scenario, which are scenario files in a folder named `regressions`, and writes those that recur. */

import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import type { HuntResult } from '../../analysis/results/hunt.js';
import type { TestedRegression } from '../../experiment/hunt/regression.js';
import { quoted } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import type { LoadedScenario, ScenarioFile } from '../../scenario/source.js';
import { mayRead } from './confinement.js';
import { modelPathFrom } from './model-files.js';
import { openForHunt, readScenarioText } from './scenario-file.js';
import type { Contents } from './write/folder.js';

type Design = Pick<LoadedScenario, 'scenario' | 'models'>;

const FOLDER = 'regressions';
const RELATIVE_PATH = /(?<=[\s"'[,])\.{1,2}\/[^\s"',:}\]]+/g;

/**
 * Opens the past failures in the order of their names.
 *
 * @param folder by default, the folder `regressions` in the file's own folder or in its parent
 */
export function openRegressions(file: string, hunted: Design, folder: string | undefined): ScenarioFile[] {
  if (folder !== undefined && !existsSync(folder))
    throw new UsageError(`corpus ${folder}: there is no such folder`);
  const here = dirname(file);
  const corpus =
    folder ??
    [join(here, FOLDER), join(here, '..', FOLDER)].find((each) => mayRead(each) && existsSync(each));
  if (corpus === undefined) return [];
  const modules = [...hunted.models.keys(), ...hunted.scenario.plugins].filter((path) =>
    path.startsWith('.'),
  );
  // A hunt writes the paths of modules for its own folder, and they lead nowhere once the file has been moved.
  const repaired = (path: string) => {
    const target = resolve(corpus, path);
    const own = modules.find((each) => basename(each) === basename(path));
    return own === undefined || (mayRead(target) && existsSync(target))
      ? path
      : modelPathFrom(corpus, file, own);
  };
  return readdirSync(corpus)
    .filter((name) => /\.ya?ml$/.test(name))
    .toSorted()
    .map((name) => relative('', join(corpus, name)))
    .map((path) => openForHunt(path, readScenarioText(path).replace(RELATIVE_PATH, repaired)));
}

/** Whether a past failure uses only models of the hunted scenario. Their declared names do not depend on their files. */
export function isAbout(hunted: Design, past: Design): boolean {
  const namesOf = ({ scenario, models }: Design) =>
    new Set(scenario.nodes.map(({ model }) => models.get(model)!.name));
  return namesOf(past).isSubsetOf(namesOf(hunted));
}

/** Returns the files of the failing nearby cases for a folder, and the results with the commands that replay them. */
export function withRecurrences(
  tested: readonly TestedRegression[],
  folder: string,
): { readonly regressions: HuntResult['regressions']; readonly replays: Contents } {
  const replays: Contents = new Map();
  const regressions = tested.map(({ result, printRecurrence }) => {
    if (printRecurrence === undefined) return result;
    const name = `near-${basename(result.file)}`;
    replays.set(
      name,
      printRecurrence((model) => modelPathFrom(folder, result.file, model)),
    );
    const replay = `foretell replay ${quoted(relative('', join(folder, name)))}`;
    return { ...result, recurrence: { ...result.recurrence!, replay } };
  });
  return { regressions, replays };
}
