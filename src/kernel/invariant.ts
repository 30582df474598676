/**
 * Assertions: a failure means a bug in Foretell.
 *
 * Do not use assertions for user errors or simulated failures. Return those as values.
 */

/** Thrown for a bug in Foretell. The command line reports it and exits with code 70. */
export class InvariantViolation extends Error {
  override readonly name = 'InvariantViolation';
}

/** Throws {@link InvariantViolation} unless `condition` is true. `message` states what should hold. */
export function invariant(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantViolation(message);
}
