/**
 * Formats results as GitHub's workflow commands, which become annotations of files.
 *
 * The format is `::error file=…,line=…,title=…::message`. GitHub shows at most ten errors and ten warnings per step.
 */
import { printable } from '../printable.js';
import type { Suite } from './suite.js';

const SHOWN_MAX = 10;

interface Annotation {
  readonly file: string;
  readonly line: number | undefined;
  readonly title: string;
  readonly message: string;
}

/** One line per annotation; empty if there are none. */
export function annotationsOf(suites: readonly Suite[]): string {
  const errors = suites.flatMap(({ checks }) =>
    checks
      .flatMap(({ problems }) => problems)
      .map(({ file, line, title, timeline, replay }) => {
        const lines = replay === undefined ? timeline : [...timeline, `Replay: ${replay}`];
        return { file, line, title, message: lines.join('\n') };
      }),
  );
  const warnings = suites.flatMap(({ file, title, warnings: texts }) =>
    texts.map((message) => ({ file, line: undefined, title, message })),
  );
  return [...commands('error', errors), ...commands('warning', warnings)].map((line) => `${line}\n`).join('');
}

function commands(kind: 'error' | 'warning', all: readonly Annotation[]): readonly string[] {
  const shown = all.length > SHOWN_MAX ? all.slice(0, SHOWN_MAX - 1) : all;
  const rest = all.slice(shown.length);
  const [first] = rest;
  if (first === undefined) return shown.map((each) => command(kind, each));
  const titles = rest.map(({ title, message }) => `${title}: ${message.split('\n')[0]}`);
  const more = { ...first, line: undefined, title: `and ${rest.length} more`, message: titles.join('\n') };
  return [...shown, more].map((each) => command(kind, each));
}

function command(kind: string, { file, line, title, message }: Annotation): string {
  const properties = [
    `file=${escapeProperty(file)}`,
    ...(line === undefined ? [] : [`line=${line}`]),
    `title=${escapeProperty(title)}`,
  ];
  return `::${kind} ${properties.join(',')}::${escapeMessage(message)}`;
}

const escapeMessage = (text: string): string =>
  printable(text).replace(/%/g, '%25').replace(/\r/g, '%0D').replace(/\n/g, '%0A');

const escapeProperty = (text: string): string =>
  escapeMessage(text).replace(/:/g, '%3A').replace(/,/g, '%2C');
