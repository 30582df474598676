/** Shrinks the failures of a hunt, and writes each minimal case as a scenario file with its report. */

import { join, relative } from 'node:path';
import type { Minimal } from '../../../analysis/results/hunt.js';
import type { NotRepeated } from '../../../analysis/results/uncontrolled.js';
import { createExperiment, type Experiment } from '../../../experiment/experiment.js';
import { generateScenario } from '../../../experiment/hunt/generate.js';
import { lostMemoryIn } from '../../../experiment/hunt/lost-memory.js';
import { type Minimised, minimalText, minimise } from '../../../experiment/hunt/minimal.js';
import { repeatCase } from '../../../experiment/hunt/repeat.js';
import type { Hunted } from '../../../experiment/hunt/run.js';
import type { Found } from '../../../experiment/hunt/tracker.js';
import { hasRealServer, RealServerDiffers } from '../../../experiment/run/determinism/unrepeatable-runs.js';
import { networkConditionsOf } from '../../../experiment/run/network-conditions.js';
import type { Runner } from '../../../experiment/run/runs.js';
import { runOne } from '../../../experiment/run-one.js';
import { quoted } from '../../../kernel/text.js';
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
  readonly minimals: ReadonlyMap<string, Minimal>;
  /** The failures that do not replay, by signature. They get no files. */
  readonly notRepeated: ReadonlyMap<string, NotRepeated>;
  readonly replays: Contents;
  /** Draws the reports on its first call. */
  contents(): Promise<Contents>;
}> {
  const { file, models, search, rerun: foundBy } = hunted;
  const { version } = runner;
  const minimals = new Map<string, Minimal>();
  const replays: Contents = new Map();
  const reports = new Map<string, () => Promise<Contents>>();
  const notRepeated = new Map<string, NotRepeated>();
  const all: (Minimised & { readonly i: number })[] = [];
  for (const [i, found] of search.found.entries()) {
    await readyToInterrupt();
    if (runner.stopped) break;
    try {
      const shrunk = interruptible(() => confirmedMinimum(hunted, found, options, runner));
      if (typeof shrunk === 'string') notRepeated.set(found.signature, shrunk);
      else all.push({ ...shrunk, i });
    } catch (error) {
      if (error !== ABANDONED) throw error;
    }
  }
  const isFinished =
    all.length + notRepeated.size === search.found.length && all.every(({ minimal }) => minimal.finished);
  const place = placeOf(isFinished ? undefined : all.map(({ minimal }) => minimal.digest));
  const folder = place.path;
  for (const { i, ...minimised } of all) {
    const { signature } = search.found[i]!;
    const name = i === 0 ? 'minimal.yaml' : `minimal-${i + 1}.yaml`;
    const scenario = relative('', join(folder, name));
    const replayed = await replayOf(minimised, models, scenario, runner);
    const difference = differenceOf(minimised, replayed, models);
    if (difference !== undefined) {
      notRepeated.set(signature, difference);
      continue;
    }
    const modelPath = (model: string) => modelPathFrom(folder, file, model);
    replays.set(name, minimalText(minimised, models, { foundBy, version, signature, modelPath }));
    const report = `failure-${i + 1}`;
    reports.set(report, () => contentsOf({ scenario: minimised.scenario, models }, replayed, options));
    const files = {
      scenario,
      ...(options.report && { report: relative('', join(folder, report, 'report.html')) }),
    };
    const replay = `foretell replay ${quoted(scenario)}`;
    const network = networkConditionsOf(minimised.scenario.network);
    const chain = replayed.report.detail.failure?.chain ?? [];
    const { cause } = replayed.result;
    const isIndirect =
      cause?.indirect && cause.faults.length + cause.alternatives.length === minimised.minimal.faults.length;
    const lostMemory = lostMemoryIn(minimised, signature, hunted.cases, models, runner.options);
    minimals.set(signature, {
      ...minimised.minimal,
      ...(lostMemory && { lostMemory }),
      ...(isIndirect && { indirect: true }),
      network,
      chain,
      replay,
      files,
    });
  }
  let drawn: Promise<Contents> | undefined;
  return {
    place,
    minimals,
    notRepeated,
    replays,
    contents: () => (drawn ??= inFolders(reports)),
  };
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

/**
 * Shrinks a failure. If its run used something that the seed does not determine, both its case and the shrunk case must
 * replay several times. For other failures, the runs for the report are confirmation enough.
 */
function confirmedMinimum(
  hunted: Hunted,
  found: Found,
  options: FailureOptions,
  runner: Runner,
): Minimised | NotRepeated {
  const { cases, models } = hunted;
  const { signature, outcome } = found;
  const drawn = generateScenario(cases, models, outcome.seed);
  const ofCase =
    outcome.uncontrolled &&
    repeatCase(drawn, models, { ...found, digest: outcome.digest, events: outcome.events }, runner.options);
  if (ofCase !== undefined) return ofCase;
  try {
    const minimised = shrinkFailure(hunted, found, options, runner);
    const { scenario, minimal } = minimised;
    if (outcome.uncontrolled === undefined || minimal.tried === 0) return minimised;
    return (
      repeatCase(scenario, models, { signature, explanation: minimal.explanation }, runner.options) ??
      minimised
    );
  } catch (error) {
    if (error instanceof RealServerDiffers) return 'passes';
    throw error;
  }
}

/** Compares the runs for the report with the run that failed. Only a real server may make them differ. */
function differenceOf(
  { scenario, minimal }: Minimised,
  { result }: Experiment,
  models: Models,
): NotRepeated | undefined {
  if (!hasRealServer(scenario, models)) return undefined;
  if (result.verdict !== 'fail') return 'passes';
  return result.notRepeated ?? (result.digest === minimal.digest ? undefined : 'differs');
}

function shrinkFailure(
  { file, models, cases }: Hunted,
  found: Found,
  { shrink, shrinkFor }: FailureOptions,
  runner: Runner,
): Minimised {
  const progress = runner.progress({ label: `${file}: shrinking ${found.signature}`, runs: undefined });
  const inTime = runner.within(shrink ? shrinkFor : 0);
  const goOn = (tried: number) => {
    progress.update(tried);
    return inTime();
  };
  const minimised = minimise(cases, models, found, { ...runner.options, goOn });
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
