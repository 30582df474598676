/** Prints warnings about a scenario file on stderr. A command may load a file many times, so each warning is printed once. */
import { formatWarning, type Warning } from '../../scenario/rename.js';

const printed = new Set<string>();

export function printWarning(warning: Warning): void {
  const line = formatWarning(warning);
  // Warnings about settings are deduplicated by name, because a sweep would repeat the same warning for every value.
  const name = `${warning.from} ${warning.to}`;
  if (printed.has(warning.setting === undefined ? line : name)) return;
  printed.add(line).add(name);
  process.stderr.write(`${line}\n`);
}

/** Prints why a setting has no effect. */
export function printNoEffect(file: string, reason: string): void {
  const line = `${file}: warning: ${reason}.`;
  if (!printed.has(line)) process.stderr.write(`${line}\n`);
  printed.add(line);
}
