/** The page on the scenario language: as `npm run language` writes it, with every word of the schema. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseScenario } from '../src/host/builtin.js';
import type { Json } from '../src/kernel/json.js';
import { EXPRESSION_KINDS } from '../src/scenario/expression/meanings.js';
import { models } from './support/small-scenario.js';

const ROOT = new URL('..', import.meta.url).pathname;
const page = readFileSync(join(ROOT, 'scenarios/README.md'), 'utf8');

test('the page and the schema are up to date (npm run language writes them)', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-language-'));
  const { status, stderr } = spawnSync('node', ['test/language.mjs', folder], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  for (const name of ['README.md', 'foretell.schema.json'])
    expect(readFileSync(join(ROOT, 'scenarios', name), 'utf8')).toBe(
      readFileSync(join(folder, name), 'utf8'),
    );
  rmSync(folder, { recursive: true });
});

/** What sections may have as keys, and the words that may be their values. */
function wordsIn(schema: Json): readonly string[] {
  if (Array.isArray(schema)) return schema.flatMap(wordsIn);
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, enum: choices = [] } = schema as {
    readonly properties?: Readonly<Record<string, Json>>;
    readonly enum?: readonly string[];
  };
  const inner = Object.entries(schema).flatMap(([key, value]) => (key === 'default' ? [] : wordsIn(value)));
  return [...Object.keys(properties), ...choices, ...inner];
}

test('every word of the schema is on the page', () => {
  const { $defs, ...top } = JSON.parse(readFileSync(join(ROOT, 'scenarios/foretell.schema.json'), 'utf8'));
  const printed = ([, { description = '' }]: [string, { readonly description?: string }]) =>
    description.startsWith('What foretell');
  const defs = Object.fromEntries(Object.entries<object>($defs).filter((each) => !printed(each)));
  const words = new Set(wordsIn([top, defs]));
  expect(words.size).toBeGreaterThan(200);
  expect([...words].filter((word) => !page.includes(`\`${word}\``))).toEqual([]);
  expect(page).not.toContain('`electionTimeouts`'); // it can tell
});

test('every word of an expression has a meaning', () => {
  for (const { keywords: words } of Object.values(EXPRESSION_KINDS))
    for (const { name, about, example } of words) expect([name, about, example]).not.toContain(undefined);
});

test('its example is a scenario', () => {
  const [, text] = /^```yaml\n([\s\S]*?)^```$/m.exec(page)!;
  expect(parseScenario(text!, { file: 'page.yaml', models, readFile: () => undefined })).toMatchObject({
    ok: true,
  });
});
