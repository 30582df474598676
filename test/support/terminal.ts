/** Measures terminal output. */

/** The number of lines that the output takes in a terminal of 80 columns, which wraps longer lines. */
export const heightOf = (output: string): number =>
  output
    .trimEnd()
    .split('\n')
    .reduce((sum, { length }) => sum + Math.max(1, Math.ceil(length / 80)), 0);
