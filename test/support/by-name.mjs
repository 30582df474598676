/** Runs the commands that a name on the command line selects, for `npm run bench` and `npm run campaign`. */
import { spawnSync } from 'node:child_process';

export const USAGE_ERROR = 64;

export const BUILD = 'npm run -s build';
export const INSTALL_PROGRAMS = 'npm run -s install:programs';

/**
 * `commands` maps each name to command lines without quotes. They run in order until one fails, and the last one also
 * receives `args`. Returns the exit code. An unknown name lists the known names.
 */
export function runByName(commands, name, args) {
  if (!Object.hasOwn(commands, name)) {
    console.error(`expected one of ${Object.keys(commands).sort().join(', ')}; found ${name ?? 'nothing'}`);
    return USAGE_ERROR;
  }
  const lines = commands[name].map((line) => line.split(' '));
  lines.at(-1).push(...args);
  for (const words of lines) {
    const { status } = spawnSync('env', words, { stdio: 'inherit' });
    if (status !== 0) return status ?? 1;
  }
  return 0;
}
