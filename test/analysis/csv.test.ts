/** Text in a CSV file stays text in a spreadsheet. */
import { expect, test } from 'vitest';
import { line, table } from '../../src/analysis/csv.js';

test.each(['=1+1', '+1 node', '-1+A1', '@SUM(A1)', '\t=1', ' =1', '＝1'])('%j is marked as text', (text) => {
  expect(table([text], [[text]])).toBe(`'${text}\n'${text}\n`);
});

test('the mark is inside the quotes', () => {
  expect(line(['=HYPERLINK("a","b")'])).toBe(`"'=HYPERLINK(""a"",""b"")"\n`);
});

test('numbers and other text are unchanged', () => {
  expect(line([-1, '-1.5', '+2', '-1e-7', 'a=b', 'api → db', null])).toBe('-1,-1.5,+2,-1e-7,a=b,api → db,\n');
});
