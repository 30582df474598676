/**
 * Bundles a program and its npm dependencies into one script, and replaces Node's modules with the runtime's versions.
 */
import { readFileSync, statSync } from 'node:fs';
import { builtinModules, createRequire } from 'node:module';
import { relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BuildFailure, BuildOptions, BuildResult } from 'esbuild';
import { quoted } from '../../kernel/text.js';
import { UsageError } from '../../kernel/thrown.js';
import { rootOf } from '../files/program-files.js';
import { buildCompiled, compileWithMetadata } from './decorators.js';
import { type Packages, packageFoldersOf, packagesToSend, viewPathOf } from './packages.js';
import { requiredIn } from './required.js';

/** Plain data. */
export interface Bundle {
  /** The body of an async function. It ends with a call of `__exports` with the exports of the program. */
  readonly code: string;
  /** The source map as JSON. Paths are relative to the folder of the program's package.json. */
  readonly map: string;
  /** The path of the entry point, relative to the same folder. */
  readonly entry: string;
  /** Whether the entry point is CommonJS, whose modules are strict only if they say so. */
  readonly isSloppy: boolean;
  /** Optional packages that the code requires, and that are not installed. */
  readonly missing: readonly string[];
  /** The paths of the modules whose `import.meta` the code takes from the list `__metas`. */
  readonly located: readonly string[];
  /** The paths of all modules, as in the comments that precede them in the code. */
  readonly sources: readonly string[];
  readonly packages: Packages;
}

/** A file with this suffix holds a {@link Bundle} as JSON. */
export const BUNDLE_SUFFIX = '.foretell-bundle.json';

/** Stands for `import.meta` until {@link withLocations} replaces it. */
const META = '__foretell_meta';

const OPTIONS: BuildOptions = {
  bundle: true,
  write: false,
  metafile: true,
  logLevel: 'silent',
  platform: 'node',
  format: 'esm',
  // A fixed target gives the same code with every version of Node.
  target: 'node26',
  outfile: 'program.js',
  sourcemap: 'external',
  sourcesContent: false,
  legalComments: 'none',
  keepNames: true,
  // `**` differs between versions of V8, and a script cannot call `import()`.
  supported: { 'exponent-operator': false, 'dynamic-import': false, 'import-meta': true },
  define: { 'import.meta': META, __filename: `${META}.filename`, __dirname: `${META}.dirname` },
  external: ['*.node'],
};

/**
 * With `keepNames`, esbuild also names every arrow function when it is created, which would cost 5 % of the run time.
 */
const RENAMING = 'var __name = (target, value) => ';
/**
 * V8 copies the layout of a class's prototype for each added method, and ioredis adds a thousand. Deleting a property
 * turns the prototype into a hash table until its first use.
 */
const LOOSENING = `var __loosen = (p) => Reflect.defineProperty(p, '__loose', { configurable: true }) && delete p.__loose;`;
const RENAMING_CLASSES = `${LOOSENING} ${RENAMING}!('prototype' in target) || (__loosen(target.prototype), target.name === value) ? target : `;
/**
 * Matches the calls that give a function the name it already has. The line break is kept, so that the source map stays
 * valid.
 */
const NEEDLESS_RENAMING = /^ *__name\(([\w$]+), "\1"\);$/gm;

/**
 * Matches imports of native addons, because a script cannot contain `import`. Loading an addon throws, so the
 * imported names are never used.
 */
const ADDON_IMPORT = /^import [^;"]*("[^"]+\.node");$/gm;

const UNRESOLVED_PACKAGE = /^Could not resolve "([^.][^"]*)"/;

const bundles = new Map<
  string,
  { readonly bundle: Bundle; readonly inputs: readonly string[]; readonly stamp: string }
>();

const stampOf = (files: readonly string[]): string =>
  files.map((file) => statSync(file, { throwIfNoEntry: false })?.mtimeMs).join();

/** Returns the same bundle until one of its files changes. Throws {@link UsageError} if the code has errors. */
export function bundleOf(url: string): Bundle {
  const known = bundles.get(url);
  if (known !== undefined && known.stamp === stampOf(known.inputs)) return known.bundle;
  const file = fileURLToPath(url);
  const { bundle, inputs } = file.endsWith(BUNDLE_SUFFIX)
    ? { bundle: JSON.parse(readFileSync(file, 'utf8')) as Bundle, inputs: [file] }
    : build(file);
  bundles.set(url, { bundle, inputs, stamp: stampOf(inputs) });
  return bundle;
}

/** The bundle for a machine on which the program's packages are not installed. */
export function portableBundleOf(url: string): Bundle {
  const bundle = bundleOf(url);
  return { ...bundle, packages: packagesToSend(bundle.packages, bundle.sources) };
}

