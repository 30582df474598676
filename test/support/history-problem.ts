/** Writes a problem of a history on one line, for assertions. */
import type { HistoryProblem } from '../../src/analysis/history/problem.js';

/** A message such as "line 3, column 7: expected …, found … (hint)". */
export function describeProblem(problem: HistoryProblem): string {
  const line = problem.line === undefined ? '' : `line ${problem.line}`;
  const column = problem.column === undefined ? '' : `, column ${problem.column}`;
  const place =
    line !== '' ? `${line}${column}: ` : problem.index !== undefined ? `event ${problem.index}: ` : '';
  const hint = problem.hint === '' ? '' : ` (${problem.hint})`;
  return `${place}expected ${problem.expected}, found ${problem.received}${hint}`;
}
