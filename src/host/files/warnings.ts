/** Prints warnings about a scenario file on stderr. A command may load a file many times, so each warning is printed once. */
import { printError } from './terminal.js';

const printed = new Set<string>();

/** Prints why a setting has no effect. */
export function printNoEffect(file: string, reason: string): void {
  const line = `${file}: warning: ${reason}.`;
  if (!printed.has(line)) printError(`${line}\n`);
  printed.add(line);
}
