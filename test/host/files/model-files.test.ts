/** If a model cannot be loaded, the message gives the problem, its position and the most likely correction. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { loadModels, notLoaded } from '../../../src/host/files/model-files.js';
import { loadScenario } from '../../../src/host/files/scenario-file.js';

const folder = mkdtempSync(join(tmpdir(), 'foretell-models-'));
afterAll(() => rmSync(folder, { recursive: true }));

async function problemWith(name: string, text: string): Promise<readonly string[]> {
  const path = join(folder, name);
  writeFileSync(path, text);
  const own = [{ path: `./${name}`, url: pathToFileURL(path).href }];
  return (await loadModels({ own, plugins: [], programs: [] })).problems;
}

const MODEL = `export const own = { name: 'own', params: {}, init: () => ({}), on: {} };\n`;

test('a module that throws is reported with its line', async () => {
  const [problem, ...others] = await problemWith('throws.mjs', `${MODEL}nothing.here();\n`);
  expect(problem).toMatch(/^\.\/throws\.mjs: cannot be loaded: .*nothing.* \(throws\.mjs:2:\d+\)$/);
  expect(others).toEqual([]);
});

test('a module that only a comment names is not loaded', async () => {
  writeFileSync(join(folder, 'former.mjs'), "throw new Error('it was loaded');");
  const load = (model: string) => {
    const clients = 'clients: { users: { target: api, arrivals: poisson(1/s) } }';
    writeFileSync(join(folder, 's.yaml'), `nodes:\n  api:\n    model: ${model}\n${clients}`);
    return loadScenario(join(folder, 's.yaml'), []);
  };
  expect((await load('database # model: ./former.mjs')).modelFiles.own).toEqual([]);
  await expect(load('./former.mjs # model: database')).rejects.toThrow('it was loaded');
});

test('a missing import is reported with the available names', () => {
  const missing = (name: string) => {
    const error = new SyntaxError(
      `The requested module 'foretell/model' does not provide an export named '${name}'`,
    );
    error.stack = `file:///models/own.js:1\nimport { ${name} } from 'foretell/model';`;
    return notLoaded(error);
  };
  expect(missing('duratoin')).toMatch(/did you mean duration\?$/);
  expect(missing('percentage')).toMatch(/; it exports .*\bdefineModel\b.*\bratio\b/);
  expect(missing('duratoin')).toContain(' (own.js:1); ');
});

test('a syntax error is reported with the message from Node, without a stack trace', () => {
  const error = new SyntaxError('Unexpected number');
  error.stack = 'SyntaxError: Unexpected number\n    at compile (node:internal/modules/esm/utils.js:346:16)';
  expect(notLoaded(error)).toMatch(/^cannot be loaded: Unexpected number \(node --check [^\n]*\)$/);
});

test('a module must export one model', async () => {
  expect(await problemWith('two.mjs', MODEL + MODEL.replace('own', 'other'))).toEqual([
    './two.mjs: exports 2 models; expected exactly one, made by defineModel({ … }), or a specification',
  ]);
  expect(await problemWith('one.mjs', MODEL)).toEqual([]);
});

test('a parameter without both a default and a description is reported', async () => {
  const incomplete = MODEL.replace('params: {}', "params: { pause: { kind: 'duration', doc: '50ms' } }");
  expect(incomplete).not.toBe(MODEL);
  expect(await problemWith('bare.mjs', incomplete)).toEqual([
    "./bare.mjs: parameter pause needs a default and a description, as in duration('50ms', 'time between two saves')",
  ]);
});

test('the error for a model outside a project says where to install the package', () => {
  expect(notLoaded(new Error("Cannot find package 'foretell' imported from own.mjs"))).toContain(
    'npm install',
  );
});
