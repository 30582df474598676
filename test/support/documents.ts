/**
 * Runs the code blocks of a Markdown document in a project that has the package installed.
 *
 * A block marked `file=NAME` is written to that file, and a block marked `append=NAME` is appended to it. In a `console`
 * block, each line that starts with `$` is a command, and the following lines are its expected output.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { effort } from './effort.js';
import { type Project, WITH_ADVICE } from './outside.js';

const ROOT = new URL('../..', import.meta.url).pathname;

interface Block {
  readonly language: string;
  readonly file: string | undefined;
  readonly isAppended: boolean;
  readonly text: string;
}

export function blocksOf(path: string): readonly Block[] {
  const text = readFileSync(join(ROOT, path), 'utf8');
  return [...text.matchAll(/^```(\w+)(?: (file|append)=(\S+))?\n([\s\S]*?)^```$/gm)].map((match) => ({
    language: match[1]!,
    file: match[3],
    isAppended: match[2] === 'append',
    text: match[4]!,
  }));
}

export interface Ran {
  readonly command: string;
  readonly code: number | null;
  readonly output: string;
  /** The lines that the document prints below the command. */
  readonly printed: string;
}

/**
 * Each thread compiles the simulator again, and results do not depend on the thread count (`cli/jobs.slow.test.ts`).
 * Drawing a report takes longer than most of these simulations. Without one, the output lacks the findings from spans.
 */
function cheaply(command: string, hasReports: boolean): string {
  if (!/^npx foretell (run|hunt|sweep|size|limit) /.test(command)) return command;
  return `${command} --jobs 1${hasReports || command.includes('--no-report') ? '' : ' --no-report'}`;
}

interface Options {
  readonly hasReports?: boolean;
  /**
   * Options that shorten the commands that contain a text. Only the first line of their output is then compared with
   * the document. Campaigns run these commands as they are printed.
   */
  readonly shorter?: Readonly<Record<string, string>>;
}

/** Runs the commands of a console block. */
function runConsole(block: Block, { run }: Project, options: Options): readonly Ran[] {
  const { hasReports = effort(false, true), shorter = {} } = options;
  return block.text
    .split(/^\$ /m)
    .slice(1)
    .map((part) => {
      const [command = '', ...lines] = part.split('\n');
      const added = Object.entries(effort(shorter, {})).find(([text]) => command.includes(text))?.[1];
      const printed = added === undefined ? lines : [lines[0], '…'];
      // Tests turn the search for a remedy off, unless the document shows its findings.
      const prefix = lines.some((line) => /^ *(Bottleneck|Next|Or):/.test(line)) ? WITH_ADVICE : '';
      return {
        command,
        ...run(prefix + cheaply(added === undefined ? command : `${command} ${added}`, hasReports)),
        printed: printed.join('\n'),
      };
    });
}

export function runAll(path: string, project: Project, options: Options = {}): readonly Ran[] {
  return blocksOf(path).flatMap((block) => {
    if (block.file !== undefined)
      writeFileSync(join(project.folder, block.file), block.text, { flag: block.isAppended ? 'a' : 'w' });
    return block.language === 'console' ? runConsole(block, project, options) : [];
  });
}

/** Whether the output has the printed lines. `…` matches any lines if it stands alone, or else the rest of its line. */
export function matchesPrinted(printed: string, output: string): boolean {
  const escaped = printed
    .trimEnd()
    .split('\n')
    .map((line) => line.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'));
  return new RegExp(
    `^${escaped.map((line) => (line === '…' ? '[\\s\\S]*?' : line.replace(/…$/, '.*'))).join('\\n')}\\s*$`,
  ).test(output);
}

export const mismatches = (ran: readonly Ran[]) =>
  ran.filter(({ printed, output }) => !matchesPrinted(printed, output));
export const unwrapped = ({ output }: Ran): string => output.replace(/\s+/g, ' ');
