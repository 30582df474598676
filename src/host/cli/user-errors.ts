/** Distinguishes users' errors from bugs in Foretell. */
import { quoted } from '../../experiment/seeds.js';
import { InvariantViolation } from '../../kernel/invariant.js';
import { describeThrown, ModelMistake, placeInModel } from '../../kernel/thrown.js';
import { UsageError } from './exit.js';

const REPEATABLE =
  'Use ctx.random and the node’s clocks in a model. Math.random(), Date.now() and module variables differ from run to run.';

/** The message for an error in the command, in `file` or in a model; `undefined` for bugs. */
export function mistakeOf(error: unknown, file = 'FILE'): string | undefined {
  if (error instanceof UsageError) return error.message;
  if (error instanceof ModelMistake)
    return `${file}: ${error.message} ${REPEATABLE}\nhint: foretell determinism ${quoted(file)} shows more of both runs`;
  // An error that a model throws during a run is part of the run's outcome, so this error was thrown before or after a
  // run.
  const isOurs = error instanceof InvariantViolation || placeInModel(error)?.isUsers !== true;
  return isOurs ? undefined : `${file}: your code threw ${describeThrown((error as Error).cause ?? error)}`;
}
