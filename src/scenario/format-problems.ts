/**
 * Formats problems for a terminal: position, line with a caret, what was expected, and a hint.
 *
 *     raft.yaml:7:24: network.latency
 *       7 |   latency: lognormal(p50=1ms, p98=5ms)
 *         |                               ^
 *       expected  p50 or p99 as in lognormal(p50=1ms, p99=5ms)
 *       received  p98
 *       hint      did you mean p99?
 *
 * The output is at most 80 columns wide, except for lines to paste, which are never wrapped.
 */
import { short } from '../kernel/text.js';
import type { Problem } from '../language/problem.js';

const WIDTH = 80;
const INDENT = 12;

/** Formats all problems, followed by their number. `text` is the file's text, if it could be read. */
export function formatProblems(problems: readonly Problem[], text = ''): string {
  const lines = text.split('\n', LINES_KEPT);
  const count = problems.length === 1 ? '1 problem' : `${problems.length} problems`;
  const blocks = problems.map((problem) =>
    formatProblem(problem, problem.lineText ?? lines[problem.line - 1]),
  );
  return `${[...blocks, count].join('\n\n')}\n`;
}

/** Formats one problem; `source` is its line in the file. */
function formatProblem(problem: Problem, source: string | undefined): string {
  const { line, column } = problem;
  const path = printable(problem.path);
  if (problem.setting !== undefined) return formatSetting(problem, problem.setting);
  const place = `${printable(problem.file)}:${line}:${column}`;
  const head = path === '' ? place : `${place}: ${short(path, Math.max(10, WIDTH - place.length - 2))}`;
  return [head, ...excerpt(source, `  ${line} | `, '| ', column), ...details(problem)].join('\n');
}

/** Formats a problem in a command-line setting. The setting is shown in place of a line of the file. */
function formatSetting(problem: Problem, setting: string): string {
  const file = printable(problem.file);
  const path = printable(problem.path);
  const head = path === '' ? file : `${file}: ${short(path, Math.max(10, WIDTH - file.length - 2))}`;
  return [head, ...excerpt(setting, '  ', '', problem.column), ...details(problem)].join('\n');
}

function details({ expected, received, hint }: Problem): readonly string[] {
  const [advice, ...snippet] = hint?.split('\n') ?? [];
  const details: readonly (readonly [string, string | undefined])[] = [
    ['expected', expected],
    ['received', received],
    ['hint', advice],
  ];
  return [
    ...details.flatMap(([label, text]) => (text === undefined ? [] : labelled(label, text))),
    ...snippet.map((line) => `${' '.repeat(INDENT + 2)}${printable(line)}`),
  ];
}

/** Maximum number of lines, enough for any file within the size limit. */
const LINES_KEPT = 1_048_577;
const TAB_WIDTH = 1;

/** The source line with a caret under the column, truncated if necessary. `bar` is the separator after the gutter. */
function excerpt(source: string | undefined, gutter: string, bar: string, column: number): readonly string[] {
  if (source === undefined || source.trim() === '') return [];
  const room = WIDTH - gutter.length;
  const clean = printable(source);
  const start = column - 1 < room - 10 ? 0 : column - 1 - Math.floor(room / 2);
  const cut = clean.slice(start, start + room);
  const shown = start === 0 ? cut : `…${cut.slice(1)}`;
  const ended = start + room < clean.length ? `${shown.slice(0, -1)}…` : shown;
  const caret = ' '.repeat(Math.max(0, (column - 1 - start) * TAB_WIDTH));
  return [`${gutter}${ended}`.trimEnd(), `${' '.repeat(gutter.length - bar.length)}${bar}${caret}^`];
}

/** Replaces each tab, control character and line break with one space, so that the caret stays aligned. */
function printable(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the purpose of this pattern is to match control characters
  return text.replace(/[\u0000-\u001f\u007f-\u009f\u2028\u2029]/g, ' ').trimEnd();
}

function labelled(label: string, text: string): readonly string[] {
  const [first = '', ...rest] = wrapped(printable(text), WIDTH - INDENT);
  return [`  ${label.padEnd(INDENT - 2)}${first}`, ...rest.map((line) => `${' '.repeat(INDENT)}${line}`)];
}

/** Wraps text to `width` characters, and truncates any word that is longer than a line. */
function wrapped(text: string, width: number): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    const joined = line === '' ? word : `${line} ${word}`;
    if (joined.length <= width) line = joined;
    else {
      if (line !== '') lines.push(line);
      line = short(word, width);
    }
  }
  return line === '' && lines.length > 0 ? lines : [...lines, line];
}
