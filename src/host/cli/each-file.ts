/** Runs a command for several files in turn; an invalid file is reported, and the others still run. */

import type { Suite } from '../../../reports/pages/ci/suite.js';
import type { Verdict } from '../../analysis/verdict.js';
import type { Runner } from '../../experiment/run/runs.js';
import { type CiOptions, checkCiOptions, reportToCi } from './ci.js';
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
    checkCiOptions(options);
    const all: FileOutcome[] = [];
    let bad = false;
    for (const file of files) {
      if (runner.stopped) break;
      try {
        const outcome = await one(file, runner, all.length === 0);
        if (outcome !== undefined) all.push(outcome);
      } catch (error) {
        const mistake = mistakeOf(error, file);
        if (mistake === undefined) throw error;
        runner.report(mistake);
        bad = true;
      }
    }
    reportToCi(
      all.map(({ suite }) => suite),
      options,
    );
    const code = exitUnlessInterrupted(...files.map((_, i) => all[i]?.verdict ?? 'inconclusive'));
    return bad && code !== EXIT.interrupted ? EXIT.usage : code;
  });
