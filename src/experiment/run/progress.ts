/** One line of progress for all runs of a study, which may follow each other or run side by side. */

import { derivedFrom, type Runner, type Shown } from './runs.js';

/**
 * Returns a runner whose runs share a line, until `end` is called.
 *
 * @param status returns the text before the number of runs, such as `2 of 9 points, `
 */
export function withProgress(
  runner: Runner,
  whole: Shown,
  status?: () => string,
): Runner & { readonly end: () => void } {
  const line = runner.progress(whole);
  let runs = 0;
  const progress: Runner['progress'] = (work) => {
    // A total covers neither pilot runs nor the further runs of a verdict.
    if (whole.runs !== undefined && work.isPart) return runner.progress(work);
    let counted = 0;
    return {
      update(done, before, clocks) {
        runs += done - counted;
        counted = done;
        line.update(runs, status?.() ?? before, clocks);
      },
      end() {},
    };
  };
  return derivedFrom(runner, { progress, end: line.end });
}
