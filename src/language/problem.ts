/** Problems in a scenario file: position, what was expected, and what was found. Returned as data, never thrown. */
import { ascending } from '../kernel/collect.js';
import type { QuantityProblem } from './quantity.js';

export interface Problem {
  readonly file: string;
  /** For a value from the command line, the setting as the user wrote it. `column` is then a position in that text. */
  readonly setting?: string;
  /** The line number, counted from 1. */
  readonly line: number;
  /** The column, counted from 1 in UTF-16 code units, as editors count it. */
  readonly column: number;
  /** The text of the line. Set if the scenario has several files. */
  readonly lineText?: string;
  /** Path such as `clients.app.operations.read` or `faults[0].at`, or empty for the whole file. */
  readonly path: string;
  readonly expected: string;
  readonly received: string;
  /** Any lines after the first are YAML to paste into the file. */
  readonly hint: string | undefined;
}

/** A problem inside an expression; `offset` counts characters from its start. */
export interface ExpressionProblem extends QuantityProblem {
  readonly offset: number;
}

/** A parsed value, or a problem. */
export type Read<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: ExpressionProblem };

/** Parses several items; stops at the first problem. */
export function readEach<T, U>(items: readonly T[], read: (item: T) => Read<U>): Read<readonly U[]> {
  const values: U[] = [];
  for (const item of items) {
    const one = read(item);
    if (!one.ok) return one;
    values.push(one.value);
  }
  return { ok: true, value: values };
}

/** Applies `then` to a parsed value. */
export const andThen = <T, U>(read: Read<T>, then: (value: T) => Read<U>): Read<U> =>
  read.ok ? then(read.value) : read;

/** Compares by position, then text. Problems in settings come last. */
export function byPosition(a: Problem, b: Problem): number {
  return (
    Number(a.setting !== undefined) - Number(b.setting !== undefined) ||
    ascending(a.file, b.file) ||
    a.line - b.line ||
    a.column - b.column ||
    ascending(a.path, b.path) ||
    ascending(a.expected, b.expected) ||
    ascending(a.received, b.received)
  );
}
