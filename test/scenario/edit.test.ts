/** An edit of a scenario's text changes only the intended value. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withFault, withoutValue, withValue } from '../../src/scenario/edit.js';

test.each([
  ['runs: 1 # kept'],
  ['  runs: 1 # kept\n'],
  ['faults:\nruns: 1 # kept'],
  ['faults: []\nruns: 1 # kept'],
  ['faults:\n- { at: 0s } # kept\nruns: 1'],
  ['faults:\n  - at: 0s\n\n# kept\n    pause: db\n\nexpect:\n    - x'],
  ['faults: [{ at: 0s }]'],
  ['faults: [] # none'],
  ['x: &a { at: 0s }\nfaults:\n  - *a'],
  ['faults:\n  - {\n    at: 0s\n   }\nruns: 1'],
  ['{ "runs": 1 }'],
])('a fault is added to %j', (text) => {
  const before = parse(text);
  const edited = withFault(text, '{ at: 1s, crash: db }');
  expect(parse(edited)).toEqual({ ...before, faults: [...(before.faults ?? []), { at: '1s', crash: 'db' }] });
  expect(edited.includes('# kept')).toBe(text.includes('# kept'));
});

test('a value is replaced in its place, also in quotes and over several lines', () => {
  const setting = { path: 'a.0', value: 'f(3, 2)' };
  expect(withValue("a: [ 'f(1, 2)' ] # 1", setting)).toBe("a: [ 'f(3, 2)' ] # 1");
  expect(parse(withValue('a:\n - >-\n  f(1,\n  2)', setting))).toEqual({ a: ['f(3, 2)'] });
  expect(withValue('a: [', setting)).toBe('a: [');
});

test.each([
  ['a:\n  x: 1 # kept\n  y: [2]\n', 'a.n', 'a:\n  x: 1 # kept\n  n: 5\n  y: [2]\n'],
  ['a:\n  y: [2] # kept', 'a.n', 'a:\n  n: 5\n  y: [2] # kept'],
  ['a:\n  x: 1', 'a.b.c.n', 'a:\n  x: 1\n  b: { c: { n: 5 } }'],
  ['a: { x: "f(1, 2)", y: [2] } # kept', 'a.n', 'a: { x: "f(1, 2)", n: 5, y: [2] } # kept'],
  ['a: { y: [2] } # kept', 'a.n', 'a: { n: 5, y: [2] } # kept'],
  ['a: {} # kept', 'a.n', 'a: { n: 5 } # kept'],
  ['a: 1 # kept\n', 'b.n', 'a: 1 # kept\nb: { n: 5 }\n'],
])('a missing key is added to %j at %s', (text, path, expected) => {
  expect(withValue(text, { path, value: '5' })).toBe(expected);
});

test.each([
  ['a:\n  x: 1 # kept\n', '[5%, 25%]', 'a:\n  x: 1 # kept\n  n: [5%, 25%]\n'],
  ['a: { n: [ f(1, 2) ], x: 1 } # kept', '[g]', 'a: { n: [g], x: 1 } # kept'],
  ['a:\n  n:\n    x: 1\n    y: 2\n# kept\nb: 1', '{}', 'a:\n  n:\n    {}\n# kept\nb: 1'],
])('in %j, %s is written as a collection', (text, value, expected) => {
  expect(withValue(text, { path: 'a.n', value })).toBe(expected);
});

test('a value that would change the structure of the file is quoted', () => {
  expect(withValue('a: { x: 1 } # kept', { path: 'a.x', value: '2, y: 3' })).toBe(
    'a: { x: "2, y: 3" } # kept',
  );
});

test.each([
  [
    'faults:\n  - { at: 1s } # a\n  # b\n  - { at: 2s }\nx: 1',
    'faults.0',
    'faults:\n  # b\n  - { at: 2s }\nx: 1',
  ],
  [
    'faults:\n- { at: 1s }\n- at: 2s\n  crash: db\n\nx: 1 # a',
    'faults.1',
    'faults:\n- { at: 1s }\n\nx: 1 # a',
  ],
  ['x: 1 # a\nfaults:\n  - { at: 1s }', 'faults.0', 'x: 1 # a\n'],
  ['faults: [ { a: split(b, c) }, { at: 2s } ] # a', 'faults.0', 'faults: [ { at: 2s } ] # a'],
  ['a: { b: 1, c: share(10%, min=1) } # d', 'a.c', 'a: { b: 1 } # d'],
  ['a:\n  b: 1 # kept\n  c: 2\nd: 3', 'a.c', 'a:\n  b: 1 # kept\nd: 3'],
  ['a: 1 # kept', 'b.c', 'a: 1 # kept'],
  ['a: [', 'a', 'a: ['],
])('%j without %s keeps the rest', (text, path, expected) => {
  expect(withoutValue(text, path)).toBe(expected);
});

test('a value that an alias shares is removed in one place only', () => {
  expect(parse(withoutValue('a: &x { b: 1, c: 2 }\nd: *x', 'a.b'))).toEqual({
    a: { c: 2 },
    d: { b: 1, c: 2 },
  });
});
