/** `foretell validate` reports errors as text and as JSON, and `foretell models PRODUCT` prints valid snippets. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { builtinFamilies } from '../../../models/index.js';
import { modelsResult, validationResult } from '../../../src/analysis/results/command-results.js';
import { foretellIn } from '../../support/foretell.js';

const DIR = mkdtempSync(join(tmpdir(), 'foretell-validate-'));
afterAll(() => rmSync(DIR, { recursive: true, force: true }));
const foretell = foretellIn(DIR);

function file(name: string, text: string): string {
  writeFileSync(join(DIR, name), `name: a\nduration: 2h\n${text}\n`);
  return name;
}
const resultsOf = (...files: string[]) =>
  foretell('validate', '--json', ...files)
    .stdout.trim()
    .split('\n')
    .map((line) => validationResult.parse(JSON.parse(line)));

const NODES = 'nodes: { db: { model: consensus/raft, count: 3 } }';
const good = file('good.yaml', NODES);
const bad = file('bad.yaml', NODES.replace('count: 3', 'count: many'));

test('a valid file gets one line, and an invalid one does not hide it', () => {
  expect(foretell('validate', good)).toMatchObject({ status: 0, stdout: 'good.yaml: OK\n', stderr: '' });
  const both = foretell('validate', bad, good);
  expect(both).toMatchObject({ status: 64, stdout: 'good.yaml: OK\n' });
  expect(both.stderr).toContain('bad.yaml:3:');
});

test('--json lists a setting without effect as a warning', () => {
  expect(resultsOf(good, '--set', 'nodes.db.count=5', '--set', 'nodes.db.count=7')).toMatchObject([
    { ok: true, warnings: [{ path: 'nodes.db.count', received: expect.stringContaining('has no effect') }] },
  ]);
});

test('--json reports positions, and errors in sweeps, hunts, models and missing files', () => {
  writeFileSync(join(DIR, 'broken.mjs'), 'export const = 1;');
  const results = resultsOf(
    good,
    bad,
    file('sweep.yaml', `${NODES}\nsweep: { nodes.db.count: [3, many] }`),
    file('hunt.yaml', `${NODES}\nhunt: { vary: { nodes.db.count: [3, many] } }`),
    file('model.yaml', 'nodes: { db: { model: ./broken.mjs } }'),
    'missing.yaml',
  );
  expect(results.map(({ ok }) => ok)).toEqual([true, false, false, false, false, false]);
  expect(results[1]!.problems).toMatchObject([
    { file: bad, line: 3, path: 'nodes.db.count', received: 'many' },
  ]);
});

test('every product snippet is valid', () => {
  const products = builtinFamilies.flatMap((family) => family.products);
  const files = products.map(({ snippet }, i) =>
    file(`${i}.yaml`, `nodes:\n${snippet.replace(/^/gm, '  ')}`),
  );
  expect(resultsOf(...files).flatMap(({ problems, warnings }) => [...problems, ...warnings])).toEqual([]);
  for (const { model, snippet, approximation } of products) {
    expect(snippet).toContain(`model: ${model}\n`);
    expect(approximation ?? /like: /.exec(snippet)).not.toBeNull();
  }
});

test('models finds a product, and lists the known products for an unknown one', () => {
  const found = modelsResult.parse(JSON.parse(foretell('models', 'SQS', '--json').stdout));
  expect(found).toMatchObject({ uses: [{ model: 'messaging/queue', approximation: expect.any(String) }] });
  expect(foretell('models', 'redis').stdout).toContain('\n  cache:\n    model: caching/cache\n');
  for (const [word, name] of [
    ['rate-limiter', 'traffic/gateway'],
    ['autoscale', 'scaling/autoscaler'],
  ])
    expect(JSON.parse(foretell('models', word!, '--json').stdout)).toMatchObject({ name });
  expect(foretell('models', 'snowflake')).toMatchObject({
    status: 64,
    stderr: expect.stringContaining('rabbitmq'),
  });
});

test('--set overrides a value before the file is checked', () => {
  expect(foretell('validate', bad, '--set', 'nodes.db.count=3').status).toBe(0);
  expect(foretell('validate', good, '--set', 'nodes.db.count=many').status).toBe(64);
});
