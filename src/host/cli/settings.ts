/** Parses `--set path=value`. */

import { NOT_SWEPT, type SweptPath } from '../../scenario/read/sweep.js';
import type { Override } from '../../scenario/settings.js';
import { parseValues } from '../../scenario/sweep-values.js';
import { endOfPath } from '../../scenario/vary.js';
import { UsageError } from './exit.js';

/** Parses `path=value`. Throws {@link UsageError}. */
export function settingOf(text: string, option = '--set'): Override {
  const at = endOfPath(text);
  const path = text.slice(0, at).trim();
  const value = text.slice(at + 1).trimEnd();
  if (at > 0 && path !== '' && value !== '') return { path, value };
  throw new UsageError(`${option} takes a path and a value, such as nodes.db.count=3, not "${text}"`);
}

/** Parses the values that the user states with `--set`. Throws {@link UsageError}. */
export const settingsOf = (texts: readonly string[] = []): readonly Override[] =>
  texts.map((text) => {
    const setting = settingOf(text);
    if (/^sweep($|[.[])/.test(setting.path))
      throw new UsageError(
        `--set ${setting.path} has no effect, because settings replace the file's sweep; set the swept path itself, as in --set nodes.db.count=3`,
      );
    return { ...setting, isStated: true };
  });

/** Parses `path=values`, each a list or a range. Throws {@link UsageError}. */
export function sweptOf(texts: readonly string[]): readonly SweptPath[] {
  const swept: SweptPath[] = [];
  for (const text of texts) {
    const { path, value } = settingOf(text);
    const reason = NOT_SWEPT.get(path);
    if (reason !== undefined) throw new UsageError(`--set ${path}: ${reason}`);
    const twice = swept.find((other) => other.path === path);
    if (twice !== undefined) {
      const all = [...twice.values, value].join(',');
      throw new UsageError(
        `--set ${path} is given twice; list all values in one option: --set ${path}=${all}`,
      );
    }
    const values = parseValues(value, path);
    if (!values.ok) {
      const offset = endOfPath(text) + 1 + values.problem.offset;
      throw new UsageError(formatInOption('--set', text, { ...values.problem, offset }));
    }
    swept.push({ path, values: values.value });
  }
  return swept;
}

interface SettingProblem {
  readonly offset: number;
  readonly expected: string;
  readonly received: string;
  readonly hint: string | undefined;
}

/**
 * Formats problems like those of scenario files, with the option instead of a line. `offset` is a position in `text`.
 */
export function formatInOption(
  option: string,
  text: string,
  { offset, expected, received, hint }: SettingProblem,
): string {
  const lines = [
    `${option} cannot be parsed`,
    `  ${option} ${text}`,
    `  ${' '.repeat(option.length + 1 + offset)}^`,
    `  expected  ${expected}`,
    `  received  ${received}`,
    ...(hint === undefined ? [] : [`  hint      ${hint}`]),
  ];
  return lines.join('\n');
}
