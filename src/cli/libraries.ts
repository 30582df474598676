/** Describes the client libraries that `like` can name, for `foretell models`. */
import { printPolicy } from '../calls/policy.js';
import { PROGRAMS, type Program } from '../calls/programs.js';
import type { ProgramDescription } from '../observe/command-results.js';
import { facts, paragraph } from '../report/page.js';
import { writeTerminal } from '../report/terminal.js';

export const describeLibrary = ({
  name,
  about,
  source,
  leavesOut,
  policy,
  options,
}: Program): ProgramDescription => ({
  name,
  version: name.split('@')[1]!,
  about,
  source,
  leavesOut,
  policy: Object.fromEntries(Object.entries(printPolicy(policy)).map(([key, value]) => [key, String(value)])),
  options,
});

export const librariesText = (): string =>
  writeTerminal({
    title: 'Client libraries, for like: in clients and calls.',
    blocks: [
      facts(
        PROGRAMS.map(({ name, about, source, leavesOut }) => [
          name,
          `${about} Source: ${source}. Leaves out: ${leavesOut}.`,
        ]),
      ),
    ],
  });

export function libraryText(program: Program): string {
  const { name, about, source, leavesOut, policy, options } = describeLibrary(program);
  return writeTerminal({
    title: `like: ${name}`,
    blocks: [
      paragraph(about),
      facts([
        ['source', source],
        ['leaves out', leavesOut],
      ]),
      { kind: 'details', summary: 'Policy', blocks: [facts(Object.entries(policy))] },
      {
        kind: 'details',
        summary: 'Its options, and what to write beside like',
        blocks: Object.entries(options).map(([option, words]) => paragraph(`${option} → ${words}`)),
      },
    ],
  });
}
