/** One declaration gives a key its parser, its errors, its printer and its schema. */
import { expect, test } from 'vitest';
import { distribution } from '../../src/language/distributions/setting.js';
import { readDocument } from '../../src/language/document.js';
import { NOTHING_OUTSIDE } from '../../src/language/outside.js';
import { printSettings } from '../../src/language/print-settings.js';
import { defaultOf, readSettings } from '../../src/language/read-settings.js';
import { createParseContext } from '../../src/language/section.js';
import { leavesOf, ruled, settings } from '../../src/language/setting.js';
import { CLIENT } from '../../src/scenario/keys/client.js';
import { NODE, VERSION } from '../../src/scenario/keys/node.js';
import { TOP } from '../../src/scenario/keys/top.js';
import { mappingSchema } from '../../src/scenario/setting-schema.js';

const KEYS = settings({
  name: { kind: 'text', expected: 'a name' },
  slots: { kind: 'count', min: 1, unlimited: true, default: 'unlimited', doc: 'The slots.' },
  tags: { kind: 'choice', options: ['a', 'b'], repeats: true, optional: true },
  probe: { kind: 'mapping', keys: { every: { ...distribution('duration', 'The period.'), default: '1s' } } },
  other: ruled('Read elsewhere.', { type: 'object' }),
});

function read(text) {
  const problems = [];
  const section = readSettings(
    createParseContext(NOTHING_OUTSIDE, problems),
    readDocument(text).root,
    'x',
    KEYS,
    0,
  );
  return { ...section, problems: problems.map(({ path, offset, expected }) => [path, offset, expected]) };
}

test('defaults are filled in, also in a mapping that is left out, and are not printed', () => {
  const { complete } = read('name: a');
  expect(complete).toEqual({
    name: 'a',
    slots: Infinity,
    probe: { every: { kind: 'constant', value: 1e9 } },
  });
  expect(printSettings(KEYS, complete)).toEqual({ name: 'a' });
});

test('stated values are printed so that they read back', () => {
  const stated = { name: 'a', slots: 2000, tags: ['b'], probe: { every: 'exponential(5ms)' } };
  const { complete } = read(JSON.stringify({ ...stated, slots: '2k', other: { any: 1 } }));
  expect(printSettings(KEYS, complete)).toEqual(stated);
});

test('every problem has its path and position, and the valid values remain', () => {
  const { problems, values, complete } = read('slots: 0\ntags: [a, c]\nprobe: { every: 2s, evry: 1 }');
  expect(problems).toEqual([
    ['x.name', 0, 'a name'],
    ['x.slots', 7, 'a whole number of at least 1, or unlimited'],
    ['x.tags[1]', 19, 'a or b'],
    ['x.probe.evry', 42, 'every'],
  ]);
  expect([Object.keys(values), complete]).toEqual([['probe'], undefined]);
});

test('the schema has the types, defaults and descriptions, and requires what has no default', () => {
  expect(mappingSchema(KEYS, {})).toMatchObject({
    required: ['name'],
    properties: {
      slots: {
        description: 'The slots.',
        default: 'unlimited',
        anyOf: [{ minimum: 1 }, { const: 'unlimited' }],
      },
      tags: { type: 'array', items: { enum: ['a', 'b'] } },
      probe: { properties: { every: { $ref: '#/$defs/distribution', default: '1s' } } },
      other: { type: 'object', description: 'Read elsewhere.' },
    },
  });
});

test('each key of a scenario has a description, and its default is a valid value', () => {
  const everything = new Proxy({}, { get: () => everything });
  const leaves = [TOP, NODE, VERSION, CLIENT].flatMap((keys) => leavesOf(keys, everything));
  const isSound = ([path, setting]) =>
    setting.doc && (setting.default === undefined || path === 'seed' || defaultOf(setting) !== undefined);
  expect(leaves.map(([path]) => path)).toContain('runtime.gc.kept');
  expect(leaves.filter((each) => !isSound(each))).toEqual([]);
  expect(isSound(['x', { kind: 'count', doc: 'A count.', default: '5s' }])).toBe(false);
});
