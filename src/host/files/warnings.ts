/** Prints deprecation warnings on stderr. A command may load a file many times, so each warning is printed once. */
import { formatWarning, type Warning } from '../../scenario/rename.js';

const printed = new Set<string>();

export function printWarning(warning: Warning): void {
  const line = formatWarning(warning);
  // Identify a warning by its old and new names, because a sweep repeats the file's paths as settings for each value.
  const name = `${warning.from} ${warning.to}`;
  if (printed.has(warning.setting === undefined ? line : name)) return;
  printed.add(line).add(name);
  process.stderr.write(`${line}\n`);
}
