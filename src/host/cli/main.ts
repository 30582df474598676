/** The `foretell` command: parses arguments and sets the exit code. */
import './node-version.js'; // must be first
import { CommanderError } from 'commander';
import { printError } from '../files/terminal.js';
import { EXIT } from './exit.js';
import { asMaelstromExit } from './maelstrom/options.js';
import { withDeclaredSpellings } from './option-spellings.js';
import { program } from './program.js';
import { mistakeOf } from './user-errors.js';

function failed(error: unknown): number {
  if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.pass : EXIT.usage;
  const mistake = mistakeOf(error, program.args.at(1));
  if (mistake !== undefined) {
    printError(`foretell: ${mistake}\n`);
    return EXIT.usage;
  }
  const { syscall, code } = error as NodeJS.ErrnoException;
  if (syscall === 'write' && code !== undefined) {
    printError(`foretell: the output cannot be written: ${code}\n`);
    return EXIT.usage;
  }
  const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
  printError(`foretell: internal error; please report this bug with the scenario and the seed.\n${stack}\n`);
  return EXIT.bug;
}

// A reader such as `head` may close the pipe early. Ignore that error, so that the exit code reflects the verdict.
for (const stream of [process.stdout, process.stderr]) {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });
}

// Reports errors thrown outside the command's own code, for example by a timer that a user's model has set.
process.once('uncaughtException', (error) => process.exit(failed(error)));

/** Resolves when the command has finished. The bundle's entry point awaits this promise. */
export const finished = program
  .parseAsync(withDeclaredSpellings(program, process.argv.slice(2)), { from: 'user' })
  .catch((error) => {
    process.exitCode = failed(error);
  })
  .then(() => {
    if (program.args[0] === 'maelstrom') process.exitCode = asMaelstromExit(process.exitCode);
  });
