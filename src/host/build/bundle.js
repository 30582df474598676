/**
 * Packs the sources, and the packages that they use, into `dist/bundle`. Types are not checked.
 *
 * The code is in CommonJS chunks, which `../files/code-cache.ts` loads. Each entry point is a short ES module that loads
 * its chunk. All entry points share the chunks, so a model that imports `foretell/model` gets the same modules as the
 * command that runs it. Unchanged files are not rewritten, so that a command that runs during the build can still find
 * them.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { init, parse } from 'es-module-lexer';
import { rolldown } from 'rolldown';
import { transformSync } from 'rolldown/utils';
import { bundleRuntime, UNUSED_BY_MEMFS } from '../programs/bundle-runtime.js';
import { licencesOf } from './licences.js';

const FOLDER = 'dist/bundle';
const CODE_CACHE = 'src/host/files/code-cache.ts';

/**
 * Packages left out of the bundle: native code, files that are located by path, packages that the user installs, and
 * the MCP SDK, which only one command loads.
 */
const EXTERNAL = [
  '@modelcontextprotocol/server',
  '@resvg/resvg-js',
  'bullmq',
  'dejavu-fonts-ttf',
  'esbuild',
  'ioredis',
  'vitest',
];

/** The model families that have an `api.ts`, which custom models can import. */
const FAMILY_APIS = readdirSync('models').filter((name) => existsSync(`models/${name}/api.ts`));

const runtime = await bundleRuntime();

/** Adds the licences of all bundled packages to the output. */
const licences = {
  name: 'licences',
  generateBundle(_, files) {
    const modules = [...Object.values(files).flatMap(({ moduleIds = [] }) => moduleIds), ...runtime.modules];
    this.emitFile({ type: 'asset', fileName: 'LICENSES.txt', source: licencesOf(modules) });
  },
};

const withoutUnused = {
  name: 'without unused packages',
  resolveId: { filter: { id: UNUSED_BY_MEMFS }, handler: () => '\0unused' },
  load: { filter: { id: /^\0unused$/ }, handler: () => '' },
};

/** Replaces each `import()` of something outside the bundle by a call of the loader's `importModule`. */
const importsByLoader = {
  name: 'imports by the loader',
  renderChunk: (code) =>
    parse(code)[0].reduceRight(
      (text, { importStart }) =>
        `${text.slice(0, importStart)}importModule${text.slice(importStart + 'import'.length)}`,
      code,
    ),
};

/**
 * After a backlog, V8 would allocate all later requests in the old generation, where they stay until a full collection.
 * By default, the old generation may also grow to four times its live size between collections.
 * The flags precede the chunks, because the code cache is valid only for the flags with which it was made.
 */
const YOUNG_OBJECTS = `import { setFlagsFromString } from 'node:v8';
setFlagsFromString('--no-allocation-site-pretenuring');
setFlagsFromString('--heap-growing-percent=80');`;

/** Generates the ES module that loads the chunk of an entry point. */
function entryOf({ name, fileName, exports }) {
  const loader = "import { evaluate, useCache } from './code-cache.js';";
  const start = `${loader}\nuseCache('${name}');`;
  if (name === 'cli')
    return `#!/usr/bin/env node\n${YOUNG_OBJECTS}\n${start}\nawait evaluate('${fileName}').finished;\n`;
  if (name === 'worker') return `${start}\nevaluate('${fileName}');\n`;
  const [imports, packages] =
    name === 'testing' ? ["import * as vitest from 'vitest';\n", ', { vitest }'] : ['', ''];
  return `${imports}${loader}\nexport const { ${exports.join(', ')} } = evaluate('${fileName}'${packages});\n`;
}

await init();
const bundle = await rolldown({
  input: {
    bench: 'bench/shipped.ts',
    cli: 'src/host/cli/main.ts',
    index: 'src/index.ts',
    kit: 'models/kit/index.ts',
    model: 'src/model/index.ts',
    testing: 'src/host/testing/index.ts',
    theory: 'src/analysis/stats/theory.ts',
    plugin: 'src/plugin.ts',
    'plugin-charts': 'reports/charts/toolkit.ts',
    ...Object.fromEntries(FAMILY_APIS.map((name) => [`family-${name}`, `models/${name}/api.ts`])),
    worker: 'src/host/executors/worker.ts',
  },
  platform: 'node',
  tsconfig: 'tsconfig.json',
  external: EXTERNAL.map((name) => new RegExp(`^${name}(/|$)`)),
  resolve: {
    alias: {
      // Use the browser build: charts need no canvas, and the Node build awaits one at its top level.
      'vega-canvas': resolve('node_modules/vega-canvas/build/vega-canvas.browser.js'),
      // The default build is UMD, whose calls of `require` a bundler cannot follow.
      'jsonc-parser': resolve('node_modules/jsonc-parser/lib/esm/main.js'),
    },
  },
  transform: { define: { 'import.meta.url': 'moduleUrl' } },
  preserveEntrySignatures: 'strict',
  plugins: [withoutUnused, importsByLoader, licences],
});
const { output } = await bundle.generate({
  format: 'cjs',
  strict: true,
  entryFileNames: '[name]-[hash].cjs',
  chunkFileNames: '[name]-[hash].cjs',
  // The output is ASCII, which needs no decoding. Names and line breaks are kept for stack traces.
  comments: false,
  minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
});

const files = new Map([
  ['program-runtime.js', runtime.code],
  ...output.map(({ fileName, code, source }) => [fileName, code ?? source]),
  ['code-cache.js', transformSync(CODE_CACHE, readFileSync(CODE_CACHE, 'utf8')).code],
  ...output.filter(({ isEntry }) => isEntry).map((chunk) => [`${chunk.name}.js`, entryOf(chunk)]),
]);
mkdirSync(FOLDER, { recursive: true });
for (const [name, text] of files) {
  const path = `${FOLDER}/${name}`;
  if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
}
const outdated = readdirSync(FOLDER).filter((name) => !files.has(name));
for (const name of outdated) rmSync(`${FOLDER}/${name}`);
if (outdated.length > 0) rmSync('dist/cache', { recursive: true, force: true });
