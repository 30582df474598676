/**
 * Runs regression cases before a hunt generates new cases.
 *
 * A regression case is an ordinary scenario file in a folder named `regressions`. It records a seed that once failed.
 *
 * A case that another version recorded may no longer reach its failure, and the result says so. Unlike a replay, it can
 * pass: the verdict of a hunt rests on new cases, and otherwise each upgrade would make every fixed bug inconclusive.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import type { HuntResult } from '../../../analysis/results/hunt.js';
import { recordingOf } from '../../../experiment/hunt/minimal.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { runScenario } from '../../../experiment/run-scenario.js';
import type { LoadedScenario } from '../../../scenario/source.js';
import { mayRead } from '../../files/confinement.js';
import { openForHunt } from '../../files/scenario-file.js';
import { UsageError } from '../exit.js';

const FOLDER = 'regressions';

/** The folder `regressions` in the file's own folder or in its parent, if it exists. */
function corpusOf(file: string): string | undefined {
  const here = dirname(file);
  return [join(here, FOLDER), join(here, '..', FOLDER)].find((each) => mayRead(each) && existsSync(each));
}

/**
 * Runs past failures in the order of their file names.
 * @param folder if given, all its files run. Otherwise `corpusOf` finds the folder, and only files that use the
 *   scenario's models run.
 */
export async function replayCorpus(
  file: string,
  loaded: LoadedScenario,
  folder: string | undefined,
  runner: Runner,
): Promise<HuntResult['regressions']> {
  if (folder !== undefined && !existsSync(folder))
    throw new UsageError(`--corpus ${folder}: there is no such folder`);
  const corpus = folder ?? corpusOf(file);
  if (corpus === undefined) return [];
  const known = new Set(namesOf(loaded));
  const regressions: HuntResult['regressions'][number][] = [];
  for (const name of readdirSync(corpus).toSorted()) {
    if (!/\.ya?ml$/.test(name)) continue;
    const source = openForHunt(relative('', join(corpus, name)));
    const past = await source.load();
    if (folder === undefined && !namesOf(past).every((model) => known.has(model))) continue;
    const ran = await runScenario(source, past, {}, runner);
    if (ran === undefined) break;
    const { verdict, reasons } = ran.result;
    const { otherVersion: recordedBy } = recordingOf(source, runner.version);
    regressions.push({ file: source.file, verdict, reasons, ...(recordedBy && { recordedBy }) });
  }
  return regressions;
}

/** Returns the declared names of a scenario's models, which do not depend on where the model files are. */
const namesOf = ({ scenario, models }: LoadedScenario): readonly string[] =>
  scenario.nodes.map(({ model }) => models.get(model)!.name);
