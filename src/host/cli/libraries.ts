/** Describes the client libraries that `like` can name, for `foretell models`. */

import { facts, paragraph } from '../../../reports/pages/page.js';
import { writeTerminal } from '../../../reports/pages/terminal.js';
import type { ProgramDescription } from '../../analysis/results/command-results.js';
import { printPolicy } from '../../sim/calls/policy.js';
import { PROGRAMS, type Program } from '../../sim/calls/programs.js';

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
    title: 'Client library presets. Select one with like: in a client group or a call policy.',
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
        summary: 'Library options and their equivalents in a scenario',
        blocks: Object.entries(options).map(([option, description]) =>
          paragraph(`${option} → ${description}`),
        ),
      },
    ],
  });
}
