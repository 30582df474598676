/** Lists the values and types that the entry points of package.json export, from their sources. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { init, parse } from 'es-module-lexer';

const ROOT = new URL('../../', import.meta.url);
const read = (path) => readFileSync(new URL(path, ROOT), 'utf8');

await init();

/** The names that a module exports. `export *` is refused, because it would publish names that nobody chose. */
export function exportsOf(source) {
  if (/^export (type )?\* from/m.test(source)) throw new Error('an entry point must name its exports');
  // The lexer reads JavaScript, so types are disguised as values.
  const values = source
    .replace(/^export type \{/gm, 'export {')
    .replace(/^export (?:interface|type) (\w+)/gm, 'export let $1;')
    .replace(/^export \{[^}]*\}/gm, (list) => list.replace(/\btype (?=\w)/g, ''));
  return parse(values)[1].map(({ name }) => name);
}

/** Pairs of the name of an entry point and its source file. */
function entryPoints() {
  const families = readdirSync(new URL('models', ROOT));
  return Object.entries(JSON.parse(read('package.json')).exports).flatMap(([path, { types }]) => {
    const name = path.replace('.', 'foretell');
    const file = types.replace('./dist/', '').replace('.d.ts', '.ts');
    if (!path.includes('*')) return [[name, file]];
    return families
      .map((family) => [name.replace('*', family), file.replace('*', family)])
      .filter(([, each]) => existsSync(new URL(each, ROOT)));
  });
}

/** One line for each name, such as `foretell/model defineModel`, in sorted order. */
export const publicNames = () =>
  entryPoints()
    .flatMap(([entry, file]) => exportsOf(read(file)).map((name) => `${entry} ${name}`))
    .sort();
