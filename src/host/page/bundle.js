/** Builds `dist/page.html`: the markup with its style, its scripts, and the sources of its workers. */
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'esbuild';
import { deflate } from 'pako';
import { licencesOf } from '../build/licences.js';

/** Imports a TypeScript module, so that the page can be built without the compiler's output. */
async function importSource(path) {
  const { outputFiles } = await build({ entryPoints: [path], bundle: true, format: 'esm', write: false });
  return import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`);
}

const { escapeHtml } = await importSource('reports/pages/escape-html.ts');
const { POLICY } = await importSource('reports/pages/html.ts');
const { STYLE } = await importSource('reports/pages/html-style.ts');
const { toBase91 } = await importSource('src/host/page/base91.ts');
const { version } = JSON.parse(readFileSync('package.json', 'utf8'));

/** Leaves out the transforms of Vega that no built-in chart uses, such as maps, graphs, trees and regressions. */
const withoutLayouts = {
  name: 'without-layouts',
  setup({ onResolve, onLoad }) {
    const filter = /^vega-(geo|force|hierarchy|wordcloud|voronoi|crossfilter|regression|label)$/;
    onResolve({ filter }, ({ path }) => ({ path, namespace: 'empty' }));
    onLoad({ filter, namespace: 'empty' }, () => ({ contents: 'export {}' }));
  },
};

/** The page cannot load programs, so it never runs one. */
const withoutPrograms = {
  name: 'without-programs',
  setup({ onLoad }) {
    onLoad({ filter: /sim[\\/]programs[\\/]programs\.ts$/ }, () => ({
      contents: 'export class Programs {}',
    }));
  },
};

const { outputFiles, metafile } = await build({
  entryPoints: {
    main: 'src/host/page/main.ts',
    editor: 'src/host/page/view/editor.ts',
    engine: 'src/host/page/engine/main.ts',
    painter: 'src/host/page/painter.ts',
    style: 'src/host/page/style/index.css',
  },
  bundle: true,
  minify: true,
  target: 'es2022',
  legalComments: 'none',
  define: { VERSION: JSON.stringify(version) },
  outdir: 'dist',
  write: false,
  metafile: true,
  plugins: [withoutLayouts, withoutPrograms],
});

/** esbuild escapes `</script`, but not `<!--`, which also changes where a script element ends. */
const built = (name) =>
  outputFiles.find(({ path }) => path.endsWith(name)).text.replaceAll('<!--', '\\x3c!--');
const hashOf = (name) => `'sha256-${createHash('sha256').update(built(name)).digest('base64')}'`;
const policy = `${POLICY}; script-src ${hashOf('main.js')} ${hashOf('editor.js')}; worker-src blob:`;

/** Returns the scenario schema as JSON, omitting the definitions that it does not reference, such as result types. */
function schema() {
  const { $defs, ...top } = JSON.parse(readFileSync('scenarios/foretell.schema.json', 'utf8'));
  const used = {};
  const add = (part) => {
    for (const [, name] of JSON.stringify(part).matchAll(/"#\/\$defs\/([^"]+)"/g)) {
      if (name in used) continue;
      used[name] = $defs[name];
      add(used[name]);
    }
  };
  add(top);
  // The editor only completes and describes keys. The engine validates the values.
  const withoutPatterns = (key, value) =>
    key === 'pattern' && typeof value === 'string' ? undefined : value;
  return JSON.stringify({ ...top, $defs: used }, withoutPatterns);
}

/** A part that the first paint does not need, compressed to keep the page small. The hash of the original zlib finds more matches than Node's. */
const compressed = (name, text = built(`${name}.js`)) =>
  `<script type="text/plain" id="${name}">${toBase91(deflate(text, { level: 9, legacyHash: true }))}</script>`;

const PARTS = {
  policy: `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
  style: `<style>@layer report {${STYLE}}${built('style.css')}</style>`,
  scripts: [
    '<script type="application/json" id="opened">null</script>',
    '<script type="text/plain" id="examples"></script>',
    '<script type="text/plain" id="outlined"></script>',
    `<script>${built('main.js')}</script>`,
    compressed('editor-script', built('editor.js')),
    compressed('engine'),
    compressed('painter'),
    compressed('schema', schema()),
    `<template id="licences">${escapeHtml(licencesOf(Object.keys(metafile.inputs).map((path) => resolve(path))))}</template>`,
  ].join('\n'),
};
const markup = readFileSync('src/host/page/page.html', 'utf8');
// Two commands may build the page at once, and neither must read half of it.
const unfinished = `dist/page.${process.pid}`;
writeFileSync(
  unfinished,
  markup.replace(/<!-- (\w+) -->/g, (_, name) => PARTS[name]),
);
renameSync(unfinished, 'dist/page.html');
