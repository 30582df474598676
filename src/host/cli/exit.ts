/** Exit codes, and errors that end a command with one of them. */
import type { Verdict } from '../../analysis/verdict.js';

export const EXIT = { pass: 0, fail: 1, inconclusive: 2, usage: 64, bug: 70, interrupted: 130 } as const;

/** A `UsageError` is printed without a stack trace, and ends the command with exit code 64. */
export { UsageError } from '../../kernel/thrown.js';

/** The exit code for several verdicts. */
export function exitOf(verdicts: readonly Verdict[]): number {
  if (verdicts.includes('fail')) return EXIT.fail;
  return verdicts.includes('inconclusive') ? EXIT.inconclusive : EXIT.pass;
}
