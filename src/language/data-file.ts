/**
 * Parses the data files of a scenario, which have one value per line. The unit is given on each line, or once by `unit=`.
 *
 * The caller provides the function that reads files. Blank lines and lines that begin with `#` are ignored.
 */

import { bind, type Call, quantityOf, readEach } from './arguments.js';
import { type Expression, fail, ok, show } from './expression.js';
import type { ReadFile } from './outside.js';
import type { Read } from './problem.js';
import { parseQuantity, type ReadKind, unitsOf } from './quantity.js';
import { didYouMean, oneOf } from './suggest.js';

/** Maximum number of values. */
const MOST_VALUES = 1_000_000;

/** Parses `name(FILE)`, `name(FILE, unit=ms)` or `name([1ms, 2ms])`. */
export function valuesOf(call: Call, kind: ReadKind, readFile: ReadFile): Read<readonly number[]> {
  const example = `${call.name}("values.txt", unit=ms) or ${call.name}([1ms, 2ms])`;
  const bound = bind(call, ['file', 'unit'], 1, example);
  if (!bound.ok) return bound;
  const source = bound.value.get('file') as Expression;
  if (source.kind === 'list')
    return source.items.length > 0
      ? readEach(source.items, (item) => quantityOf(item, kind))
      : fail(source, 'at least one value', '[]');
  if (source.kind === 'call') return fail(source, `a file, as in ${example}`, show(source));
  const unit = bound.value.get('unit');
  const units = unitsOf(kind);
  if (unit !== undefined && !units.includes(show(unit)))
    return fail(unit, oneOf(units), show(unit), didYouMean(show(unit), units));
  const text = readFile(source.text);
  if (text === undefined)
    return fail(source, 'a file that can be read', source.text, 'the path is relative to the scenario file');
  return valuesIn(text, kind, unit === undefined ? '' : show(unit), source);
}

function valuesIn(text: string, kind: ReadKind, unit: string, at: Expression & { text: string }) {
  const values: number[] = [];
  const lines = text.split(/\r?\n/);
  for (const [index, raw] of lines.entries()) {
    const line = raw.trim();
    if (line === '' || line.startsWith('#')) continue;
    if (values.length >= MOST_VALUES) return fail(at, `at most ${MOST_VALUES} values`, 'more');
    const read = parseQuantity(kind, line + unit);
    if (!read.ok) {
      const { expected, received, hint } = read.problem;
      const unitHint =
        unit === ''
          ? `${hint === undefined ? '' : `${hint} `}(an argument such as unit=ms sets the unit of all lines)`
          : hint;
      return fail(at, expected, `${received} in line ${index + 1} of ${at.text}`, unitHint);
    }
    values.push(read.value);
  }
  return values.length > 0 ? ok(values) : fail(at, 'at least one value', `${at.text} without values`);
}
