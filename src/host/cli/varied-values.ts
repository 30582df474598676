/** Turns `--vary` into a list of values, for the commands that run a grid. */
import { numbersIn } from '../../experiment/search/cheapest/grid.js';
import { expandSuffix } from '../../language/large-number.js';
import { NOT_SWEPT } from '../../scenario/read/sweep.js';
import type { Override } from '../../scenario/settings.js';
import { accepts, type ScenarioFile } from '../../scenario/source.js';
import { parseValues } from '../../scenario/sweep-values.js';
import { amountKindAt, readAmount } from '../../scenario/swept-amount.js';
import { endOfPath, textOf } from '../../scenario/vary.js';
import { UsageError } from './exit.js';
import { formatInOption, sweptOf } from './settings.js';
import { readVaried } from './sizing.js';

/** A sweep runs every value, so a bare path gets these multiples of its value instead of the wide range of a search. */
const AROUND = [0.25, 0.5, 1, 2, 4];

/** Returns `set`, followed by each `--vary` of a sweep in the notation of `--set`. Throws {@link UsageError}. */
export async function withVaried(
  source: ScenarioFile,
  set: readonly string[],
  varied: readonly string[],
): Promise<readonly string[]> {
  if (varied.length === 0) return set;
  const swept = sweptOf(set);
  const first = swept.map(({ path, values }) => ({ path, value: values[0]! }));
  await source.load(first);
  const paths = swept.map(({ path }) => path);
  const lists = varied.map((text) => {
    const end = endOfPath(text);
    const path = (end < 0 ? text : text.slice(0, end)).trim();
    if (NOT_SWEPT.has(path)) throw new UsageError(`--vary ${path}: ${NOT_SWEPT.get(path)}`);
    if (paths.includes(path))
      throw new UsageError(`--vary names ${path}, which another --vary or --set also names`);
    paths.push(path);
    // Words and ranges with steps mean the same as in --set.
    if (end > 0 && !listIn(text) && parseValues(text.slice(end + 1), path).ok) return text;
    return `${path}=${valuesOf(source, text, first).join(',')}`;
  });
  return [...set, ...lists];
}

function valuesOf(source: ScenarioFile, text: string, fixed: readonly Override[]): readonly string[] {
  const listed = listIn(text);
  const read = readVaried(source, listed?.range ?? text, fixed);
  const { path, current, whole } = read;
  if (current === undefined) return (listed?.numbers ?? numbersIn(read)).map((each) => textOf(read, each));
  const numbers = AROUND.map((factor) => (whole ? Math.ceil(factor * (current || 1)) : factor * current));
  return [...new Set([current, ...numbers])]
    .sort((a, b) => a - b)
    .map((each) => textOf(read, each))
    .filter((value) => accepts(source, [...fixed, { path, value }]));
}

/** A list of numbers with a common unit, such as `cores=1,2,4` or `target=50%,70%`. */
const LIST = /^([^=]+)=\s*([\d.]+([^\d\s,.()]*)(?:\s*,\s*[\d.]+\3)+)\s*$/;

/** Returns the numbers of `path=list` in ascending order, and the range that covers them. Amounts may differ in their units. */
export function listIn(text: string) {
  const [path = '', list = ''] = text.split('=');
  const amount = amountKindAt(path.trim());
  if (amount === undefined ? !LIST.test(text) : !list.includes(',')) return undefined;
  const items = list.split(',').map((item) => {
    const read = amount && readAmount(amount, item);
    if (read?.ok === false)
      throw new UsageError(
        formatInOption('--vary', text, { ...read.problem, offset: text.indexOf(item, path.length) }),
      );
    return { text: item.trim(), number: read?.value ?? Number.parseFloat(String(expandSuffix(item.trim()))) };
  });
  items.sort((a, b) => a.number - b.number);
  return {
    numbers: [...new Set(items.map(({ number }) => number))],
    range: `${path}=${items[0]!.text}..${items.at(-1)!.text}`,
  };
}
