/**
 * Reports results to CI systems: a JUnit file if requested, and GitHub's workflow commands.
 *
 * Workflow commands go to stderr, which GitHub reads too, so that stdout contains only the result.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { annotationsOf } from '../../../reports/pages/ci/annotations.js';
import { junitOf } from '../../../reports/pages/ci/junit.js';
import { stepSummaryOf } from '../../../reports/pages/ci/step-summary.js';
import type { Suite } from '../../../reports/pages/ci/suite.js';
import { writeFile } from '../files/read-write.js';

export interface CiOptions {
  /** Path of the JUnit file. */
  readonly junit?: string;
}

/** Reads a scenario file so that CI annotations can refer to its line numbers. */
export const sourceOf = (file: string): string | undefined =>
  existsSync(file) ? readFileSync(file, 'utf8') : undefined;

/** Writes the JUnit file if requested, and adds annotations and a step summary when running in GitHub Actions. */
export function reportToCi(suites: readonly Suite[], { junit }: CiOptions): void {
  if (junit !== undefined) writeFile(junit, junitOf(suites));
  if (suites.length === 0 || process.env.GITHUB_ACTIONS !== 'true') return;
  process.stderr.write(annotationsOf(suites));
  const summary = process.env.GITHUB_STEP_SUMMARY;
  if (summary) appendFileSync(summary, stepSummaryOf(suites));
}
