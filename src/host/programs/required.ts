/** Finds the modules that a program loads by a literal name through `createRequire`, which esbuild does not follow. */
import { createRequire, isBuiltin } from 'node:module';
import { relative, resolve } from 'node:path';
import { viewPathOf } from './packages.js';

const VARIABLE = /([\w$]+) (?:\?\?|\|\|)?= [^;\n]*\bcreateRequire\b/g;
const CALL = /(?:createRequire\)?\([^()\n]*\)|(?<![\w$.])([\w$]+))\("([^"\n]+)"\)/g;
/** The runtime handles addons, and reads the JSON files of packages. */
const NOT_BUNDLED = /\.node$|node_modules\/.*\.json$/;

/**
 * Returns the source text of the properties of a `Loaders`.
 *
 * @param code the output of esbuild, in which a comment with the path precedes the code of each module
 */
export function requiredIn(code: string, root: string): readonly string[] {
  const properties = code.split(/^\/\/ /m).flatMap((module) => {
    if (!module.includes('createRequire')) return [];
    const source = module.slice(0, module.indexOf('\n'));
    const variables = [...module.matchAll(VARIABLE)].map(([, name]) => name);
    return [...module.matchAll(CALL)].flatMap(([, callee, name]) => {
      const path = (callee === undefined || variables.includes(callee)) && pathOf(name!, source, root);
      if (!path || NOT_BUNDLED.test(path)) return [];
      return `${JSON.stringify(`${name} from ${viewPathOf(source)}`)}: () => require(${JSON.stringify(path)})`;
    });
  });
  return [...new Set(properties)];
}

/** Returns `undefined` for one of Node's modules, and for a module that does not exist. */
function pathOf(name: string, source: string, root: string): string | undefined {
  if (isBuiltin(name)) return undefined;
  try {
    return `./${relative(root, createRequire(resolve(root, source)).resolve(name)).replaceAll('\\', '/')}`;
  } catch {
    return undefined;
  }
}
