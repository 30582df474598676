/**
 * Reads the values of `empirical` and `trace`: a list, or one column of a table. The unit is given with each value, in the
 * title of the column, or by `unit=`. The caller provides the function that reads files.
 */
import { numbersFrom } from '../kernel/collect.js';
import { listed } from '../kernel/text.js';
import { type Bound, bind, type Call, quantityOf, readEach } from './arguments.js';
import { type Expression, fail, ok, show } from './expression.js';
import type { ReadFile } from './outside.js';
import { andThen, type Read } from './problem.js';
import { expectedQuantity, parseQuantity, type ReadKind, unitsOf } from './quantity.js';
import { didYouMean, oneOf } from './suggest.js';
import { TableError } from './table/error.js';
import { Lines } from './table/lines.js';
import { type DecimalMark, numberOf, splitUnit } from './table/numbers.js';
import { OtherColumns } from './table/other-columns.js';
import {
  checkWidth,
  type Fields,
  HEAD_LINES,
  isTotalRow,
  keyOf,
  type Layout,
  layoutOf,
  Rows,
  unitIn,
} from './table/table.js';
import { describesRequest } from './table/titles.js';

export const VALUES_MAX = 1_000_000;
const CHUNK = 2 ** 16;

/** What is known about the fields of a column. */
export interface Notation {
  readonly unit: string | undefined;
  readonly mark: DecimalMark;
}

/** Reads one field. Throws {@link TableError} if it cannot. */
export type FieldReader = (field: string, notation: Notation) => number;

/** A file is parsed once, although its scenario is parsed several times, and again for each variant. */
const parsed = new WeakMap<
  ReadFile,
  Map<string, { readonly text: string; readonly values: readonly number[] }>
>();

/** How to read the column with the values. A hint suggests the first column with a `usual` title. */
interface ColumnReader {
  readonly usual: RegExp;
  readonly readField: FieldReader;
}

type Source = Expression & { readonly text: string };

/** Parses `name(FILE, unit=ms, column=latency, ignore=[retries])` or `name([1ms, 2ms])`. */
export function valuesOf(
  call: Call,
  kind: ReadKind,
  readFile: ReadFile,
  reader: ColumnReader = {
    usual: kind === 'duration' ? /latency|duration|elapsed|response.?time/ : /size|bytes/,
    readField: (field, notation) => quantityIn(field, kind, notation),
  },
): Read<readonly number[]> {
  const example = `${call.name}("values.txt", unit=ms) or ${call.name}([1ms, 2ms])`;
  const bound = bind(call, ['file', 'unit', 'column', 'ignore'], 1, example);
  if (!bound.ok) return bound;
  const source = bound.value.get('file')!;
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
  if (!parsed.has(readFile)) parsed.set(readFile, new Map());
  const known = parsed.get(readFile)!;
  const key = `${kind} ${show(call)}`;
  if (known.get(key)?.text === text) return ok(known.get(key)!.values);
  const read = tableValues(text, source, bound.value, reader);
  if (read.ok) known.set(key, { text, values: read.value });
  return read;
}

function tableValues(
  text: string,
  source: Source,
  given: Bound,
  { usual, readField }: ColumnReader,
): Read<readonly number[]> {
  if (hasMoreLines(text, VALUES_MAX + HEAD_LINES)) return tooMany(source);
  const head = linesIn(text).take(HEAD_LINES).toArray();
  const named = layoutOf(head, (titles) => titledIn(titles, given.get('column')) >= 0);
  const layout =
    named.titles === undefined
      ? layoutOf(head, (titles) => isHeader(titles) || isOfPandas(titles, head))
      : named;
  return andThen(columnOf(layout, given.get('column'), source, usual), (column) => {
    const title = layout.titles?.[column] ?? '';
    const stated = given.get('unit');
    const titled = unitIn(title).unit;
    const unit = stated === undefined ? titled : show(stated);
    if (stated !== undefined && titled !== undefined && titled !== unitIn(`_${unit}`).unit)
      return fail(stated, `the unit ${titled}`, show(stated), `the title ${title} states it`);
    const notation = { unit, mark: layout.mark };
    return andThen(unmentioned(layout, column, given.get('ignore'), source), (indices) => {
      const others = new OtherColumns(indices, layout.mark);
      const values = valuesIn(text, layout, source, (fields) => {
        others.add(fields);
        return readField(fields[column] ?? '', notation);
      });
      const isNamed = titled !== undefined || usual.test(title);
      const unclear = new Set([...others.possibleCounts, ...(isNamed ? [] : others.possibleNames)]);
      return values.ok && unclear.size > 0 ? unclearRows(layout, unclear, given, source) : values;
    });
  });
}

/** The columns that neither `column` nor `ignore` names, and whose titles are not understood. */
function unmentioned(
  layout: Layout,
  column: number,
  ignore: Expression | undefined,
  source: Source,
): Read<readonly number[]> {
  return andThen(
    readEach(itemsOf(ignore), (item) => indexOf(layout, item, source)),
    (ignored) =>
      ok(
        numbersFrom(0, layout.width).filter(
          (i) => i !== column && !ignored.includes(i) && !describesRequest(layout.titles?.[i] ?? ''),
        ),
      ),
  );
}

const itemsOf = (given: Expression | undefined): readonly Expression[] =>
  given === undefined ? [] : given.kind === 'list' ? given.items : [given];

