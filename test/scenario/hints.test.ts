/** Tests the completions that the schema offers for unfinished text. `|` marks the cursor. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hintsAt } from '../../src/scenario/hints.js';

const schema = JSON.parse(
  readFileSync(new URL('../../scenarios/foretell.schema.json', import.meta.url), 'utf8'),
);

test.each([
  ['nodes:\n  a:\n    count: 1\n|', 'duration: ', 'count: '],
  ['nodes:\n  a:\n    model: |', 'consensus/raft', 'count: '],
  [
    'nodes:\n  a: { model: service }\n  b:\n    params:\n\n# c: {\n      |\n    model: consensus/raft',
    'heartbeat: ',
    'threads: ',
  ],
  [
    'nodes:\n  a: { model: service, params: { operations: { read: [ wait f(1, 2), |',
    'compute 3ms',
    'threads: ',
  ],
  ['nodes:\n  a:\n    calls:\n      b: { timeout: 1s, budget: |', 'share(10%)', 'attempts: '],
  ['faults:\n- at: 1s\n  |', 'crash: ', 'duration: '],
  ['expect:\n  - |', 'linearizable(app)', 'crash: '],
])('%j offers %j and not %j', (text, offered, other) => {
  const hints = hintsAt(schema, text.replace('|', ''), text.indexOf('|'));
  expect(hints.find((hint) => hint.text === offered)?.about).toMatch(/\w/);
  expect(hints.map((hint) => hint.text)).not.toContain(other);
});

test('a parameter that several models share has its description and its default', () => {
  const text = 'nodes:\n  a:\n    model: queueing/station\n    params:\n      ';
  expect(schema.$defs['params.queueing.station'].properties.shed).toEqual({ $ref: expect.any(String) });
  const shed = hintsAt(schema, text, text.length).find((hint) => hint.text === 'shed: ');
  expect(shed?.about).toMatch(/full queue.*\nDefault: newest$/);
});
