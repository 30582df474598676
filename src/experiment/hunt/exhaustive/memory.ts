/**
 * The memory of a search, as an estimate from what its tables hold. The real size of the heap would make the result depend on
 * the machine.
 */

/** With the garbage of V8 and the rest of the process, this stays below 1 GB. */
export const BYTES_MAX = 450_000_000;

/** The bytes of each thing that a search keeps, on Node.js 26. */
export const BYTES = {
  /** While a set of hashes grows, its old and its new table both exist. */
  hash: 32,
  /** A state that is still to be expanded. */
  openState: 500,
  /** A search's note that it has used a transition, or the history that follows from a transition. */
  entry: 50,
  transition: 250,
  local: 700,
  event: 150,
  history: 1200,
  text: 200,
  /** A word of a hashed value that is kept, such as a message. */
  word: 6,
};
