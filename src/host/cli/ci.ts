/**
 * Reports results to CI systems: a JUnit file if requested, and GitHub's workflow commands.
 *
 * Workflow commands go to stderr, which GitHub reads too, so that stdout contains only the result.
 */

import { existsSync, readFileSync } from 'node:fs';
import { annotationsOf } from '../../../reports/pages/ci/annotations.js';
import { junitOf } from '../../../reports/pages/ci/junit.js';
import { stepSummaryOf } from '../../../reports/pages/ci/step-summary.js';
import { type Suite, uncheckedSuite } from '../../../reports/pages/ci/suite.js';
import { printError } from '../files/terminal.js';
import { appendFile, checkReplaceable, isStream, type Replacing, writeFile } from '../files/write/file.js';
import { UsageError } from './exit.js';

export interface CiOptions {
  /** Path of the JUnit file. */
  readonly junit?: string;
  readonly force?: boolean;
}

const replacingOf = ({ force = false }: CiOptions): Replacing => ({
  own: /^<\?xml [^>]*>\s*<testsuites name="foretell"/,
  force,
});

export const UNFINISHED = 'the command ended before it had a result for this file';

/** Marks the files as unchecked in the JUnit file, so that a command that is killed leaves no earlier pass there. */
export function beginCi(files: readonly string[], options: CiOptions): void {
  const { junit } = options;
  if (junit === undefined) return;
  // In `--junit *.yaml`, the option takes the first scenario.
  if (/\.ya?ml$/i.test(junit))
    throw new UsageError(`--junit ${junit}: expected the XML file to write, as in --junit results.xml`);
  const suites = files.map((file) => uncheckedSuite(file, UNFINISHED));
  checkReplaceable(junit, replacingOf(options));
  if (!isStream(junit)) writeFile(junit, junitOf(suites), replacingOf(options));
}

/** Reads a scenario file so that CI annotations can refer to its line numbers. */
export const sourceOf = (file: string): string | undefined =>
  existsSync(file) ? readFileSync(file, 'utf8') : undefined;

/** Adds the time since `began`, a value of `performance.now()`. */
export const timedSince = (began: number, suite: Suite): Suite => ({
  ...suite,
  elapsed_s: (performance.now() - began) / 1000,
});

/** Writes the JUnit file if requested, and adds annotations and a step summary when running in GitHub Actions. */
export function reportToCi(suites: readonly Suite[], options: CiOptions): void {
  if (options.junit !== undefined) writeFile(options.junit, junitOf(suites), replacingOf(options));
  if (process.env.GITHUB_ACTIONS !== 'true') return;
  printError(annotationsOf(suites));
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary) appendFile(summary, stepSummaryOf(suites));
}
