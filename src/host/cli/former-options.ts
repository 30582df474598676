/** Accepts the former names of options, with a deprecation warning, and their American spellings. */
import type { Command } from 'commander';
import { spellingsOf } from '../../language/spelling.js';
import { RENAMES } from '../renames.js';

/**
 * Replaces former option names in the arguments after `foretell`, and prints one warning for each name. A former option
 * that the command still declares is left in place, because it takes different values than its replacement.
 */
export function withCurrentOptions(program: Command, args: readonly string[]): string[] {
  const [name = ''] = args;
  const declared = program.commands.find((command) => command.name() === name)?.options ?? [];
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  const current = [...args];
  const usesOf = (option: string) =>
    [...args.keys()].filter((i) => i < end && args[i]!.split('=')[0] === option);
  for (const { from, to } of spellingsOf(declared.flatMap(({ long }) => long ?? [])))
    for (const i of usesOf(from)) current[i] = args[i]!.replace(from, to);
  for (const rename of RENAMES) {
    if (rename.kind !== 'option' || !rename.commands.includes(name)) continue;
    const { from, to } = rename;
    const uses = usesOf(from);
    if (uses.length > 0) process.stderr.write(`foretell: warning: ${from} is deprecated; use ${to}\n`);
    if (declared.some(({ long }) => long === from)) continue;
    for (const i of uses) current[i] = args[i]!.replace(from, to);
  }
  return current;
}
