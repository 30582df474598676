/** The reference page of the command line, from the commander definitions. */
import { execFileSync } from 'node:child_process';
import { program } from '../../dist/src/host/cli/program.js';
import { anchorOf, code, codeBlock, sentence, table } from './markdown.mjs';

const CLI = new URL('../../dist/bundle/cli.js', import.meta.url).pathname;

/** An option that this many commands describe in the same words is described once. */
const COMMON_COMMANDS_MIN = 3;

const help = program.createHelp();

export function cliPage() {
  const commands = help.visibleCommands(program).filter((command) => command.name() !== 'help');
  const groups = [...help.groupItems(commands, commands, () => 'Commands:')];
  const common = commonOptions(commands);
  const summary = (command) => [
    `[${code(command.name())}](#${anchorOf(headingOf(command))})`,
    sentence(command.description()),
  ];
  return [
    '# Command line',
    'Run each command as `npx foretell COMMAND`. [Verdicts](../explanation/verdicts.md#exit-codes) lists the exit codes, and [JSON results](results.md) describes the output of `--json`.',
    ...groups.map(([heading, members]) => table([titleOf(heading), 'Purpose'], members.map(summary))),
    '## Common options',
    'The section of each command names those of these options that it takes.',
    table(['Option', 'Description'], [...common]),
    ...groups.flatMap(([heading, members]) => [
      `## ${titleOf(heading)}`,
      ...members.flatMap((command) => commandSection(command, common)),
    ]),
  ];
}

const titleOf = (heading) => heading.replace(/:$/, '');
const headingOf = (command) => `foretell ${command.name()}`;

const optionsOf = (command) => help.visibleOptions(command).filter(({ long }) => long !== '--help');
const optionRow = (option) => [
  code(option.flags),
  (option.mandatory ? 'Required. ' : '') + sentence(help.optionDescription(option)),
];

/** Maps the flags of each common option to its most frequent description, in alphabetical order. */
function commonOptions(commands) {
  const rows = Map.groupBy(commands.flatMap(optionsOf).map(optionRow), (row) => row.join());
  const frequent = [...rows.values()].filter(({ length }) => length >= COMMON_COMMANDS_MIN);
  const byFlags = new Map(frequent.toSorted((a, b) => a.length - b.length).map(([row]) => row));
  return new Map([...byFlags].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

function commandSection(command, common) {
  const options = help.visibleOptions(command);
  const opening = [`### ${headingOf(command)}`, sentence(command.description())];
  // A command without commander's help option parses its own arguments and prints its own help.
  if (!options.some(({ long }) => long === '--help'))
    return [...opening, codeBlock('text', ownHelp(command.name()))];
  const argumentRow = (each) => [code(each.name()), sentence(help.argumentDescription(each))];
  const isCommon = (option) => common.get(code(option.flags)) === optionRow(option)[1];
  const { true: shared = [], false: listed = [] } = Object.groupBy(optionsOf(command), isCommon);
  const groups = [...help.groupItems(listed, listed, (each) => each.helpGroupHeading ?? 'Options:')];
  return [
    ...opening,
    codeBlock('text', help.commandUsage(command)),
    table(['Arguments', 'Description'], command.registeredArguments.map(argumentRow)),
    ...groups.map(([heading, members]) => table([titleOf(heading), 'Description'], members.map(optionRow))),
    shared.length === 0
      ? ''
      : `[Common options](#common-options): ${shared.map(({ long }) => code(long)).join(', ')}.`,
  ];
}

/** Returns the help that a command prints. The empty environment omits colours and the package manager's name. */
const ownHelp = (name) =>
  execFileSync(process.execPath, [CLI, name, '--help'], { encoding: 'utf8', env: {} });
