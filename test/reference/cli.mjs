/** The reference page of the command line, from the commander definitions. */
import { execFileSync } from 'node:child_process';
import { program } from '../../dist/src/host/cli/program.js';
import { anchorOf, code, codeBlock, sentence, table } from './markdown.mjs';

const CLI = new URL('../../dist/bundle/cli.js', import.meta.url).pathname;

const help = program.createHelp();

export function cliPage() {
  const commands = help.visibleCommands(program).filter((command) => command.name() !== 'help');
  const groups = [...help.groupItems(commands, commands, () => 'Commands:')];
  const summary = (command) => [
    `[${code(command.name())}](#${anchorOf(headingOf(command))})`,
    sentence(command.description()),
  ];
  return [
    '# Command line',
    'Run each command as `npx foretell COMMAND`. [Verdicts](../explanation/verdicts.md#exit-codes) lists the exit codes, and [JSON results](results.md) describes the output of `--json`.',
    ...groups.map(([heading, members]) => table([titleOf(heading), 'Purpose'], members.map(summary))),
    ...groups.flatMap(([heading, members]) => [`## ${titleOf(heading)}`, ...members.flatMap(commandSection)]),
  ];
}

const titleOf = (heading) => heading.replace(/:$/, '');
const headingOf = (command) => `foretell ${command.name()}`;

function commandSection(command) {
  const options = help.visibleOptions(command);
  const opening = [`### ${headingOf(command)}`, sentence(command.description())];
  // A command without commander's help option parses its own arguments and prints its own help.
  if (!options.some(({ long }) => long === '--help'))
    return [...opening, codeBlock('text', ownHelp(command.name()))];
  const argumentRow = (each) => [code(each.name()), sentence(help.argumentDescription(each))];
  const optionRow = (each) => [
    code(each.flags),
    (each.mandatory ? 'Required. ' : '') + sentence(help.optionDescription(each)),
  ];
  const listed = options.filter(({ long }) => long !== '--help');
  const groups = [...help.groupItems(listed, listed, (each) => each.helpGroupHeading ?? 'Options:')];
  return [
    ...opening,
    codeBlock('text', help.commandUsage(command)),
    table(['Arguments', 'Description'], command.registeredArguments.map(argumentRow)),
    ...groups.map(([heading, members]) => table([titleOf(heading), 'Description'], members.map(optionRow))),
  ];
}

/** Returns the help that a command prints. The empty environment omits colours and the package manager's name. */
const ownHelp = (name) =>
  execFileSync(process.execPath, [CLI, name, '--help'], { encoding: 'utf8', env: {} });
