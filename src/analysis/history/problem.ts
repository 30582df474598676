/**
 * Describes errors in a history file.
 *
 * A problem means that an event is missing or cannot be ordered, so no verdict would be reliable. Ambiguous events that
 * can still be interpreted produce notes instead.
 */
export interface HistoryProblem {
  /** The line number, starting at 1. It is absent if the history was not parsed from text. */
  readonly line?: number;
  /** Column in that line, from 1. */
  readonly column?: number;
  /** Position in the history, if known. */
  readonly index?: number;
  readonly expected: string;
  readonly received: string;
  readonly hint: string;
}

/** Maximum number of problems kept. A file in the wrong format would otherwise produce a problem for every line. */
export const PROBLEMS_MAX = 50;

/** Maximum nesting depth of an event, to protect the stack. */
export const DEPTH_MAX = 200;

/** Line and column (both from 1) of an offset in a text. */
export function placeOf(text: string, offset: number): { line: number; column: number } {
  let line = 1;
  let lineStart = 0;
  for (let at = text.indexOf('\n'); at !== -1 && at < offset; at = text.indexOf('\n', at + 1)) {
    line++;
    lineStart = at + 1;
  }
  return { line, column: offset - lineStart + 1 };
}

/** The text without control characters, which could affect a terminal. */
export const printable = (text: string): string => text.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, ' ');

/** An excerpt of a text for a message. */
export function excerpt(text: string, from: number, max = 40): string {
  const newline = text.indexOf('\n', from);
  const end = newline === -1 ? text.length : newline;
  if (from >= text.length) return 'the end of the text';
  if (from >= end) return 'the end of the line';
  return printable(end - from > max ? `${text.slice(from, from + max)}…` : text.slice(from, end));
}