function unclearRows(
  layout: Layout,
  unclear: ReadonlySet<number>,
  given: Bound,
  source: Source,
): Read<never> {
  const names = [...unclear].sort((a, b) => a - b).map((i) => nameAt(layout, i));
  const ignored = [...itemsOf(given.get('ignore')).map(nameOf), ...names].map(asArgument);
  return fail(
    source,
    'a table in which each row is one value',
    `${names.length === 1 ? 'the column' : 'the columns'} ${listed(names)} in ${source.text}, which could hold counts or tell quantities apart`,
    `a table of counts, percentiles or several metrics cannot be used. If each row is one request, add ignore=[${ignored.join(', ')}]`,
  );
}

/** Counts the lines that are not empty, which is much quicker than reading them. */
function hasMoreLines(text: string, most: number): boolean {
  const line = /[^\r\n]+/g;
  let count = 0;
  while (count <= most && line.test(text)) count++;
  return count > most;
}

/** Reads a number in the unit of its column, or a quantity with a unit of its own. */
export function quantityIn(field: string, kind: ReadKind, { unit = '', mark }: Notation): number {
  const { digits, unit: own } = splitUnit(field);
  const number = numberOf(digits, mark);
  const read = parseQuantity(kind, Number.isNaN(number) ? field : `${number}${own || unit}`);
  if (read.ok) return read.value;
  const lacksUnit = !Number.isNaN(number) && (own || unit) === '';
  const hint = lacksUnit
    ? `add an argument such as unit=${unitsOf(kind).includes('ms') ? 'ms' : unitsOf(kind)[0]}`
    : read.problem.hint;
  throw new TableError(`"${field}" is not ${expectedQuantity(kind)}${hint === undefined ? '' : `; ${hint}`}`);
}

/** A header has a word, and neither a number nor a missing value. */
const isHeader = (titles: Fields): boolean =>
  titles.some((title) => /^\p{L}/u.test(keyOf(title))) &&
  !titles.some((title) => /^([-+.]?\d|(n\/?a|nan|null|inf(inity)?)$)/.test(title));

/** pandas numbers the columns that have no name, and gives no title to the index that begins each row. */
const isOfPandas = (titles: Fields, [, row = '']: readonly string[]): boolean =>
  titles.length > 1 && titles.every((title, i) => title === (i === 0 ? '' : `${i - 1}`)) && /^"?\w/.test(row);

/** The lines of a text, without an array of them all. */
function* linesIn(text: string): Generator<string> {
  const lines = new Lines();
  for (let at = 0; at < text.length; at += CHUNK) yield* lines.add(text.slice(at, at + CHUNK));
  yield lines.rest;
}

/** The index of the column with the values. `given` is its title or its number. */
function columnOf(
  layout: Layout,
  given: Expression | undefined,
  source: Source,
  usual: RegExp,
): Read<number> {
  if (given !== undefined) return indexOf(layout, given, source);
  const names = namesIn(layout);
  if (names.length <= 1) return ok(Math.max(0, layout.first.findIndex(Boolean)));
  const likely = names.find((name) => usual.test(name)) ?? (/\D/.test(names[0]!) ? 'NAME' : 'NUMBER');
  return fail(
    source,
    'a file with one column, or the argument column',
    `${names.length} columns in ${source.text}`,
    `choose ${oneOf(names)}, as in column=${asArgument(likely)}${layout.titles === undefined ? ', or write decimals with a point' : ''}`,
  );
}

function indexOf(layout: Layout, given: Expression, source: Source): Read<number> {
  const { titles = [], first } = layout;
  const name = nameOf(given);
  const names = namesIn(layout);
  const column = /^\d+$/.test(name) ? Number(name) - 1 : titledIn(titles, given);
  return column >= 0 && column < first.length
    ? ok(column)
    : fail(given, `a column of ${source.text}: ${oneOf(names)}`, name, didYouMean(name, names));
}

/** The title of a column, or else its number. */
const nameAt = ({ titles = [] }: Layout, i: number): string =>
  /\D/.test(titles[i] ?? '') ? titles[i]! : String(i + 1);

const namesIn = (layout: Layout): readonly string[] =>
  layout.first.flatMap((field, i) => (field === '' ? [] : [nameAt(layout, i)]));

const asArgument = (name: string): string => (/^[\w@.-]+$/.test(name) ? name : `"${name}"`);

const nameOf = (column: Expression): string => (column.kind === 'quoted' ? column.text : show(column));

/** The index of the title that `column` names, with or without its unit, or -1. */
function titledIn(titles: Fields, column: Expression | undefined): number {
  if (column === undefined || /^\d+$/.test(nameOf(column))) return -1;
  return titles.findIndex((title) => [title, unitIn(title).bare].map(keyOf).includes(keyOf(nameOf(column))));
}

function valuesIn(
  text: string,
  layout: Layout,
  source: Source,
  read: (fields: Fields) => number,
): Read<readonly number[]> {
  const values: number[] = [];
  const rows = new Rows(layout);
  try {
    for (const line of linesIn(text)) {
      const fields = rows.add(line);
      if (fields === undefined || isTotalRow(fields)) continue;
      checkWidth(fields, layout.width);
      if (values.push(read(fields)) > VALUES_MAX) return tooMany(source);
    }
    rows.end();
  } catch (error) {
    if (!(error instanceof TableError)) throw error;
    return fail(
      source,
      'a value in each row',
      `an error in line ${rows.lines} of ${source.text}`,
      error.message,
    );
  }
  return values.length > 0 ? ok(values) : fail(source, 'at least one value', `${source.text} without values`);
}

const tooMany = (source: Source): Read<never> =>
  fail(source, `at most ${VALUES_MAX} values`, `more in ${source.text}`, 'use a part of the file');
