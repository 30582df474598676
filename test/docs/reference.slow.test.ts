/** The generated reference is up to date and covers the whole schema and model API. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { parseScenario } from '../../src/host/builtin.js';
import type { Json } from '../../src/kernel/json.js';
import * as modelApi from '../../src/model/index.js';
import { EXPRESSION_KINDS } from '../../src/scenario/expression/meanings.js';
import { foretellIn } from '../support/foretell.js';
import { models } from '../support/small-scenario.js';

const ROOT = new URL('../..', import.meta.url).pathname;
const REFERENCE = 'docs/reference';

/** The generated files under a root folder, by path. */
function generatedIn(root: string): Readonly<Record<string, string>> {
  const pages = readdirSync(join(root, REFERENCE), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `${REFERENCE}/${name}`);
  const paths = ['scenarios/foretell.schema.json', 'scenarios/README.md', ...pages];
  return Object.fromEntries(paths.map((path) => [path, readFileSync(join(root, path), 'utf8')]));
}

const committed = generatedIn(ROOT);
const pageOf = (name: string): string => committed[`${REFERENCE}/${name}.md`]!;
const allPages = Object.entries(committed)
  .flatMap(([path, text]) => (path.startsWith(REFERENCE) ? [text] : []))
  .join('\n');

test('the reference pages and the schema are up to date (run npm run docs)', () => {
  const folder = mkdtempSync(join(tmpdir(), 'foretell-docs-'));
  const { status, stderr } = spawnSync('node', ['test/docs/generate.mjs', folder], {
    cwd: ROOT,
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  const fresh = generatedIn(folder);
  rmSync(folder, { recursive: true });
  const paths = Object.keys({ ...committed, ...fresh });
  expect(paths.filter((path) => committed[path] !== fresh[path])).toEqual([]);
});

test('the model API page lists every exported value', () => {
  expect(Object.keys(modelApi).length).toBeGreaterThan(40);
  const isListed = (name: string) => new RegExp(`^(###|\\|) \`${name}\``, 'm').test(pageOf('model-api'));
  expect(Object.keys(modelApi).filter((name) => !isListed(name))).toEqual([]);
});

/** The keys of all mappings and the keywords that are allowed as their values. */
function keywordsIn(schema: Json): readonly string[] {
  if (Array.isArray(schema)) return schema.flatMap(keywordsIn);
  if (typeof schema !== 'object' || schema === null) return [];
  const { properties = {}, enum: choices = [] } = schema as {
    readonly properties?: Readonly<Record<string, Json>>;
    readonly enum?: readonly string[];
  };
  const inner = Object.entries(schema).flatMap(([key, value]) =>
    key === 'default' ? [] : keywordsIn(value),
  );
  return [...Object.keys(properties), ...choices, ...inner];
}

test('every key and keyword of scenario files is in the reference', () => {
  const { $defs, ...top } = JSON.parse(readFileSync(join(ROOT, 'scenarios/foretell.schema.json'), 'utf8'));
  const isResult = (name: string) => pageOf('results').includes(`\n## ${name.split('.')[0]}\n`);
  const defs = Object.fromEntries(Object.entries<object>($defs).filter(([name]) => !isResult(name)));
  const words = new Set(keywordsIn([top, defs]));
  expect(words.size).toBeGreaterThan(200);
  expect([...words].filter((word) => !allPages.includes(`\`${word}\``))).toEqual([]);
  expect(allPages).not.toContain('`electionTimeouts`'); // negative control
});

test('foretell schema describes the nested fields that the page of results leaves out', () => {
  const { $defs } = JSON.parse(foretellIn(ROOT)('schema').stdout);
  const names = [...pageOf('results').matchAll(/^## (.+)/gm)].map(([, name]) => name!);
  expect(names.filter((name) => !(name in $defs))).toEqual([]);
  const { description } = $defs['result.engine'].properties.reason;
  expect([description, pageOf('results').includes(description)]).toEqual(['Why this engine ran.', false]);
});

/** The type that the reference gives for a parameter of a model. */
function typeOf(model: string, param: string): string {
  const section = allPages.slice(allPages.indexOf(`\n## ${model}\n`));
  const rows = section.slice(section.indexOf('### Parameters')).split('\n');
  return rows.find((row) => row.startsWith(`| \`${param}\` |`))!.split(' | ')[2]!;
}

test('the reference gives counts as integers, and names the type of every other value', () => {
  expect(allPages).not.toMatch(/text or number|\| see the description \|/);
  const counts = builtinModels.flatMap(({ name, params }) =>
    Object.keys(params)
      .filter((param) => params[param]!.kind === 'count')
      .map((param) => ({ name, param, type: typeOf(name, param) })),
  );
  expect(counts.length).toBeGreaterThan(100);
  expect(counts.filter(({ type }) => !/^integer, \d+ to \d+(, or `\w+`)*$/.test(type))).toEqual([]);
  expect(typeOf('streaming/log', 'topics')).toBe('mapping from topic to integer');
  expect(typeOf('database', 'service')).toMatch(/, or mapping from name to /);
  expect(typeOf('consensus/raft', 'heartbeat')).not.toContain('integer'); // negative control
});

test('every keyword of an expression has a description and an example', () => {
  for (const { keywords: words } of Object.values(EXPRESSION_KINDS))
    for (const { name, about, example } of words) expect([name, about, example]).not.toContain(undefined);
});

test('the example on the scenario page parses', () => {
  const [, text] = /^```yaml\n([\s\S]*?)^```$/m.exec(pageOf('scenario'))!;
  expect(parseScenario(text!, { file: 'page.yaml', models })).toMatchObject({
    ok: true,
  });
});
