/** Makes every change to the public names deliberate, and checks the scripts and dependencies of the package. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { exportsOf, publicNames } from '../reference/public-names.mjs';
import { filesIn, ROOT } from '../support/repository.js';

const read = (path: string) => readFileSync(`${ROOT}/${path}`, 'utf8');
const { scripts, dependencies } = JSON.parse(read('package.json'));

test('the public names equal the committed list (run npm run docs)', () => {
  expect(publicNames()).toEqual(read('test/golden/public-names.txt').trimEnd().split('\n'));
});

test('the plugin API publishes no name of the private entry point', () => {
  const published = publicNames().filter((line) => line.startsWith('foretell/plugin'));
  const hidden = exportsOf(read('src/plugin-private.ts'));
  expect(hidden).toEqual(expect.arrayContaining(['put', 'sumOf']));
  expect(published.filter((line) => hidden.includes(line.split(' ')[1]))).toEqual([]);
});

test('every name that the documents and examples import from the package is public', () => {
  const imported = filesIn()
    .filter((file) => /^(README|docs\/|skills\/|scenarios\/|models\/).*\.(md|m?js|ts)$/.test(file))
    .flatMap((file) => [...read(file).matchAll(/import (?:type )?\{([^}]*)\} from '(foretell[^']*)'/g)])
    .flatMap(([, list, entry]) =>
      list!.match(/(?<!as )\b(?!type |as )\w+/g)!.map((name) => `${entry} ${name}`),
    );
  expect(imported).toContain('foretell/plugin defineFamily');
  expect(new Set(imported).difference(new Set(publicNames()))).toEqual(new Set());
});

test('every form of export is listed, and export * is refused', () => {
  const source = `export { a, type B, x as c } from './x.js';
export type { D } from './x.js';
export * as e from './x.js';
export interface F<T> { g: T }
export type G = { h: 1 };
export const h = <T>(x: T): T => x;
export function i(): void {}
const hidden = 1;`;
  expect(exportsOf(source)).toEqual(['a', 'B', 'c', 'D', 'e', 'F', 'G', 'h', 'i']);
  expect(() => exportsOf("export * from './x.js';")).toThrow();
});

test.each([
  ['bench', 'beside'],
  ['campaign', 'advice'],
])('npm run %s lists its names if the name is unknown', (script, known) => {
  const { status, stderr } = spawnSync(`${scripts[script]} nothing`, {
    cwd: ROOT,
    shell: true,
    encoding: 'utf8',
  });
  expect(stderr.split(/[\s,;]+/)).toContain(known);
  expect(status).toBe(64);
});

test('fengari is pinned, because the Lua interpreter patches its internal modules', () => {
  expect(dependencies.fengari).toMatch(/^\d+\.\d+\.\d+$/);
});
