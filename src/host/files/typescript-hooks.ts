/**
 * Module hooks that load users' TypeScript files as ES modules.
 *
 * Node's own type stripping refuses enums and parameter properties, and does not resolve `./a.js` to `./a.ts`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, type LoadHookSync, type ResolveHookSync } from 'node:module';
import { fileURLToPath } from 'node:url';

const TYPESCRIPT = /^file:.*\.m?ts$/;

/** The TypeScript files that a relative import such as `./a.js` or `./a` may refer to. */
export const typeScriptNames = (specifier: string): readonly string[] => [
  specifier.replace(/\.(m?)js$/, '.$1ts'),
  `${specifier}.ts`,
  `${specifier}/index.ts`,
];

export const resolve: ResolveHookSync = (specifier, context, next) => {
  const { parentURL = '' } = context;
  if (!TYPESCRIPT.test(parentURL) || !specifier.startsWith('.')) return next(specifier, context);
  const found = typeScriptNames(specifier).find(
    (name) => /\.m?ts$/.test(name) && existsSync(new URL(name, parentURL)),
  );
  return next(found ?? specifier, context);
};

export const load: LoadHookSync = (url, context, next) => {
  if (!TYPESCRIPT.test(url)) return next(url, context);
  const { transformSync }: typeof import('esbuild') = createRequire(import.meta.url)('esbuild');
  const { code } = transformSync(readFileSync(new URL(url), 'utf8'), {
    loader: 'ts',
    format: 'esm',
    target: `node${process.versions.node}`,
    sourcefile: fileURLToPath(url),
    sourcemap: 'inline',
  });
  return { format: 'module', source: code, shortCircuit: true };
};
