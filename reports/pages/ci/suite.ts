/**
 * The result of a command for CI systems: checks that passed, failed or were inconclusive, with explanations.
 *
 * JUnit files, annotations and step summaries are all derived from this structure, so that they agree. It is plain data
 * and, apart from the elapsed time, depends only on the result.
 */

import type { Advised } from '../../../src/analysis/results/advice.js';
import { type Verdict, worst } from '../../../src/analysis/verdict.js';
import { remedyText, setOptions } from '../../advice-text.js';
import type { Block } from '../page.js';

export interface Suite {
  /** Path of the scenario file. */
  readonly file: string;
  readonly title: string;
  readonly verdict: Verdict;
  /** Summary of the work and its outcome: `1,000 seeds, 213,452 operations, no failure`. */
  readonly totals: string;
  readonly checks: readonly Check[];
  /** Warnings about limits of the result, such as missing coverage. */
  readonly warnings: readonly string[];
  readonly properties: readonly (readonly [name: string, value: string])[];
  /** The wall-clock time that the command spent on the file, if it is known. */
  readonly elapsed_s?: number;
  /** The command that reproduces the result, if there is one. */
  readonly rerun?: string;
  /** Collapsed tables. */
  readonly details: readonly { readonly summary: string; readonly blocks: readonly Block[] }[];
}

export interface Check {
  readonly name: string;
  /** The problems that the check found. The list is empty if it passed. */
  readonly problems: readonly Problem[];
}

export interface Problem {
  readonly verdict: Exclude<Verdict, 'pass'>;
  readonly title: string;
  /** A one-line summary of the problem. */
  readonly message: string;
  /** The full explanation, as a list of lines. */
  readonly timeline: readonly string[];
  /** The command that reproduces this problem, if there is one. */
  readonly replay: string | undefined;
  readonly file: string;
  /** Line number in the file, if known. */
  readonly line: number | undefined;
}

export const verdictOf = ({ problems }: Check): Verdict => worst(problems.map(({ verdict }) => verdict));

/** Sets the suite's verdict. If no existing check explains that verdict, a check with the reasons is added. */
export function withVerdict(
  suite: Omit<Suite, 'verdict'>,
  verdict: Verdict,
  reasons: readonly string[],
): Suite {
  const explained = worst(suite.checks.map(verdictOf));
  if (verdict === 'pass' || explained === verdict) return { ...suite, verdict };
  const [message = `the verdict is ${verdict.toUpperCase()}`] = reasons;
  const problem: Problem = {
    verdict,
    title: 'verdict',
    message,
    timeline: reasons,
    replay: undefined,
    file: suite.file,
    line: undefined,
  };
  return { ...suite, verdict, checks: [...suite.checks, { name: 'verdict', problems: [problem] }] };
}

/** Stands for a file that has no result, so that a CI system does not take the other results for all of them. */
export const uncheckedSuite = (file: string, reason: string): Suite =>
  withVerdict(
    { file, title: file, totals: 'not checked', checks: [], warnings: [], properties: [], details: [] },
    'inconclusive',
    reason.split('\n'),
  );

/** The best remedy, if there is one, as a line for the explanation of a failure. */
export const remedyLines = ({ advice = [] }: Partial<Advised>): string[] =>
  advice.slice(0, 1).map((remedy) => `Remedy: ${remedyText(remedy)} Apply it with ${setOptions(remedy)}`);

/** Line number of the first occurrence of a text in a file. */
export function lineOf(source: string | undefined, text: string): number | undefined {
  const index = source?.split('\n').findIndex((line) => line.includes(text)) ?? -1;
  return index < 0 ? undefined : index + 1;
}
