/** Runs a command for several files in turn; an invalid file is reported, and the others still run. */

import { type Suite, uncheckedSuite } from '../../../reports/pages/ci/suite.js';
import type { Verdict } from '../../analysis/verdict.js';
import type { Runner } from '../../experiment/run/runs.js';
import { receiveSignals } from '../executors/interrupts.js';
import { beginCi, type CiOptions, reportToCi, UNFINISHED } from './ci.js';
import { EXIT } from './exit.js';
import { exitUnlessInterrupted, type RunnerOptions, withRunner } from './runner.js';
import { mistakeOf } from './user-errors.js';

/** The outcome for one file. */
export interface FileOutcome {
  readonly verdict: Verdict;
  /** The result in the form that CI reports use. */
  readonly suite: Suite;
}

/** Returns the exit code for the worst outcome. */
export const eachFile = (
  files: readonly string[],
  options: RunnerOptions & CiOptions,
  /** Handles one file. `first` is true if nothing has been printed yet. Returns `undefined` if it was interrupted without a result. */
  one: (file: string, runner: Runner, first: boolean) => Promise<FileOutcome | undefined>,
): Promise<number> =>
  withRunner(options, async (runner) => {
    beginCi(files, options);
    const outcomes = new Map<number, FileOutcome>();
    const mistakes = new Map<number, string>();
    for (const [i, file] of files.entries()) {
      if (runner.stopped) break;
      try {
        const outcome = await one(file, runner, outcomes.size === 0);
        if (outcome !== undefined) outcomes.set(i, outcome);
      } catch (error) {
        const mistake = mistakeOf(error, file);
        if (mistake === undefined) throw error;
        runner.report(mistake);
        mistakes.set(i, mistake);
      }
    }
    reportToCi(
      files.map((file, i) => outcomes.get(i)?.suite ?? uncheckedSuite(file, mistakes.get(i) ?? UNFINISHED)),
      options,
    );
    await receiveSignals();
    const code = exitUnlessInterrupted(...files.map((_, i) => outcomes.get(i)?.verdict ?? 'inconclusive'));
    return mistakes.size > 0 && code !== EXIT.interrupted ? EXIT.usage : code;
  });
