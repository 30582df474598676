/** A program sees only listed files and installed packages. `code/files.mjs` compares the functions with Node's. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, expect, test, vi } from 'vitest';
import { BUNDLE_SUFFIX, portableBundleOf } from '../../../src/host/programs/bundle.js';
import { printScenario } from '../../../src/scenario/print.js';
import { logged, programFolder } from '../../support/programs.js';

const { folder, load, run, write } = programFolder();
const outside = programFolder({ 'note.txt': 'outside' }).folder;
for (const name of ['data/inner', 'linked', 'src', 'node_modules/greeter'])
  mkdirSync(join(folder, name), { recursive: true });
symlinkSync(join(outside, 'note.txt'), join(folder, 'linked/note.txt'));
symlinkSync(join(outside, 'note.txt'), join(folder, 'node_modules/greeter/link.txt'));
writeFileSync(join(folder, 'data/inner/bytes'), Buffer.of(0, 255));
write({
  '.env': `A=ü, "b" # 5s\r\n\tB=\${A}\n\n`,
  'data/empty': '',
  'data/number': '007',
  'unlisted.txt': 'unlisted',
  'large.txt': 'x'.repeat(500_001),
  'node_modules/greeter/package.json': '{}',
  'node_modules/greeter/text.txt': 'hello',
  'node_modules/greeter/index.js': "exports.folder = require(['./package.json'].join()) && __dirname;",
});
afterEach(() => vi.unstubAllEnvs());

const scenario = (files = '[]', code = './src/web.mjs') =>
  `{ duration: 10ms, nodes: { web: { code: ${code}, files: ${files} } } }`;

/** Prints each file, or the code of its error. */
const reading = (...paths: readonly string[]) => ({
  'src/web.mjs': `import fs from 'node:fs'; import { folder } from 'greeter';
    for (const path of ${JSON.stringify(paths)})
      try { console.log(encodeURI(fs.readFileSync(path.replace('PACKAGE', folder), 'latin1'))); } catch (e) { console.log(e.code); }`,
});

test('only listed files and installed packages exist', () => {
  const absent = ['unlisted.txt', 'PACKAGE/../../unlisted.txt', join(folder, 'unlisted.txt'), 'src/web.mjs'];
  const { printed } = run(
    scenario('[./data]'),
    reading('/app/data/inner/bytes', 'PACKAGE/text.txt', ...absent),
  );
  expect(printed).toEqual(['%00%C3%BF', 'hello', ...absent.map(() => 'ENOENT')]);
});

test('a printed scenario has the contents of its files', () => {
  const { scenario: first, models } = load(scenario('[./data, ./.env]'), reading());
  expect(Object.keys(first.nodes[0]!.files!)).toHaveLength(4);
  expect(load(printScenario(first, models)).scenario.nodes[0]!.files).toEqual(first.nodes[0]!.files);
});

test.each([
  scenario('[./absent]'),
  scenario('[./large.txt]'),
  scenario('{ a: [1] }'),
  '{ nodes: { web: { model: database, files: [./.env] } } }',
])('invalid files are reported: %s', (text) => {
  const problems = [expect.objectContaining({ path: 'nodes.web.files' })];
  expect(() => load(text, reading())).toThrow(expect.objectContaining({ problems }));
});

test.each([
  ["fs.readFileSync('data/number')", 'unsimulated'],
  [
    "fs.promises.readFile('data/number').catch((e) => { console.error(e.message); process.exit(1); })",
    'unsimulated',
  ],
  ['try { fs.readdirSync(import.meta.dirname); } catch {}', 'unsimulated'],
  ["try { fs.readFileSync('data/number'); } catch (e) { console.error(e); }", undefined],
])('a program that needs an unlisted file is inconclusive: %s', (code, aborted) => {
  const { record } = run(scenario(), { 'src/web.mjs': `import fs from 'node:fs'; ${code}` });
  expect([record.aborted, record.violations]).toEqual([aborted, []]);
  expect(run(scenario('[./data, ./src]')).record.aborted).toBeUndefined();
});

test('a missing file does not excuse another exception', () => {
  const { record } = run(scenario(), {
    'src/web.mjs': `${reading('absent')['src/web.mjs']} throw new Error('bug');`,
  });
  expect(record.violations).toMatchObject([{ rule: 'no-exception' }]);
});

test('a confined process reads nothing outside its folder', () => {
  const lists = [`[${join(outside, 'note.txt')}]`, '[./linked]'];
  const program = reading('PACKAGE/link.txt', 'PACKAGE/text.txt');
  for (const list of lists) expect(run(scenario(list), program).printed).toEqual(['outside', 'hello']);
  vi.stubEnv('FORETELL_MCP_FOLDER', folder);
  for (const list of lists) expect(() => load(scenario(list))).toThrow(/leads outside/);
  expect(run(scenario('[./data]'), program).printed).toEqual(['ENOENT', 'hello']);
});

test('a worker gets the same result, or stops at a file that was not sent', () => {
  const local = run(
    scenario(),
    reading('PACKAGE/package.json', 'PACKAGE/absent', 'node_modules/absent/x', 'PACKAGE/text.txt'),
  );
  const bundle = JSON.stringify(portableBundleOf(pathToFileURL(join(folder, 'src/web.mjs')).href));
  const { printed, record } = logged(
    load(scenario('[]', `./0${BUNDLE_SUFFIX}`), { [`0${BUNDLE_SUFFIX}`]: bundle }),
  );
  expect([printed, record.aborted]).toEqual([local.printed.slice(0, 3), 'unsimulated']);
});

test('createRequire loads a literal name when it is called, and shares the module with import', () => {
  const { printed } = run(scenario(), {
    'src/late.cjs':
      "console.log('late'); exports.inner = require('module').createRequire(__filename)('./inner.cjs');",
    'src/inner.cjs': 'module.exports = 7;',
    'src/web.mjs': `import { createRequire } from 'node:module'; import greeter from 'greeter';
      const require = createRequire(import.meta.url);
      console.log(createRequire(import.meta.url)('greeter') === greeter);
      console.log(require('./late.cjs').inner);
      try { require('not-installed'); } catch (e) { console.log(e.code); }`,
  });
  expect(printed).toEqual(['true', 'late', '7', 'MODULE_NOT_FOUND']);
});
