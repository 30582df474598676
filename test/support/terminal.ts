/** Measures terminal output. */

/** The number of lines that the output takes in a terminal of 80 columns, which wraps longer lines. A whole counterexample follows the first screen, and does not count. */
export const heightOf = (output: string): number =>
  output
    .replace(/^(?:Marked steps.*\n(?:.+\n)+\n)?Steps that lead to the violation.*\n(?:.+\n)+\n/m, '')
    .trimEnd()
    .split('\n')
    .reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / 80)), 0);