function build(file: string): { readonly bundle: Bundle; readonly inputs: readonly string[] } {
  const root = rootOf(file);
  const entry = relative(root, file).replaceAll('\\', '/');
  const contents = `import * as program from ${JSON.stringify(`./${entry}`)}; __exports(program);`;
  try {
    const options = {
      ...OPTIONS,
      absWorkingDir: root,
      alias: aliases(),
      stdin: { contents, resolveDir: root },
    };
    const { outputFiles, metafile } = withMetadata(options);
    const text = (suffix: string) => outputFiles!.find(({ path }) => path.endsWith(suffix))!.text;
    const external = Object.values(metafile!.outputs).flatMap(({ imports }) => imports);
    const foreign = external.filter(({ path }) => !path.endsWith('.node'));
    const imported = foreign.find(({ kind }) => kind === 'import-statement');
    if (imported !== undefined) throw new UsageError(`imports ${imported.path}, which cannot be simulated`);
    const missing = foreign.map(({ path }) => path);
    const code = text('.js')
      .replace(RENAMING, RENAMING_CLASSES)
      .replace(NEEDLESS_RENAMING, '')
      .replace(ADDON_IMPORT, 'require($1);');
    const sources = Object.keys(metafile!.inputs);
    const packages = { folders: packageFoldersOf(root, sources) };
    return {
      bundle: {
        ...withLocations(code, new Set(sources)),
        map: text('.map'),
        entry,
        isSloppy: metafile!.inputs[entry]?.format !== 'esm',
        missing,
        sources,
        packages,
      },
      inputs: ownFiles(root, sources),
    };
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    if (first === undefined) throw error;
    const { text, location: at } = first;
    const hint = UNRESOLVED_PACKAGE.test(text) ? `; install the package with: ${installCommand(root)}` : '';
    throw new UsageError(`${text}${at ? ` (${at.file}:${at.line}:${at.column + 1})` : ''}${hint}`);
  }
}

export const isOwn = (source: string): boolean => !/^<|^data:|node_modules/.test(source);

const ownFiles = (root: string, sources: readonly string[]): readonly string[] =>
  sources.filter(isOwn).map((path) => resolve(root, path));

/** The first build finds the sources. Only a program with decorators may need a second one. */
function withMetadata(given: BuildOptions): BuildResult {
  const esbuild: typeof import('esbuild') = createRequire(import.meta.url)('esbuild');
  const { result: first, options } = withRequired((each) => withoutMissing(esbuild.buildSync, each), given);
  if (!first.outputFiles!.some(({ text }) => text.includes('__decorateClass('))) return first;
  const compiled = compileWithMetadata(ownFiles(options.absWorkingDir!, Object.keys(first.metafile!.inputs)));
  if (Object.keys(compiled).length === 0) return first;
  return withoutMissing((each) => buildCompiled(each, compiled), options);
}

/** Builds again until the bundle has all modules that are loaded through `createRequire`. Each runs on first use. */
function withRequired(buildSync: (options: BuildOptions) => BuildResult, given: BuildOptions) {
  let last = { options: given, result: buildSync(given) };
  for (let known = 0; ;) {
    const { text } = last.result.outputFiles!.find(({ path }) => path.endsWith('.js'))!;
    const found = requiredIn(text, given.absWorkingDir!);
    if (found.length <= known) return last;
    known = found.length;
    // The banner runs before the program, and can name a hoisted function. The last call keeps that in the bundle.
    const contents = `${given.stdin!.contents} function __loaders() { return { ${found} }; } __loaders();`;
    const banner = { js: '__required.loaders = __loaders;' };
    const options = { ...given, banner, stdin: { ...given.stdin, contents } };
    try {
      last = { options, result: buildSync(options) };
    } catch {
      // The program may never load the module that cannot be bundled. If it does, the run is inconclusive.
      return last;
    }
  }
}

/**
 * Gives each module its own `import.meta`. esbuild puts a comment with the path before the code of each module. The
 * replacement has the same length, so that the source map stays valid.
 */
function withLocations(bundled: string, sources: ReadonlySet<string>): Pick<Bundle, 'code' | 'located'> {
  const located: string[] = [];
  let current = '';
  const code = bundled.replace(new RegExp(`^// (.+)$|${META}`, 'gm'), (match, comment: string) => {
    if (sources.has(comment)) current = viewPathOf(comment);
    if (match !== META) return match;
    if (located.at(-1) !== current) located.push(current);
    return `__metas[${located.length - 1}]`.padEnd(META.length);
  });
  return { code, located };
}

/** The command that installs the dependencies of the package in `folder`, from the working directory. */
function installCommand(folder: string): string {
  const path = relative('.', folder);
  return path === '' ? 'npm install' : `npm install --prefix ${quoted(path)}`;
}

/**
 * A dependency may require a package that is not installed, as Knex does with the driver of each database. As in Node,
 * that is an error only if the call is executed. An `import` statement is always executed, so it stays an error.
 */
function withoutMissing(
  buildSync: (options: BuildOptions) => BuildResult,
  options: BuildOptions,
): BuildResult {
  try {
    return buildSync(options);
  } catch (error) {
    const missing = ((error as Partial<BuildFailure>).errors ?? []).flatMap(({ text, location }) =>
      location?.file.includes('node_modules/') ? (UNRESOLVED_PACKAGE.exec(text)?.[1] ?? []) : [],
    );
    if (missing.length === 0) throw error;
    const result = buildSync({ ...options, external: [...options.external!, ...missing] });
    const imports = Object.values(result.metafile!.outputs).flatMap((output) => output.imports);
    if (imports.some(({ path, kind }) => kind === 'import-statement' && missing.includes(path))) throw error;
    return result;
  }
}

/** Replaces each of Node's modules by a call of the runtime. The synchronous API of esbuild has no plugins. */
const aliases = (): Record<string, string> =>
  Object.fromEntries(
    builtinModules.flatMap((name) => {
      const bare = name.replace('node:', '');
      const module = `data:text/javascript,module.exports=__builtin('${bare}')`;
      return [...new Set([name, `node:${bare}`])].map((each) => [each, module]);
    }),
  );
