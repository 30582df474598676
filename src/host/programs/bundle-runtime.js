/** Bundles the runtime of programs (`runtime/`) and the npm packages that it uses into one script. */
import { resolve } from 'node:path';
import { build } from 'esbuild';

/** Packages that would bring their own version of a global. They get that of the runtime. */
const GLOBALS = {
  process: 'globalThis.process',
  'abort-controller': '{ AbortController, AbortSignal }',
};
/** The parts of memfs that `node:fs` does not need. */
export const UNUSED_BY_MEMFS = /^(@jsonjoy\.com\/fs-(print|snapshot)|glob-to-regex\.js)$/;

const globals = {
  name: 'globals',
  setup(bundler) {
    bundler.onResolve({ filter: /^(process|abort-controller)\/?$/ }, ({ path }) => ({
      path: path.replace('/', ''),
      namespace: 'global',
    }));
    bundler.onResolve({ filter: /^node:/ }, ({ path }) => ({ path, namespace: 'global' }));
    bundler.onLoad({ filter: /./, namespace: 'global' }, ({ path }) => ({
      contents: `module.exports = ${GLOBALS[path] ?? `globalThis.process.getBuiltinModule('${path}')`};`,
    }));
    bundler.onResolve({ filter: UNUSED_BY_MEMFS }, ({ path }) => ({ path, namespace: 'unused' }));
    bundler.onLoad({ filter: /./, namespace: 'unused' }, () => ({ contents: '' }));
  },
};

/** Returns a script whose value is a function. The function takes the `Host`, and returns the `Guest`. */
export async function bundleRuntime() {
  const { outputFiles, metafile } = await build({
    entryPoints: ['src/host/programs/runtime/main.ts'],
    bundle: true,
    format: 'iife',
    globalName: 'runtime',
    platform: 'browser',
    target: 'node26',
    minifyWhitespace: true,
    legalComments: 'none',
    write: false,
    metafile: true,
    plugins: [globals],
    // A bundled package has a field of the wrong type, about which a user can do nothing.
    logOverride: { 'package.json': 'silent' },
  });
  return {
    code: `(function (host) {"use strict";${outputFiles[0].text}return runtime.guest;})`,
    modules: Object.keys(metafile.inputs).map((path) => resolve(path)),
  };
}
