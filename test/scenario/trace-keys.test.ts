/** Equal names in the traces of several client groups are the same key, and different names are different keys. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseScenario } from '../../src/host/builtin.js';
import { readKeys } from '../../src/host/files/trace-file.js';
import { firstKeys, printKeys } from '../../src/language/keys/index.js';
import { excerptOf } from '../../src/language/keys/trace.js';
import { models } from '../support/small-scenario.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-'));
afterAll(() => rmSync(folder, { recursive: true }));
writeFileSync(join(folder, 'keys.txt'), 'bob\n70\nzoë\nbob\n');

function keysOf(...traces: readonly string[]) {
  const clients = traces.map((keys, i) => `c${i}: { target: api, arrivals: constant(1/s), keys: '${keys}' }`);
  const read = parseScenario(
    `duration: 1s\nnodes: { api: { model: service } }\nclients: { ${clients.join(', ')} }`,
    {
      file: 'test.yaml',
      models,
      readFile: (name) => readKeys(excerptOf(join(folder, name))!, undefined),
    },
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.scenario.clients.map(({ keys }) => keys);
}

test.each([
  ['trace([alice])', 'trace([bob])', 'trace([0]) trace([1])'],
  ['trace([alice, bob])', 'trace([bob, carol, alice])', 'trace([0,1]) trace([1,2,0])'],
  ['trace([alice, 1, bob])', 'trace([1, 0])', 'trace([2,1,3]) trace([1,0])'],
  ['trace(["zoë", bob])', 'trace("keys.txt")', 'trace([0,1]) trace([1,2,0,1])'],
  ['trace("keys.txt")', 'trace([70])', 'trace([0,70,1,0]) trace([70])'],
])('%s and %s', (a, b, expected) => {
  expect(keysOf(a, b).map(printKeys).join(' ')).toBe(expected);
});

test('a printed trace keeps its keys when it is shortened, and without the other group', () => {
  const shortened = firstKeys(keysOf('trace([a, b])', 'trace([c, a])')[1]!, 1);
  expect(printKeys(shortened)).toBe('trace([2])');
  expect(keysOf(printKeys(shortened))).toEqual([shortened]);
});
