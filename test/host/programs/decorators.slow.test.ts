/** A project's own TypeScript emits the metadata of decorators. */
import { rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programFolder } from '../../support/programs.js';
import { ROOT } from '../../support/repository.js';

const { folder, run } = programFolder({
  'package.json': '{}',
  'base.json':
    '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true, "module": "NodeNext", "lib": ["ES5"], "types": [] } } // shared',
  'types.ts': "export class Service {} export interface Shape {} export enum Colour { Red = 'red' }",
});

const PROGRAM = `import { Colour, Service, Shape } from './types';
Reflect.metadata = (_, types) => () => console.log(types.map(({ name }) => name).join());
const marked = (_) => {};
@marked class Controller { constructor(a: Service, b: Shape, c: Colour) {} }
console.log(/web.ts:\\d+/.exec(new Error().stack)[0]);`;

function printedWith(compiler: string | undefined, compilerOptions = {}) {
  const link = join(folder, 'node_modules/typescript');
  rmSync(link, { force: true });
  if (compiler !== undefined) symlinkSync(join(ROOT, compiler), link);
  const files = {
    'web.ts': PROGRAM,
    'tsconfig.json': JSON.stringify({ extends: './base', compilerOptions }),
  };
  return run('{ duration: 10ms, nodes: { web: { code: ./web.ts } } }', files).printed;
}

test.each(['test/packages/node_modules/typescript', 'node_modules/typescript-native'])(
  '%s emits imported types, and stacks name the source',
  (compiler) => {
    expect(printedWith(compiler)).toEqual(['Service,Object,String', 'web.ts:5']);
  },
);

test('only a project that asks for metadata needs TypeScript', () => {
  expect(printedWith(undefined, { emitDecoratorMetadata: false })).toEqual(['web.ts:5']);
  expect(() => printedWith(undefined)).toThrow('npm install --save-dev typescript');
});
