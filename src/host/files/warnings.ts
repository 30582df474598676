/** Prints deprecation warnings on stderr. A command may load a file many times, so each warning is printed once. */
import { formatWarning, type Warning } from '../../scenario/rename.js';

const printed = new Set<string>();

export function printWarning(warning: Warning): void {
  const line = formatWarning(warning);
  // A sweep repeats the file's own paths as settings, once for each value.
  const name = `${warning.from} ${warning.to}`;
  if (printed.has(warning.setting === undefined ? line : name)) return;
  printed.add(line).add(name);
  process.stderr.write(`${line}\n`);
}
