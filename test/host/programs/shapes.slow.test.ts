/** Every simulated module has the exports, types, prototype chains and methods of Node's module, apart from a fixed list. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { once } from '../../support/once.js';
import { ROOT } from '../../support/repository.js';
import { CODE, comparison } from './comparison.js';
import { DELIBERATE } from './deliberate-differences.js';
import { differencesOf, type Shapes } from './shapes.js';

const { folder, write, simulated, real } = comparison();

/** The runtime can be loaded only inside a program's context, so the names come from its source. */
const SOURCE = readFileSync(join(ROOT, 'src/host/programs/runtime/modules/index.ts'), 'utf8');
const TABLE = /^const MODULES.*?^};/ms.exec(SOURCE)![0];
/** These have only a few functions. All their other exports are stubs. */
const MOSTLY_STUBS = ['module', 'v8', 'zlib'];
const MODULES = [...[...TABLE.matchAll(/^ {2}'?(\w[\w/]*)/gm)].map(([, name]) => name!), 'process'].filter(
  (name) => !MOSTLY_STUBS.includes(name),
);

/** Describes the modules after running `change`. */
function shapesFrom(run: (suite: string) => unknown, name: string, change = ''): Shapes {
  write({
    [`${name}.mjs`]: `import { shapesOf } from '${CODE}/shapes.mjs';
      export function read() { ${change}; return shapesOf(${JSON.stringify(MODULES)}); }`,
  });
  return run(join(folder, name)) as Shapes;
}

const nodes = once(() => shapesFrom(real, 'real'));
const differences = once(() => differencesOf(shapesFrom(simulated, 'unchanged'), nodes()));

const isUnexpected = ([path, kind]: readonly [string, string]) => DELIBERATE.get(path) !== kind;

test('every difference from Node is deliberate', () => {
  expect(MODULES).toEqual(expect.arrayContaining(['assert', 'stream', 'stream/web', 'util/types']));
  expect(MODULES.filter((name) => nodes()[name] === undefined)).toEqual([]);
  expect(differences().filter(isUnexpected)).toEqual([]);
});

test('every deliberate difference exists', () => {
  const found = new Map(differences());
  expect([...DELIBERATE.keys()].filter((path) => !found.has(path))).toEqual([]);
});

test('the comparison notices each kind of planted difference, and only those', () => {
  const change = `
    const [stream, os, net, fs, url] = ['stream', 'os', 'net', 'fs', 'url'].map(process.getBuiltinModule);
    stream.Stream = stream.Readable;
    Object.setPrototypeOf(stream.PassThrough, stream.Duplex);
    Object.setPrototypeOf(stream.Writable.prototype, Object.getPrototypeOf(stream.prototype));
    stream.Writable.prototype.pipe = stream.prototype.pipe;
    url.URL.prototype.constructor = Object;
    delete net.Server.prototype.unref;
    delete os.type;
    Object.assign(os, { EOL: 10, arch: fs.symlinkSync, planted: 1 })`;
  const known = new Map(differences());
  const planted = differencesOf(shapesFrom(simulated, 'planted', change), nodes()).filter(
    ([path, kind]) => known.get(path) !== kind,
  );
  const chain = expect.stringContaining('but in Node');
  expect(Object.fromEntries(planted)).toEqual({
    'stream.Stream': chain,
    'stream.PassThrough': chain,
    'stream.Writable': chain,
    'url.URL': expect.stringContaining('with another constructor'),
    'net.Server#unref': 'missing',
    'os.type': 'missing',
    'os.EOL': 'number, but in Node string',
    'os.arch': 'stub',
    'os.planted': 'extra',
  });
  expect(planted.filter(isUnexpected)).toHaveLength(9);
});
