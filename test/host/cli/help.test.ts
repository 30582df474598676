/** The groups of commands and options in `--help`. */
import { Command } from 'commander';
import { expect, test } from 'vitest';
import { HELP_LAYOUT } from '../../../src/host/cli/help.js';
import { program } from '../../../src/host/cli/program.js';

/** The first word of each entry of a command's help, by heading. */
function groupsOf(command: Command): Record<string, string[]> {
  const sections = command.helpInformation().matchAll(/^(\S.*):\n((?: .*\n)+)/gm);
  return Object.fromEntries(
    [...sections].map(([, heading, entries]) => [
      heading,
      entries!.match(/(?<=^ {2}(?:-\w, )?)(?!-\w,)[\w-]+/gm),
    ]),
  );
}

const named = (name: string) => program.commands.find((command) => command.name() === name)!;

test('every command is listed once under a job, and those for a first design come first', () => {
  const { Options: _, ...jobs } = groupsOf(program);
  expect(Object.values(jobs)[0]!.slice(0, 5)).toEqual(['new', 'run', 'limit', 'size', 'compare']);
  expect(jobs).not.toHaveProperty('Commands');
  const names = [...program.commands.map((command) => command.name()), 'help'];
  expect(Object.values(jobs).flat().sort()).toEqual(names.sort());
});

test('control: a command without a job is still listed', () => {
  const other = new Command('other').configureHelp(HELP_LAYOUT);
  other.command('unlisted');
  expect(groupsOf(other).Commands).toEqual(['unlisted']);
});

test('a command lists its own options before the shared ones', () => {
  const groups = groupsOf(named('size'));
  expect(Object.keys(groups).slice(0, 3)).toEqual(['Arguments', 'Options', 'Search']);
  expect(groups.Options).toEqual(expect.arrayContaining(['--vary', '--slo']));
  expect(groups.Execution).toContain('--jobs');
});

test.each(program.commands.map((command) => command.name()))(
  'the help of %s lists each option once, in groups of at most ten',
  (name) => {
    const { Arguments: _, ...groups } = groupsOf(named(name));
    const listed = Object.values(groups).flatMap((entries) => entries.filter((entry) => entry !== '--help'));
    const declared = named(name).options.flatMap(({ hidden, long }) => (hidden ? [] : [long]));
    expect(listed.sort()).toEqual(declared.sort());
    expect(Object.values(groups).filter((entries) => entries.length > 10)).toEqual([]);
  },
);
