/** Shrinks the failures of a hunt, and writes each minimal case as a scenario file with its report. */

import { join, relative } from 'node:path';
import type { Minimal } from '../../../analysis/results/hunt.js';
import type { NotRepeated } from '../../../analysis/results/uncontrolled.js';
import { createExperiment, type Experiment } from '../../../experiment/experiment.js';
import { confirmedMinimum, counterexampleOf } from '../../../experiment/hunt/counterexample.js';
import { type Minimised, minimalText } from '../../../experiment/hunt/minimal.js';
import type { Hunted } from '../../../experiment/hunt/run.js';
import type { Found } from '../../../experiment/hunt/tracker.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { runOne } from '../../../experiment/run-one.js';
import type { Models } from '../../../scenario/source.js';
import { ABANDONED, interruptible, readyToInterrupt } from '../../executors/interrupts.js';
import { modelPathFrom } from '../../files/model-files.js';
import type { Contents } from '../../files/write/folder.js';
import type { Place } from '../result-folders.js';
import { contentsOf, type OutputOptions } from '../results.js';

export interface FailureOptions extends OutputOptions {
  /** Whether to shrink a failing case before writing it. */
  readonly shrink: boolean;
  /** Time limit for shrinking in milliseconds. */
  readonly shrinkFor: number;
}

/**
 * Shrinks each failure. The resulting scenarios and reports are later written to `place`.
 *
 * @param placeOf receives the digests of the cases if shrinking did not finish, so that a better result is not overwritten
 */
export async function reportFailures(
  hunted: Hunted,
  placeOf: (unfinished?: readonly string[]) => Place,
  options: FailureOptions,
  runner: Runner,
): Promise<{
  readonly place: Place;
  /** By signature. A failure that does not replay gets no files. */
  readonly minimals: ReadonlyMap<string, Minimal | NotRepeated>;
  readonly replays: Contents;
  /** Draws the reports on its first call. */
  contents(): Promise<Contents>;
}> {
  const { file, models, search, rerun: foundBy } = hunted;
  const { version } = runner;
  const minimals = new Map<string, Minimal | NotRepeated>();
  const replays: Contents = new Map();
  const reports = new Map<string, () => Promise<Contents>>();
  const all: (Minimised & { readonly i: number })[] = [];
  for (const [i, found] of search.found.entries()) {
    await readyToInterrupt();
    if (runner.stopped) break;
    try {
      const shrunk = interruptible(() => shrinkFailure(hunted, found, options, runner));
      if (typeof shrunk === 'string') minimals.set(found.signature, shrunk);
      else all.push({ ...shrunk, i });
    } catch (error) {
      if (error !== ABANDONED) throw error;
    }
  }
  const isFinished =
    all.length + minimals.size === search.found.length && all.every(({ minimal }) => minimal.finished);
  const place = placeOf(isFinished ? undefined : all.map(({ minimal }) => minimal.digest));
  const folder = place.path;
  for (const { i, ...minimised } of all) {
    const { signature } = search.found[i]!;
    const name = i === 0 ? 'minimal.yaml' : `minimal-${i + 1}.yaml`;
    const scenario = relative('', join(folder, name));
    const replayed = await replayOf(minimised, models, scenario, runner);
    const report = `failure-${i + 1}`;
    const files = {
      scenario,
      ...(options.report && { report: relative('', join(folder, report, 'report.html')) }),
    };
    const described = counterexampleOf(hunted, signature, minimised, replayed.report, files);
    minimals.set(signature, described);
    if (typeof described === 'string') continue;
    const modelPath = (model: string) => modelPathFrom(folder, file, model);
    replays.set(name, minimalText(minimised, models, { foundBy, version, signature, modelPath }));
    reports.set(report, () => contentsOf({ scenario: minimised.scenario, models }, replayed, options));
  }
  let drawn: Promise<Contents> | undefined;
  return { place, minimals, replays, contents: () => (drawn ??= inFolders(reports)) };
}

/** Texts in parts can be read only once, so they are copied. */
async function inFolders(reports: ReadonlyMap<string, () => Promise<Contents>>): Promise<Contents> {
  const contents: Contents = new Map();
  for (const [folder, draw] of reports)
    for (const [path, content] of await draw())
      contents.set(
        join(folder, path),
        typeof content === 'string' || content instanceof Uint8Array ? content : [...content],
      );
  return contents;
}

function shrinkFailure(
  hunted: Hunted,
  found: Found,
  { shrink, shrinkFor }: FailureOptions,
  runner: Runner,
): Minimised | NotRepeated {
  const progress = runner.progress({
    label: `${hunted.file}: shrinking ${found.signature}`,
    runs: undefined,
  });
  const inTime = runner.within(shrink ? shrinkFor : 0);
  const goOn = (tried: number) => {
    progress.update(tried);
    return inTime();
  };
  const minimised = confirmedMinimum(hunted, found, goOn);
  progress.end();
  return minimised;
}

/**
 * Runs the minimal case again, for its report. If it is small, its cause is tested in this thread. Otherwise that would
 * take as many runs as the shrinking for which there was no time.
 */
async function replayOf(
  { scenario, minimal }: Minimised,
  models: Models,
  file: string,
  { options: common, version }: Runner,
): Promise<Experiment> {
  const { seed } = scenario;
  const experiment = createExperiment(scenario, models, { ...common, seeds: [seed], version, file });
  experiment.add(runOne(scenario, models, seed, common));
  return minimal.finished ? experiment.concludeWithCause() : experiment.conclude();
}
