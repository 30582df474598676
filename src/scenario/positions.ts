/** Converts the offsets of problems to positions in a file or in a setting. */
import { byPosition, type Problem } from '../language/problem.js';
import type { PathProblem } from '../language/section.js';
import type { Placed } from './settings.js';
import { type Part, partAt } from './sharing/compose.js';

/** Maximum number of problems returned. */
const MOST_PROBLEMS = 100;

/** Returns the problems with their positions, sorted. */
export function located(
  parts: readonly Part[],
  placed: readonly Placed[],
  found: readonly PathProblem[],
): readonly Problem[] {
  if (found.length === 0) return [];
  const positionAt = positionsIn(parts, placed);
  const set = placed.map((each) => each.text).join(' ');
  const problems = found.map(({ offset, path, expected, received: got, hint }): Problem => {
    const position = positionAt(offset);
    const withSettings =
      set === '' || position.setting !== undefined ? undefined : `the file was read with ${set}`;
    return {
      ...position,
      path,
      expected,
      received: got,
      hint: undeclaredHint(offset, parts) ?? hint ?? withSettings,
    };
  });
  // The copies of a stack come from the same text, so report each of their errors only once.
  const seen = new Set<string>();
  const isNew = (key: string) => !seen.has(key) && seen.add(key);
  return problems
    .filter(({ path, ...rest }) => isNew(JSON.stringify([rest, /^(nodes|clients)\./.test(path) || path])))
    .sort(byPosition)
    .slice(0, MOST_PROBLEMS);
}

/** Without `vars`, a reference to a variable is ordinary text. An expression then ends at its brace. */
function undeclaredHint(offset: number, parts: readonly Part[]): string | undefined {
  const { text, offset: start } = partAt(parts, offset);
  const isAtReference = text.slice(Math.max(0, offset - start - 1), offset - start + 2).includes('${');
  return isAtReference && !parts.some((part) => /\bvars["']?:/.test(part.text))
    ? 'declare each variable with its default under the top-level key vars'
    : undefined;
}

function positionsIn(parts: readonly Part[], placed: readonly Placed[]) {
  const startsOf = new Map(parts.map((part) => [part, lineStarts(part.text)]));
  const opened = parts[0]!;
  const last = startsOf.get(opened)!.length;
  return (offset: number): Pick<Problem, 'file' | 'setting' | 'line' | 'column' | 'lineText'> => {
    const index = placed.findLastIndex((setting) => setting.offset <= offset);
    const setting = placed[index];
    if (setting !== undefined) {
      const column = offset - setting.offset + 1;
      return { file: opened.file, setting: setting.text, line: last + 1 + index, column };
    }
    const part = partAt(parts, offset);
    const starts = startsOf.get(part)!;
    const line = lineAt(starts, offset - part.offset);
    const start = starts[line - 1] ?? 0;
    const position = { file: part.file, line, column: offset - part.offset - start + 1 };
    return parts.length === 1 ? position : { ...position, lineText: part.text.slice(start, starts[line]) };
  };
}

function lineStarts(text: string): readonly number[] {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return starts;
}

/** Returns the 1-based line number of an offset. */
function lineAt(starts: readonly number[], offset: number): number {
  let low = 0;
  let high = starts.length;
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if ((starts[middle] ?? 0) <= offset) low = middle;
    else high = middle;
  }
  return low + 1;
}
