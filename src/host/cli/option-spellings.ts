/** Accepts the American spellings of options, such as `--utilization`. */
import type { Command } from 'commander';
import { spellingsOf } from '../../language/spelling.js';

/** Spells the options in the arguments after `foretell` as the command declares them. */
export function withDeclaredSpellings(program: Command, args: readonly string[]): string[] {
  const declared = program.commands.find((command) => command.name() === args[0])?.options ?? [];
  const spellings = spellingsOf(declared.flatMap(({ long }) => long ?? []));
  const end = args.includes('--') ? args.indexOf('--') : args.length;
  return args.map((arg, i) => {
    const spelling = i < end ? spellings.find(({ from }) => from === arg.split('=')[0]) : undefined;
    return spelling === undefined ? arg : arg.replace(spelling.from, spelling.to);
  });
}
