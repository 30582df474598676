/** The printed JSON Schema defines repeated parts once, and means the same as the schema that it was printed from. */
import { expect, test } from 'vitest';
import { builtinFamilies } from '../../models/index.js';
import type { Schema } from '../../src/language/setting.js';
import { scenarioJsonSchema } from '../../src/scenario/published-schema.js';
import { schemaText } from '../../src/scenario/schema-text.js';

const original = JSON.stringify(scenarioJsonSchema(builtinFamilies));
const schema = JSON.parse(original);
const printed = schemaText(schema);

/** Puts the definitions that printing has added back in the places of their references. */
function expanded(text: string): Schema {
  const { $defs, ...top } = JSON.parse(text);
  const expand = (_key: string, value: Schema | null): unknown => {
    if (typeof value?.$ref !== 'string') return value;
    const { $ref, ...own } = value;
    const name = String($ref).replace('#/$defs/', '');
    return name in schema.$defs ? value : expand('', { ...own, ...$defs[name] });
  };
  const kept = Object.fromEntries(Object.keys(schema.$defs).map((name) => [name, $defs[name]]));
  return JSON.parse(JSON.stringify({ ...top, $defs: kept }, expand));
}

test('expanding the shared definitions restores the schema', () => {
  expect(expanded(printed)).toEqual(schema);
  expect(expanded(printed.replace('/quantity.duration', '/quantity.size'))).not.toEqual(schema); // negative control
});

test('an edit to a parameter that several models share changes one line', () => {
  const { description } = schema.$defs['params.service'].properties.codelTarget;
  expect(original.split(description).length).toBeGreaterThan(2);
  const before = printed.split('\n');
  const after = schemaText(JSON.parse(original.replaceAll(description, `${description}, edited`))).split(
    '\n',
  );
  expect(after.filter((line, i) => line !== before[i])).toEqual([expect.stringContaining(', edited')]);
});
