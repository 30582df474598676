/** A table as a spreadsheet saves it gives the values of the plain one, or an error that names the cause. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseArrivals } from '../../src/language/arrivals/index.js';
import { mean, parseDistribution } from '../../src/language/distributions/index.js';
import type { Read } from '../../src/language/problem.js';
import { Lines } from '../../src/language/table/lines.js';
import { numberOf } from '../../src/language/table/numbers.js';
import { layoutOf, Rows } from '../../src/language/table/table.js';
import { dateOf } from '../../src/language/table/times.js';
import { parsed } from '../support/evaluated.js';

const SEEDED = { seed: 7, numRuns: 200 };

const outside = (text: string) => ({ readFile: () => text, keywords: {} });

function inMilliseconds(read: Read<object>): readonly number[] | string {
  if (!read.ok) return `${read.problem.received}: ${read.problem.hint}`;
  const { values, at = values } = read.value as { values: number[]; at?: number[] };
  return at.map((ns) => ns / 1e6);
}

const samples = (text: string, args: string) =>
  inMilliseconds(parseDistribution(`empirical(f${args})`, { ...outside(text), of: 'duration' }));
const arrivals = (text: string, args: string) =>
  inMilliseconds(parseArrivals(`trace(f${args})`, outside(text)));

test('rows read back with any separator and line end, in any chunks', () => {
  const field = fc.stringMatching(/^[a-z][a-z,;|"\n ]{0,6}[a-z]$/);
  const tables = fc.array(fc.tuple(field, field), { maxLength: 5 });
  const [separators, ends] = [fc.constantFrom(...',;\t|'), fc.constantFrom('\n', '\r\n', '\r')];
  const property = fc.property(tables, separators, ends, fc.nat(60), (table, separator, end, cut) => {
    const quoted = table.map((row) => row.map((each) => `"${each.replaceAll('"', '""')}"`));
    const text = [['X', 'Y'], ...quoted].map((row) => row.join(separator) + end).join('');
    const splitter = new Lines();
    const lines = [text.slice(0, cut), text.slice(cut)].flatMap((chunk) => splitter.add(chunk));
    const rows = new Rows(layoutOf(lines, ([first]) => first === 'x'));
    expect(lines.map((line) => rows.add(line)).filter(Boolean)).toEqual(table);
  });
  fc.assert(property, SEEDED);
});

test.each([
  ['en-US', '.'],
  ['de-DE', ','],
  ['fr-FR', ','],
] as const)('numbers read back from %s', (locale, mark) => {
  const { format } = new Intl.NumberFormat(locale);
  const property = fc.property(fc.integer({ min: -1e9, max: 1e9 }), (whole) => {
    expect(numberOf(format(whole / 1000), mark)).toBe(whole / 1000);
  });
  fc.assert(property, SEEDED);
});

test('a format with only whole numbers has no decimal mark', () => {
  for (const field of ['1.200', '1,200', '1200.0', '1.200E+03']) expect(numberOf(field, 'none')).toBe(1200);
});

test('dates read back with any offset, and an impossible one is refused', () => {
  const offsets = fc.constantFrom('+00:00', '+01:00', '-03:30', '+12:45');
  const property = fc.property(fc.integer({ min: 0, max: 4e12 }), offsets, (ms, offset) => {
    const text = new Date(ms).toISOString().replace('Z', offset);
    const { seconds, nanoseconds } = dateOf(text)!;
    expect(1000 * seconds + nanoseconds / 1e6).toBe(Date.parse(text));
  });
  fc.assert(property, SEEDED);
  expect(dateOf('2026-02-30 12:00')).toBeUndefined();
});

test.each([
  ['plain', '12.5\n1200\n', ', unit=ms'],
  ['own units', '# measured\r\n12.5 ms\r\n\r\n1.2s', ', unit=us'],
  ['a unit in the header', 'Latency (ms)\n1.25E+01\n"1,200"\n', ''],
  ['decimal commas', 'latency_ms\n12,5\n1.200\n', ''],
  ['trailing separators', '"12.5",\n,\n1200,\n', ', unit=ms'],
  ['a column and a total', 'path;Latency ms\n/a;12,5\n/b;1 200\nTotal;1212,5\n', ', column=latency'],
  ['a title', 'Load test\n\npath,latency_ms\n/a,12.5\n/b,1200\n', ', column=latency'],
  ['the header of pandas', ',0\n0,12.5\n1,1200\n', ', unit=ms'],
  ['a stated separator', 'sep=;\nid;latency_ms\n1;12,5\n2;1200\n', ', column=latency'],
  ['one metric and counts of 1', 'metric,count,ms\na,1,12.5\na,1,1200\n', ', ms, ms'],
  ['the usual columns of a log', 'user_id,status,bytes,latency\n7,200,9,12.5\n4,503,8,1200', ', ms, latency'],
  ['a column by number', '/a\t12.5\n/b\t1200\n', ', ms, 2, ignore=1'],
  [
    'Unix times and ignored numbers',
    'ts,a b,c,elapsed\n1767225600,7,3,12.5\n1767225601,7,2,1200',
    ', ms, elapsed, ignore=["a b", 3]',
  ],
])('samples with %s', (_, text, args) => {
  expect(samples(text, args)).toEqual([12.5, 1200]);
});

test.each([
  ['12\nn/a\n', ', unit=ms', 'line 2 of f: "n/a" is not a duration'],
  ['n/a\n12\n', ', unit=ms', 'line 1 of f: "n/a" is not a duration'],
  ['12\n#DIV/0!\n', ', unit=ms', 'line 2 of f'],
  ['12\n', '', 'add an argument such as unit=ms'],
  ['a,b\n1,2\n', ', unit=ms', '2 columns in f: choose a or b'],
  ['id,latency_ms\n1,2\n', '', 'as in column=latency_ms'],
  ['latency_ms,n\n5,1\n10,1\n20,7\n', ', column=latency', 'the column n in f, which could hold counts'],
  ['level,latency_ms\np50,1\n', ', column=latency', 'add ignore=[level]'],
  ['what,value\na,1\nb,2\n', ', ms, value', 'add ignore=[what]'],
  ['a,b c,latency_ms\n5,6,7\n', ', column=latency, ignore=a', 'add ignore=[a, "b c"]'],
  ['a,latency_ms\n5,7\n', ', column=latency, ignore=b', 'b: '],
  ['12,5\n13,5\n', ', unit=ms', 'write decimals with a point'],
  ['a;b\nx;1.200\n', ', ms, b', '1.200 can mean 1.2 or 1200'],
  ['a,b\nx,12,5\n', ', ms, b', 'expected 2 fields, found 3'],
  ['12\n"13\n14\n', ', ms', 'a quote in line 2 is not closed'],
  ['latency_ms\n12\n', ', unit=s', 'the title latency_ms'],
])('the samples %j are refused', (text, args, message) => {
  expect(samples(text, args)).toContain(message);
});

test.each([
  ['times since the start', '0\n500\n1000.25', ', unit=ms'],
  ['Unix times in ms', 'timestamp\n1767225600000\n1767225600500\n1767225601000.25', ', unit=ms'],
  ['a title of Elasticsearch', '@timestamp\n1767225600\n1767225600.5\n1767225601.00025', ''],
  ['Unix times in s', '1767225600.1\n1767225600.6\n1767225601.10025', ''],
  [
    'dates',
    'at,path\n2026-01-01T01:00:00+0100,/\n2026-01-01 00:00:00.5,/\n2026/01/01 00:00:01.00025Z,/',
    ', column=at',
  ],
])('arrivals as %s', (_, text, args) => {
  expect(arrivals(text, args)).toEqual([0, 500, 1000.25]);
});

test.each([
  ['1767225601\n1767225600', 'sort the rows by time'],
  ['1767225600\n12', '"12" is not a date or a Unix time'],
  ['1.76723E+12\n1.76723E+12', 'a spreadsheet has rounded the time'],
  ['01/02/2026 12:00', 'begins with the year'],
])('the arrivals %j are refused', (text, message) => {
  expect(arrivals(text, '')).toContain(message);
});

test('a first sample of 0 after an empty column is no header', () => {
  expect(samples(',0\n,5\n', ', unit=ms')).toEqual([0, 5]);
});

test.each(['100', '"1,200"', '0.5', '12 req/s'])('a time with the value %s is not one arrival', (value) => {
  expect(arrivals(`time,value\n1767225600,${value}\n`, ', column=time')).toContain('the column value');
});

test('empirical keeps the mean of its samples, except in a replay file of 0.5', () => {
  const values = `empirical([${'10ms, '.repeat(19)}2s])`;
  const meanIn = (head: string) => {
    const read = parsed(`${head}\nnodes: { a: { model: service } }\nnetwork: { latency: "${values}" }`);
    return read.ok && mean(read.scenario.network.latency) / 1e6;
  };
  expect(meanIn('')).toBe(109.5);
  expect(meanIn('# digest 0123456789abcdef with foretell 0.5.0')).toBeCloseTo(62.37, 2);
});
